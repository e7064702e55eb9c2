package deploy_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// entry writes one resource of a template on one line.
func entry(id, typ, properties string, more ...string) string {
	return fmt.Sprintf("  %s: {%s}\n", id, strings.Join(append(more, "Type: AWS::"+typ, "Properties: {"+properties+"}"), ", "))
}

func setting(id, value string, more ...string) string {
	return entry(id, "SSM::Parameter", "Type: String, Value: "+value, more...)
}

func namedQueue(id, name string) string { return entry(id, "SQS::Queue", "QueueName: "+name) }

func subnet(id, cidr string) string {
	return entry(id, "EC2::Subnet", "VpcId: !Ref Vpc, CidrBlock: "+cidr)
}

func targetGroup(port string, more ...string) string {
	return entry("Targets", "ElasticLoadBalancingV2::TargetGroup", "Name: web, Protocol: HTTP, VpcId: vpc-1, Port: "+port, more...)
}

func listenerOf(balancer string) string {
	return entry("Listener", "ElasticLoadBalancingV2::Listener",
		"LoadBalancerArn: "+balancer+", Port: 80, Protocol: HTTP, DefaultActions: [{Type: forward, TargetGroupArn: !Ref Targets}]")
}

var network = entry("Vpc", "EC2::VPC", "CidrBlock: 10.0.0.0/16")

// live counts the objects of a type that Cloud Control manages.
func (w *world) live(typ string) (n int) {
	for _, r := range w.sim.State().Resources {
		if r.Type == "AWS::"+typ && r.GoneAt.IsZero() {
			n++
		}
	}
	return n
}

// withholding is the request for text without any approval for some resources.
func (w *world) withholding(text string, ids ...string) deploy.Request {
	r := w.request(text)
	r.Approvals = slices.DeleteFunc(r.Approvals, func(a plan.ApprovedItem) bool { return slices.Contains(ids, a.ID) })
	return r
}

// wantRecorded checks which resources the stack has, with a repeat for each further version.
func (w *world) wantRecorded(want ...string) {
	w.t.Helper()
	var got []string
	for _, r := range w.state().Records() {
		got = append(got, r.ID)
	}
	if !slices.Equal(got, want) {
		w.t.Errorf("the stack has %v, want %v", got, want)
	}
}

// wantRefused checks that a plan blocks a resource for a reason, and that its deploy changes nothing.
func (w *world) wantRefused(text, id string, why words.Code) {
	w.t.Helper()
	r, before := w.request(text), len(w.sim.Log())
	if it := r.Plan.Item(id, 0); it.Action != action.Blocked || !it.Why.Has(why) {
		w.t.Errorf("%s is planned as %s: %s", id, it.Action, it.Detail)
	}
	w.exits(deploy.ExitBlocked, w.run(r))
	if calls := w.changing(before); len(calls) > 0 {
		w.t.Errorf("sent %v", calls)
	}
}

// S60
func TestAFailedDeployHasDeletedNothing(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(namedQueue("Jobs", "a"), setting("Old", "x"))))
	w.sim.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.Denied})
	next := stack(namedQueue("Jobs", "b"), setting("First", "x"), entry("Last", "Logs::LogGroup", "", "DependsOn: First"))
	w.exits(deploy.ExitError, w.deployWith(next, deploy.Request{Parallel: 4}))
	if deletes := w.executed("DeleteQueue") + w.executed("DeleteParameter"); deletes > 0 {
		t.Errorf("%d deletes ran", deletes)
	}
	wantDone(t, w.deploy(next))
	w.wantRecorded("First", "Jobs", "Last")
}

