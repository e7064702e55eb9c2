package deploy_test

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/providers/awssim"
)

const (
	sshRule = "IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: 10.0.0.0/16"
	sshIn   = "in tcp 22 10.0.0.0/16"
)

// sshAs is a standalone rule for sshRule, described by its ID.
func sshAs(id string) string { return standalone(id, "Ingress", sshRule+", Description: "+id) }

var sshInline = firewall("SecurityGroupIngress: [{" + sshRule + ", Description: inline}]")

// wantNoDrift fails if drift finds anything.
func (w *world) wantNoDrift() {
	w.t.Helper()
	d, err := planner.FindDrift(w.t.Context(), w.planEnv(), w.stack)
	must(w.t, err)
	for _, it := range d.Items {
		if it.State != verdict.DriftNone {
			w.t.Errorf("%s drifts: %s %+v", it.ID, it.State, it.Fields)
		}
	}
}

// takingOver deploys text with --take-over for these IDs and objects.
func (w *world) takingOver(text string, adopt map[string]string) deploy.Outcome {
	w.t.Helper()
	g := w.graph(text)
	p, err := planner.Make(w.t.Context(), w.planEnv(), g, w.stack, planner.Options{Adopt: adopt})
	must(w.t, err)
	request := approved(p, g)
	request.Adopt = adopt
	return w.run(request)
}

// S81
func TestAnEqualRuleIsSharedAndGoesWithTheLastWhoDeclaresIt(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	type step struct{ resources, description string }
	for name, steps := range map[string][]step{
		"the maker goes first": {{firewall() + sshAs("One") + sshAs("Two"), "One"}, {firewall() + sshAs("Two"), "One"}},
		"the maker goes last":  {{firewall() + sshAs("One"), "One"}, {firewall() + sshAs("One") + sshAs("Two"), "One"}, {firewall() + sshAs("One"), "One"}},
		"the maker comes back": {{firewall() + sshAs("One") + sshAs("Two"), "One"}, {firewall() + sshAs("Two"), "One"}, {firewall() + sshAs("One") + sshAs("Two"), "One"}},
		"a new logical ID":     {{firewall() + sshAs("One"), "One"}, {firewall() + sshAs("Two"), "One"}},
		"the list goes first":  {{sshInline + sshAs("One"), "inline"}, {firewall() + sshAs("One"), "inline"}},
		"the list goes last":   {{sshInline + sshAs("One") + sshAs("Two"), "inline"}, {sshInline, "inline"}},
		"both go at once":      {{sshInline + sshAs("One"), "inline"}},
		"the list comes later": {{firewall() + sshAs("One"), "One"}, {sshInline + sshAs("One"), "inline"}, {sshInline, "inline"}},
		"it moves to the list": {{firewall() + sshAs("One"), "One"}, {sshInline, "inline"}},
		"an edit of the last one": {{firewall() + sshAs("One") + sshAs("Two"), "One"}, {firewall() + sshAs("Two"), "One"},
			{firewall() + standalone("Two", "Ingress", sshRule+", Description: new"), "new"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			for _, step := range steps {
				w.deploysRules(step.resources, sshIn+" "+step.description, allOut)
				w.elapse()
				w.wantNoop(stack(step.resources))
				w.wantNoDrift()
			}
			if n := w.executed("RevokeSecurityGroupIngress"); n > 0 {
				t.Errorf("traffic was cut off %d times", n)
			}
			w.deploysRules(firewall(), allOut)
		})
	}
}

func TestAnEditEntersAndLeavesASharedRule(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	t.Parallel()
	const webRule = "IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 10.0.0.0/16"
	const web = "in tcp 443 10.0.0.0/16"
	pair := func(one, two string) string {
		return firewall() + standalone("One", "Ingress", one) + standalone("Two", "Ingress", two)
	}
	w := newWorld(t)
	w.deploysRules(pair(sshRule, webRule), sshIn, web, allOut)
	w.deploysRules(pair(sshRule, sshRule), sshIn, allOut)
	w.deploysRules(pair(webRule, sshRule), sshIn, web, allOut)
	w.deploysRules(pair(sshRule, webRule), sshIn, web, allOut)
	w.deploysRules(firewall(), allOut)
}

