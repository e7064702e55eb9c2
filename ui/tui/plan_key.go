package tui

import (
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/ui/tui/widget"
)

// This file has the key P of the screens that have no P of their own. After a save, P, D and Y deploy that save.

func (m *model) planKey(s screen) widget.Key {
	id := s.subject()
	run, isRun := s.(*runScreen)
	isRunning := m.runOf(id) != nil || (isRun && run.anyLive())
	k := widget.Key{Names: "P", Word: "plan", Help: "plan your files again"}
	if open := m.openPlanOfFiles(id); open != nil {
		k.Off = open.waiting()
		k.Do = func() { m.refreshOpenPlan(open) }
		return k
	}
	k.Do = m.freshPlanOf(id)
	return k.OffIf(isRunning, "Not while the stack is being changed. Press P when the run has ended.").
		OffIf(k.Do == nil, "Select a stack or a template first.")
}

// openPlanOfFiles returns the topmost open plan of the user's files that has a stack, or nil. The zero ID matches any.
func (m *model) openPlanOfFiles(id record.StackID) *planScreen {
	for _, s := range slices.Backward(m.screens) {
		open, isPlan := s.(*planScreen)
		if isPlan && open.plansFiles && (open.stack == id || hasStack(open.planSet, id)) {
			return open
		}
	}
	return nil
}

// refreshOpenPlan returns to a plan, and makes it again with its answers.
func (m *model) refreshOpenPlan(open *planScreen) {
	for m.top() != screen(open) {
		m.back()
	}
	if open.busy == "" { // Returning to the plan starts a refresh if one of its waits is over.
		open.refresh()
	}
}

// freshPlanOf returns the function that opens a new plan for a stack, or nil if there is nothing to plan. It prefers the
// latest plan, and then the app that the user has selected in the list, so that an edit of another stack is not missed.
func (m *model) freshPlanOf(id record.StackID) func() {
	app := current[*appRow](&m.home.view)
	switch latest := m.latest; {
	case hasStack(latest, id):
		return func() {
			m.goHome()
			m.openPlan(id, planAgain, func(ctx context.Context) (*prepare.PlanSet, error) {
				return m.app.Planner.PlanAfresh(ctx, latest)
			})
		}
	case app != nil && (id.IsZero() || slices.Contains(lists.Map(app.stacks, stackID), id)):
		return func() {
			m.goHome()
			m.home.planApp(app)
		}
	case !id.IsZero():
		return func() { m.openStackPlan(id) }
	case !m.home.subject().IsZero():
		return func() { m.openStackPlan(m.home.subject()) }
	}
	return nil
}

// hasStack reports whether a plan set, which may be nil, has a plan of a stack. The zero ID matches any.
func hasStack(plans *prepare.PlanSet, id record.StackID) bool {
	isOfStack := func(step *prepare.Step) bool { return id.IsZero() || step.PlannedStack() == id }
	return plans != nil && slices.ContainsFunc(plans.Planned(), isOfStack)
}
