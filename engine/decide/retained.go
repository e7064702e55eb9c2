package decide

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file gives a resource back the object that a Retain policy has kept (S73). Start at withRetained.
//
// For example, a release removes a table that has DeletionPolicy: Retain. The table stays in AWS, and its record
// becomes a tombstone. A rollback or "deploy --as-of" needs that table with its data, and not a new, empty one. So the
// decision treats the tombstone as a record, and reads the table. If the read proves that it is the same table, the run
// commits that record and continues as usual. If the table may exist but nothing proves that, blockEmptyStandIn blocks
// the create.
//
// Any deploy does the same with the members of returning data, such as a bucket's key. A "predecessor" is a retained
// object of a resource that has another object now.

// withRetained returns a subject that uses the retained object of an earlier deploy, if that object can be reclaimed.
// Otherwise it returns s.
func (s *Subject) withRetained(ctx context.Context) (*Subject, error) {
	fate := s.fate()
	if fate.Kind == state.Retained && !fate.Undone {
		return s, s.checkRetainedExists(ctx, fate.Tombstone)
	}
	//seed:take-back
	if fate.Tombstone == nil || !fate.Undone || !s.mayReclaim(fate.Tombstone) {
		return s, nil
	}
	back, err := s.withCurrent(s.recordOf(fate.Tombstone)).observed(ctx)
	if err != nil {
		return s, err
	}
	it := Decide(back)
	s.retained, err = back.judgeRetained(ctx, fate, &it)
	fits := it.Action == action.Noop || (it.Action == action.Update && !AwaitsImmutable(&it))
	switch {
	case err != nil, s.retained.gone, !s.retained.obstacle.IsZero(), !fits:
		return s, err
	case s.hasObject():
		s.earlier = &earlier{Subject: *back, item: it}
		s.RetainedToReclaim = fate.Tombstone
		return s, nil
	}
	back.RetainedToReclaim = fate.Tombstone
	back.Gone = s.Gone
	if s.Record != nil {
		back.Gone = s.Record
	}
	return back, nil
}

// checkRetainedExists reads the retained data, key or job beside which the plan would create a new object. If somebody
// has deleted the retained object since, it must not block that create.
func (s *Subject) checkRetainedExists(ctx context.Context, tombstone *record.Tombstone) error {
	schema := s.Provider.Schema()
	isNew := s.Wanted && s.Record == nil && s.adopt == nil && s.Look.Object() == nil
	if !isNew || !schema.MustNotBeDoubled() {
		return nil
	}
	back, err := s.withCurrent(s.recordOf(tombstone)).observed(ctx)
	if err == nil && back.Look.Err == nil && back.isRetainedGone() {
		s.retained = &retained{tombstone: tombstone, gone: true}
	}
	return err
}

// isRetainedGone reports whether a successful read shows that the subject's retained object no longer exists.
func (s *Subject) isRetainedGone() bool {
	if s.Look.Obs == nil {
		return !s.inWindow()
	}
	return s.Record.Identity.Differs(s.Look.Obs.Identity)
}

// retained describes an object of the earlier deploy for which the store now has only a tombstone.
type retained struct {
	tombstone *record.Tombstone
	gone      bool          // a read has shown that it no longer exists
	obstacle  words.Message // why the object cannot be reclaimed although it may exist
	reason    verdict.Kind
	unproven  bool // the obstacle is that nothing proves the object to be the retained one
}

// UseHistory sets the history in which a plan's decisions look up what happened to an object. A run uses its plan
// instead.
func (sh *Shared) UseHistory(h *state.History) { sh.history = h }

// fate returns what happened to the subject's earlier object, such as whether it was retained, moved or deleted.
func (s *Subject) fate() state.Fate {
	typ := s.Provider.Schema().Type
	if s.shared.history != nil {
		if tombstone := s.namedPredecessor(); tombstone != nil {
			return state.Fate{Kind: state.Retained, Tombstone: tombstone, Undone: true}
		}
		return s.shared.history.Fate(s.ID, typ)
	}
	if key := s.runState().RetainedToReclaim; key != nil {
		for _, tombstone := range slices.Backward(s.retainedOfType()) {
			if tombstone.Key.Equal(key) {
				return state.Fate{Kind: state.Retained, Tombstone: &tombstone, Undone: true}
			}
		}
	}
	return state.Fate{}
}

