package planner

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

// This file handles an update that may turn into a replacement during the run. For example, an instance refers to the
// LatestVersionNumber of a launch template that this deploy updates. The new number is unknown, so the instance is
// planned as an update, but another number replaces it. Without a replacement's approvals, the run would stop halfway
// (S63). So the plan asks for them in advance.

// foreseeReplacement finds the approvals that an update would need if it turned into a replacement.
func (m *maker) foreseeReplacement(it *plan.Item, s *decide.Subject) {
	if it.Action == action.Update && len(it.MaybeReplace) > 0 && !s.IsCustom() {
		m.foreseeNewValue(it, s)
	}
	if it.Incomplete != "" && it.Action != action.Replace && it.CanRun() {
		it.MayNeed = s.RemakeApprovals()
	}
}

// foreseeNewValue requires a replacement's approvals in advance if an immutable field refers to a value that another
// change may alter, such as the ARN of a role that gets a new path. The run uses the approvals only if the value does
// change.
func (m *maker) foreseeNewValue(it *plan.Item, s *decide.Subject) {
	replacement := s.AsReplacement(*it)
	it.MayNeed = replacement.Needs
	changes := func(id string) bool {
		dependency := m.Decided[id]
		return dependency != nil && (dependency.Action == action.Update || dependency.Action == action.Replace)
	}
	mayMove := func(f diff.Field) bool { return f.Immutable && slices.ContainsFunc(plan.Awaited(f.Desired), changes) }
	if !replacement.CanRun() || !slices.ContainsFunc(it.Fields, mayMove) {
		return
	}
	for _, approval := range replacement.Needs {
		it.Need(approval)
	}
	for _, why := range replacement.Unguarded {
		it.AddUnguarded(why)
	}
	if len(replacement.Lost) > 0 {
		it.Lose(slices.Concat(it.Lost, replacement.Lost)...)
	}
}
