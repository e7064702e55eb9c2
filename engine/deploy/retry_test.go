package deploy_test

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const (
	ruleWithTarget = `  Rule:
    Type: AWS::Events::Rule
    Properties: {Name: nightly, ScheduleExpression: rate(1 day), Targets: [{Id: ours, Arn: "arn:aws:sqs:eu-west-1:123456789012:q"}]}
`
	expiring = "      TimeToLiveSpecification: {Enabled: true, AttributeName: until}\n"
	reserved = "      ReservedConcurrentExecutions: 1\n"
)

// requests counts the requests of an operation, executed or not.
func (w *world) requests(op string) (n int) {
	for _, r := range w.sim.Log() {
		if r.Operation == op {
			n++
		}
	}
	return n
}

// quickCloud shortens the cloud's delays, because a table's provider waits for them by the real clock.
func quickCloud(c *awssim.Config) { c.Scale = 0.001 }

func refuse(op, code, message string, times int) awssim.Fault {
	return awssim.Fault{Operation: op, Kind: awssim.Refused, Code: code, Message: message, Times: times}
}

// deployAgainst deploys while a fault hits every attempt, so that no retry overcomes it.
func (w *world) deployAgainst(fault awssim.Fault, text string) deploy.Outcome {
	w.t.Helper()
	fault.Times = -1
	w.sim.AddFault(fault)
	defer w.sim.ClearFaults()
	return w.deploy(text)
}

// S40
func TestPassingRefusalsAreWaitedOut(t *testing.T) {
	testtool.Long(t)
	const missing, invalid = "ResourceNotFoundException", "InvalidParameterValueException"
	for _, c := range []struct {
		text  string
		fault awssim.Fault
	}{
		{role, refuse("PutRolePolicy", "NoSuchEntity", "", 3)},
		{role, refuse("PutRolePolicy", "Throttling", "", 20)},
		{logs, refuse("ListTagsForResource", missing, "", 2)},
		{role, refuse("DeleteRole", "DeleteConflict", "", 3)},
		{role[:strings.Index(role, "      Policies")] + attachment, refuse("DeleteRole", "DeleteConflict", "", 3)},
		{logs, refuse("PutRetentionPolicy", missing, "", 3)},
		{ruleWithTarget, refuse("PutTargets", missing, "", 3)},
		{ruleWithTarget, refuse("DeleteRule", "ValidationException", "Rule can't be deleted since it has targets.", 3)},
		{table + expiring, refuse("UpdateTimeToLive", missing, "", 3)},
		{table, refuse("CreateTable", "ResourceInUseException", "", 15)},
		{role + code + reserved, refuse("PutFunctionConcurrency", missing, "", 2)},
		{role + code, refuse("CreateFunction", invalid, "The role defined for the function cannot be assumed by Lambda.", 12)},
		{role + code + permission, refuse("AddPermission", invalid, "The provided principal was invalid.", 3)},
	} {
		t.Run(c.fault.Operation+" "+c.fault.Code, func(t *testing.T) {
			w := newWorld(t, quickCloud)
			w.sim.AddFault(c.fault)
			wantDone(t, w.deploy(stack(c.text)))
			w.wantNoop(stack(c.text))
			w.elapse()
			wantDone(t, w.destroy())
			if n := w.requests(c.fault.Operation); n <= c.fault.Times {
				t.Errorf("only %d requests", n)
			}
		})
	}
}

