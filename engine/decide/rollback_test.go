package decide

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// rolledBack is a first generation that run e-1 created, in a rollback.
func rolledBack(s *resource.Schema, changes ...func(*Subject)) Subject {
	return removed(s, append([]func(*Subject){func(sub *Subject) {
		sub.current, sub.Undo = true, &Undo{RunID: "e-1"}
		sub.Record.Intent = &record.Intent{Nonce: fakes.Nonce, RunID: "e-1",
			Attempts: []record.Attempt{{N: 1, RunID: "e-1", Outcome: verdict.Acknowledged}}}
	}}, changes...)...)
}

// replacing is a version that e-1 created to replace generation 1, which still exists.
func replacing(changes ...func(*Subject)) Subject {
	old := recorded(named).Record
	old.Gen, old.Status, old.Physical = 1, record.Retired, "orders-old"
	return rolledBack(named, append([]func(*Subject){func(s *Subject) {
		s.Undo.NeedsOld = true
		s.Record.Intent.Replaces = 1
		s.Record.Identity, s.Look.Obs.Identity = resource.Identity{UniqueID: "U2"}, resource.Identity{UniqueID: "U2"}
		s.Undo.Old, s.Undo.OldProvider, s.Undo.OldLook = old, s.Provider, Look{Obs: fakes.Observation(), At: now}
	}}, changes...)...)
}

func attempts(list ...record.Attempt) func(*Subject) {
	return rec(func(r *record.Record) { r.Intent.Attempts = list })
}

func old(f func(u *Undo)) func(*Subject) { return func(s *Subject) { f(s.Undo) } }

// withoutIdentity is identified only by its params.
func withoutIdentity(s *Subject) {
	s.Record.Identity, s.Record.Nonce = resource.Identity{}, ""
	s.Look.Obs.Identity, s.Look.Obs.Owner = resource.Identity{}, resource.Tags{}
}