// S60
func TestDeletesWaitForWhatIsHeldBackUnlessOnlyNamesThem(t *testing.T) {
	testtool.Concurrent(t)
	before, after := stack(namedQueue("Jobs", "a"), setting("Old", "x")), stack(namedQueue("Jobs", "b"))
	for name, c := range map[string]struct {
		choose func(*deploy.Request)
		want   event.Result
	}{
		"unchosen": {func(*deploy.Request) {}, event.Skipped},
		"--only":   {func(r *deploy.Request) { r.Selected = []string{"Old"} }, event.Done},
		"a tick":   {func(r *deploy.Request) { r.Picked = true }, event.Skipped},
	} {
		w := newWorld(t)
		wantDone(t, w.deploy(before))
		r := w.withholding(after, "Jobs")
		c.choose(&r)
		if got := result(w.run(r), "Old"); got != c.want {
			t.Errorf("%s: the delete is %s", name, got)
		}
	}
}

// S60
func TestADeleteThatFreesWhatItsSuccessorNeedsComesFirst(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	source := func(id string) string {
		return entry(id, "Lambda::EventSourceMapping", "FunctionName: !Ref Fn, EventSourceArn: !GetAtt Jobs.Arn")
	}
	path := func(id string) string {
		return entry(id, "EC2::Route", "RouteTableId: !Ref Table, DestinationCidrBlock: 0.0.0.0/0, GatewayId: igw-1")
	}
	dns := func(id, typ, target string) string {
		return entry(id, "Route53::RecordSet", "HostedZoneId: !Ref Zone, Name: www.example.com, TTL: 60, Type: "+typ+", ResourceRecords: ["+target+"]")
	}
	zone := entry("Zone", "Route53::HostedZone", "Name: example.com")
	table := network + entry("Table", "EC2::RouteTable", "VpcId: !Ref Vpc")
	for name, c := range map[string]struct{ rest, old, successor string }{
		"a name":           {"", strings.Replace(rule, "Rule:\n", "Old:\n", 1), strings.Replace(rule, "Rule:\n", "New:\n", 1)},
		"an API's route":   {api, strings.Replace(route, "Route:\n", "Old:\n", 1), strings.Replace(route, "Route:\n", "New:\n", 1)},
		"a network route":  {table, path("Old"), path("New")},
		"an address range": {network, subnet("Old", "10.0.0.0/24"), subnet("New", "10.0.0.0/23")},
		"a DNS name":       {zone, dns("Old", "A", "192.0.2.1"), dns("New", "CNAME", "example.org")},
		"an event source":  {role + fn + jobsQueue, source("Old"), source("New")},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(c.rest, c.old)))
			text := stack(c.rest, c.successor)
			before := len(w.sim.Log())
			for _, id := range []string{"Old", "New"} { // neither runs without the other
				w.exits(deploy.ExitBlocked, w.run(w.withholding(text, id)))
			}
			r := w.request(text)
			if old := r.Plan.Item("Old", 0); old.Order != plan.DeleteFirst || len(w.changing(before)) > 0 {
				t.Errorf("planned %+v, sent %v", old, w.changing(before))
			}
			o := w.run(r)
			wantDone(t, o)
			w.wantNoop(text)
			if it := w.planRollback(o.RunID).Item("New", 0); it.Action != action.Blocked {
				t.Errorf("a rollback would %s the successor, although the old one is gone", it.Action)
			}
		})
	}
}

// S3
func TestAnObjectThatCouldBeKeptIsNotDeletedByAGeneralApproval(t *testing.T) {
	testtool.Concurrent(t)
	for _, c := range []struct{ rest, id, text string }{{"", "Rule", rule}, {api, "Route", route}} {
		w := newWorld(t)
		wantDone(t, w.deploy(stack(c.rest, c.text)))
		r := w.allowing(stack(c.rest, strings.Replace(c.text, c.id+":\n", "New:\n", 1)), c.id, plan.ApprovalDelete)
		w.exits(deploy.ExitBlocked, w.run(r))
		if w.executed("Delete"+c.id) > 0 || !r.Plan.Item("New", 0).Why.Has(words.KeepByMoving) {
			t.Errorf("%d deletes; %s", w.executed("Delete"+c.id), r.Plan.Item("New", 0).Detail)
		}
	}
}