// predecessors returns the tombstones of the resource's earlier objects that a policy has retained.
func (s *Subject) predecessors() []record.Tombstone {
	if !s.hasObject() {
		return nil
	}
	return lists.Filter(s.retainedOfType(), func(tombstone record.Tombstone) bool {
		return tombstone.ID == s.ID && !tombstone.Key.Equal(s.Record.Key)
	})
}

// mayBePredecessor reports whether an object has the key of a retained predecessor, and no unique ID that rules that out.
func (s *Subject) mayBePredecessor(obs *resource.Observation) bool {
	return slices.ContainsFunc(s.predecessors(), func(tombstone record.Tombstone) bool {
		return tombstone.Key.Equal(obs.Key) && !tombstone.Identity.Differs(obs.Identity)
	})
}

// namedPredecessor returns the tombstone of the retained predecessor that --take-over specifies, or nil.
func (s *Subject) namedPredecessor() *record.Tombstone {
	if s.adopt == nil {
		return nil
	}
	for _, tombstone := range slices.Backward(s.predecessors()) {
		if s.Provider.Schema().Physical(tombstone.Key) == *s.adopt {
			return &tombstone
		}
	}
	return nil
}

// fittingPredecessor returns the physical ID of the only retained object that matches the template, as after a revert,
// or "". If several match, only the user knows which has the data.
func (s *Subject) fittingPredecessor() string {
	fitting := lists.Filter(s.predecessors(), func(tombstone record.Tombstone) bool { return len(tombstone.Params) > 0 && !s.wouldReplace(&tombstone) })
	wasTried := s.retained != nil
	if len(fitting) != 1 || wasTried {
		return ""
	}
	return s.Provider.Schema().Physical(fitting[0].Key)
}

// hasObject reports whether the template declares the subject, its object was found, and its create is not in doubt.
func (s *Subject) hasObject() bool { return s.wantsRecordedObject() && s.Finding == nil }

// mayReclaim reports whether a tombstone's object may take the place of the resource's current object, if it has one.
func (s *Subject) mayReclaim(tombstone *record.Tombstone) bool {
	r := s.Record
	takesOver := s.adopt != nil && (*s.adopt != "" || s.Look.Obs != nil) // Without a name or a find, the flag means no object.
	switch {
	case !s.Wanted, s.IsCustom(), takesOver && s.namedPredecessor() == nil, s.RefusedCreate != nil, s.copiesRecreated():
		return false
	case r == nil:
		return true
	case r.Key.Equal(tombstone.Key) && !r.Refused(): // Somebody has taken it over since, or another object has its name.
		return false
	case s.hasObject():
		// A deploy keeps an object that fits, since that has the newer data. A rollback undoes its create.
		return !s.isStranger(s.Look.Obs) && (s.mustReplace() || s.shared.MadeByUndone(r))
	}
	return len(s.retired) == 0 && s.createsAgain()
}

// createsAgain reports whether the record has no object, so that a deploy would create one.
func (s *Subject) createsAgain() bool {
	if s.Finding != nil {
		return s.Record.Refused() && s.Finding.Verdict == verdict.NotCreated
	}
	return s.Look.Err == nil && s.Look.Obs == nil && !s.Look.Unplaced && !s.inWindow()
}