func TestRulesAreSharedHoweverTheyAreWritten(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	const everything = `IpProtocol: "-1", CidrIp: 0.0.0.0/0`
	const secretRule = "IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: !Ref Secret"
	const respelled = "IpProtocol: 6, FromPort: '22', ToPort: '22', CidrIp: 10.0.0.7/16"
	for name, c := range map[string]struct {
		group, standalone string
		want              []string
	}{
		"another spelling":     {firewall("SecurityGroupIngress: [{" + sshRule + "}]"), standalone("It", "Ingress", respelled), []string{sshIn, allOut}},
		"a secret in the list": {firewall("SecurityGroupIngress: [{" + secretRule + "}]"), standalone("It", "Ingress", sshRule), []string{sshIn, allOut}},
		"a secret in both":     {firewall("SecurityGroupIngress: [{" + secretRule + "}]"), standalone("It", "Ingress", secretRule), []string{sshIn, allOut}},
		"like the default one": {firewall("SecurityGroupEgress: [{" + everything + "}]"), standalone("It", "Egress", everything), []string{allOut}},
		"twice the default":    {firewall() + standalone("All", "Egress", everything), standalone("It", "Egress", everything), []string{allOut}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			for _, resources := range []string{c.group + c.standalone, c.group, c.group + c.standalone, firewall() + c.standalone} {
				text := withSecret("10.0.0.0/16", resources)
				wantDone(t, w.deploy(text))
				w.wantRules(c.want...)
				w.wantNoop(text)
			}
		})
	}
}

// S12
func TestARuleIsSharedAlthoughReadsMissIt(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t, func(c *awssim.Config) { c.Lag = map[string]time.Duration{"ec2": 5 * time.Second} })
	text := stack(firewall(), sshAs("One"), sshAs("Two"))
	wantDone(t, w.deploy(text))
	w.elapse()
	w.wantRules(sshIn+" One", allOut)
	w.wantNoop(text)
}

func TestSharersThatRunSideBySideMakeOneRuleAndLeaveNone(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.deploysRules(firewall(), allOut)
	wantDone(t, w.deployWith(stack(firewall(), sshAs("A"), sshAs("B"), sshAs("C"), sshAs("D")), deploy.Request{Parallel: 8}))
	w.elapse()
	wantDone(t, w.deployWith(stack(firewall()), deploy.Request{Parallel: 8}))
	w.wantRules(allOut)
}

// S3
func TestTheClaimOfASharedRulePassesToWhoStays(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(firewall(), sshAs("One"), sshAs("Two"))))
	wantDone(t, w.deploy(stack(firewall(), sshAs("Two"))))
	if w.records()["Two"].Claim == "" {
		t.Error("nobody claims the rule")
	}
}

// inStack does something in another stack of the same store.
func (w *world) inStack(name string, do func()) {
	own := w.stack.Name
	w.stack.Name = name
	do()
	w.stack.Name = own
}

// sharingWithAPI gives the stack api a standalone sshRule on Firewall, which then lists it too. It returns api's template.
func (w *world) sharingWithAPI() string {
	w.t.Helper()
	w.deploysRules(firewall(), allOut)
	group := w.records()["Firewall"].Physical
	api := stack(logs, strings.Replace(sshAs("In"), "!GetAtt Firewall.GroupId", group, 1))
	w.inStack("api", func() { w.exits(deploy.ExitDone, w.deploy(api)) })
	w.deploysRules(sshInline, sshIn+" inline", allOut)
	w.elapse()
	return api
}

