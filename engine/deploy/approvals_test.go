package deploy_test

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// allowing is the request for text as a command line makes it: --yes, and some grants for one resource.
func (w *world) allowing(text, id string, given ...plan.Approval) deploy.Request {
	r := w.request(text)
	approvals := plan.Approvals{}
	approvals.GiveAll(r.Plan, plan.ApprovalChange)
	approvals.Give(id, given...)
	approvals.FinishReplacements(r.Plan)
	r.Approvals = approvals.Items(r.Plan)
	return r
}

func (w *world) refuseUpdates() {
	w.sim.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.HandlerFails, Code: "NotUpdatable", Times: -1})
}

func alarm(threshold string) string {
	return entry("Alarm", "CloudWatch::Alarm", "ComparisonOperator: GreaterThanThreshold, EvaluationPeriods: 1, MetricName: m, "+
		"Namespace: n, Period: 60, Statistic: Sum, Threshold: "+threshold)
}

// S22, S63
func TestTheApprovalThatARunAsksForWorksInTheNext(t *testing.T) {
	w := newWorld(t)
	dependents := setting("Name", "!Ref Alarm") + setting("Copy", "!GetAtt Name.Value")
	wantDone(t, w.deploy(stack(alarm("1"), dependents)))
	old := w.records()["Alarm"].Physical
	w.refuseUpdates()
	text := stack(alarm("2"), dependents)
	if why := reason(w.deploy(text), "Alarm"); why != words.RunNotApproved.With("--allow-replace Alarm").String() {
		t.Fatalf("the run says: %s", why)
	}
	wantDone(t, w.run(w.allowing(text, "Alarm", plan.ApprovalReplace)))
	now := w.records()["Alarm"].Physical
	if now == old || w.records()["Copy"].Params.Text("Value") != now || w.live("CloudWatch::Alarm") != 1 {
		t.Errorf("%s became %s; %d alarms; the copy has %v", old, now, w.live("CloudWatch::Alarm"), w.records()["Copy"].Params)
	}
	w.wantNoop(text)
}

// S22
func TestARefusedUpdateCreatesOneSuccessor(t *testing.T) {
	host := func(data string) string {
		return stack(entry("Host", "EC2::Instance", "ImageId: ami-0a1b2c3d, InstanceType: t3.micro, UserData: !Base64 "+data))
	}
	w := newWorld(t)
	wantDone(t, w.deploy(host("one")))
	w.refuseUpdates()
	wantDone(t, w.run(w.allowing(host("two"), "Host", plan.ApprovalReplace, plan.ApprovalDataLoss)))
	if w.executed("CreateResource") != 2 || w.live("EC2::Instance") != 1 {
		t.Errorf("%d creates left %d instances", w.executed("CreateResource"), w.live("EC2::Instance"))
	}
}

// S63
func TestTheSameApprovalsFinishAStoppedReplacement(t *testing.T) {
	text := stack(namedQueue("Jobs", "b"), setting("Address", "!Ref Jobs"))
	for _, samePlan := range []bool{false, true} {
		w := newWorld(t)
		wantDone(t, w.deploy(strings.Replace(text, "QueueName: b", "QueueName: a", 1)))
		w.sim.AddFault(awssim.Fault{Operation: "PutParameter", Kind: awssim.Denied})
		r := w.allowing(text, "Jobs", plan.ApprovalReplace, plan.ApprovalDataLoss)
		w.exits(deploy.ExitError, w.run(r))
		if !samePlan {
			r = w.allowing(text, "Jobs", plan.ApprovalReplace, plan.ApprovalDataLoss)
		}
		wantDone(t, w.run(r))
		w.wantRecorded("Address", "Jobs")
	}
}

// S63
func TestAnApprovedDeleteCoversTheRecordOfWhatHasGone(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(jobsQueue)))
	r := approved(w.planDestroy(), nil)
	w.deleteJobsQueue()
	wantDone(t, w.run(r))
	w.wantRecorded()
}

// S63
func TestADeletionPolicyAsksNothingOfAReplacement(t *testing.T) {
	text := func(protocol string) string {
		return stack(entry("Api", "ApiGatewayV2::Api", "Name: shop, ProtocolType: "+protocol),
			entry("Stage", "ApiGatewayV2::Stage", "ApiId: !Ref Api, StageName: live", "DeletionPolicy: Retain"))
	}
	w := newWorld(t)
	wantDone(t, w.deploy(text("HTTP")))
	wantDone(t, w.deploy(text("WEBSOCKET, RouteSelectionExpression: $request.body.action")))
}

// S5
func TestALogicalIDThatComesBackDoesNotGetWhatWasRetained(t *testing.T) {
	w := newWorld(t)
	text := stack(jobsQueue, entry("Key", "KMS::Key", "Description: k", "DeletionPolicy: Retain"))
	wantDone(t, w.deploy(text))
	wantDone(t, w.deploy(stack(jobsQueue)))
	r := w.request(text)
	if it := r.Plan.Item("Key", 0); it.Action != action.Create || !it.Why.Has(words.DuplicateOfRetained) {
		t.Fatalf("planned %s: %s", it.Action, it.Detail)
	}
	wantDone(t, w.run(r))
	w.wantNoop(text)
}