// recordOf builds a record from a tombstone. The record has no request, so no run is treated as having created the
// object.
func (s *Subject) recordOf(tombstone *record.Tombstone) *record.Record {
	r := &record.Record{Stack: s.Stack, ID: s.ID, Type: tombstone.Type, Gen: s.LastGen + 1, Status: record.Created, Origin: record.ByAdopt,
		Identity: tombstone.Identity, Nonce: tombstone.Nonce, Params: tombstone.Params, TouchedAt: tombstone.At, DependsOn: s.Refs, Construct: s.construct,
		DeletionPolicy: s.Policies.Deletion, UpdateReplacePolicy: s.Policies.UpdateReplace}
	r.SetKey(s.Provider.Schema(), tombstone.Key)
	r.Inherit(tombstone)
	if tombstone.Nonce != "" {
		r.Origin = record.ByCreate
	}
	if last := tombstone.LastAddress(); last != r.Address() || s.wasAwaySince(tombstone) {
		r.MovedFrom = slices.Concat(r.MovedFrom, s.movesFrom(last, r.Gen))
		r.TagsBehind = true
	}
	return r
}

// wasAwaySince reports whether the resource has moved away from a tombstone's address since the object was retained,
// even if the resource has moved back.
func (s *Subject) wasAwaySince(tombstone *record.Tombstone) bool {
	hasMovedSince := s.Record != nil && len(s.Record.MovedFrom) > len(tombstone.MovedFrom)
	return hasMovedSince && slices.ContainsFunc(s.Record.Arrivals(), func(d record.Departure) bool { return d.From == tombstone.LastAddress() })
}

// movesFrom returns the moves that lead from a retained object's last address to the subject's. If the resource has
// moved on from that address, the object gets the same moves, so that they are still treated as done (S63). Otherwise
// the result is one move back.
func (s *Subject) movesFrom(last record.Address, gen int) []record.Departure {
	moves := []record.Departure{{From: last, Back: true}}
	if s.Record != nil {
		arrivals := s.Record.Arrivals()
		if i := slices.IndexFunc(arrivals, func(d record.Departure) bool { return d.From == last }); i >= 0 {
			moves = arrivals[i:]
		}
	}
	for i := range moves {
		moves[i].Gen = gen
		moves[i].RunID = s.runState().RunID
	}
	return moves
}

// judgeRetained determines whether a retained object is gone, can be reclaimed, or is unavailable and why. s is the
// subject for the retained object, and the plan item is the decision about that object.
func (s *Subject) judgeRetained(ctx context.Context, fate state.Fate, it *plan.Item) (*retained, error) {
	obs := s.Look.Obs
	physical := s.Record.Physical
	found := &retained{tombstone: fate.Tombstone}
	obstacle := func(reason verdict.Kind, why words.Message) (*retained, error) {
		found.reason = reason
		found.obstacle = why
		return found, nil
	}
	claimant, err := record.ClaimantIn(ctx, s.shared.env.Store, s.Record.Claim)
	takenByOther := claimant != nil && (claimant.Address() != s.Record.Address() || !claimant.Refused())
	switch {
	case err != nil:
		return found, err
	case s.Look.Err != nil:
		return obstacle(verdict.OfError(s.Look.Err), words.KeptUnread.With(physical, s.Look.Err))
	case s.isRetainedGone():
		found.gone = true
		return found, nil
	case obs == nil:
		return obstacle(verdict.NotVisible, words.OldOneNotVisible.With(physical))
	case takenByOther:
		return obstacle(verdict.ClaimedTwice, plan.InStack(s.Provider.Schema(), physical, claimant.ID, claimant.Stack.Name))
	case fate.Kind == state.LetGo:
		return obstacle(verdict.Foreign, words.KeptByPerson.With(physical))
	case fate.Tombstone.Stack != s.Stack:
		// No transaction spans two stacks, so this stack cannot drop the other stack's tombstone.
		return obstacle(verdict.Foreign, words.KeptByOtherStack.With(physical, fate.Tombstone.Stack.Name))
	case !s.provesRetained(ctx, obs):
		found.unproven = true
		return obstacle(verdict.Foreign, words.KeptUnproven.With(physical))
	case it.Action == action.Blocked && it.Reason != verdict.NotRolledBack:
		return obstacle(it.Reason, words.KeptButBlocked.With(physical, it.Detail))
	}
	return found, nil
}

