package deploy_test

import (
	"slices"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

const plainVpc = "  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}\n"

// sentAt returns when each request of an operation arrived.
func (w *world) sentAt(operation string) (times []time.Time) {
	for _, r := range w.sim.Log() {
		if r.Operation == operation {
			times = append(times, r.At)
		}
	}
	return times
}

// lose loses the next request of an operation. Once that has happened, the result is the same request, for a test to let it run late.
func (w *world) lose(operation string) func() awssim.Action {
	w.sim.AddFault(awssim.Fault{Operation: operation, Kind: awssim.NotExecutedUnanswered})
	return func() awssim.Action {
		log := w.sim.Log()
		lost := log[slices.IndexFunc(log, func(r awssim.Request) bool { return r.Operation == operation })]
		return awssim.Action{Service: lost.Service, Op: operation, Region: lost.Region, Params: lost.Params}
	}
}

// S19
func TestALostCreateWithoutATokenIsSentAgainAfterItsDeadlineAndTheDelay(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	for _, operation := range []string{"CreateVpc", "CreateInternetGateway", "AllocateAddress"} {
		t.Run(operation, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.sim.AddFault(awssim.Fault{Operation: operation, Kind: awssim.NotExecutedUnanswered})
			wantDone(t, w.deploy(stack(networkObjects, networkLinks)))
			if sent := w.sentAt(operation); len(sent) != 2 || sent[1].Sub(sent[0]) < 59*time.Second {
				t.Errorf("it was sent at %v, want twice and a minute apart", sent)
			}
			w.wantOneNetwork()
		})
	}
}

func TestACreateThatArrivesWithinItsDeadlineIsNotSentAgain(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	late := w.lose("CreateVpc")
	w.clock.wake = func() { // The first wait is for the visibility delay, and the second for the deadline.
		w.clock.wake = func() { must(t, w.sim.Do(late())) }
	}
	wantDone(t, w.deploy(stack(plainVpc)))
	if n := len(w.sim.State().Resources); n != 1 {
		t.Errorf("there are %d VPCs", n)
	}
}

func TestALostCreateIsNotSentAgainUnderStrictOrWithoutACompleteSearch(t *testing.T) {
	testtool.Concurrent(t)
	lost := awssim.Fault{Operation: "CreateVpc", Kind: awssim.NotExecutedUnanswered}
	secondSearchDenied := awssim.Fault{Operation: "DescribeVpcs", Kind: awssim.Denied, Skip: 1, Times: -1}
	t.Parallel()
	w := newWorld(t)
	w.sim.AddFault(lost)
	w.exits(deploy.ExitUncertain, w.deployWith(stack(plainVpc), deploy.Request{Strict: true}))
	w.pass(time.Hour)
	w.exits(deploy.ExitUncertain, w.deployWith(stack(plainVpc), deploy.Request{Strict: true}))
	w.sim.AddFault(secondSearchDenied)
	w.exits(deploy.ExitUncertain, w.recover(deploy.RecoverRequest{Auto: true}))
	if n := w.requests("CreateVpc"); n != 1 {
		t.Errorf("it was sent %d times", n)
	}
}

// S15
func TestTheLateDuplicateOfARepeatedCreateIsFoundByItsOldTag(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	first := w.lose("CreateVpc")
	wantDone(t, w.deploy(stack(plainVpc)))
	must(t, w.sim.Do(first()))
	w.pass(time.Hour)
	w.wantNoop(stack(plainVpc))
	var late []recovery.Orphan
	must(t, w.store.Read(t.Context(), func(v record.View) (err error) {
		late, err = recovery.LateRequests(v, w.stack, providers.Lookup)
		return err
	}))
	if len(late) != 1 {
		t.Fatalf("%d requests are watched, want the first", len(late))
	}
	g := recovery.Gatherer{Store: w.store, Cloud: w.cloud, Sealer: w.env().Sealer, Now: w.clock.Now}
	check, err := g.CheckOrphan(t.Context(), &late[0])
	must(t, err)
	if !check.Duplicate || check.Physical == w.records()["Vpc"].Physical {
		t.Errorf("the check says: %s", check.Summary)
	}
}

// S21
func TestADestroyGivesUpALostCreateAndKeepsItsTag(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateVpc", Kind: awssim.NotExecutedUnanswered})
	w.exits(deploy.ExitUncertain, w.deployWith(stack(plainVpc), deploy.Request{Strict: true}))
	w.exits(deploy.ExitDone, w.destroy())
	if tombstones := w.state().Tombstones(); len(tombstones) != 1 || len(tombstones[0].Nonces) != 1 || w.requests("CreateVpc") != 1 {
		t.Errorf("notes: %+v; CreateVpc was sent %d times", tombstones, w.requests("CreateVpc"))
	}
}

