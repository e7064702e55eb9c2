package deploy_test

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/providers/awssim"
)

// policyOn is a stack of the roles a, b and c, with a policy on the named ones.
func policyOn(roles string) string {
	var parts []string
	for _, name := range []string{"A", "B", "C"} {
		parts = append(parts, strings.Replace(role, "Role:", name+":", 1)+"      RoleName: "+strings.ToLower(name)+"\n")
	}
	return stack(append(parts, strings.Replace(asCDK(policy), "[!Ref Role]", "["+roles+"]", 1))...)
}

func (w *world) wantPolicyOn(want ...string) {
	w.t.Helper()
	var got []string
	for _, r := range w.sim.State().Roles {
		if _, ok := r.Inline["write"]; ok {
			got = append(got, r.Name)
		}
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		w.t.Errorf("the policy is on %v, want %v", got, want)
	}
}

// S43
func TestTheTargetsOfAPolicyChangeInPlace(t *testing.T) {
	testtool.Long(t)
	before, after := policyOn("!Ref A, !Ref B"), policyOn("!Ref A, !Ref C")
	start := func(t *testing.T) *world {
		w := newWorld(t)
		wantDone(t, w.deploy(before))
		w.wantPolicyOn("a", "b")
		return w
	}
	t.Run("the role that stays is not touched", func(t *testing.T) {
		w := start(t)
		n := len(w.sim.Log())
		wantDone(t, w.deploy(after))
		if sent := w.changing(n); !slices.Equal(sent, []string{"PutRolePolicy c", "DeleteRolePolicy b"}) {
			t.Errorf("sent %v", sent)
		}
		w.wantNoop(after)
		wantDone(t, w.destroy())
	})
	t.Run("a mistyped role takes nothing away", func(t *testing.T) {
		w := start(t)
		if o := w.deploy(policyOn("!Ref A, typo")); result(o, "Policy") != event.Failed {
			t.Error(problems(o))
		}
		w.wantPolicyOn("a", "b")
		wantDone(t, w.deploy(after))
		w.wantPolicyOn("a", "c")
		w.wantNoop(after)
	})
	t.Run("a stranger's policy is not overwritten", func(t *testing.T) {
		w := start(t)
		w.stranger("PutRolePolicy", map[string]any{"RoleName": "c", "PolicyName": "write", "PolicyDocument": `{"Statement":` + denied + `}`})
		n := len(w.sim.Log())
		for range 2 {
			if o := w.deploy(after); result(o, "Policy") != event.Blocked || len(w.changing(n)) > 0 {
				t.Errorf("sent %v: %s", w.changing(n), problems(o))
			}
		}
	})
	t.Run("a stranger's policy is not removed", func(t *testing.T) {
		w := start(t)
		w.stranger("PutRolePolicy", map[string]any{"RoleName": "b", "PolicyName": "write", "PolicyDocument": `{"Statement":` + denied + `}`})
		w.elapse()
		if o := w.deploy(after); result(o, "Policy") != event.Failed {
			t.Error(problems(o))
		}
		w.wantPolicyOn("a", "b", "c")
		w.stranger("DeleteRolePolicy", map[string]any{"RoleName": "b", "PolicyName": "write"})
		w.elapse()
		wantDone(t, w.deploy(after))
		w.wantNoop(after)
	})
	t.Run("the older document of an interrupted update is removed", func(t *testing.T) {
		w, edited := start(t), strings.Replace(after, "s3:PutObject", "s3:ListBucket", 1)
		if edited == after {
			t.Fatal("the document did not change")
		}
		w.sim.AddFault(awssim.Fault{Operation: "DeleteRolePolicy", Kind: awssim.Denied})
		w.deploy(edited)
		w.wantPolicyOn("a", "b", "c")
		w.elapse()
		wantDone(t, w.deploy(edited))
		w.wantPolicyOn("a", "c")
	})
	for name, next := range map[string]func(*testing.T, *world){
		"goes on": func(t *testing.T, w *world) {
			wantDone(t, w.deploy(after))
			w.wantPolicyOn("a", "c")
			w.wantNoop(after)
		},
		"goes back": func(t *testing.T, w *world) {
			wantDone(t, w.deploy(before))
			w.wantPolicyOn("a", "b")
			w.wantNoop(before)
		},
		"is destroyed": func(t *testing.T, w *world) { wantDone(t, w.destroy()); w.wantPolicyOn() },
	} {
		t.Run("after a lost answer it "+name, func(t *testing.T) {
			w := start(t)
			w.sim.AddFault(awssim.Fault{Operation: "PutRolePolicy", Kind: awssim.ExecutedUnanswered, Times: -1})
			w.deploy(after)
			w.sim.ClearFaults()
			w.wantPolicyOn("a", "b", "c")
			w.elapse()
			next(t, w)
		})
	}
}

// S43
func TestRecordsChangeInOneBatch(t *testing.T) {
	testtool.Long(t)
	const zone = "  Zone: {Type: AWS::Route53::HostedZone, Properties: {Name: shop.example}}\n"
	const www, api = "Name: www.shop.example, Type: A, TTL: 60, ResourceRecords: [192.0.2.1]",
		"Name: api.shop.example, Type: A, TTL: 60, ResourceRecords: [192.0.2.2]"
	const alias = "Name: www.shop.example, Type: CNAME, TTL: 60, ResourceRecords: [cdn.example]"
	for typ, versions := range map[string][]string{
		"RecordSet":      {www, alias, www},
		"RecordSetGroup": {"RecordSets: [{" + www + "}]", "RecordSets: [{" + www + "}, {" + api + "}]", "RecordSets: [{" + alias + "}]"},
	} {
		w := newWorld(t, quickCloud)
		for i, properties := range versions {
			text := stack(zone, "  DNS: {Type: AWS::Route53::"+typ+", Properties: {HostedZoneId: !Ref Zone, "+properties+"}}\n")
			if it := w.plan(w.graph(text)).Item("DNS", 0); i > 0 && (it.Action != action.Update || len(it.Calls) != 1) {
				t.Errorf("%s: %s with %v, want one call", properties, it.Action, it.Calls)
			}
			wantDone(t, w.deploy(text))
			w.wantNoop(text)
		}
		wantDone(t, w.destroy())
	}
}

func TestAnUnconfirmedSubscriptionCanLeaveItsTopic(t *testing.T) {
	w := newWorld(t)
	for _, address := range []string{"old@shop.example", "new@shop.example"} {
		text := stack("  Topic: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: email, Endpoint: " + address + "}]}}\n")
		wantDone(t, w.deploy(text))
		w.wantNoop(text)
	}
}
