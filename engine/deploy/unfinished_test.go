package deploy_test

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// Rows 1 and 1b: an interrupted take-over resumes only with the approved object.
func TestAnInterruptedAdoption(t *testing.T) {
	testtool.Concurrent(t)
	cut := func(t *testing.T) *world {
		w := newWorld(t)
		w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/app"})
		w.sim.AddFault(awssim.Fault{Operation: "TagResource", Kind: awssim.Denied})
		if o := w.adopting(stack(logs), "Logs"); o.Exit == 0 || w.records()["Logs"].Status != record.Adopting {
			t.Fatalf("exit %d; the record is %s", o.Exit, w.records()["Logs"].Status)
		}
		return w
	}
	t.Run("the object is there", func(t *testing.T) {
		w := cut(t)
		w.wantRow("Logs", "1")
		wantDone(t, w.deploy(stack(logs)))
		if r := w.records()["Logs"]; r.Origin != record.ByAdopt || r.Status != record.Created || w.executed("CreateLogGroup") != 0 {
			t.Errorf("it is %s by %s; %d were made", r.Status, r.Origin, w.executed("CreateLogGroup"))
		}
		w.wantNoop(stack(logs))
	})
	t.Run("another one is there by now", func(t *testing.T) {
		w := cut(t)
		w.stranger("DeleteLogGroup", map[string]any{"logGroupName": "/orders/app"})
		w.elapse()
		w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/app"})
		w.wantRow("Logs", "1b")
		w.wantNothing(stack(logs))
		wantDone(t, w.decideAs("Logs", action.Abandon, ""))
		if len(w.records()) != 0 || len(w.sim.State().LogGroups) != 1 {
			t.Errorf("records %v, %d groups", w.records(), len(w.sim.State().LogGroups))
		}
	})
}

// Rows 3 and 4: copied tags, or our tags without the nonce, need the user's decision.
func TestOurTagsOnWhatThisAttemptMayNotHaveMade(t *testing.T) {
	testtool.Concurrent(t)
	tagged := func(w *world, nonce string) string {
		tags := map[string]any{resource.TagStore: w.store.ID(), resource.TagStack: w.stack.String(), resource.TagResource: "Api"}
		if nonce != "" {
			tags[resource.TagNonce] = nonce
		}
		w.stranger("CreateApi", map[string]any{"name": "orders", "protocolType": "HTTP", "tags": tags})
		apis := w.sim.State().Apis
		return apis[slices.IndexFunc(apis, func(a *awssim.Api) bool { return a.MadeBy == 0 })].ID
	}
	for _, c := range []struct {
		why, row string
		executed bool
	}{
		{"the nonce was copied with the other tags", "3", true},
		{"stack and resource without the nonce", "4", false},
	} {
		t.Run(c.why, func(t *testing.T) {
			w := newWorld(t)
			if !c.executed {
				w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.NotExecutedUnanswered})
			}
			w.killed(stack(api), sending("Api"))
			nonce := ""
			if c.executed {
				nonce = w.records()["Api"].Intent.Nonce
			}
			theirs := tagged(w, nonce)
			w.elapse()
			w.wantRow("Api", c.row)
			w.wantNothing(stack(api))
			before := len(w.sim.State().Apis)
			wantDone(t, w.decideAs("Api", action.Reclaim, theirs))
			wantDone(t, w.deploy(stack(api)))
			if got := w.records()["Api"].Physical; got != theirs || len(w.sim.State().Apis) != before {
				t.Errorf("the record has %s, want %s; %d of %d are there", got, theirs, len(w.sim.State().Apis), before)
			}
			w.wantNoop(stack(api))
		})
	}
}

// Row 11: a rule that is deleted between its put and the first read is planned as a create.
func TestAnAcknowledgedObjectThatIsGoneIsRecreated(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	w.killed(stack(rule), func(r record.Record) bool { return r.ID == "Rule" && r.Status == record.Acknowledged })
	w.stranger("DeleteRule", map[string]any{"Name": "nightly"})
	w.elapse()
	w.wantRow("Rule", "11")
	if o := w.recover(deploy.RecoverRequest{Auto: true}); !strings.Contains(reason(o, "Rule"), words.RunNothingToRecover.With("").String()) {
		t.Errorf("recover: %s", reason(o, "Rule"))
	}
	wantDone(t, w.deploy(stack(rule)))
	if len(w.sim.State().Rules) != 1 || w.executed("PutRule") != 2 {
		t.Errorf("%d rules, %d puts", len(w.sim.State().Rules), w.executed("PutRule"))
	}
	w.wantNoop(stack(rule))
}