// Row 12: the repeat has the same generated name, so EC2 refuses whichever request comes second.
func TestALateCreateOfAGroupWithoutANameMakesNoSecondOne(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	late := w.lose("CreateSecurityGroup")
	wantDone(t, w.deploy(stack(firewall())))
	if err := w.sim.Do(late()); err == nil {
		t.Error("the late request made a second group")
	}
}

// S12: the first request runs just before its repeat, and no read shows its group yet.
func TestARepeatThatMeetsTheFirstRequestsObjectWaitsForIt(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t, func(c *awssim.Config) { c.Lag = map[string]time.Duration{"ec2": 10 * time.Second} })
	late := w.lose("CreateSecurityGroup")
	w.clock.wake = func() { w.sim.AddFault(awssim.Fault{Operation: "CreateSecurityGroup", Then: []awssim.Action{late()}}) }
	wantDone(t, w.deploy(stack(firewall())))
	if r := w.records()["Firewall"]; r.Intent.Last().Outcome != verdict.Exists || len(w.sim.State().Resources) != 1 {
		t.Errorf("its last try is %s, and there are %d groups", r.Intent.Last().Outcome, len(w.sim.State().Resources))
	}
}

// S19
func TestALinkIsProvenOnlyBetweenOurOwnObjects(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	const acl = "  Acl: {Type: AWS::EC2::NetworkAcl, Properties: {VpcId: !Ref Vpc}}\n"
	const route = "Route, Properties: {RouteTableId: !Ref Table, DestinationCidrBlock: 0.0.0.0/0, GatewayId: "
	for _, c := range []struct {
		operation, link string
		want            record.Origin
	}{
		{"AttachInternetGateway", "VPCGatewayAttachment, Properties: {VpcId: !Ref Vpc, InternetGatewayId: !Ref Gateway}", record.ByCreate},
		{"AttachInternetGateway", "VPCGatewayAttachment, Properties: {VpcId: !Ref Vpc, InternetGatewayId: igw-theirs}", record.Presumed},
		{"AssociateRouteTable", "SubnetRouteTableAssociation, Properties: {SubnetId: !Ref Subnet, RouteTableId: !Ref Table}", record.ByCreate},
		{"AssociateRouteTable", "SubnetRouteTableAssociation, Properties: {SubnetId: subnet-theirs, RouteTableId: !Ref Table}", record.Presumed},
		{"CreateRoute", route + "!Ref Gateway}", record.ByCreate},
		{"CreateRoute", route + "igw-theirs}", record.Presumed},
		{"CreateNetworkAclEntry",
			"NetworkAclEntry, Properties: {NetworkAclId: !Ref Acl, RuleNumber: 1, Protocol: -1, RuleAction: allow, CidrBlock: 0.0.0.0/0}", record.ByCreate},
	} {
		t.Run(c.operation+" "+string(c.want), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(stack(networkObjects, acl)))
			w.sim.AddFault(awssim.Fault{Operation: c.operation, Kind: awssim.ExecutedUnanswered})
			o := w.deploy(stack(networkObjects, acl, "  Link: {Type: AWS::EC2::"+c.link+"}\n"))
			wantDone(t, o)
			if got := w.records()["Link"].Origin; got != c.want {
				t.Errorf("its origin is %s, want %s", got, c.want)
			}
			removal := w.planRollback(o.RunID).Item("Link", 0)
			if !removal.CanRun() || removal.Asks(plan.ApprovalPresumed) != (c.want == record.Presumed) {
				t.Errorf("a rollback plans %s, which needs %v", removal.Action, removal.Needs)
			}
		})
	}
}

func TestAnotherLinkInOurPlaceIsNotProvenByItsEnds(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(networkObjects)))
	theirs := map[string]any{"RouteTableId": w.records()["Table"].Physical, "DestinationCidrBlock": "0.0.0.0/0", "GatewayId": "igw-theirs"}
	w.sim.AddFault(awssim.Fault{Operation: "CreateRoute", Kind: awssim.NotExecutedUnanswered,
		Then: []awssim.Action{{Service: "ec2", Op: "CreateRoute", Region: "eu-west-1", Params: theirs}}})
	w.exits(deploy.ExitUncertain, w.deploy(stack(networkObjects, networkLinks)))
	if r := w.records()["Route"]; !r.Uncertain() || !w.cloudMentions("igw-theirs") {
		t.Errorf("their route was taken for ours: %s %s", r.Status, r.Origin)
	}
}
