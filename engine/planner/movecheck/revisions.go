package movecheck

import (
	"slices"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file handles revisions: immutable copies of a resource (their "subject"), such as the versions of a Lambda
// function (S67). A new logical ID normally requests a new revision. But renaming a table can change the logical ID of
// a CDK function's version without changing the function, and Lambda refuses a second version of an unchanged function.
// The new ID is then only a rename, and the old version must move to it. That move is:
//   - applied without asking, if AWS would certainly refuse the new version (ImpliedMoves);
//   - applied once this plan confirms it, if a requested move matches it only by a pattern (ConfirmTentative);
//   - otherwise only suggested (matchesOfRevisions).
//
// The check is made here because only the plan's items show whether the function changes.

// matchesOfRevisions matches each removed revision with a new revision that AWS would refuse as its duplicate.
func (in *Input) matchesOfRevisions(items []plan.Item, own itemsByAddress) (matches []move.Match) {
	if in.NothingMoved || in.IsRollback {
		return nil
	}
	for _, it := range in.newRevisions(items) {
		at := in.address(it.ID)
		isSuggested := func(match move.Match) bool { return slices.Contains(match.New, at) }
		if slices.ContainsFunc(in.Moves.Matches, isSuggested) {
			continue
		}
		if olds := in.equalRevisions(own, it); len(olds) > 0 {
			matches = append(matches, move.Match{Old: lists.Map(olds, (*record.Record).Address), New: []record.Address{at}, Evidence: move.SameUsers})
		}
	}
	return matches
}

// newRevisions returns the items that create an unrecorded revision of a type that AWS publishes only once per edit.
func (in *Input) newRevisions(items []plan.Item) []*plan.Item {
	return lists.Where(items, func(it *plan.Item) bool {
		return it.Action == action.Create && it.Status == "" && in.schemaOf(it.Type).OnePerEdit
	})
}

// equalRevisions returns the revisions removed from the template that have the same content as create would publish.
func (in *Input) equalRevisions(own itemsByAddress, create *plan.Item) []*record.Record {
	return lists.Where(in.State.Records(), func(r *record.Record) bool {
		leaves := r.Type == create.Type && r.Status == record.Created && !in.inTemplate(r.ID)
		return leaves && !isGone(own[r.Address()]) && in.isSameRevision(own, r, create)
	})
}

// ImpliedMoves returns the moves of revisions that are applied without asking the user. The old and the new revision
// must match only each other and have equal properties. A read must also show that their subject is as it was deployed.
// A rollback needs only the match, because it has no --move with which the user could settle a doubt.
func (in *Input) ImpliedMoves(items []plan.Item) (moves []record.Move) {
	creates := in.newRevisions(items)
	if len(creates) == 0 || in.IsImport {
		return nil
	}
	own := in.indexItems(items)
	rivals := map[string]int{} // by the ID of an old revision: how many creates match it
	for _, create := range creates {
		olds := in.equalRevisions(own, create)
		for _, old := range olds {
			rivals[old.ID]++
		}
		if len(olds) == 1 && (in.IsRollback || in.isOnlyRenamed(own, olds[0], create)) {
			old := olds[0]
			to := in.address(create.ID)
			moves = append(moves, record.Move{From: old.Address(), To: to, Gen: old.Gen, Physical: old.Physical, Implied: true})
		}
	}
	return lists.Filter(moves, func(m record.Move) bool { return rivals[m.From.ID] == 1 })
}

// isOnlyRenamed reports whether a create differs from an equal revision in nothing but its logical ID.
func (in *Input) isOnlyRenamed(own itemsByAddress, old *record.Record, create *plan.Item) bool {
	hasSameProperties := value.Equal(value.OfMap(old.Params), value.OfMap(create.Desired))
	subject := in.unchangedSubject(own, old, create)
	return hasSameProperties && in.isAsDeployed(subject, own[subject.Address()])
}

// isAsDeployed reports whether the plan has read a resource and found no ignored, accepted or drifted value, tags aside.
// Such a value may have changed since the last revision, in which case the service would publish a new one.
func (in *Input) isAsDeployed(r *record.Record, it *plan.Item) bool {
	tags := in.schemaOf(it.Type).TagParam
	isIgnored := func(m resource.Managed) bool { return m.Path.Top() != tags && m.Path != resource.AnyDrift }
	mayDiffer := func(f diff.Field) bool {
		return f.Path.Top() != tags && (f.Outside || f.IsKept() || f.Verdict == diff.Blocked)
	}
	leavesValuesAlone := len(r.Accepted) > 0 || slices.ContainsFunc(it.Managed, isIgnored)
	return !it.Unread && !leavesValuesAlone && !slices.ContainsFunc(it.Fields, mayDiffer)
}

// ConfirmTentative returns the tentative moves that are safe to apply, because AWS would refuse to publish the new
// revision anyway.
func (in *Input) ConfirmTentative(items []plan.Item) []record.Move {
	if len(in.Moves.Tentative) == 0 {
		return nil
	}
	own := in.indexItems(items)
	return lists.Filter(in.Moves.Tentative, func(m record.Move) bool {
		old := in.State.Peek(m.From.ID)
		create := own[m.To]
		if old == nil || create == nil {
			return false
		}
		return in.schemaOf(create.Type).OnePerEdit && in.isSameRevision(own, old, create)
	})
}

// isSameRevision reports whether a record and a create are revisions of one resource, which has not changed between the two.
func (in *Input) isSameRevision(own itemsByAddress, old *record.Record, create *plan.Item) bool {
	return in.unchangedSubject(own, old, create) != nil
}

// unchangedSubject returns the record of the resource, such as a function, that both old and create are revisions of.
// It returns nil if that resource changes between the two revisions.
func (in *Input) unchangedSubject(own itemsByAddress, old *record.Record, create *plan.Item) *record.Record {
	// The records do not show a revision that a person or an ended trial has published since.
	isSuperseded := create.NewestRevision != "" && create.NewestRevision != old.Physical
	if isSuperseded {
		return nil
	}
	of := old.Params[in.schemaOf(old.Type).RevisionOf]
	for _, use := range in.Graph.Resource(create.ID).Uses() {
		subject := in.State.Peek(use.ID)
		if subject == nil || !state.Mentions(of, subject) || !in.changesOnlyTags(own[subject.Address()]) {
			continue
		}
		if subject.EditedAt().Before(in.currentAt(old)) || in.wasRefusedAsSame(create.ID, subject) {
			return subject
		}
	}
	return nil
}

// currentAt returns a time at which a revision included every edit of its resource, normally when it was created. For
// an imported CDK revision it returns the end of the import, because the CDK publishes a revision for every edit.
func (in *Input) currentAt(revision *record.Record) time.Time {
	for _, run := range in.Runs {
		if run.ID == revision.CreatedBy && run.Verb == record.VerbImport && revision.Construct != "" {
			return run.Ended
		}
	}
	return revision.AckedAt
}

// warnOfMovedRevisions warns about each Lambda version that moves while its function is edited. The move keeps the old
// version, so no version contains the edit.
func (in *Input) warnOfMovedRevisions(own itemsByAddress) {
	for _, it := range own {
		if it.Action != action.Update {
			continue
		}
		r := in.State.Peek(it.ID)
		isImplied := func(m record.Move) bool { return m.Implied && m.To == in.address(it.ID) }
		isKeptByMove := r != nil && r.TagsBehind && !slices.ContainsFunc(in.Moves.Moves, isImplied)
		if !isKeptByMove || !in.schemaOf(it.Type).OnePerEdit || in.IsEarlierSource {
			continue
		}
		for _, id := range SubjectsOfRevision(in.State, in.schemaOf(it.Type), it) {
			change := own[in.address(id)]
			isEdited := change != nil && change.Action == action.Update && !in.changesOnlyTags(change)
			if isEdited {
				it.Also(words.MovedRevisionLacksEdit.With(id))
			}
		}
	}
}

func (in *Input) changesOnlyTags(it *plan.Item) bool {
	if it == nil || (it.Action != action.Noop && it.Action != action.Update) {
		return false
	}
	tags := in.schemaOf(it.Type).TagParam
	return !slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return (f.Changes() || f.Edited) && f.Path.Top() != tags })
}

// wasRefusedAsSame reports whether AWS has refused to create the revision id as a duplicate, and subject, such as its
// function, was not edited since. It includes deploys that were rolled back. Otherwise a pipeline that rolls back would
// repeat the same create forever.
func (in *Input) wasRefusedAsSame(id string, subject *record.Record) bool {
	isRefusal := func(p record.Problem) bool { return p.ID == id && p.SameRevision && !subject.EditedAt().After(p.At) }
	return slices.ContainsFunc(in.Runs, func(run record.Run) bool { return slices.ContainsFunc(run.Problems, isRefusal) })
}

// SubjectsOfRevision returns the logical IDs of the resources that a deployed revision belongs to, such as a version's
// function.
func SubjectsOfRevision(records *state.Stack, schema *resource.Schema, it *plan.Item) []string {
	r := records.Peek(it.ID)
	if r == nil {
		return nil
	}
	of := r.Params[schema.RevisionOf]
	return lists.Filter(it.DependsOn, func(id string) bool {
		subject := records.Peek(id)
		return subject != nil && state.Mentions(of, subject)
	})
}