// S3, S60
func TestDataThatOnlyChangedItsLogicalIDIsNeverDeletedFirst(t *testing.T) {
	testtool.Concurrent(t)
	for _, c := range [][2]string{{"SQS::Queue", "QueueName: jobs"}, {"SecretsManager::Secret", "Name: key"}} {
		w := newWorld(t)
		wantDone(t, w.deploy(stack(entry("Old", c[0], c[1]))))
		w.wantRefused(stack(entry("New", c[0], c[1])), "Old", words.Renamed)
	}
}

// S22
func TestAUniqueNameNeedsDeleteFirstAlsoWhereAWSAssignsTheID(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(targetGroup("80"))))
	r := w.request(stack(targetGroup("8080")))
	if it := r.Plan.Item("Targets", 0); it.Order != plan.DeleteFirst || !slices.Contains(it.Needs, plan.ApprovalDeleteFirst) {
		t.Fatalf("planned %s, needs %v", it.Order, it.Needs)
	}
	wantDone(t, w.run(r))
	w.wantNoop(stack(targetGroup("8080")))
	w.wantRefused(stack(targetGroup("81", "UpdateReplacePolicy: Retain")), "Targets", words.OldOneMustStay)
}

// S60
func TestDeleteFirstExtendsToRemovedAndReplacedDependents(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	balancer := func(scheme string) string {
		return entry("Balancer", "ElasticLoadBalancingV2::LoadBalancer", "Name: web, Subnets: [subnet-1, subnet-2], Scheme: "+scheme)
	}
	shop := entry("Shop", "ElasticLoadBalancingV2::ListenerRule", "ListenerArn: !Ref Listener, Priority: 1, "+
		"Conditions: [{Field: path-pattern, Values: [/shop]}], Actions: [{Type: forward, TargetGroupArn: !Ref Targets}]")
	rest := targetGroup("80") + listenerOf("!Ref Balancer") + setting("Address", "!Ref Balancer")
	w := newWorld(t)
	wantDone(t, w.deploy(stack(balancer("internal"), rest, shop)))
	text := stack(balancer("internet-facing"), rest)

	before := len(w.sim.Log())
	for _, id := range []string{"Shop", "Listener", "Address"} {
		w.exits(deploy.ExitBlocked, w.run(w.withholding(text, id)))
	}
	if calls := w.changing(before); len(calls) > 0 {
		t.Fatalf("without all approvals it sent %v", calls)
	}
	r := w.request(text)
	listener := r.Plan.Item("Listener", 0)
	if !slices.Contains(listener.Needs, plan.ApprovalDeleteFirst) || r.Plan.Item("Shop", 0).Order != plan.DeleteFirst {
		t.Errorf("the listener needs %v; the rule: %s", listener.Needs, r.Plan.Item("Shop", 0).Detail)
	}
	o := w.run(r)
	wantDone(t, o)
	w.wantNoop(text)
	w.wantRecorded("Address", "Balancer", "Listener", "Targets")
	if it := w.planRollback(o.RunID).Item("Listener", 0); it.Action != action.Blocked {
		t.Errorf("a rollback would %s the only listener", it.Action)
	}
}

// S60
func TestADependentThatStaysBlocksADeleteFirst(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	rest := entry("Balancer", "ElasticLoadBalancingV2::LoadBalancer", "Subnets: [subnet-1, subnet-2]") + listenerOf("!Ref Balancer")
	wantDone(t, w.deploy(stack(targetGroup("80"), rest)))
	w.wantRefused(stack(targetGroup("8080"), rest), "Targets", words.OrRename)
	renamed := strings.ReplaceAll(stack(targetGroup("8080"), rest), "Targets", "Others")
	w.wantRefused(renamed, "Others", words.StaysInTheWay)
}

