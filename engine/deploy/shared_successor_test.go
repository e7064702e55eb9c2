package deploy_test

import (
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// revokes counts the rules' revokes so far, in both directions.
func (w *world) revokes() int {
	return w.executed("RevokeSecurityGroupIngress") + w.executed("RevokeSecurityGroupEgress")
}

// S81
func TestARuleGoesFromAListToAResourceWithoutAGap(t *testing.T) {
	const everything = `IpProtocol: "-1", CidrIp: 0.0.0.0/0`
	const secretRule = "IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: !Ref Secret"
	const webRule = "IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 10.0.0.0/16"
	const webIn = "in tcp 443 10.0.0.0/16"
	const webOut = "out tcp 443 10.0.0.0/16"
	in := func(rule string) string { return firewall("SecurityGroupIngress: [{" + rule + "}]") }
	out := func(rule string) string { return firewall("SecurityGroupEgress: [{" + rule + "}]") }
	ssh := standalone("It", "Ingress", sshRule)
	all := standalone("It", "Egress", everything)
	for name, c := range map[string]struct {
		before, after string
		want          []string
	}{
		"alone":                  {in(sshRule), firewall() + ssh, []string{sshIn, allOut}},
		"to two":                 {in(sshRule), firewall() + ssh + sshAs("Two"), []string{sshIn, allOut}},
		"the list gets another":  {in(sshRule), in(webRule) + ssh, []string{sshIn, webIn, allOut}},
		"the two change places":  {in(sshRule) + standalone("It", "Ingress", webRule), in(webRule) + ssh, []string{sshIn, webIn, allOut}},
		"a secret":               {in(secretRule), firewall() + standalone("It", "Ingress", secretRule), []string{sshIn, allOut}},
		"default, and a sibling": {out(everything), firewall() + standalone("First", "Egress", webRule) + all, []string{allOut, webOut}},
		"default, and a list":    {out(everything), out(webRule) + all, []string{allOut, webOut}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(withSecret("10.0.0.0/16", c.before)))
			w.elapse()
			before := w.revokes()
			after := withSecret("10.0.0.0/16", c.after)
			if it := w.plan(w.graph(after)).Item("Firewall", 0); !it.Why.Has(words.StaysForSuccessors) {
				t.Errorf("the plan says: %s", it.Detail)
			}
			wantDone(t, w.deploy(after))
			if w.revokes() > before {
				t.Error("traffic was cut off")
			}
			w.wantRules(c.want...)
			w.wantNoop(after)
			w.wantNoDrift()
		})
	}
}

// S81
func TestAListKeepsARuleUntilItsSuccessorHasIt(t *testing.T) {
	successorFails := stack(firewall(), strings.Replace(sshAs("One"), "{Type:", "{DependsOn: Topic, Type:", 1),
		"  Topic: {Type: AWS::SNS::Topic, DependsOn: Firewall}\n")
	laterFails := stack(firewall(), sshAs("One"), "  Topic: {Type: AWS::SNS::Topic, DependsOn: One}\n")
	for name, c := range map[string]struct {
		failing   string
		onFailure *deploy.OnFailure
		then      string
	}{
		"it is finished":                 {successorFails, nil, successorFails},
		"it is reverted":                 {successorFails, nil, stack(sshInline)},
		"it is dropped":                  {successorFails, nil, ""},
		"it is finished after the share": {laterFails, nil, laterFails},
		"it is dropped after the share":  {laterFails, nil, ""},
		"the heir is rolled back":        {laterFails, &deploy.OnFailure{}, ""},
		"both are rolled back":           {laterFails, &deploy.OnFailure{UndoUpdates: true}, stack(sshInline)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(stack(sshInline)))
			w.elapse()
			w.sim.AddFault(awssim.Fault{Operation: "CreateTopic", Kind: awssim.Denied})
			exit := deploy.ExitError
			if c.onFailure != nil { // Without OnFailure.Plan, a rollback leaves the group's update.
				exit = deploy.ExitBlocked
			}
			w.exits(exit, w.deployWith(c.failing, deploy.Request{OnFailure: c.onFailure}))
			if c.then != "" {
				wantDone(t, w.deploy(c.then))
				w.wantNoop(c.then)
			}
			if w.revokes() > 0 {
				t.Error("traffic was cut off")
			}
			w.deploysRules(firewall(), allOut)
		})
	}
}