// S81
func TestARuleStaysWhileAnotherStackHasIt(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	t.Run("the list goes last", func(t *testing.T) {
		t.Parallel()
		w := newWorld(t)
		w.sharingWithAPI()
		w.inStack("api", func() { wantDone(t, w.deploy(stack(logs))) })
		w.wantRules(sshIn+" inline", allOut)
		w.deploysRules(firewall(), allOut)
	})
	t.Run("the list goes first", func(t *testing.T) {
		t.Parallel()
		w := newWorld(t)
		api := w.sharingWithAPI()
		w.deploysRules(firewall(), sshIn+" inline", allOut)
		w.inStack("api", func() {
			wantDone(t, w.deploy(api))
			wantDone(t, w.deploy(stack(logs)))
		})
		w.wantRules(allOut)
	})
	t.Run("the list decides the description", func(t *testing.T) {
		t.Parallel()
		w := newWorld(t)
		api := w.sharingWithAPI()
		w.inStack("api", func() {
			w.wantNoop(api)
			w.wantNoDrift()
		})
	})
}

// S81
func TestARuleIsNotLeftOpenWhenTwoStacksPlanToLeaveItToEachOther(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.sharingWithAPI()
	planned := w.request(stack(firewall()))
	w.inStack("api", func() { wantDone(t, w.deploy(stack(logs))) })
	if o := w.run(planned); result(o, "Firewall") != event.Stale {
		t.Errorf("the plan that left the rule to api ends as %s", result(o, "Firewall"))
	}
	w.wantRules(sshIn+" inline", allOut)
	w.deploysRules(firewall(), allOut)
}

func TestARetainedRuleOutlivesThoseWhoSharedIt(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	retained := strings.Replace(sshAs("One"), "{Type:", "{DeletionPolicy: Retain, Type:", 1)
	wantDone(t, w.deploy(stack(firewall(), retained, sshAs("Two"))))
	w.deploysRules(firewall()+sshAs("Two"), sshIn+" One", allOut)
	w.deploysRules(firewall(), sshIn+" One", allOut)

	it := w.plan(w.graph(stack(firewall(), sshAs("Three")))).Item("Three", 0)
	if it.Action != action.Reclaim {
		t.Errorf("a rule with the stack's tags is planned as %s: %s", it.Action, it.Detail)
	}
	w.deploysRules(firewall()+sshAs("Three"), sshIn+" Three", allOut)
	w.deploysRules(firewall(), allOut)
}

// S24
func TestARollbackRemovesASharedRuleOnlyIfItsRunMadeIt(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	for name, c := range map[string]struct {
		before, added string
		want          []string
	}{
		"it made the rule":   {firewall(), sshAs("One") + sshAs("Two"), []string{allOut}},
		"an older resource":  {firewall() + sshAs("One"), sshAs("Two"), []string{sshIn + " One", allOut}},
		"an older list item": {sshInline, sshAs("Two"), []string{sshIn + " inline", allOut}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(stack(c.before)))
			o := w.deploy(stack(c.before, c.added))
			wantDone(t, w.rollback(o.RunID))
			w.wantRules(c.want...)
			w.wantNoop(stack(c.before))
		})
	}
}

func TestAKillBetweenEqualRulesNeedsNoPerson(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	for name, fault := range map[string]awssim.FaultKind{"lost": awssim.NotExecutedUnanswered, "executed": awssim.ExecutedUnanswered} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.sim.AddFault(awssim.Fault{Operation: "AuthorizeSecurityGroupIngress", Kind: fault})
			w.exits(deploy.ExitUncertain, w.deployWith(stack(firewall(), sshAs("Two")), deploy.Request{Strict: true}))
			text := stack(firewall(), sshAs("One"), sshAs("Two"))
			wantDone(t, w.deploy(text))
			w.wantNoop(text)
			w.deploysRules(firewall(), allOut)
		})
	}
}