// S40
func TestRetriesEndWithTheServicesLastAnswer(t *testing.T) {
	testtool.Long(t)
	for name, c := range map[string]struct {
		text, id string
		fault    awssim.Fault
		most     int
	}{
		"throttle": {role, "Role", refuse("PutRolePolicy", "Throttling", "Rate exceeded", -1), 80},
		"lag":      {logs, "Logs", refuse("PutRetentionPolicy", "ResourceNotFoundException", "No such group", -1), 35},
		"quota":    {ruleWithTarget, "Rule", refuse("PutTargets", "LimitExceededException", "Too many targets", -1), 1},
		"table quota": {table, "Table",
			refuse("CreateTable", "LimitExceededException", "Subscriber limit exceeded: There is a limit of 2500 tables", -1), 45},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.sim.AddFault(c.fault)
			o := w.deploy(stack(c.text))
			if why := reason(o, c.id); o.Exit != deploy.ExitError || !strings.Contains(why, c.fault.Message) ||
				testtool.Says(why, words.RunUnanswered.With()) {
				t.Errorf("exit %d: %s", o.Exit, why)
			}
			if n := w.requests(c.fault.Operation); n > c.most {
				t.Errorf("%d requests, want at most %d", n, c.most)
			}
		})
	}
}

// S40
func TestAQueueNamesCooldownIsWaitedOut(t *testing.T) {
	w := newWorld(t)
	text := stack("  Queue: {Type: AWS::SQS::Queue, Properties: {QueueName: orders}}\n")
	wantDone(t, w.deploy(text))
	w.elapse()
	wantDone(t, w.destroy())
	wantDone(t, w.deploy(text))
	if n := w.requests("CreateQueue"); n < 10 {
		t.Errorf("%d creates: the name had no cooldown", n)
	}
}

// S40
func TestEachCallToABusyObjectHasItsOwnBudget(t *testing.T) {
	testtool.Long(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role, code)))
	for _, op := range []string{"UpdateFunctionConfiguration", "UpdateFunctionCode", "PutFunctionConcurrency"} {
		w.sim.AddFault(refuse(op, "ResourceConflictException", "", 15))
	}
	text := stack(role, strings.Replace(code, "null", "1", 1), reserved, "      Timeout: 9\n")
	wantDone(t, w.deploy(text))
	w.wantNoop(text)
}

// S40
func TestARetryNeverReachesAStrangersObject(t *testing.T) {
	w := newWorld(t)
	group := map[string]any{"logGroupName": "/orders/app"}
	w.sim.AddFault(awssim.Fault{Operation: "PutRetentionPolicy", Then: []awssim.Action{{Op: "DeleteLogGroup", Params: group}}})
	w.clock.wake = func() { w.stranger("CreateLogGroup", group) }
	if o := w.deploy(stack(logs)); o.Exit == 0 || w.requests("PutRetentionPolicy") != 1 {
		t.Errorf("exit %d after %d requests: %s", o.Exit, w.requests("PutRetentionPolicy"), problems(o))
	}
}

// S12
func TestTagsThatShowLateAreWaitedFor(t *testing.T) {
	testtool.Long(t)
	for _, c := range []struct{ text, create string }{{rule, "PutRule"}, {table, "CreateTable"}, {code, "CreateFunction"}} {
		for _, answer := range []awssim.FaultKind{"", awssim.ExecutedUnanswered} {
			t.Run(c.create+" "+string(answer), func(t *testing.T) {
				w := newWorld(t)
				wantDone(t, w.deploy(stack(role)))
				w.elapse()
				w.sim.AddFault(awssim.Fault{Operation: c.create, Kind: answer})
				for _, read := range []string{"ListTagsForResource", "ListTagsOfResource", "GetFunction", "ListTags"} {
					w.sim.AddFault(awssim.Fault{Operation: read, Kind: awssim.Untagged, Delay: 8 * time.Second, Times: -1})
				}
				wantDone(t, w.deploy(stack(role, c.text)))
				if n := w.requests(c.create); n != 1 {
					t.Errorf("%d creates", n)
				}
			})
		}
	}
}

