package pass

import (
	"fmt"
	"slices"

	"reclaim/engine/plan"
)

// This file makes every test that plans also a test of the phases. For example, a pass that is listed as a Note, and that
// calls Item.Need, panics in the first test whose plan it changes.

// mostAudited is the size of the largest plan that is audited, so that benchmarks measure only the program.
const mostAudited = 100

// An effect is one kind of change to an item, with the phases that may make it.
type effect struct {
	name      string
	phases    []Phase
	isBetween func(was, now *plan.Item) bool
}

var effects = []effect{
	{"the order", orderingPhases, differInOrder},
	{"the needed approvals", []Phase{PhaseBlock, PhaseRequire}, func(was, now *plan.Item) bool { return !slices.Equal(was.Needs, now.Needs) }},
	{"the marks for --yes", []Phase{PhaseImply}, differInMarksForYes},
	{"the consent", approvingPhases, func(was, now *plan.Item) bool {
		return was.Consent(plan.ByFlags) != now.Consent(plan.ByFlags)
	}},
}

func differInOrder(was, now *plan.Item) bool {
	hasSameEdges := slices.Equal(was.DependsOn, now.DependsOn) && slices.Equal(was.After, now.After)
	hasSameDeletes := slices.Equal(was.DeletesFirst, now.DeletesFirst) && slices.Equal(was.Succeeds, now.Succeeds) && was.Order == now.Order
	hasSameTies := was.Group == now.Group && was.Serves == now.Serves && slices.Equal(was.CausedBy, now.CausedBy)
	isSame := hasSameEdges && hasSameDeletes && hasSameTies
	return !isSame
}

func differInMarksForYes(was, now *plan.Item) bool {
	a, b := &was.Marks, &now.Marks
	isSame := a.ImpliedByYes == b.ImpliedByYes && a.OfMissingDeploy == b.OfMissingDeploy && a.Revisions == b.Revisions
	return !isSame
}

// ChangesOrder reports whether the passes of a phase may add edges and groups.
func (p Phase) ChangesOrder() bool { return slices.Contains(orderingPhases, p) }

var orderingPhases = []Phase{PhaseBlock, PhaseOrder}

// ChangesApprovals reports whether the passes of a phase may change what approves an item.
func (p Phase) ChangesApprovals() bool { return slices.Contains(approvingPhases, p) }

var approvingPhases = []Phase{PhaseBlock, PhaseRequire, PhaseImply}

// An audit compares the items before and after each pass.
type audit struct {
	isOn   bool
	before []plan.Item
}

func (a *audit) begin(d *Draft) {
	if a.isOn {
		a.before = append(a.before[:0], d.Plan.Items...)
		d.hasReadApprovals = false
	}
}

// end returns an error if the pass that has just run did what its row forbids.
func (a *audit) end(p Pass, d *Draft) error {
	hasOtherItems := len(a.before) != len(d.Plan.Items)
	switch {
	case !a.isOn:
		return nil
	case d.hasReadApprovals && !p.ReadsApprovals:
		return fmt.Errorf("%s asks what --yes approves, so its row needs ReadingApprovals", p.Name())
	case hasOtherItems && p.Phase != PhaseBlock:
		return fmt.Errorf("%s adds or drops an item, which the phase %s forbids", p.Name(), p.Phase)
	case hasOtherItems:
		return nil
	}
	for i := range a.before {
		if change := forbiddenChange(p.Phase, &a.before[i], &d.Plan.Items[i]); change != "" {
			return fmt.Errorf("%s changes %s of %s, which the phase %s forbids", p.Name(), change, a.before[i].ID, p.Phase)
		}
	}
	return nil
}

// forbiddenChange names a change of an item that a phase may not make, or returns "". A new action starts a new decision,
// so it may come with any other change.
func forbiddenChange(phase Phase, was, now *plan.Item) string {
	hasNewAction := was.Action != now.Action || was.Reason != now.Reason
	switch {
	case hasNewAction && phase == PhaseBlock:
		return ""
	case hasNewAction:
		return "the action"
	}
	for _, e := range effects {
		if !slices.Contains(e.phases, phase) && e.isBetween(was, now) {
			return e.name
		}
	}
	return ""
}