// S60
func TestASuccessorWaitsForWhatAnotherResourceGivesUp(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(network, subnet("A", "10.0.0.0/24"), subnet("B", "10.0.1.0/24"))))
	w.wantRefused(stack(network, subnet("A", "10.0.1.0/24"), subnet("B", "10.0.0.0/24")), "B", words.DeleteFirstCycle)
	shifted := stack(network, subnet("A", "10.0.1.0/24"), subnet("B", "10.0.2.0/24"))
	wantDone(t, w.deploy(shifted))
	w.wantNoop(shifted)
}

// S61
func TestAChangeIsHeldBackWhole(t *testing.T) {
	testtool.Concurrent(t)
	app := func(topic, trace string) string {
		return stack(entry(topic, "SNS::Topic", "TopicName: "+topic), namedQueue("Trace", trace), setting("Access", "!Ref "+topic),
			setting("Worker", fmt.Sprintf(`!Sub "${%s} ${Trace}"`, topic)), setting("Other", trace))
	}
	for name, only := range map[string][]string{"whole": nil, "--only": {"Access", "Other"}} {
		w := newWorld(t)
		wantDone(t, w.deploy(app("Old", "one")))
		r := w.withholding(app("New", "two"), "Trace", "Old")
		if note := words.ChangeTogether.With("Access, Worker").String(); !slices.Contains(r.Plan.Notes, note) {
			t.Errorf("notes: %v", r.Plan.Notes)
		}
		r.Selected = only
		if o := w.run(r); result(o, "Access") != event.Skipped || result(o, "Other") != event.Done {
			t.Errorf("%s: %s", name, problems(o))
		}
	}
}

// S61: only the removed association says that the subnet's traffic goes by the table which the endpoint leaves.
func TestAnEndpointStaysWithTheRouteTableOfASubnetThatCannotMove(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	app := func(net, table, topic string) string {
		return stack(network, subnet(net, "10.0.0.0/24"), entry(table, "EC2::RouteTable", "VpcId: !Ref Vpc"),
			entry(table+"Link", "EC2::SubnetRouteTableAssociation", "SubnetId: !Ref "+net+", RouteTableId: !Ref "+table),
			entry("Endpoint", "EC2::VPCEndpoint", "VpcId: !Ref Vpc, ServiceName: com.amazonaws.eu-west-1.s3, RouteTableIds: [!Ref "+table+"]"),
			entry(topic, "SNS::Topic", "DisplayName: !Ref Vpc, TopicName: "+topic), setting("Other", "!Ref "+topic))
	}
	for name, net := range map[string]string{"another table": "Net", "another subnet too": "NewNet"} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(app("Net", "Old", "First")))
			edited := app(net, "New", "Second")
			o := w.run(w.withholding(edited, "Net", "OldLink"))
			if result(o, "Endpoint") != event.Skipped || result(o, "Other") != event.Done {
				t.Errorf("the endpoint is %s, and an unrelated change is %s", result(o, "Endpoint"), result(o, "Other"))
			}
			wantDone(t, w.deploy(edited))
			w.wantNoop(edited)
		})
	}
}

// S61: what waits names the item that is left out, so that one must give its own reason and not point back.
func TestAnItemThatHoldsBackItsDependencySaysWhyItIsLeftOut(t *testing.T) {
	testtool.Concurrent(t)
	app := func(edit, name string) string {
		return stack(setting("Access", edit), entry("Worker", "SQS::Queue", "QueueName: "+name, "DependsOn: Access"))
	}
	for name, c := range map[string]struct {
		leaveOut func(w *world) deploy.Request
		want     string
	}{
		"not approved": {func(w *world) deploy.Request { return w.withholding(app("two", "new"), "Worker") }, "--allow-replace Worker"},
		"approved in part": {func(w *world) deploy.Request {
			return w.allowing(app("two", "new"), "Worker", plan.ApprovalReplace)
		}, "--allow-data-loss Worker"},
		"blocked": {func(w *world) deploy.Request {
			w.stranger("CreateQueue", map[string]any{"QueueName": "new"})
			return w.request(app("two", "new"))
		}, words.ChooseAnotherName.With().String()},
	} {
		w := newWorld(t)
		wantDone(t, w.deploy(app("one", "old")))
		o := w.run(c.leaveOut(w))
		heldBack := reason(o, "Access") == words.RunOnlyServes.With("Worker").String()
		if !heldBack || result(o, "Worker") != event.Blocked || !strings.Contains(reason(o, "Worker"), c.want) {
			t.Errorf("%s: %s", name, problems(o))
		}
	}
}