// provesRetained reports whether a read shows the very object that was retained, and that nobody else has marked it since.
func (s *Subject) provesRetained(ctx context.Context, obs *resource.Observation) bool {
	r := s.Record
	if s.isStranger(obs) {
		return false
	}
	if s.Provider.Schema().HasTags() {
		return slices.Contains(s.stores, obs.Owner[resource.TagStore]) && !s.isMarkedByOther(ctx, obs.Owner)
	}
	hasOurNonce := r.Nonce != "" && obs.Owner[resource.TagNonce] == r.Nonce
	return hasOurNonce || r.Identity.Matches(obs.Identity) || s.isUnchangedAttachment(obs)
}

// isUnchangedAttachment reports whether an object is a policy or client that still has the recorded values, and is
// attached to a dependency's object. It has no tags, so its owner is the owner of that object. If the dependency is
// blocked, the attachment waits for it like any other dependent.
func (s *Subject) isUnchangedAttachment(obs *resource.Observation) bool {
	isHolder := func(id string) bool {
		return state.IsAttached(s.Provider.Schema(), s.Record.Params, s.shared.graph.Resource(id).Type, s.objectOf(id))
	}
	return slices.ContainsFunc(s.DependsOn, isHolder) && s.outsideChanges(obs) == ""
}

// objectOf returns the physical ID of the object that a dependency has when the subject changes, or "" if that is unknown.
func (s *Subject) objectOf(id string) string {
	if s.planned != nil {
		return s.planned(id).Physical
	}
	if r := s.shared.records.Peek(id); r != nil {
		return r.Physical
	}
	return ""
}

// isMarkedByOther reports whether another tool's tags claim an object. CloudFormation's tags remain on an imported
// object permanently, so they are ignored if their stack is known to be gone.
func (s *Subject) isMarkedByOther(ctx context.Context, tags resource.Tags) bool {
	marks := tags.Foreign()
	stack := tags[resource.TagCloudFormation]
	cloud, canAsk := s.shared.env.Cloud.(resource.StackFinder)
	isOfOtherTool := func(mark string) bool { return !strings.HasPrefix(mark, "aws:cloudformation:") }
	if stack == "" || !canAsk || slices.ContainsFunc(marks, isOfOtherTool) {
		return len(marks) > 0
	}
	exists, err := cloud.InCloudFormation(ctx, stack)
	return exists || err != nil
}

// Retaken returns the new record for the object in RetainedToReclaim, and the read that proved the object's identity.
func (s *Subject) Retaken() (*record.Record, *resource.Observation) {
	if s.earlier != nil {
		return s.earlier.Record.Clone(), s.earlier.Look.Obs
	}
	return s.Record.Clone(), s.Look.Obs
}

// markReclaimed marks an item that reclaims a retained object. Unless the item replaces another object, its action
// becomes Reclaim.
func (s *Subject) markReclaimed(it *plan.Item) {
	if s.RetainedToReclaim == nil || it.Action == action.Blocked {
		return
	}
	it.ReclaimsRetained = true
	if it.Action == action.Replace {
		it.Explain(words.ReclaimsRetained.With(it.Physical))
		return
	}
	it.Action = action.Reclaim
	it.Status = ""
	it.Need(plan.ApprovalChange)
	it.Explain(words.ReclaimsRetained.With(it.Physical))
	if len(it.Calls) > 0 {
		it.Also(s.describeChanges(it.Fields)...)
	}
}

