package prepare

import (
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/guard"
	"reclaim/engine/release"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A "reader" is a resource that refers to another stack's object without importing it. It can usually be deployed
// later, because Reclaim keeps the old object for it (S95). But some changes leave nothing to keep. For example, changing
// a DynamoDB table's StreamViewType closes the old stream at once. If another stack's event source mapping reads that
// stream, the mapping's replacement must be approved too (S61).

// checkReadersSwitch returns an error if a deploy would close a stream, or delete an object first, but the change of a
// reader in another of its stacks would not run. A rollback only leaves that one item out, so that bad code still goes back.
func (r *PlanSet) checkReadersSwitch(producer *Step, runs func(*Step, *plan.Item) bool) error {
	if producer.Change.Plan.Verb != plan.VerbDeploy {
		return nil
	}
	for _, read := range producer.Change.Readings {
		if !read.Ending.IsImmediate || !read.Item.CanRun() || !runs(producer, read.Item) {
			continue
		}
		reader, change := r.ChangeOfReader(read.Use)
		if change == nil { // The run delays the item.
			continue
		}
		if obstacle := reader.ObstacleTo(change, runs); obstacle != nil {
			name := plan.Qualified(producer.Path, producer.Change.Plan.Names().Typed(read.Item.ID))
			return words.ReaderStays.With(name, reader.Path, read.Reader.Name, whyLeftOut(reader.Change.Plan, obstacle)).AsRefusal()
		}
	}
	return nil
}

// ChangeOfReader returns the step of a reader's stack, and the item after which the reader no longer refers to the
// object. The item is nil if the plan set has no such change.
func (r *PlanSet) ChangeOfReader(u state.Use) (*Step, *plan.Item) {
	s := r.StepOf(u)
	if s == nil || s.Change == nil || u.Reader == nil {
		return s, nil
	}
	p := s.Change.Plan
	change := guard.ChangeOfReader(p.Items, u.Reader)
	if change != nil && s.isNarrowed() {
		selected, _ := p.WithDependencies(lists.Or(s.Request.Only, p.Selected)) // The run reports unknown names.
		if !selected[change.ID] {
			return s, nil
		}
	}
	return s, change
}

// StrandsReader reports whether a run of only the approved items would be refused for the sake of a reader; see
// checkReadersSwitch. The result is also true for a rollback with an UnreadSource.
func (r *PlanSet) StrandsReader(isApproved func(record.StackID, *plan.Item) bool) bool {
	runs := func(s *Step, it *plan.Item) bool { return it.CanRun() && isApproved(s.PlannedStack(), it) }
	unread := r.UnreadSource(func(s *Step, choice *release.StackChoice) {
		choice.Approved = func(it *plan.Item) bool { return runs(s, it) }
	})
	return unread != nil || slices.ContainsFunc(r.Planned(), func(s *Step) bool { return r.checkReadersSwitch(s, runs) != nil })
}

// ObstacleTo returns the blocked or unapproved item that keeps a change of the step from running, or nil. That is the
// change itself, or one that it waits for.
func (s *Step) ObstacleTo(change *plan.Item, runs func(*Step, *plan.Item) bool) *plan.Item {
	p := s.Change.Plan
	isApproved := func(it *plan.Item) bool { return runs(s, it) }
	waitsFor := p.Waiting(isApproved)
	seen := map[*plan.Item]bool{}
	for it := change; it != nil && !seen[it]; it = p.Item(waitsFor[it], 0) {
		if it.Action == action.Blocked || (IsChange(it) && !isApproved(it)) {
			return it
		}
		seen[it] = true
	}
	return nil
}

// sharePlansIfStillUsed reports whether the steps must be planned again, because one of them ends something that a stack
// which was planned later keeps using. Each step then gets the present plans of the others.
func (r *PlanSet) sharePlansIfStillUsed(ctx context.Context) bool {
	planned := r.Planned()
	isHeld := func(s *Step) bool {
		c := s.Change
		held, err := guard.IsStillUsedBy(ctx, c.Stack.Store, state.SchemasOf(c.Stack.Cloud), c.Plan, c.Readings, plansOf(lists.Without(planned, s)))
		return held || err != nil // The new plan reports the error.
	}
	if len(planned) < 2 || !slices.ContainsFunc(planned, isHeld) {
		return false
	}
	for _, s := range r.Steps {
		s.peers = plansOf(lists.Without(planned, s))
	}
	return true
}
