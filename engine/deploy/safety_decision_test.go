package deploy_test

import (
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
)

// S17, S18
func TestAVoidDecisionMakesNoOrphanOfTheOtherCandidate(t *testing.T) {
	w := newWorld(t)
	w.killed(stack(api), sending("Api"))
	made := w.sim.State().Apis[0]
	w.stranger("CreateApi", map[string]any{"name": "orders", "protocolType": "HTTP", "tags": made.Tags})
	w.elapse()
	for changed, outdate := range map[string]func(*record.Decision){
		"record":   func(d *record.Decision) { d.Rev-- },
		"evidence": func(d *record.Decision) { d.InputHash = "older" },
	} {
		d := decision(w.findings()["Api"], action.Reclaim, made.ID)
		outdate(&d)
		o := w.recover(deploy.RecoverRequest{Decide: []record.Decision{d}})
		if orphans := w.state().Tombstones(); result(o, "Api") != event.Stale || len(orphans) > 0 {
			t.Errorf("after a change of the %s, there are %d orphans: %s", changed, len(orphans), problems(o))
		}
	}
	wantDone(t, w.decideAs("Api", action.Reclaim, made.ID))
	w.wantLeft(1, 0, 1)
}

// S29
func TestDriftIsAcceptedOnlyForTheRecordThatWasChecked(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role)))
	name := w.records()["Role"].Physical
	w.stranger("PutRolePolicy", map[string]any{"RoleName": name, "PolicyName": "theirs",
		"PolicyDocument": `{"Statement": [{"Effect": "Deny", "Action": "s3:*", "Resource": "*"}]}`})
	w.elapse()
	drift, err := planner.FindDrift(t.Context(), w.planEnv(), w.stack)
	must(t, err)
	wantStale := func(when string) {
		t.Helper()
		o, err := deploy.Accept(t.Context(), w.env(), drift)
		must(t, err)
		if result(o, "Role") != event.Stale || len(w.records()["Role"].Accepted) > 0 {
			t.Errorf("when %s: %+v", when, o.Items)
		}
	}
	w.tamper(func(*record.Record) {})
	wantStale("the record has a new revision")
	w.stranger("DeleteRolePolicy", map[string]any{"RoleName": name, "PolicyName": "theirs"})
	wantDone(t, w.destroy())
	wantStale("the record is gone")
}
