package forecast

import (
	"maps"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file recognizes a removal and a create that belong together. For example, the user renames the retained table
// Carts to Baskets. CloudFormation keeps Carts and creates an empty table, so the row of Carts reports that the data
// stays behind.

// pairRemovals finds the new resource that takes the place of each removed one. That is the next revision, such as a
// Lambda version, or a resource with the same type and properties under another logical ID.
func (f *forecaster) pairRemovals(removals, rows []*row) {
	if len(removals) == 0 {
		return
	}
	creates := lists.Filter(rows, func(r *row) bool { return r.Action == action.Create && r.next != nil })
	predecessors := map[*row][]*row{}
	for _, gone := range lists.Filter(removals, func(r *row) bool { return r.old != nil && r.Action != action.Noop }) {
		was := gone.old.WrittenProperties(f.attributesBefore)
		alike := lists.Filter(creates, func(r *row) bool {
			if r.Type != gone.Type {
				return false
			}
			now := r.next.WrittenProperties(f.attributesBefore)
			if gone.Superseded {
				return now[gone.schema.RevisionOf].Form == was[gone.schema.RevisionOf].Form
			}
			return maps.EqualFunc(was, now, func(a, b template.Written) bool { return a.Form == b.Form })
		})
		if len(alike) == 1 {
			pair(gone, alike[0])
			predecessors[alike[0]] = append(predecessors[alike[0]], gone)
		}
	}
	for successor, gone := range predecessors {
		// Of several equal resources that go, nothing tells which one was renamed.
		if len(gone) == 1 && !gone[0].Superseded {
			gone[0].Also(words.ForecastRenamedTo.With(successor.ID))
			successor.Also(words.ForecastRenamedFrom.With(gone[0].ID))
		}
	}
}

// pair notes that a new revision results from the old one, or that a renamed resource starts without its data.
func pair(gone, successor *row) {
	if gone.Superseded {
		successor.CausedBy = []string{gone.ID}
		return
	}
	if gone.Action == action.Retain && gone.containsAppData() {
		gone.startEmptyAs(successor.ID)
	}
}
