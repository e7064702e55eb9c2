package deploy_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const (
	allTraffic = `IpProtocol: "-1", CidrIp: 0.0.0.0/0`
	mailRule   = "out tcp 25 10.0.0.0/16"
	revoke     = "RevokeSecurityGroupEgress"
)

// firstOutboundRules are the two ways to give Firewall its first outbound rule, by the ID of the resource that does it.
var firstOutboundRules = map[string]string{
	"Firewall": firewall("SecurityGroupEgress: [{" + mailOut + "}]"),
	"Mail":     firewall() + standalone("Mail", "Egress", mailOut),
}

func mailRuleOf(group string) string {
	return "  Mail: {Type: AWS::EC2::SecurityGroupEgress, Properties: {GroupId: " + group + ", " + mailOut + "}}\n"
}

// wantSideEffects compares the kinds of a resource's side effects in a plan.
func (w *world) wantSideEffects(p *plan.Plan, id string, want ...plan.SideEffectKind) {
	w.t.Helper()
	var got []plan.SideEffectKind
	for _, it := range p.Items {
		for _, e := range it.SideEffects {
			if it.ID == id {
				got = append(got, e.Kind)
			}
		}
	}
	if !slices.Equal(got, want) {
		w.t.Errorf("%s has the side effects %v, want %v", id, got, want)
	}
}

// deploysWith deploys resources, whose plan must show these side effects for one of them.
func (w *world) deploysWith(resources, id string, want ...plan.SideEffectKind) {
	w.t.Helper()
	request := w.request(stack(resources))
	w.wantSideEffects(request.Plan, id, want...)
	w.exits(0, w.run(request))
}

func (w *world) wantRevokes(want int) {
	w.t.Helper()
	if n := w.executed(revoke); n != want {
		w.t.Errorf("outbound rules were revoked %d times, want %d", n, want)
	}
}

// createsUnrecorded makes an object without tags or a record.
func (w *world) createsUnrecorded(typ string, params map[string]any) string {
	w.t.Helper()
	p, _ := w.cloud.Provider(typ)
	created, err := p.Create(w.t.Context(), resource.Create{Params: value.Of(params).Fields()})
	must(w.t, err)
	w.pass(time.Minute)
	return p.Schema().Physical(created.Key)
}

func TestAPlanShowsThatTheDefaultOutboundRuleGoes(t *testing.T) {
	testtool.Long(t)
	for id, resources := range firstOutboundRules {
		t.Run(id+" of a deployed group", func(t *testing.T) {
			w := newWorld(t)
			w.deploysWith(firewall(), id)
			w.deploysWith(resources, id, plan.Sent)
			w.wantRules(mailRule)
			w.deploysWith(resources+standalone("Dns", "Egress", "IpProtocol: udp, FromPort: 53, ToPort: 53, CidrIp: 10.0.0.0/16"), "Dns")
		})
		t.Run(id+" of a new group", func(t *testing.T) {
			w := newWorld(t)
			w.deploysWith(resources, id, plan.SentAsRoutine)
			w.wantRules(mailRule)
		})
	}
}

func TestASideEffectThatThePlanDidNotShowIsNotSent(t *testing.T) {
	w := newWorld(t)
	w.deploysRules(firstOutboundRules["Mail"], mailRule)
	w.deploysRules(firewall())
	request := w.request(stack(firstOutboundRules["Mail"]))
	w.stranger("AuthorizeSecurityGroupEgress", map[string]any{"GroupId": w.records()["Firewall"].Physical, "IpPermissions": []any{
		map[string]any{"IpProtocol": "-1", "IpRanges": []any{map[string]any{"CidrIp": "0.0.0.0/0"}}}}})
	w.pass(time.Minute)
	if o := w.run(request); result(o, "Mail") != event.Stale {
		t.Errorf("the rule is %s, want stale", result(o, "Mail"))
	}
	w.wantRules(allOut)
}

