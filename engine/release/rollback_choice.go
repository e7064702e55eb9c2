package release

import (
	"cmp"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file predicts which changes of a rollback would run with the user's approvals, for unread_source.go. For
// example, a rollback creates the event source mapping FromOld again, but only together with the delete of FromNew. If
// the user has not approved that delete, the delete is the "obstacle" of both changes. Start at obstacles.

// A StackChoice is one stack of a rollback, with the changes that the user wants.
type StackChoice struct {
	plan.Entry // without the resources that --only omits
	Approved   func(*plan.Item) bool
	// Sent has the approvals of the rows that the terminal UI sends, which wait for no earlier stack. It may be nil.
	Sent plan.Approvals
	// Delays reports whether later stacks wait for an item that does not run.
	Delays func(*plan.Item) bool
	// Declined has the logical IDs that the user has unticked.
	Declined map[string]bool
}

// A rollbackChoice predicts which changes of a rollback would run.
type rollbackChoice struct {
	stacks  []StackChoice
	assumed map[*plan.Item]bool // treated as approved, although the user has not approved them
}

// obstacles maps each change that would not run to the blocked or unapproved item that is the cause. That item can be
// the change itself, or belong to an earlier stack.
func (c rollbackChoice) obstacles() map[*plan.Item]*plan.Item {
	obstacles := map[*plan.Item]*plan.Item{}
	var lacking *plan.Item // keeps a resource from coming back, without which this or an earlier stack does not start
	var delay *plan.Item   // leaves an earlier stack unfinished
	for i, s := range c.stacks {
		for _, earlier := range c.stacks[:i] {
			for _, needed := range RecreatedFor(earlier.Plan, s.Plan) {
				lacking = cmp.Or(lacking, obstacles[needed])
			}
		}
		selection := s.Plan.Approve(func(it *plan.Item) bool { return s.Approved(it) || c.assumed[it] })
		changes := lists.Where(s.Plan.Items, func(it *plan.Item) bool { return it.Action != action.Noop })
		for _, it := range changes {
			obstacles[it] = cmp.Or(obstacleIn(selection, it), lacking)
			if s.Sent[it.ID] == nil {
				obstacles[it] = cmp.Or(obstacles[it], delay)
			}
		}
		for _, it := range lists.Filter(changes, s.Delays) {
			if cause := obstacles[it]; cause != nil && !s.Declined[cause.ID] {
				delay = cmp.Or(delay, cause)
			}
		}
	}
	return obstacles
}

// obstacleIn returns the item of a change's own stack that keeps the change from running, or nil.
func obstacleIn(selection plan.Selection, change *plan.Item) *plan.Item {
	wait, waits := selection.Waits[change]
	isStarted := slices.Contains(selection.Keeping, change) || (!waits && !slices.Contains(selection.LeftOut, change))
	if isStarted {
		return nil
	}
	for _, it := range selection.LeftOut {
		blocksIt := change.Reason == verdict.DependencyBlocked && !it.CanRun() && slices.Contains(change.DependsOn, it.ID)
		if it.ID == wait.LeftOut || blocksIt {
			return it
		}
	}
	return change
}

func (c rollbackChoice) bundle() plan.Bundle {
	return lists.Map(c.stacks, func(s StackChoice) plan.Entry { return s.Entry })
}

// nameOf returns the name by which flags identify an item.
func (c rollbackChoice) nameOf(item *plan.Item) string {
	for _, s := range c.stacks {
		if s.Plan.Any(func(it *plan.Item) bool { return it == item }) {
			return c.bundle().Qualify(s.Entry, s.Plan.Names().Typed(item.ID))
		}
	}
	return item.ID
}

// assumedChanges returns the merged plan in which only the assumed items are changes.
func (c rollbackChoice) assumedChanges() *plan.Plan {
	bundle := c.bundle()
	for i, e := range bundle {
		bundle[i].Plan = e.Plan.WithOnlyChanges(func(it *plan.Item) bool { return c.assumed[it] })
	}
	return bundle.Merged()
}