// blockEmptyStandIn blocks a create if the resource's earlier object may still exist, because a new, empty object would
// be mistaken for it. It also blocks reclaiming an unproven object by our tags, which somebody may have copied or edited.
func (s *Subject) blockEmptyStandIn(it *plan.Item) {
	reclaimsUnproven := it.Action == action.Reclaim && s.Record == nil && s.retained != nil && s.retained.unproven
	if it.Action != action.Create && !reclaimsUnproven {
		return
	}
	if s.fate().Kind == state.CannotTell {
		it.Block(verdict.ReadFailed, words.FateUnknown.With(s.flags.Line("status")))
		return
	}
	if s.retained == nil || s.retained.obstacle.IsZero() {
		return
	}
	if s.retained.reason == verdict.Foreign && s.mayRecreateRevision() {
		// A new revision can stand in for a revision that cannot be reclaimed.
		return
	}
	if s.retained.reason == verdict.Foreign && s.fate().Optional && !reclaimsUnproven {
		return
	}
	// These were the new object's, which is not created now.
	it.Name = ""
	it.Key = nil
	it.Physical = s.Provider.Schema().Physical(s.retained.tombstone.Key)
	it.Block(s.retained.reason, s.retained.obstacle)
	if reclaimsUnproven {
		noteCloudFormationTags(it, s.Look.Object())
	}
	switch {
	case s.retained.reason != verdict.Foreign:
	case s.shared.isRollback():
		it.Also(words.RollbackTakeOver.With(s.flags.Line("deploy", "--as-of", s.shared.target, plan.ApprovalAdopt.Flag(), s.ID+"="+it.Physical)))
	case s.Look.Object() != nil:
		it.Also(s.takeOverAdvice(s.Look.Object())...)
	default:
		it.Also(takeOver(s.ID, it.Physical))
	}
}

// whereIsOldOne returns a message that says what happened to the object that a rollback needs. It returns gone if the
// object is known to be deleted.
func (s *Subject) whereIsOldOne(gone words.Message) words.Message {
	fate := s.fate()
	foundGone := s.retained != nil && s.retained.gone
	switch {
	case foundGone, fate.Kind == state.Deleted:
		return gone
	case fate.Tombstone != nil && fate.Undone:
		return words.RollbackStillExists.With(s.Provider.Schema().Physical(fate.Tombstone.Key))
	case fate.Kind == state.Moved, fate.Kind == state.HandedOver:
		return words.RollbackMovedOn.With(fate.Record.Address().In(s.Stack.Name))
	case s.Record != nil: // A read did not find the record's object, or the previous generation left no tombstone.
		return gone
	}
	return words.RollbackNoRecord.With()
}

// wouldReplace reports whether the template has changed a create-only property of a tombstone's object. A generated
// name is not a change, because the object would keep its name.
func (s *Subject) wouldReplace(tombstone *record.Tombstone) bool {
	schema := s.Provider.Schema()
	return len(tombstone.Params) > 0 && slices.ContainsFunc(diff.Edited(schema, s.Desired, tombstone.Params, s.Sealer), func(name string) bool {
		f := schema.Param(name)
		isName := schema.Name != nil && schema.Name.Param == name
		isCreateOnly := f != nil && f.Mode == resource.Immutable
		isKnown := !s.Desired[name].HasUnknown()
		if isName {
			isInTemplate := s.Name == "" && s.Desired[name].IsSet()
			return isKnown && isInTemplate
		}
		return isCreateOnly && isKnown
	})
}

// mentionRetained tells the user about the resource's retained object. A create with a new generated name or assigned
// ID would not collide with that object, so nothing else would reveal it.
func (s *Subject) mentionRetained(it *plan.Item) {
	schema := s.Provider.Schema()
	tombstone := s.fate().Tombstone
	hidesIt := s.Generated || schema.Identity == resource.Assigned
	foundGone := s.retained != nil && s.retained.gone
	if tombstone == nil || !hidesIt || foundGone {
		return
	}
	it.Retained = schema.Physical(tombstone.Key)
	it.RetainedDiffers = s.wouldReplace(tombstone)
	switch {
	case s.fate().Kind == state.LetGo:
		it.Explain(words.DuplicateOfLetGo.With(it.Retained), takeOver(s.ID, it.Retained))
		it.Marks.DuplicatesLetGo = true
	case schema.Revision: // It has no data. After any revert, SAM gives a new version the logical ID of a retained one.
	default:
		it.Explain(words.DuplicateOfRetained.With(it.Retained), takeOver(s.ID, it.Retained))
	}
}