func TestASideEffectRemovesNothingThatATemplateDeclares(t *testing.T) {
	testtool.Long(t)
	open := firewall("SecurityGroupEgress: [{" + allTraffic + "}]")
	t.Run("an inline rule of a new group", func(t *testing.T) {
		w := newWorld(t)
		w.deploysWith(open+standalone("Mail", "Egress", mailOut), "Mail")
		w.wantRules(allOut, mailRule)
	})
	t.Run("an inline rule in another stack", func(t *testing.T) {
		w := newWorld(t)
		w.deploysRules(open, allOut)
		group := w.records()["Firewall"].Physical
		w.stack.Name = "other"
		w.deploysWith(mailRuleOf(group), "Mail")
		w.wantRevokes(0)
	})
	t.Run("an inline rule that only adds a description", func(t *testing.T) {
		w := newWorld(t)
		w.deploysRules(firewall(), allOut)
		w.deploysWith(firewall("SecurityGroupEgress: [{"+allTraffic+", Description: all}]"), "Firewall")
		w.wantRules(allOut + " all")
		w.wantRevokes(0)
	})
	for id, resources := range firstOutboundRules {
		t.Run("a standalone rule without tags, beside "+id, func(t *testing.T) {
			w := newWorld(t)
			all := standalone("All", "Egress", allTraffic)
			w.deploysRules(firewall()+all, allOut)
			err := w.sim.Do(awssim.Action{Service: "ec2", Op: "DeleteTags", Region: "eu-west-1", Params: map[string]any{
				"ResourceId": []any{w.records()["All"].Physical}, "Tag": []any{
					map[string]any{"Key": resource.TagStore}, map[string]any{"Key": resource.TagStack},
					map[string]any{"Key": resource.TagResource}, map[string]any{"Key": resource.TagNonce}}}})
			must(t, err)
			w.pass(time.Minute)
			w.deploysWith(resources+all, id)
			w.wantRules(allOut, mailRule)
		})
	}
}

func TestAStrangersGroupKeepsItsDefaultRule(t *testing.T) {
	w := newWorld(t)
	group := w.createsUnrecorded("AWS::EC2::SecurityGroup", map[string]any{"GroupName": "theirs", "GroupDescription": "theirs"})
	request := w.request(stack(mailRuleOf(group)))
	w.wantSideEffects(request.Plan, "Mail", plan.NotSent)
	o := w.run(request)
	wantDone(t, o)
	w.wantRevokes(0)
	if said := reason(o, "Mail"); !testtool.Says(said, words.SideEffectNotSent.With(words.DefaultEgressOpen.With(group))) {
		t.Errorf("the result says %q", said)
	}
}

func TestAnotherStackOfTheStoreIsNoStranger(t *testing.T) {
	w := newWorld(t)
	w.deploysRules(firewall(), allOut)
	group := w.records()["Firewall"].Physical
	w.stack.Name = "other"
	w.deploysWith(mailRuleOf(group), "Mail", plan.Sent)
	w.wantRevokes(1)
}

func TestTheDefaultGroupOfOurNetworkIsOurs(t *testing.T) {
	const vpc = "  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}\n"
	w := newWorld(t)
	wantDone(t, w.deploy(stack(vpc)))
	w.deploysWith(vpc+mailRuleOf("!GetAtt Vpc.DefaultSecurityGroup"), "Mail", plan.Sent)
	w.wantRevokes(1)
}