// S41
func TestAFailedFunctionEndsAtOnceAndCanBeReplaced(t *testing.T) {
	testtool.Long(t)
	for op, tries := range map[string]int{"CreateFunction": 1, "UpdateFunctionConfiguration": 2} { // Each deploy sends the update again.
		t.Run(op, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(role)))
			w.elapse()
			if op != "CreateFunction" {
				wantDone(t, w.deploy(stack(role, code)))
			}
			text := stack(role, code, "      Timeout: 9\n")
			w.sim.AddFault(awssim.Fault{Operation: op, Kind: awssim.NeverReady, Times: tries})
			for range 2 {
				if o := w.deploy(text); result(o, "Code") != event.Failed || !strings.Contains(reason(o, "Code"), "has failed: ") {
					t.Fatal(problems(o))
				}
			}
			if n := w.requests("GetFunction"); n > 30*tries {
				t.Errorf("read %d times", n)
			}
			drift, err := planner.FindDrift(t.Context(), w.planEnv(), w.stack)
			must(t, err)
			g := w.graph(text)
			p := w.plan(g)
			if detail := p.Item("Code", 0).Detail; !drift.Drifted() || !strings.Contains(detail, "--allow-replace Code=delete-first") {
				t.Errorf("drifted: %t; the plan says: %s", drift.Drifted(), detail)
			}
			replace := plan.ApprovedItem{ID: "Code", Approvals: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}}
			wantDone(t, w.run(deploy.Request{Plan: p, Graph: g, Approvals: append(approveAll(p), replace)}))
			w.wantNoop(text)
		})
	}
}

func TestAnOperationThatIsNotOfferedBlocksNothing(t *testing.T) {
	for status, name := range map[int]string{404: "UnknownOperationException", 501: "NotImplemented"} {
		w := newWorld(t)
		w.sim.AddFault(awssim.Fault{Operation: "GetFunctionRecursionConfig", Kind: awssim.Refused, Code: name, Status: status, Times: -1})
		wantDone(t, w.deploy(stack(role, code)))
		w.wantNoop(stack(role, code))
	}
}

func TestWaitingForATableDoesNotReadItsSettings(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(table)))
	if n := w.requests("DescribeContinuousBackups"); n != 0 {
		t.Errorf("its backups were read %d times", n)
	}
}

// S40
func TestAStreamThatIsBusyAfterEachCallIsUpdated(t *testing.T) {
	w := newWorld(t)
	const stream = "  Stream:\n    Type: AWS::Kinesis::Stream\n    Properties:\n      Name: orders\n"
	wantDone(t, w.deploy(stack(stream, "      ShardCount: 1\n")))
	text := stack(stream, "      ShardCount: 2\n      RetentionPeriodHours: 48\n",
		"      StreamEncryption: {EncryptionType: KMS, KeyId: alias/aws/kinesis}\n")
	before := len(w.sim.Log())
	wantDone(t, w.deploy(text))
	w.wantNoop(text)
	if sent := w.changing(before); len(sent) <= 3 {
		t.Errorf("the stream was never busy: %v", sent)
	}
}

// S4, S40
func TestACallIsNotRetriedOnWhatAnotherStoreHasTaggedMeanwhile(t *testing.T) {
	w := newWorld(t)
	late := refuse("PutRolePolicy", "NoSuchEntity", "", 1)
	late.Then = []awssim.Action{{Op: "TagRole", Params: map[string]any{"RoleName": "worker"}, Tags: map[string]string{"reclaim:store": "theirs"}}}
	w.sim.AddFault(late)
	policy := "{Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}"
	inline := "[{PolicyName: read, PolicyDocument: {Statement: [{Effect: Allow, Action: s3:GetObject, Resource: '*'}]}}]"

	o := w.deploy(stack(entry("Role", "IAM::Role", "RoleName: worker, AssumeRolePolicyDocument: "+policy+", Policies: "+inline)))
	if why := reason(o, "Role"); !testtool.Says(why, words.Retagged.With("theirs")) || w.executed("PutRolePolicy") > 0 {
		t.Errorf("exit %d after %d policies: %s", o.Exit, w.executed("PutRolePolicy"), why)
	}
}
