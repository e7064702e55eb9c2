package planner

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// noteCodeThatStays adds plan notes about resources whose code will still differ from the template after the deploy
// (S84).
func (m *maker) noteCodeThatStays() {
	p := m.plan
	for i := range p.Items {
		it := &p.Items[i]
		for _, note := range acceptedEarlier(it.ID, it.Fields) {
			p.Note(note)
		}
		// Copy the warning to the plan, because unchanged items are not displayed.
		for _, why := range it.Why.Only(words.RevisionKeepsCode) {
			p.Note(why)
		}
	}
}

// acceptedEarlier returns a note for each field whose drift the user accepted with an earlier version of Reclaim.
func acceptedEarlier(id string, fields []diff.Field) (notes words.Messages) {
	for _, f := range fields {
		if f.AcceptedEarlier() {
			notes = append(notes, words.AcceptedStays.With(id+"'s "+f.Path.Top()))
		}
	}
	return notes
}

// noteUndoneCode warns if a Lambda version contains the code that its function's update reverts. Versions are
// immutable, so the version's alias continues to serve that code.
func (m *maker) noteUndoneCode(version *plan.Item, s *decide.Subject) {
	if version.Action != action.Noop || !s.Provider.Schema().Revision {
		return
	}
	for _, id := range version.DependsOn {
		function := m.items[id]
		if function == nil || !function.UndoesOutsideCode() {
			continue
		}
		witness := m.graph.Resource(id).Schema.Witness
		published := witness.In(s.Look.Obs)
		runsIt := func(f diff.Field) bool {
			return f.Path == value.Path(witness.Name) && value.Equal(f.Observed, published)
		}
		if published.IsSet() && slices.ContainsFunc(function.Fields, runsIt) {
			version.Also(words.RevisionKeepsCode.With(version.ID, id))
		}
	}
}
