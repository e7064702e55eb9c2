package decide

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func unfinished() map[string]decision {
	recovered := time.Date(2026, 3, 1, 14, 0, 0, 0, time.UTC)
	out := map[string]decision{
		"our object is reclaimed": {of: recorded(named, judged(verdict.Ours, fakes.Observation())),
			action: action.Reclaim, needs: change, says: words.NotChecked.With()},
		"the read time comes from the finding": {of: recorded(named, judged(verdict.Ours, fakes.Observation()), func(s *Subject) {
			s.Finding.Looks = []record.Look{{At: recovered}}
		}), action: action.Reclaim, needs: change, check: func(t *testing.T, it plan.Item) {
			if !it.ReadAt.Equal(recovered) {
				t.Errorf("read at %v", it.ReadAt)
			}
		}},
		"a reclaimed object is updated": {of: recorded(named, judged(verdict.Ours, fakes.Observation()), desired("Size", 4)),
			action: action.Reclaim, needs: change, says: words.ChangesSettings.With(), check: calls("Update (size and label)")},
		"S16: an object that needs replacing is reclaimed first": {of: recorded(named, judged(verdict.Ours, fakes.Observation()),
			desired("Shape", "square")),
			action: action.Reclaim, needs: change, says: words.ReplacedNext.With()},
		"a presumed object is reclaimed": {of: recorded(named, judged(verdict.Presumed, fakes.Observation())), action: action.Reclaim, needs: change},
		"a take-over continues":          {of: recorded(named, judged(verdict.Adopting, fakes.Observation())), action: action.Reclaim, needs: change},
		"a create that made nothing is retried": {of: recorded(named, judged(verdict.NotCreated)),
			action: action.Create, needs: change, says: words.NotChecked.With(),
			check: func(t *testing.T, it plan.Item) {
				if it.Gen != 2 { // S7, S15: another attempt of the same intent
					t.Errorf("generation %d, want the same, 2", it.Gen)
				}
			}},
		"a replayable create is sent again": {of: recorded(named, judged(verdict.Replayable)), action: action.Create, needs: change},
		"a deleted object is created again": {of: recorded(named, judged(verdict.Gone)),
			action: action.Create, needs: change, check: func(t *testing.T, it plan.Item) {
				if it.Gen != 3 {
					t.Errorf("generation %d, want the next, 3", it.Gen)
				}
			}},
		"waits until the object is visible":  {of: recorded(named, judged(verdict.NotVisible)), action: action.Wait, needs: change},
		"a deletion under way is waited for": {of: recorded(named, judged(verdict.Deleting)), action: action.Wait, needs: change},
		"an overdue delete needs a decision": {of: recorded(named, judged(verdict.Deleting), func(s *Subject) { s.Finding.Auto = false }),
			action: action.Blocked, reason: verdict.Uncertain},
		"S9: an acknowledged Upsert is judged too": {of: recorded(upsert, judged(verdict.Unproven), status(record.Acknowledged)),
			action: action.Blocked, reason: verdict.Uncertain},
		"an acknowledged Named type needs no verdict": {of: recorded(named, status(record.Acknowledged)), action: action.Update, needs: change},
		"without a verdict nothing is done": {of: recorded(named, judged(""), func(s *Subject) { s.Finding = nil }),
			action: action.Blocked, reason: verdict.ReadFailed, says: words.CreateUnchecked.With()},
		"S7: a new name waits for the old create": {of: recorded(named, judged(verdict.NotCreated), desired("Name", "orders-2")),
			action: action.Blocked, reason: verdict.Uncertain, says: words.UncertainRenamed.With("identifier", "orders")},
		"S7: a new type waits for the old create": {of: recorded(named, judged(verdict.NotCreated),
			func(s *Subject) { s.Provider = fakes.Provider{Type: withData} }),
			action: action.Blocked, reason: verdict.Uncertain, says: words.UncertainRenamed.With("type")},
		"S7: our object is reclaimed before its type changes": {of: recorded(named, judged(verdict.Ours, fakes.Observation()), func(s *Subject) {
			s.oldProvider, s.Provider = s.Provider, fakes.Provider{Type: withData}
		}), action: action.Reclaim, needs: change, says: words.ReplacedNext.With("type")},
	}
	for _, v := range []verdict.Kind{verdict.Unknown, verdict.Changed, verdict.Ambiguous, verdict.OtherAttempt, verdict.HalfMade,
		verdict.Unproven, verdict.Unreadable, verdict.Uncertain, verdict.Foreign} {
		out["needs a decision: "+string(v)] = decision{of: recorded(named, judged(v)),
			action: action.Blocked, reason: verdict.Uncertain, says: words.NotChecked.With()}
	}
	return out
}

func unfinishedRemovals() map[string]decision {
	out := map[string]decision{
		"our object is deleted": {of: removed(named, judged(verdict.Ours, fakes.Observation())),
			action: action.Delete, needs: []plan.Approval{plan.ApprovalDelete}, check: calls("delete")},
		"a presumed object needs its own approval": {of: removed(named, judged(verdict.Presumed, fakes.Observation())), action: action.Delete,
			needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalPresumed}},
		"S25: data loss needs its own approval": {of: removed(withData, judged(verdict.Presumed, fakes.Observation())), action: action.Delete,
			needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalPresumed, plan.ApprovalDataLoss}, check: loses("log events")},
		"Retain keeps our object": {of: removed(named, judged(verdict.Ours, fakes.Observation()), policies(record.PolicyRetain, "")),
			action: action.Retain, needs: change},
		"a snapshot is refused": {of: removed(named, judged(verdict.Ours, fakes.Observation()), policies(record.PolicySnapshot, "")),
			action: action.Blocked, reason: verdict.Unsupported},
		"a create that made nothing drops only the record": {of: removed(named, judged(verdict.NotCreated)),
			action: action.Delete, needs: change, says: words.NothingToDelete.With(), check: calls()},
		"a deleted object drops only the record": {of: removed(named, judged(verdict.Gone)),
			action: action.Delete, needs: change, check: calls()},
		"S4: an unfinished take-over keeps the object": {of: removed(named, judged(verdict.Adopting, fakes.Observation())),
			action: action.Retain, needs: change, says: words.TakeOverDropped.With()},
		"waits until the object is visible":  {of: removed(named, judged(verdict.NotVisible)), action: action.Wait, needs: change},
		"a deletion under way is waited for": {of: removed(named, judged(verdict.Deleting)), action: action.Wait, needs: change},
	}
	for _, v := range []verdict.Kind{verdict.Unknown, verdict.Changed, verdict.Ambiguous, verdict.OtherAttempt, verdict.HalfMade,
		verdict.Unproven, verdict.Unreadable, verdict.Uncertain, verdict.Foreign, verdict.Replayable} {
		out["needs a decision: "+string(v)] = decision{of: removed(named, judged(v)),
			action: action.Blocked, reason: verdict.Uncertain, says: words.NotChecked.With()}
	}
	return out
}
