package note

import (
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/planner/guard"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Moves puts the chosen moves into the plan, and says which moved resources are also replaced.
func Moves(d *pass.Draft) {
	p := d.Plan
	p.Moves = d.Moves.Moves
	p.NothingElseMoved = d.Request.Move.None
	for _, note := range d.Moves.Notes {
		p.Note(note)
	}
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return it.Action == action.Replace && it.MovedFrom.ID != "" }) {
		it.Also(words.MovedAndReplaced.With(it.MovedFrom.In(d.Stack.Name)))
	}
	guard.MoveCheckInput(d).NoteEarlierObjects(p)
}

// MarkMovedItems sets Item.MovedFrom, by which a hold follows a resource to its new address.
func MarkMovedItems(d *pass.Draft) {
	for i := range d.Plan.Items {
		it := &d.Plan.Items[i]
		r := d.State.Peek(it.ID)
		if r == nil || !r.TagsBehind || it.Removal {
			continue
		}
		it.MovedFrom = r.LastAddress()
	}
}