// S23
func TestTheEarlierTemplateReturnsToTheOldVersion(t *testing.T) {
	for name, thing := range map[string]func(string) string{
		"a name as key": func(name string) string { return entry("Thing", "Logs::LogGroup", "LogGroupName: "+name) },
		"a unique name": func(name string) string {
			return entry("Thing", "EC2::SecurityGroup", "GroupDescription: web, VpcId: !Ref Vpc, GroupName: "+name)
		},
		"a generated name": func(path string) string {
			return strings.NewReplacer("Role:\n", "Thing:\n", "Properties:\n", "Properties:\n      Path: /"+path+"/\n").Replace(role)
		},
	} {
		t.Run(name, func(t *testing.T) {
			text := func(name string) string { return stack(network, thing(name), setting("Use", "!Ref Thing")) }
			w := newWorld(t)
			wantDone(t, w.deploy(text("blue")))
			blue := w.records()["Thing"].Physical
			w.sim.AddFault(awssim.Fault{Operation: "PutParameter", Kind: awssim.Denied})
			w.exits(deploy.ExitError, w.deploy(text("green")))

			r := w.request(text("blue"))
			if it := r.Plan.Item("Thing", 0); it.ReturnsTo != 1 || !slices.Contains(it.Needs, plan.ApprovalReplace) {
				t.Fatalf("planned %s, needs %v: %s", it.Action, it.Needs, it.Detail)
			}
			wantDone(t, w.run(r))
			w.wantRecorded("Thing", "Use", "Vpc")
			if now := w.records()["Thing"].Physical; now != blue {
				t.Errorf("it is %s, want %s", now, blue)
			}
			w.wantNoop(text("blue"))
		})
	}
}

// S23
func TestNoDeployReturnsToAVersionThatIsBeingDeleted(t *testing.T) {
	text := func(name string) string {
		return stack(entry("Logs", "Logs::LogGroup", "LogGroupName: "+name), setting("Use", "!Ref Logs"))
	}
	w := newWorld(t)
	wantDone(t, w.deploy(text("blue")))
	// Unlike a denial, an internal failure does not show that nothing was deleted.
	w.sim.AddFault(awssim.Fault{Operation: "DeleteLogGroup", Kind: awssim.Refused, Times: -1})
	w.exits(deploy.ExitError, w.deploy(text("green")))
	if it := w.plan(w.graph(text("blue"))).Item("Logs", 0); it.Action != action.Blocked || it.Why.Has(words.NameTaken) {
		t.Errorf("%s: %s", it.Action, it.Detail)
	}
}

// S23
func TestARetainedVersionWithAUniqueNameIsNoStranger(t *testing.T) {
	text := func(name string) string {
		group := entry("Group", "EC2::SecurityGroup", "GroupDescription: web, VpcId: !Ref Vpc, GroupName: "+name, "UpdateReplacePolicy: Retain")
		return stack(network, group, setting("Use", "!Ref Group"))
	}
	w := newWorld(t)
	wantDone(t, w.deploy(text("blue")))
	w.sim.AddFault(awssim.Fault{Operation: "PutParameter", Kind: awssim.Denied})
	w.exits(deploy.ExitError, w.deploy(text("green")))
	if it := w.plan(w.graph(text("blue"))).Item("Group", 0); it.ReturnsTo == 0 {
		t.Errorf("the earlier template does not return to its group: %s", it.Detail)
	}
	w.exits(0, w.deploy(text("green")))
	w.wantRefused(text("blue"), "Group", words.NameOfEarlierOne)
}

// S63
func TestAPlanAsksForTheReplacementThatAMovingAttributeMayCause(t *testing.T) {
	text := func(size string) string {
		return stack(entry("Launch", "EC2::LaunchTemplate", "LaunchTemplateData: {ImageId: ami-0a1b2c3d, InstanceType: "+size+"}"),
			entry("Host", "EC2::Instance", "LaunchTemplate: {LaunchTemplateId: !Ref Launch, Version: !GetAtt Launch.LatestVersionNumber}"))
	}
	w := newWorld(t)
	wantDone(t, w.deploy(text("t3.micro")))
	wantDone(t, w.deploy(text("t3.small")))
	w.wantNoop(text("t3.small"))
	if host := w.records()["Host"]; host.Gen != 2 || w.live("EC2::Instance") != 1 {
		t.Errorf("version %d, %d instances", host.Gen, w.live("EC2::Instance"))
	}
}

// S17: the run's own delete makes AWS show the trusted role as an ID.
func TestATrustPolicyFollowsARoleThatIsDeletedFirst(t *testing.T) {
	trusts := func(principal string) string {
		return `AssumeRolePolicyDocument: {Version: "2012-10-17", Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {` +
			principal + `}}]}`
	}
	text := func(path string) string {
		return stack(entry("Worker", "IAM::Role", "RoleName: worker, Path: "+path+", "+trusts("Service: ec2.amazonaws.com")),
			entry("Admin", "IAM::Role", trusts("AWS: !GetAtt Worker.Arn")))
	}
	w := newWorld(t)
	wantDone(t, w.deploy(text("/")))
	wantDone(t, w.deploy(text("/jobs/")))
	w.wantNoop(text("/jobs/"))
}