func TestARollbackRestoresTheDefaultOutboundRule(t *testing.T) {
	t.Run("the rule was created", func(t *testing.T) {
		w := newWorld(t)
		w.deploysRules(firewall(), allOut)
		back := w.planRollback(w.deploy(stack(firstOutboundRules["Mail"])).RunID)
		w.wantSideEffects(back, "Mail", plan.Sent)
		w.exits(0, w.run(approved(back, nil)))
		w.pass(time.Minute)
		w.wantRules(allOut)
	})
	t.Run("an earlier version has not recorded what it revoked", func(t *testing.T) {
		w := newWorld(t)
		w.deploysRules(firewall(), allOut)
		release := w.deploy(stack(firstOutboundRules["Mail"])).RunID
		w.tamper(func(r *record.Record) { r.Lasting.Revoked = nil })
		if rule := w.planRollback(release).Item("Mail", 0); rule.CanRun() || !rule.Marks.KeepsOutboundRules {
			t.Errorf("the plan would %s the only outbound rule: %s", rule.Action, rule.Detail)
		}
	})
	for _, refused := range []string{"AuthorizeSecurityGroupEgress", revoke} {
		t.Run(refused+" was refused", func(t *testing.T) {
			w := newWorld(t)
			w.deploysRules(firewall(), allOut)
			w.sim.AddFault(awssim.Fault{Operation: refused, Kind: awssim.Denied})
			failed := w.deploy(stack(firstOutboundRules["Mail"])).RunID
			w.pass(time.Minute)
			back := w.planRollback(failed)
			w.wantSideEffects(back, "Mail")
			w.exits(0, w.run(approved(back, nil)))
			w.pass(time.Minute)
			w.wantRules(allOut)
		})
	}
	t.Run("the group goes too", func(t *testing.T) {
		w := newWorld(t)
		w.wantSideEffects(w.planRollback(w.deploy(stack(firstOutboundRules["Mail"])).RunID), "Mail")
	})
}

func TestADeploymentSparesAStageThatATemplateDeclares(t *testing.T) {
	const deployment = "  It: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: a1b2c3, StageName: live}}\n"
	w := newWorld(t, instantCloud)
	w.deploysWith(deployment, "It", plan.SentAsRoutine)
	w.wantSideEffects(w.planRollback(w.runs()[0].ID), "It", plan.SentAsRoutine, plan.NotUndone)

	stage := "  Stage: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: a1b2c3, StageName: live, DeploymentId: " +
		w.records()["It"].Key["DeploymentId"] + "}}\n"
	wantDone(t, w.adopting(stack(deployment, stage), "Stage"))
	removal := w.plan(w.graph(stack(stage)))
	w.wantSideEffects(removal, "It")
	if removal.Any(func(it *plan.Item) bool { return strings.Contains(strings.Join(it.Calls, " "), "stage live") }) {
		t.Error("the plan deletes the stage")
	}
}

func TestAPlanShowsWhatReclaimDoesInPlaceOfTheCDKsHandlers(t *testing.T) {
	testtool.Long(t)
	t.Run("the default group", func(t *testing.T) {
		const fn = "CustomVpcRestrictDefaultSGCustomResourceProviderHandlerDC833E5E"
		network := handlerNamed(fn) + "  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}\n"
		w := newCustomWorld(t)
		w.exits(0, w.deploy(stack(network)))
		w.deploysWith(network+`  Thing:
    Type: Custom::VpcRestrictDefaultSG
    Properties: {ServiceToken: !GetAtt `+fn+`.Arn, DefaultSecurityGroupId: !GetAtt Vpc.DefaultSecurityGroup, Account: !Ref AWS::AccountId}
`, "Thing", plan.Sent)
		w.deploysWith(network, "Thing", plan.SentAsRoutine)
	})
	t.Run("another handler of such a type only needs the bucket for answers", func(t *testing.T) {
		w := newCustomWorld(t)
		p := w.plan(w.graph(stack(handlerNamed("Own"), "  Thing: {Type: Custom::LogRetention, Properties: {ServiceToken: !GetAtt Own.Arn}}\n")))
		want := []plan.SideEffect{{Kind: plan.SentAsRoutine, Text: words.CreatesOwnBucket.With("custom resource responses").String()}}
		if !p.Any(func(it *plan.Item) bool { return slices.Equal(it.SideEffects, want) }) {
			t.Errorf("no item has only the side effects %v", want)
		}
	})
	t.Run("a retention", func(t *testing.T) {
		const fn = "LogRetentionaae0aa3c5b4d4f87b02d85b201efdd8aFD4BFC8A"
		w := newCustomWorld(t)
		w.deploysWith(handlerNamed(fn)+"  Thing: {Type: Custom::LogRetention, Properties: {ServiceToken: !GetAtt "+fn+
			".Arn, LogGroupName: /a, RetentionInDays: 90}}\n", "Thing", plan.SentAsRoutine)
		w.wantSideEffects(w.planRollback(w.runs()[0].ID), "Thing", plan.NotUndone)
	})
}