func rollbacks() map[string]decision {
	deletes := []plan.Approval{plan.ApprovalDelete}
	unsure, sure := record.Attempt{RunID: "e-1", Outcome: verdict.MaybeRun}, record.Attempt{RunID: "e-2", Outcome: verdict.Acknowledged}
	return map[string]decision{
		"S24: an object that the run created is deleted": {of: rolledBack(named),
			action: action.Delete, needs: deletes, says: words.CreatedByRun.With("e-1"), check: calls("delete")},
		"S25: data loss needs its own approval": {of: rolledBack(withData, withoutIdentity),
			action: action.Delete, needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}, says: words.CreatedByRun.With("e-1"),
			check: loses("log events")},
		"S24: another run's object stays": {of: rolledBack(named, attempts(sure)),
			action: action.Blocked, reason: verdict.NotRolledBack, says: words.NotFromThatDeploy.With("e-1")},
		"S24: an object that either of two runs created stays": {of: rolledBack(named,
			attempts(unsure, record.Attempt{RunID: "e-2", Outcome: verdict.MaybeRun})), action: action.Blocked, reason: verdict.NotRolledBack},
		"S24: an object from another run's retry stays": {of: rolledBack(named,
			attempts(record.Attempt{RunID: "e-1", Outcome: verdict.Rejected}, sure)), action: action.Blocked,
			reason: verdict.NotRolledBack},
		"S4: an adopted object is never removed": {of: rolledBack(named, rec(func(r *record.Record) { r.Origin = record.ByAdopt })),
			action: action.Blocked, reason: verdict.NotRolledBack},
		"an object found by its tags stays": {of: rolledBack(named, rec(func(r *record.Record) { r.Intent = nil })),
			action: action.Blocked, reason: verdict.NotRolledBack},
		"S24: a presumed object needs its own approval": {of: rolledBack(withData, withoutIdentity, rec(func(r *record.Record) { r.Origin = record.Presumed })),
			action: action.Delete, needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss, plan.ApprovalPresumed}},
		"S24: an object that a recovery has proved ours is removed": {of: rolledBack(withData, withoutIdentity, attempts(unsure)),
			action: action.Delete, needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}},
		"S24: a type with tags needs the nonce": {of: rolledBack(named, there(owner(resource.TagStore, fakes.Store))),
			action: action.Blocked, reason: verdict.NotRolledBack, says: words.TagGone.With()},
		"S12: tags that may still appear are waited for": {of: rolledBack(named, there(owner()), recently),
			action: action.Wait, needs: []plan.Approval{plan.ApprovalChange, plan.ApprovalDelete}, says: words.NotVisibleYet.With()},
		"unreadable tags block": {of: rolledBack(named, there(func(o *resource.Observation) { o.Owner = nil })),
			action: action.Blocked, reason: verdict.NotRolledBack, says: words.OwnerUnreadable.With()},
		"S24: an object in use stays": {of: rolledBack(named, old(func(u *Undo) { u.UsedBy = "Site" })),
			action: action.Blocked, reason: verdict.StillUsed, says: words.StillUsed.With("Site")},
		"an object that was replaced since stays": {of: rolledBack(named, old(func(u *Undo) { u.Later = 3 })),
			action: action.Blocked, reason: verdict.NotRolledBack, says: words.NewerOneExists.With()},
		"S20: another object at the key is left alone": {of: rolledBack(named, there(identity("U9"))),
			action: action.Delete, needs: change, says: words.LeftAlone.With(), check: calls()},
		"a deleted object drops only the record": {of: rolledBack(named, gone),
			action: action.Delete, needs: change, check: calls()},
		"S21: an object missing within the delay is waited for": {of: rolledBack(named, gone, recently),
			action: action.Wait, needs: []plan.Approval{plan.ApprovalChange, plan.ApprovalDelete}},
		"an edited object without identity is not deleted": {of: rolledBack(withData, withoutIdentity, there(identity(""), read("Size", 9))),
			action: action.Blocked, reason: verdict.Foreign},
		"a denied read deletes nothing": {of: rolledBack(named, failing(resource.AccessDenied)),
			action: action.Blocked, reason: verdict.Denied},
		"Retain keeps it": {of: rolledBack(named, policies(record.PolicyRetain, "")),
			action: action.Retain, needs: change},
		"RetainExceptOnCreate deletes it": {of: rolledBack(named, policies(record.PolicyRetainOnCreate, "")),
			action: action.Delete, needs: deletes},
		"Snapshot is refused": {of: rolledBack(named, policies(record.PolicySnapshot, "")),
			action: action.Blocked, reason: verdict.Unsupported},
		"S23: the old version is restored": {of: replacing(),
			action: action.Delete, needs: deletes, check: fate(words.OldOneRestored.With("orders-old").String())},
		"S23: the old version is restored if the new one is retained": {of: replacing(policies(record.PolicyRetain, "")),
			action: action.Retain, needs: change, check: fate(words.OldOneRestored.With("orders-old").String())},
		"S23: UpdateReplacePolicy is ignored": {of: replacing(policies("", record.PolicyRetain)),
			action: action.Delete, needs: deletes},
		"S23: a missing old record blocks": {of: replacing(old(func(u *Undo) { u.Old = nil })),
			action: action.Blocked, reason: verdict.NotRolledBack, says: words.DeployEarlier.With()},
		"S23: a missing old object blocks": {of: replacing(old(func(u *Undo) { u.OldLook.Obs = nil })),
			action: action.Blocked, reason: verdict.NotRolledBack, says: words.OldOneGone.With()},
		"S23: another object at the old key blocks": {of: replacing(old(func(u *Undo) { identity("U9")(u.OldLook.Obs) })),
			action: action.Blocked, reason: verdict.NotRolledBack, says: words.AnotherOneNow.With()},
		"S23: a pending delete of the old version blocks": {of: replacing(old(func(u *Undo) { u.Old.Status = record.Deleting })),
			action: action.Blocked, reason: verdict.NotRolledBack, says: words.OldOneGoing.With()},
		"S23: absence inside the window is waited for": {of: replacing(old(func(u *Undo) {
			u.OldLook.Obs, u.Old.TouchedAt = nil, now.Add(-time.Second)
		})), action: action.Wait, needs: change},
		"S23: a denied read of the old version blocks": {of: replacing(old(func(u *Undo) {
			u.OldLook = Look{Err: &resource.Error{Kind: resource.AccessDenied}}
		})), action: action.Blocked, reason: verdict.Denied, says: words.NeedsOldOne.With("orders-old")},
		"S23: an old record without a key blocks": {of: replacing(old(func(u *Undo) { u.OldLook = Look{Unplaced: true} })),
			action: action.Blocked, reason: verdict.NotRolledBack, says: words.OldIDMissing.With()},
		"S23: an interrupted rollback continues": {of: replacing(old(func(u *Undo) { u.Old.Status = record.Created }), status(record.Deleting)),
			action: action.Delete, needs: deletes},
		"an unfinished create with its nonce is deleted": {of: rolledBack(named, judgedInRun(verdict.Ours, fakes.Observation())),
			action: action.Delete, needs: deletes},
		"S24: so does an unfinished presumed object": {of: rolledBack(withData, judgedInRun(verdict.Presumed, fakes.Observation())),
			action: action.Delete, needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalPresumed, plan.ApprovalDataLoss}},
		"a create that made nothing drops only the record": {of: rolledBack(named, judgedInRun(verdict.NotCreated)),
			action: action.Delete, needs: change, check: calls()},
		"waits until the object is visible": {of: rolledBack(named, judgedInRun(verdict.NotVisible)),
			action: action.Wait, needs: change},
		"an uncertain create needs a decision": {of: rolledBack(named, judgedInRun(verdict.Uncertain)),
			action: action.Blocked, reason: verdict.Uncertain},
	}
}

// judgedInRun is judged for a create of run e-1.
func judgedInRun(v verdict.Kind, candidates ...*resource.Observation) func(*Subject) {
	return func(s *Subject) {
		judged(v, candidates...)(s)
		s.Record.Intent.RunID = "e-1"
		s.Record.Intent.Attempts = []record.Attempt{{N: 1, RunID: "e-1", Outcome: verdict.Sent}}
	}
}

func fate(want string) func(*testing.T, plan.Item) {
	return func(t *testing.T, it plan.Item) {
		if !strings.Contains(it.OldFate, want) {
			t.Errorf("the old one: %q, want %q", it.OldFate, want)
		}
	}
}
