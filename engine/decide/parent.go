package decide

import (
	"context"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A child is an object that exists only inside another, its parent, as an inline policy does in its role. This file has
// two rules for them:
//   - A child is changed only if its parent is ours. If somebody has deleted our role and created one of the same name
//     (a "stranger"), a destroy must not delete that role's policy. checkParents makes the reads, and
//     protectChildOfForeignParent applies the result.
//   - A replacement may not delete its old object first while a child stays. Deleting the role would take along a
//     policy that another stack has put on it. See blockIfParent.

// checkParents finds the parents of the subject's object that are no longer ours. A child without tags cannot show that
// itself (S20). Each parent is read once in a plan or run.
func (s *Subject) checkParents(ctx context.Context) {
	mayExist := s.Look.Obs != nil || s.Finding != nil
	if !mayExist {
		return
	}
	for _, r := range s.parentsToCheck(s.recordedSchema()) {
		elsewhere := r.Stack != s.Stack
		switch l := s.strangerOnce(ctx, r); {
		case elsewhere && resource.Is(l.Err, resource.AccessDenied):
			// This stack's credentials need not cover another stack's resources.
		case l.Err != nil:
			s.parentErr = l.Err
		case l.Obs != nil && !(elsewhere && s.mayBeOurParent(r, l.Obs)):
			s.lostParents = append(s.lostParents, s.Label(r))
			s.parentMayBeOurs = s.parentMayBeOurs || s.mayBeInherited(r, l.Obs)
		}
	}
}

// parentsToCheck returns the parents that must be read to tell whether the recorded object is ours.
func (s *Subject) parentsToCheck(schema *resource.Schema) []*record.Record {
	if s.Record == nil {
		return nil
	}
	isNew := s.run != nil && s.Record.CreatedBy == s.run.RunID
	showsOwnerItself := schema.Local || schema.HasTags()
	if isNew || showsOwnerItself {
		return nil
	}
	return lists.Filter(s.shared.parents.ParentsOf(s.Record), func(r *record.Record) bool {
		isChecked := r.Stack == s.Stack && s.ownerCheckedAlready(r)
		return !r.Uncertain() && !isChecked
	})
}

// readParentsAhead starts the reads of checkParents for an object that is to be removed, so that they overlap with the
// read of the object itself. It returns a function that waits for them.
func (s *Subject) readParentsAhead(ctx context.Context) (wait func()) {
	var reads sync.WaitGroup
	mayExist := s.Record != nil && s.Record.Status != record.Deleting
	if s.Wanted || !mayExist || s.IsCustom() {
		return reads.Wait
	}
	for _, r := range s.parentsToCheck(s.Provider.Schema()) {
		reader := *s // The caller changes s meanwhile.
		reader.Now = s.shared.env.Now()
		reads.Go(func() { reader.strangerOnce(ctx, r) })
	}
	return reads.Wait
}

// mayBeOurParent reports whether our child may have been created on the object that is now at its parent's key, and so
// is still ours. It is for a parent whose record is in another stack and no longer matches that object. The result is
// true if the object is the recorded one with other tags, or if it is older than the child.
func (s *Subject) mayBeOurParent(r *record.Record, obs *resource.Observation) bool {
	same, known := r.Identity.Same(obs.Identity)
	olderThanChild := !obs.CreatedAt.IsZero() && obs.CreatedAt.Before(s.Record.AckedAt)
	return (known && same) || olderThanChild
}

// A parentRead is the one read of a parent that a plan or run makes.
type parentRead struct {
	done chan struct{}
	look Look // valid once done is closed
}

// strangerOnce returns the result of strangerAt, and caches it for the whole plan or run.
func (s *Subject) strangerOnce(ctx context.Context, r *record.Record) Look {
	stored, isShared := s.shared.parentReads.LoadOrStore(r, &parentRead{done: make(chan struct{})})
	read := stored.(*parentRead)
	if !isShared {
		read.look = s.strangerAt(ctx, r)
		close(read.done)
	}
	<-read.done
	return read.look
}

// strangerAt reads a record's key. The result has an object only if that object is not the recorded one.
func (s *Subject) strangerAt(ctx context.Context, r *record.Record) Look {
	p, ok := s.shared.env.Cloud.Provider(r.Type)
	if !ok || len(r.Key) == 0 {
		return Look{}
	}
	ctx = resource.Needing(ctx, resource.Need{Param: func(string) bool { return false }})
	l := At(resource.Expecting(ctx, r.Output), s.shared.env.Cloud, p, s.Stack.Scope, r.Key)
	parent := s.about(r, p, l)
	if l.Obs != nil && (!parent.isStranger(l.Obs) || parent.tagsLag(l.Obs)) {
		l.Obs = nil
	}
	return l
}

// goesWithEarlierStack reports whether the plan of a stack that runs first deletes a record's object. A run goes only by the store,
// since that delete may have failed or been left out.
func (s *Subject) goesWithEarlierStack(r record.Record) bool {
	return s.run == nil && s.shared.env.Earlier.Deletes(&r)
}

// Label returns a record's logical ID, with its stack's name if the record is in another stack.
func (s *Subject) Label(r *record.Record) string {
	if r.Stack == s.Stack {
		return r.ID
	}
	return words.OfOtherStack.With(r.ID, r.Stack.Name).String()
}

// protectChildOfForeignParent keeps an item from changing the child of a parent that is not known to be ours.
func (s *Subject) protectChildOfForeignParent(it *plan.Item) {
	sendsDelete := it.Action == action.Delete && len(it.Calls) > 0
	blockedAsForeign := it.Removal && it.Reason == verdict.Foreign
	deletes := sendsDelete || blockedAsForeign
	changesChild := deletes || it.Action == action.Update || it.Order == plan.DeleteFirst
	parentInDoubt := s.parentErr != nil || len(s.lostParents) > 0
	if !changesChild || !parentInDoubt {
		return
	}
	it.Lose()
	switch lost := words.ParentLost.With(strings.Join(s.lostParents, ", ")); {
	case s.parentErr != nil:
		it.Block(verdict.OfError(s.parentErr), words.ParentUnread.With(s.parentErr))
	case s.parentMayBeOurs: // The parent keeps its record, so the child does too.
		it.Block(verdict.Foreign, lost, words.ToDropRecord.With(s.ForgetCommand()))
	case deletes && s.recordedSchema().CountMembers(s.Record.Key) <= len(s.lostParents):
		// None of its parents is ours any more, so only the record goes.
		it.Calls = nil
		it.Reason = ""
		s.leaveInPlace(it, lost)
	case deletes:
		it.Block(verdict.Foreign, lost, words.RemoveFromOthers.With(), words.ToDropRecord.With(s.ForgetCommand()))
	default:
		it.Block(verdict.Foreign, lost, words.ToDropRecord.With(s.ForgetCommand()))
	}
}

// blockIfParent blocks a delete-first replacement while recorded children would vanish with the old object, or stop its delete (S22).
func (s *Subject) blockIfParent(it *plan.Item) {
	if it.Action != action.Replace || it.Order != plan.DeleteFirst {
		return
	}
	var staying []string
	for _, child := range s.Children() {
		if child.Stack != s.Stack || s.outlives(child) {
			staying = append(staying, s.Label(child))
		}
	}
	for _, ref := range s.shared.records.Dependents(s.Record.Ref()) {
		if user := s.shared.records.Generation(ref); user != nil && s.IsBlockedByUser(user.Type) && s.outlives(user) {
			staying = append(staying, user.ID)
		}
	}
	if len(staying) > 0 {
		slices.Sort(staying)
		s.BlockAsParent(it, slices.Compact(staying))
	}
}

// outlives reports whether the object of a dependent in this stack is still there when the subject's is deleted first.
func (s *Subject) outlives(dependent *record.Record) bool {
	return !s.deletedFirst(dependent) && !slices.Contains(s.runState().FoundGone, dependent.Ref())
}

// Children returns the records, of any stack, whose objects would vanish with the subject's object or stop its delete.
func (s *Subject) Children() (children []*record.Record) {
	if s.Look.Obs == nil || s.recordedSchema().Local {
		return nil
	}
	isSubject := func(r *record.Record) bool { return r.Stack == s.Stack && r.Ref() == s.Record.Ref() }
	for r := range s.shared.atStart.All {
		inside := state.Service(r.Type) == state.Service(s.Record.Type) && slices.ContainsFunc(s.shared.parents.ParentsOf(r), isSubject)
		if inside || s.stopsDelete(r) {
			children = append(children, r)
		}
	}
	return children
}

// IsBlockedByUser reports whether the service refuses to delete the subject's object while a resource of type typ refers to
// it.
func (s *Subject) IsBlockedByUser(typ string) bool { return s.recordedSchema().IsBlockedByUser(typ) }

// BlockAsParent blocks a delete-first replacement because of dependents that stay and cannot exist without the old
// object.
func (s *Subject) BlockAsParent(it *plan.Item, staying []string) {
	it.Lose()
	it.OldFate = ""
	it.Block(verdict.StillUsed, it.Why[0], words.HasChildren.With(it.Old, strings.Join(staying, ", ")))
	if s.Provider.Schema().DeleteFirst || s.remake {
		return
	}
	_, contested := s.nameSuccessor(new(*it)) // It gets a copy, since only the answer is wanted.
	switch {
	case isName(contested):
		it.Also(words.OrRename.With())
	case contested != "":
		it.Also(words.OrChange.With(contested))
	}
}

// stopsDelete reports whether the subject's object cannot be deleted before another record's is (S42).
func (s *Subject) stopsDelete(by *record.Record) bool {
	obs := s.Look.Obs
	isObstacle := func(o resource.Obstacle) bool { return o.Type != "" && s.clears(by, o) }
	if slices.ContainsFunc(obs.Obstacles, isObstacle) {
		return true
	}
	hasAsMember := func(list string) bool {
		return slices.ContainsFunc(obs.Params[list].Items(), value.Of(by.Physical).Equal)
	}
	return slices.Contains(by.DependsOn, s.Record.Ref()) && slices.ContainsFunc(s.recordedSchema().Detaches, hasAsMember)
}

// ownerCheckedAlready reports whether this plan or run finds out elsewhere that a parent in this stack is ours, so that checkParents may
// skip its read.
func (s *Subject) ownerCheckedAlready(parent *record.Record) bool {
	records := s.shared.records
	if s.run == nil { // The plan decides about each dependency first, and a blocked one blocks this item too.
		return slices.Contains(s.DependsOn, parent.ID) && records.IsCurrent(parent.Ref())
	}
	// A run knows the parent if it has itself created, taken over or changed what has the parent's key.
	now := records.Current(parent.ID)
	return now != nil && now.Seq != parent.Seq && now.Claim == parent.Claim
}
