package deploy_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// sshFromOutside is a template that declares sshRule on Firewall, which is in another stack.
func (w *world) sshFromOutside() string {
	return stack(logs, strings.Replace(sshAs("In"), "!GetAtt Firewall.GroupId", w.records()["Firewall"].Physical, 1))
}

func (w *world) deploysIn(name, text string) {
	w.t.Helper()
	w.inStack(name, func() {
		w.exits(deploy.ExitDone, w.deploy(text))
		w.wantNoop(text)
	})
}

// S81
func TestANewRuleIsSharedWithAnotherStack(t *testing.T) {
	for name, first := range map[string]string{"inline": sshInline, "One": firewall() + sshAs("One")} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.deploysRules(first, sshIn+" "+name, allOut)
			w.deploysIn("api", w.sshFromOutside())
			w.deploysRules(firewall(), sshIn+" "+name, allOut)
			w.deploysIn("api", stack(logs))
			w.wantRules(allOut)
		})
	}
}

// S81
func TestARuleFollowsAGroupWhoseSuccessorListsItToo(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.sharingWithAPI()
	w.deploy(stack(strings.Replace(sshInline, "GroupDescription: web", "GroupDescription: next", 1)))
	w.deploysIn("api", w.sshFromOutside())
	w.wantRules(sshIn+" inline", allOut)
}

// S81
func TestARuleReturnsFromAListToTheStackThatMadeIt(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	api := w.sharingWithAPI()
	w.deploysIn("api", stack(logs))
	first := w.request(stack(firewall()))
	env := w.planEnv()
	env.Earlier = plan.Earlier{first.Plan}
	var second deploy.Request
	w.inStack("api", func() {
		g := w.graph(api)
		p, err := planner.Make(t.Context(), env, g, w.stack, planner.Options{})
		must(t, err)
		second = approved(p, g)
	})
	if it := second.Plan.Item("In", 0); it.Action != action.Create || it.Why.Has(words.SharesWith) {
		t.Errorf("planned %s: %s", it.Action, it.Detail)
	}
	wantDone(t, w.run(first))
	w.inStack("api", func() { w.exits(deploy.ExitDone, w.run(second)) })
	w.wantRules(sshIn+" In", allOut)
}

// S81
func TestARuleThatALateReadStillShowsIsCreatedAgain(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	api := w.sharingWithAPI()
	w.deploysIn("api", stack(logs))
	var planned deploy.Request
	w.inStack("api", func() { planned = w.request(api) })

	// No list has the rule any more, but reads show it until the first try of the create has arrived.
	rule := map[string]any{"IpProtocol": "tcp", "FromPort": "22", "ToPort": "22", "IpRanges": []any{map[string]any{"CidrIp": "10.0.0.0/16"}}}
	revoke := awssim.Action{Op: "RevokeSecurityGroupIngress", Region: "eu-west-1",
		Params: map[string]any{"GroupId": w.records()["Firewall"].Physical, "IpPermissions": []any{rule}}}
	wantDone(t, w.deploy(stack(sshInline+"    DeletionPolicy: Retain\n")))
	w.exits(deploy.ExitDone, w.destroy())
	w.sim.AddFault(awssim.Fault{Operation: "AuthorizeSecurityGroupIngress", Kind: awssim.Throttled, Then: []awssim.Action{revoke}})
	w.inStack("api", func() {
		w.exits(deploy.ExitDone, w.run(planned))
		w.wantNoop(api)
	})
}

// S81
func TestARuleThatAnotherStackHasRetainedStays(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.deploysRules(firewall()+sshAs("One"), sshIn+" One", allOut)
	w.deploysIn("api", strings.Replace(w.sshFromOutside(), "In: {Type:", "In: {DeletionPolicy: Retain, Type:", 1))
	w.elapse()
	w.deploysIn("api", stack(logs))
	w.deploysRules(firewall(), sshIn+" One", allOut)
}

// interleaved is a store that lets something else happen after one of a run's reads of the other stacks.
type interleaved struct {
	record.Store
	skip int
	then func()
}

func (s *interleaved) Read(ctx context.Context, read func(record.View) error) error {
	err := s.Store.Read(ctx, read)
	if record.WantsAll(ctx) {
		s.skip--
		if s.skip == -1 {
			s.then()
		}
	}
	return err
}

// S81
func TestOfTwoOverlappingRunsThatLeaveARuleOneRevokesIt(t *testing.T) {
	for name, own := range map[string]string{"a list": sshInline, "a resource": firewall() + sshAs("One")} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for skip := 0; ; skip++ {
				w := newWorld(t)
				wantDone(t, w.deploy(stack(own)))
				w.deploysIn("api", w.sshFromOutside())
				w.elapse()
				env := w.env()
				store := &interleaved{Store: env.Store, skip: skip, then: func() { w.deploysIn("api", stack(logs)) }}
				env.Store = store
				o, err := deploy.Run(t.Context(), env, w.request(stack(firewall())))
				must(t, err)
				if store.skip >= 0 && skip > 1 { // The other run has come after each of the reads.
					return
				}
				if result(o, "Firewall") == event.Stale { // Its plan has shown no revoke.
					wantDone(t, w.deploy(stack(firewall())))
				}
				w.wantRules(allOut)
			}
		})
	}
}