// S5
func TestAStrangersEqualRuleNeedsATakeOver(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.deploysRules(firewall(), allOut)
	w.strangerAuthorizes("22")
	text := stack(firewall(), standalone("One", "Ingress", sshRule), standalone("Two", "Ingress", sshRule))
	blocked := w.plan(w.graph(text)).Item("One", 0)
	if blocked.Reason != verdict.Foreign || !strings.Contains(blocked.Detail, plan.ApprovalLine(plan.ApprovalAdopt, "One", blocked.Physical)) {
		t.Fatalf("planned %s %s: %s", blocked.Action, blocked.Reason, blocked.Detail)
	}
	adopt := map[string]string{"One": blocked.Physical, "Two": blocked.Physical}
	w.exits(deploy.ExitBlocked, w.takingOver(text, adopt)) // Only one takes it over, and the same command then lets the other share it.
	wantDone(t, w.takingOver(text, adopt))
	w.deploysRules(firewall()+standalone("Two", "Ingress", sshRule), sshIn, allOut)
	w.deploysRules(firewall(), allOut)
}

// S10
func TestACreateThatIsRefusedAsExistingLeavesNothingUncertain(t *testing.T) {
	testtool.Concurrent(t)
	rule := map[string]any{"IpProtocol": "tcp", "FromPort": "22", "ToPort": "22", "IpRanges": []any{map[string]any{"CidrIp": "10.0.0.0/16"}}}
	for _, c := range []struct {
		operation, resource string
		theirs              map[string]any
	}{
		{"AuthorizeSecurityGroupIngress", standalone("It", "Ingress", sshRule), map[string]any{"IpPermissions": []any{rule}}},
		{"CreateSecurityGroup", "  It: {Type: AWS::EC2::SecurityGroup, Properties: {GroupName: web, GroupDescription: web}}\n",
			map[string]any{"GroupName": "web", "GroupDescription": "theirs"}},
		{"CreateLogGroup", "  It: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: web}}\n", map[string]any{"logGroupName": "web"}},
	} {
		t.Run(c.operation, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(stack(firewall())))
			if c.theirs["IpPermissions"] != nil {
				c.theirs["GroupId"] = w.records()["Firewall"].Physical
			}
			w.sim.AddFault(awssim.Fault{Operation: c.operation, Then: []awssim.Action{{Op: c.operation, Region: "eu-west-1", Params: c.theirs}}})
			o := w.deploy(stack(firewall(), c.resource))
			offersTakeOver := result(o, "It") == event.Blocked && strings.Contains(reason(o, "It"), "--take-over")
			if r, recorded := w.records()["It"]; recorded || !offersTakeOver {
				t.Errorf("it is %s, with the record %q: %s", result(o, "It"), r.Status, reason(o, "It"))
			}
			w.exits(deploy.ExitDone, w.destroy())
		})
	}
}

func TestARefusalAfterAnUnansweredTryStaysUncertain(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(firewall())))
	w.lose("AuthorizeSecurityGroupIngress")
	w.clock.wake = func() { w.strangerAuthorizes("22") }
	w.exits(deploy.ExitUncertain, w.deploy(stack(firewall(), sshAs("It"))))
	if r := w.records()["It"]; r.Status != record.Creating {
		t.Errorf("its record is %q", r.Status)
	}
}

// S23
func TestAReplacementThatIsRefusedAsExistingLeavesTheOldVersionInCharge(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(logs)))
	theirs := awssim.Action{Op: "CreateLogGroup", Region: "eu-west-1", Params: map[string]any{"logGroupName": "/orders/next"}}
	w.sim.AddFault(awssim.Fault{Operation: "CreateLogGroup", Then: []awssim.Action{theirs}})
	w.exits(deploy.ExitBlocked, w.deploy(stack(strings.Replace(logs, "/orders/app", "/orders/next", 1))))
	wantDone(t, w.deploy(stack(logs)))
	w.wantNoop(stack(logs))
	if deleted, created := w.requests("DeleteLogGroup"), w.executed("CreateLogGroup"); deleted != 0 || created != 1 {
		t.Errorf("%d deletes and %d creates, want only the first create", deleted, created)
	}
}