// withOlderListener returns a world whose listener has a replaced version left, and an edit that deletes the current one to make way.
func withOlderListener(t *testing.T, deleteBegun bool) (w *world, edited string) {
	app := func(used, scheme string, more ...string) string {
		const balancer = "ElasticLoadBalancingV2::LoadBalancer"
		return stack(targetGroup("80"), listenerOf("!Ref "+used), strings.Join(more, ""),
			entry("First", balancer, "Name: first, Subnets: [subnet-1, subnet-2]"),
			entry("Second", balancer, "Name: second, Subnets: [subnet-1, subnet-2], Scheme: "+scheme))
	}
	w = newWorld(t)
	wantDone(t, w.deploy(app("First", "internal")))
	last := entry("Last", "Logs::LogGroup", "", "DependsOn: Listener")
	denied := "CreateLogGroup"
	if deleteBegun {
		denied = "DeleteResource"
	}
	w.sim.AddFault(awssim.Fault{Operation: denied, Kind: awssim.Denied})
	w.exits(deploy.ExitError, w.deploy(app("Second", "internal", last)))
	w.wantRecorded("First", "Last", "Listener", "Listener", "Second", "Targets")
	return w, app("Second", "internet-facing", last)
}

// S23, S60
func TestAnOlderVersionDoesNotTakeThePlaceOfOneThatMadeWay(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	for _, deleteBegun := range []bool{false, true} {
		w, text := withOlderListener(t, deleteBegun)
		wantDone(t, w.deploy(text))
		w.wantNoop(text)
		if n := w.live("ElasticLoadBalancingV2::Listener"); n != 1 {
			t.Errorf("there are %d listeners", n)
		}
	}
}

// S23, S60
func TestOneDeployFinishesAfterAKillWhileMakingWay(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	for _, deleteBegun := range testtool.Sample(t, 2, []bool{false, true}) {
		for acts, successorRecorded := 1, false; !successorRecorded; acts++ {
			w, text := withOlderListener(t, deleteBegun)
			w.dieAfter(text, acts)
			successorRecorded = w.records()["Listener"].Gen == 3
			w.recoverFromKill()
			if o := w.deploy(text); o.Exit != deploy.ExitDone {
				t.Fatalf("delete begun: %t, killed after %d acts: %s", deleteBegun, acts, problems(o))
			}
			w.wantNoop(text)
			if n := w.live("ElasticLoadBalancingV2::Listener"); n != 1 {
				t.Errorf("delete begun: %t, killed after %d acts: there are %d listeners", deleteBegun, acts, n)
			}
		}
	}
}

// S48, S60
func TestACustomResourceGetsItsDeleteBeforeItsHandlerMakesWay(t *testing.T) {
	testtool.Concurrent(t)
	named := func(id string) string {
		return entry(id, "IAM::Role", "RoleName: worker, AssumeRolePolicyDocument: "+
			"{Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}")
	}
	handler := entry("Fn", "Lambda::Function", "Role: !GetAtt Old.Arn, Runtime: python3.12, Handler: index.handler, Code: {ZipFile: pass}")
	w := newCustomWorld(t)
	wantDone(t, w.deploy(stack(named("Old"), handler, "  Thing: {Type: Custom::Thing, Properties: {ServiceToken: !GetAtt Fn.Arn}}\n")))
	w.elapse()

	wantDone(t, w.deploy(stack(named("New"))))
	w.got("Create", "Delete")
	w.wantRecorded("New")
}
