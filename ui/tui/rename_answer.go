package tui

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
)

// Confirming a rename plans again, and the user should not have to approve the same edit twice. For example, the CDK
// function Report is now called Daily. In the new plan the function moves, but its inline policy cannot, and is
// replaced. That replacement would normally start unticked. This file remembers the answer, so that carryTicks can tick
// it. If the new plan also replaced the function's log group, that loss of data would still need its own tick.

// renameAnswer is a rename that the user has confirmed, and whose plan is not on the screen yet.
type renameAnswer struct {
	move  record.Move      // of the resource that the answer promises to keep
	all   []record.Move    // with those of its parts
	parts []record.Address // the resources of the row that asked
}

// confirmRename plans again with the moves of a rename.
func (s *planScreen) confirmRename(a describe.RowAnswer) {
	s.confirmed = renameAnswer{move: a.Moves[0], all: a.Moves, parts: lists.Map(a.Subject.All(), (*describe.Entry).Address)}
	s.replanWith(a.Replan)
}

// isPlanned reports whether the plans contain the rename. They do not if planning it has failed.
func (a renameAnswer) isPlanned(stacks []*stackPlan) bool {
	isItsMove := func(m record.Move) bool { return m.From == a.move.From && m.To == a.move.To }
	return slices.ContainsFunc(stacks, func(st *stackPlan) bool { return slices.ContainsFunc(st.plan.Moves, isItsMove) })
}

// covers reports whether the answer approves a change of the new plan. That includes the replacement of a part that
// cannot move, such as an inline policy. It never includes a loss of data (S25), another open question, an overwrite
// of somebody's deploy, or the replacement of the resource that the user wanted to keep.
func (a renameAnswer) covers(e *describe.Entry) bool {
	it := e.Item()
	if it.OverwritesDeploy() {
		return false
	}
	if e.Address() == a.move.To || e.Address() == a.move.From {
		return it.Consent(plan.InUI) == plan.Implied
	}
	isPart := slices.Contains(a.parts, e.Address()) || slices.Contains(a.parts, it.MovedFrom)
	onlyReplaces := it.Consent(plan.ByFlags) <= plan.Pattern && !it.NeedsTypedName()
	return isPart && onlyReplaces && it.Loss == "" && len(it.LooksMoved) == 0 && !it.MayHaveMoved
}

// asksAboutRename reports whether a row has answers about a suspected rename.
func asksAboutRename(row *describe.Entry) bool {
	return len(row.Renames) > 0 || (row.Kind == describe.OneResource && len(row.Item().LooksMoved) > 0)
}

// isOpenRename reports whether a row asks about a rename, and the user has not declined the rename by ticking the row.
func (s *planScreen) isOpenRename(row *describe.Entry) bool {
	return asksAboutRename(row) && slices.ContainsFunc(row.Resources(), func(e *describe.Entry) bool { return !s.isTicked(e) })
}

func (s *planScreen) openRenames() []*describe.Entry {
	return lists.Filter(s.whole.Edits(), s.isOpenRename)
}

// openRenameOf returns the unanswered row that contains one of the stack's resources, or nil.
func (s *stackPlan) openRenameOf(id string) *describe.Entry {
	isResource := func(e *describe.Entry) bool { return e.Stack == s.outline && e.Item().ID == id }
	for _, row := range s.openRenames() {
		if slices.ContainsFunc(row.Resources(), isResource) {
			return row
		}
	}
	return nil
}

// pointToOpenRename moves the cursor to the first unanswered rename, and reports whether there is one.
func (s *planScreen) pointToOpenRename() bool {
	open := s.openRenames()
	if len(open) == 0 {
		return false
	}
	s.stackOf[open[0].Stack].goTo(open[0].Item())
	s.tell("Was " + open[0].Label + " renamed? Press enter to answer that first.")
	return true
}