func TestRevertingAnUnansweredRevokeOpensAccess(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(sshInline)))
	w.sim.AddFault(awssim.Fault{Operation: "RevokeSecurityGroupIngress", Kind: awssim.ExecutedUnanswered, Times: -1})
	w.exits(deploy.ExitError, w.deploy(stack(firewall())))
	it := w.plan(w.graph(stack(sshInline))).Item("Firewall", 0)
	if it.Action != action.Wait || !slices.ContainsFunc(it.Access, exposure.Change.Opens) {
		t.Errorf("it would %s with %v, want a wait that opens the port", it.Action, it.Access)
	}
}

func TestAccessIsNarrowerOnlyIfTheLastOfEqualRulesGoes(t *testing.T) {
	moved := strings.ReplaceAll(sshAs("One"), "22", "23")
	for name, c := range map[string]struct {
		before, after string
		narrower      bool
	}{
		"one of two goes":       {firewall() + sshAs("One") + sshAs("Two"), firewall() + sshAs("Two"), false},
		"one of two changes":    {firewall() + sshAs("One") + sshAs("Two"), firewall() + moved + sshAs("Two"), false},
		"the list drops it":     {sshInline + sshAs("One"), firewall() + sshAs("One"), false},
		"the list keeps it":     {sshInline + sshAs("One"), sshInline, false},
		"both go":               {firewall() + sshAs("One") + sshAs("Two"), firewall(), true},
		"the list drops it too": {sshInline + sshAs("One"), firewall() + moved, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(stack(c.before)))
			p := w.plan(w.graph(stack(c.after)))
			narrows := p.Any(func(it *plan.Item) bool {
				return slices.ContainsFunc(it.Access, func(c exposure.Change) bool { return c.Effect == exposure.Narrower })
			})
			if narrows != c.narrower {
				t.Errorf("narrower is %t", narrows)
			}
			if it := p.Item("One", 0); it.Action == action.Replace && !c.narrower && it.OldFate != words.OldGoesWithLast.With(it.Old, "Two").String() {
				t.Errorf("of the old rule it says: %s", it.OldFate)
			}
		})
	}
}

// S5
func TestAnEditIntoAStrangersRuleIsBlockedInThePlan(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(firewall(), sshAs("One"))))
	w.strangerAuthorizes("23")
	it := w.plan(w.graph(stack(firewall(), strings.ReplaceAll(sshAs("One"), "22", "23")))).Item("One", 0)
	if it.Action != action.Blocked || !it.Why.Has(words.RemoveOrChange) {
		t.Errorf("planned %s: %s", it.Action, it.Detail)
	}
}

// S16
func TestASubnetThatSomebodyMovedIsTakenOverAndMovedBack(t *testing.T) {
	t.Parallel()
	text := stack(`  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  Subnet: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.0.0/24}}
  Ours: {Type: AWS::EC2::RouteTable, Properties: {VpcId: !Ref Vpc}}
  Other: {Type: AWS::EC2::RouteTable, Properties: {VpcId: !Ref Vpc}}
  Link: {Type: AWS::EC2::SubnetRouteTableAssociation, Properties: {SubnetId: !Ref Subnet, RouteTableId: !Ref Ours}}
`)
	w := newWorld(t)
	wantDone(t, w.deploy(text))
	records := w.records()
	w.stranger("DisassociateRouteTable", map[string]any{"AssociationId": records["Link"].Physical})
	w.stranger("AssociateRouteTable", map[string]any{"SubnetId": records["Subnet"].Physical, "RouteTableId": records["Other"].Physical})
	w.elapse()
	w.takingOver(text, map[string]string{"Link": w.plan(w.graph(text)).Item("Link", 0).Physical})
	if it := w.plan(w.graph(text)).Item("Link", 0); it.Action != action.Replace || it.Order != plan.DeleteFirst {
		t.Fatalf("planned %s %s: %s", it.Action, it.Order, it.Detail)
	}
	wantDone(t, w.deploy(text))
	w.wantNoop(text)
}

func TestNobodyIsBlamedForAGatewayThatAFailedSwapDetached(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(attachedTo("InternetGatewayId: igw-first")))
	after := attachedTo("InternetGatewayId: igw-second")
	w.sim.AddFault(awssim.Fault{Operation: "AttachInternetGateway", Kind: awssim.Denied})
	w.exits(deploy.ExitError, w.deploy(after))
	w.elapse()
	if it := w.plan(w.graph(after)).Item("Link", 0); !it.Why.Has(words.LeftApart) {
		t.Errorf("planned %s: %s", it.Action, it.Detail)
	}
}
