package decide

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file decides whether a rollback may remove an object that the undone run created. Start at decideRollback.
// rollback_target.go handles the resources that a rollback keeps.
//
// For example, a deploy has replaced an HTTP API, and has failed before it deleted the old one. The rollback deletes
// the new API only if that has the nonce (the random tag) of the run's create, and a read shows that the old API still
// exists. Otherwise it could delete somebody else's API, or leave the stack with none.

// Undo is the context of one record in a rollback (S23, S24).
type Undo struct {
	RunID       string         // the run that is undone
	UsedBy      string         // a resource that stays and refers to the record, or ""
	Later       int            // a later generation that is recorded, or 0
	NeedsOld    bool           // the object may go only if Old can stand for the resource
	Old         *record.Record // the generation that the record replaced; nil if there was none, or it is gone
	OldLook     Look           // the read of Old's object
	OldProvider resource.Provider
}

// readOld reads the generation that the rollback restores.
func (u *Undo) readOld(ctx context.Context, cloud resource.Cloud, scope resource.Scope) error {
	if u == nil || u.Old == nil {
		return nil
	}
	p, ok := cloud.Provider(u.Old.Type)
	if !ok {
		return fmt.Errorf("%s: the resource that it replaced is of type %s, which is not supported", u.Old.ID, u.Old.Type)
	}
	u.OldProvider = p
	if key := state.RecordedKey(u.Old); key != nil {
		u.OldLook = At(ctx, cloud, p, scope, key)
	} else {
		u.OldLook = Look{Unplaced: true}
	}
	return nil
}

// decideRollback handles a record in a rollback.
// Only its nonce, or without tags a response or a recovery, proves that the run created the object (S24). An object
// that is only probably ours needs its own approval (S19).
func (s *Subject) decideRollback(it *plan.Item) {
	r := s.Record
	u := s.Undo
	switch in := r.Made(); {
	case in == nil || in.Maker() != u.RunID:
		it.Block(verdict.NotRolledBack, words.NotFromThatDeploy.With(u.RunID))
		return
	case u.UsedBy != "":
		it.Block(verdict.StillUsed, words.StillUsed.With(u.UsedBy))
		it.Marks.UsedAfterRollback = true
		if u.Later == 0 && u.OldLook.Obs != nil && u.Old.Status == record.Retired {
			it.Also(s.forgetAdvice(u.Old))
		}
		return
	case u.Later > 0:
		it.Block(verdict.NotRolledBack, words.NewerOneExists.With())
		return
	}
	if u.NeedsOld && !s.canRestore(it) {
		return
	}
	obs := s.Look.Obs
	seemsRecorded := s.Finding == nil && obs != nil && !r.Identity.Differs(obs.Identity)
	needsNonce := seemsRecorded && !s.undoesShare(obs)
	policy := r.DeletionPolicy
	if policy == record.PolicyRetainOnCreate {
		policy = record.PolicyDelete // The create itself is rolled back, which is this policy's exception.
	}
	nonceMayAppear := needsNonce && s.inWindow() && s.recordedSchema().Untagged(obs)
	if nonceMayAppear && !state.Keeps(policy) {
		s.waitToDelete(it)
		return
	}
	if needsNonce && s.blockIfUnmarked(it, obs) {
		return
	}
	s.remove(it, policy)
	s.adaptToRollback(it)
}

// blockIfUnmarked blocks an object that lacks the nonce of the create being rolled back.
func (s *Subject) blockIfUnmarked(it *plan.Item, obs *resource.Observation) bool {
	nonce := s.Record.Made().Nonce
	marked := nonce != "" && obs.Owner[resource.TagNonce] == nonce
	switch {
	case !s.recordedSchema().Taggable(), marked:
		return false
	case obs.Owner == nil:
		it.Block(verdict.NotRolledBack, words.OwnerUnreadable.With(), words.NotFromThatDeploy.With(s.Undo.RunID))
	default:
		it.Block(verdict.NotRolledBack, words.TagGone.With(), words.NotFromThatDeploy.With(s.Undo.RunID))
	}
	return true
}

// canRestore reports whether the replaced generation can become current again. If not, it blocks the item or makes it
// wait.
func (s *Subject) canRestore(it *plan.Item) bool {
	u := s.Undo
	if fate := s.fate(); u.Old == nil && fate.Kind == state.Retained {
		it.Block(verdict.NotRolledBack, s.whereIsOldOne(words.OldOneGone.With()), words.RollbackRetakeWith.With())
		return false
	}
	if u.Old == nil {
		it.Block(verdict.NotRolledBack, words.OldOneGone.With(), words.DeployEarlier.With())
		return false
	}
	if s.IsCustom() && u.Old.Current() { // Nothing can read it, and its handler has answered with that ID.
		return true
	}
	mayRecreate := s.isRecreating() || s.mayRecreateRevision()
	finishesCreate := s.run == nil && mayRecreate && u.Old.Status == record.Creating
	if finishesCreate { // A killed rollback began to recreate the resource. The run checks again, after it has finished that create.
		return true
	}
	old := s.about(u.Old, u.OldProvider, u.OldLook)
	switch obs := u.OldLook.Obs; {
	case u.Old.Status == record.Deleting:
		it.Block(verdict.NotRolledBack, words.OldOneGoing.With(), words.DeployBoth.With())
	case u.OldLook.Unplaced:
		it.Block(verdict.NotRolledBack, words.OldIDMissing.With())
	case u.OldLook.Err != nil:
		old.BlockUnread(it)
		it.Explain(slices.Concat(words.Messages{words.NeedsOldOne.With(u.Old.Physical)}, it.Why)...)
	case obs == nil && old.inWindow():
		old.wait(it, words.OldOneNotVisible.With(u.Old.Physical))
	case obs == nil:
		it.Block(verdict.NotRolledBack, words.OldOneGone.With(), words.DeployBoth.With())
	case old.isStranger(obs):
		it.Block(verdict.NotRolledBack, words.OldOneGone.With(), old.whyStranger(obs), words.DeployBoth.With())
	default:
		return true
	}
	return false
}

// adaptToRollback explains a removal as part of a rollback.
func (s *Subject) adaptToRollback(it *plan.Item) {
	if it.Action == action.Delete && s.Finding == nil && len(it.Calls) > 0 {
		it.Explain(words.CreatedByRun.With(s.Undo.RunID))
	}
	removes := it.Action == action.Delete || it.Action == action.Retain
	if old := s.Undo.Old; old != nil && removes && !s.shared.isRollback() {
		it.OldFate = words.OldOneRestored.With(old.Physical).String()
	}
}

// undoOf returns a record's Undo without UsedBy.
func undoOf(runID string, r *record.Record, records *state.Stack) *Undo {
	u := &Undo{RunID: runID}
	made := r.Made()
	u.NeedsOld = made != nil && (made.Replaces > 0 || made.DeleteFirst)
	for _, other := range records.Generations(r.ID) {
		if made != nil && made.Replaces == other.Gen && other.Gen != r.Gen {
			u.Old = &other
		}
		if other.Gen > r.Gen {
			u.Later = max(u.Later, other.Gen)
		}
	}
	return u
}
