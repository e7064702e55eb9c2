package note

import (
	"cmp"

	"reclaim/engine/diff"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// CodeThatStays adds plan notes about resources whose code will still differ from the template after the deploy
// (S84).
func CodeThatStays(d *pass.Draft) {
	p := d.Plan
	for i := range p.Items {
		it := &p.Items[i]
		for _, note := range AcceptedEarlier(it.ID, it.Fields) {
			p.Note(note)
		}
		// Copy the warning to the plan, because unchanged items are not displayed.
		for _, why := range it.Why.Only(words.RevisionKeepsCode) {
			p.Note(why)
		}
	}
}

// AcceptedEarlier returns a note for each field whose drift the user accepted with an earlier version of Reclaim.
func AcceptedEarlier(id string, fields []diff.Field) (notes words.Messages) {
	for _, f := range fields {
		if f.AcceptedEarlier() {
			notes = append(notes, words.AcceptedStays.With(id+"'s "+f.Path.Top()))
		}
	}
	return notes
}

// Drift stores the user's choices in a plan, and names the resources whose outside changes a deploy undoes.
func Drift(d *pass.Draft) {
	p := d.Plan
	p.Drift = plan.DriftChoices{Setting: cmp.Or(d.Env.Drift, command.DriftKeep), DriftFlags: d.DriftFlags.Typed}
	if len(d.Request.Others) == 0 { // Every stack of an app gets every pattern.
		p.Note(d.DriftFlags.Idle...)
	}
	needsNote := func(it *plan.Item) bool { return it.Marks.StaysDeleted || it.IsSkippedRemoval() } // Unchanged items are not displayed.
	for _, it := range lists.Where(p.Items, needsNote) {
		p.Note(it.Why...)
	}
	if d.RestoresTemplate() || d.Request.Importing {
		return
	}
	undoing := lists.Where(p.Items, func(it *plan.Item) bool { return it.UndoesDrift() && !d.SchemaOf(it.Type).Local })
	if len(p.Selected) > 0 {
		selected, _ := p.WithDependencies(p.Selected) // The caller reports unknown names.
		undoing = lists.Filter(undoing, func(it *plan.Item) bool { return selected[it.ID] })
	}
	if len(undoing) == 0 {
		return
	}
	p.Note(words.DriftIsUndone.With(plan.ListDrift(lists.Map(undoing, func(it *plan.Item) string { return it.ID }))))
}
