package forecast

import (
	"cmp"
	"path"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file handles what CloudFormation does with a nested stack as a whole. A bound template has only the nested
// resources, with IDs such as Data/Carts.
//
// For example, the nested stack Data has DeletionPolicy: Retain. If the user removes Data, its table Carts stays. If
// the user removes only Carts from Data's template, the table is deleted. Exports also belong to one nested stack; see
// findMovedExports.

// nestedStacks has the DeletionPolicy of each nested stack in the two templates, by its ID.
type nestedStacks struct{ old, next map[string]string }

func (f *forecaster) indexNestedStacks() {
	f.nested.next = f.next.NestedPolicies()
	if f.old != nil {
		f.nested.old = f.old.NestedPolicies()
	}
}

// removedAround returns the nested stacks around a resource or an output that the new template no longer has.
func (f *forecaster) removedAround(id string) (removed []string) {
	for stack := path.Dir(id); stack != "."; stack = path.Dir(stack) {
		if _, stays := f.nested.next[stack]; !stays {
			removed = append(removed, stack)
		}
	}
	return removed
}

// inheritedPolicy returns the policy of a removed nested stack that keeps a resource or an output, or "". The policy of a nested stack
// that stays keeps nothing: what is taken out of its template is deleted.
func (f *forecaster) inheritedPolicy(id string) string {
	for _, stack := range f.removedAround(id) {
		if policy := f.nested.old[stack]; state.Keeps(policy) {
			return policy
		}
	}
	return ""
}

// unreadStacks returns a row for each nested stack whose new template cannot be read. Nothing is known of what becomes of its resources.
func (f *forecaster) unreadStacks() []*row {
	return lists.Map(f.next.Unread, func(id string) *row {
		why := words.Messages{words.ForecastNestedUnread.With()}
		if problem, refused := f.next.Refused[id]; refused {
			why = append(why, whyUnchecked(problem))
		}
		it := plan.Item{ID: id, Type: cfn.NestedType, Gen: 1, Action: action.Update, Outlook: &plan.Outlook{Unchecked: why}}
		_, namesStack := f.nested.next[id] // A template with macros is listed by its path instead.
		_, exists := f.deployed.Believed()[id]
		if namesStack && !exists {
			it.Action = action.Create
		}
		return &row{Item: it}
	})
}

// compareNestedPolicies gives a row to a nested stack that is no longer retained, and a note to any other edit of that policy.
func (f *forecaster) compareNestedPolicies() {
	for _, id := range lists.SortedKeys(f.nested.old) {
		written, stays := f.nested.next[id]
		old := cmp.Or(f.nested.old[id], "Delete")
		next := cmp.Or(written, "Delete")
		if !stays || old == next {
			continue
		}
		f.plan.Forecast.OnlyOutputs = true
		if keepingRank(next) >= keepingRank(old) {
			f.plan.Note(words.ForecastNestedPolicy.With(id, next))
			continue
		}
		it := plan.Item{ID: id, Type: cfn.NestedType, Action: action.Update, Outlook: &plan.Outlook{Risks: []plan.Risk{plan.RiskAccess}}}
		it.Access = []exposure.Change{droppedProtection(id, "DeletionPolicy", old, next)}
		it.Explain(words.ForecastNestedUnkept.With())
		f.addOwnRow(it)
	}
}

// findMovedExports checks the exports that move between the stacks of one nested tree. The new stack cannot export a
// name that the old stack still has. A parent drops its exports only after its nested stacks are done, and a removed
// stack only in the clean-up.
func (f *forecaster) findMovedExports(oldOutputs map[string]string) {
	nextOutputs := outputsByExport(f.next)
	for _, name := range lists.SortedKeys(oldOutputs) {
		from, to := oldOutputs[name], nextOutputs[name]
		oldStack, _ := path.Split(from)
		nextStack, _ := path.Split(to)
		switch movesDown := strings.HasPrefix(nextStack, oldStack); {
		case to == "", oldStack == nextStack, isUnread(f.next, from):
		case movesDown, len(f.removedAround(from)) > 0:
			f.failExport(name, words.FailsExportOccupied.With(from, to))
		default:
			f.markExportUnchecked(name, words.ForecastExportMoves.With(from, to))
		}
	}
}
