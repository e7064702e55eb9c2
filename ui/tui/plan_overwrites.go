package tui

import (
	"cmp"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
)

// This file words the rows that would overwrite a deploy which the checkout lacks; the engine marks them (S94). Such a row
// starts unticked, and a tick lasts for one plan:
//
//	 OVERWRITES WHAT SOMEBODY DEPLOYED 1
//	>[ ] ~  Mail  visibility timeout 900 → 30                              overwrites ana

// overwriteOf returns the run that one of a row's resources would overwrite, or nil.
func overwriteOf(row *describe.Entry) *plan.Overwrite {
	marked := lists.Filter(row.All(), func(e *describe.Entry) bool { return e.Item().OverwritesDeploy() })
	return cmp.Or(lists.Map(marked, func(e *describe.Entry) *plan.Overwrite { return e.Item().Overwrites })...)
}

// whoDeployed is what the confirmation adds to a row that overwrites a run, or "".
func (m *model) whoDeployed(row *describe.Entry) string {
	switch o := overwriteOf(row); {
	case o == nil:
		return ""
	case o.Lacks == plan.LacksRollback:
		return o.User + " rolled it back " + m.ago(o.At)
	default:
		return o.User + " deployed it " + m.ago(o.At)
	}
}

// awaitedOverwrite returns the run that the awaited resource would overwrite, or nil.
func (s *stackPlan) awaitedOverwrite(wait plan.Wait) *plan.Overwrite {
	return cmp.Or(s.awaitedItem(wait, (*plan.Item).OverwritesDeploy), &plan.Item{}).Overwrites
}

// awaitedItem returns the matching item of the awaited resource, which may be in an earlier stack, or nil.
func (s *stackPlan) awaitedItem(wait plan.Wait, matches func(*plan.Item) bool) *plan.Item {
	for _, st := range s.stacks {
		for _, it := range lists.Filter(st.selection.LeftOut, matches) {
			isInOwnStack := st == s && it.ID == wait.LeftOut
			if isInOwnStack || st.qualified(it) == wait.LeftOut {
				return it
			}
		}
	}
	return nil
}

// overwriteAdvice says how to go on without overwriting a run.
func (s *stackPlan) overwriteAdvice(run *plan.Overwrite) string {
	mayPullRelease := slices.ContainsFunc(s.plan.Holds, plan.Hold.IsOpen)
	if run.NeedsPull() && mayPullRelease {
		return "Cherry-pick " + run.Name + ", then press P."
	}
	if run.NeedsPull() {
		return "Pull " + run.User + "'s work, then press P."
	}
	return "Ask " + run.User + " first."
}

// onlyReverts reports whether an item just takes back somebody's deploy, so that no later stack can need it.
func onlyReverts(it *plan.Item) bool { return it.OverwritesDeploy() && it.Overwrites.OnlyReverts }
