package deploy_test

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

const allowReads = `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}]}`

// S42
func TestARoleWithAStrangersPolicyIsNotStripped(t *testing.T) {
	for _, c := range []struct{ add, remove, member, name string }{
		{"PutRolePolicy", "DeleteRolePolicy", "PolicyName", "theirs"},
		{"AttachRolePolicy", "DetachRolePolicy", "PolicyArn", readOnly},
	} {
		t.Run(c.add, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(role)))
			earlier := w.planDestroy()
			params := map[string]any{"RoleName": w.records()["Role"].Physical, c.member: c.name, "PolicyDocument": allowReads}
			w.stranger(c.add, params)
			before := len(w.sim.Log())
			if it := w.plan(w.graph(stack(role + "      Path: /moved/\n"))).Items[0]; it.Action != action.Blocked {
				t.Errorf("the replacement is planned as %s", it.Action)
			}
			for _, p := range []*plan.Plan{earlier, w.planDestroy()} {
				o := w.run(approved(p, nil))
				if o.Exit != deploy.ExitBlocked || !strings.Contains(problems(o), c.name) || len(w.changing(before)) > 0 {
					t.Errorf("exit %d, sent %v: %s", o.Exit, w.changing(before), problems(o))
				}
			}
			w.stranger(c.remove, params)
			wantDone(t, w.destroy())
		})
	}
}

// S42
func TestPoliciesOfOtherRecordsDoNotBlockTheirRole(t *testing.T) {
	const more = `  Spread:
    Type: AWS::IAM::Policy
    Properties: {Roles: [!Ref Role], PolicyName: spread, PolicyDocument: ` + allowReads + `}
  Managed:
    Type: AWS::IAM::ManagedPolicy
    Properties: {Roles: [!Ref Role], PolicyDocument: ` + allowReads + `}
`
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(stack(role, attachment, policy, more)))
	wantDone(t, w.destroy())
}

// S21
func TestWhatComesBackAfterItsDeleteIsAnOrphan(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(logs)))
	w.elapse()
	env, p := w.env(), w.planDestroy()
	var warnings []string
	env.Sink = event.SinkFunc(func(e event.Envelope) {
		switch ev := e.Event.(type) {
		case event.Called:
			w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/app"})
		case event.Warning:
			warnings = append(warnings, ev.Text)
		}
	})
	o, err := deploy.Run(t.Context(), env, approved(p, nil))
	must(t, err)
	wantDone(t, o)
	state, err := state.Read(t.Context(), w.store, w.stack, endOfTime)
	must(t, err)
	if len(warnings) != 1 || !testtool.Says(warnings[0], words.DeletedNameReused.With()) || len(state.Records()) != 0 || len(state.Tombstones()) != 1 {
		t.Fatalf("warnings %q, %d records, %d tombstones", warnings, len(state.Records()), len(state.Tombstones()))
	}
	orphan := &recovery.Orphan{Stack: w.stack, Tombstone: &state.Tombstones()[0]}
	g := recovery.Gatherer{Store: w.store, Cloud: w.cloud, Sealer: env.Sealer, Now: w.clock.Now}
	seen, err := g.CheckOrphan(t.Context(), orphan)
	must(t, err)
	if seen.State != verdict.OrphanAnother || slices.Contains(orphan.Resolutions(&seen), action.Delete) {
		t.Errorf("%s, offered %v", seen.State, orphan.Resolutions(&seen))
	}
}
