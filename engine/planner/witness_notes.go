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

// noteCodeThatStays names what goes on running other code than the template's after the deploy (S84).
func noteCodeThatStays(p *plan.Plan) {
	for i := range p.Items {
		it := &p.Items[i]
		for _, note := range acceptedEarlier(it.ID, it.Fields) {
			p.Note(note)
		}
		for _, why := range it.Why { // Nothing shows the reasons of an unchanged item.
			if why.Code == words.RevisionKeepsCode {
				p.Note(why)
			}
		}
	}
}

// acceptedEarlier returns a note for each field whose change by hand an earlier release has let the user accept.
func acceptedEarlier(id string, fields []diff.Field) (notes words.Messages) {
	for _, f := range fields {
		if f.AcceptedEarlier() {
			notes = append(notes, words.AcceptedStays.With(id+"'s "+f.Path.Top()))
		}
	}
	return notes
}

// noteUndoneCode says that a version has the code which the update of its function takes back. A version never changes, so its alias
// goes on serving that code.
func (m *maker) noteUndoneCode(version *plan.Item, s *decide.Subject) {
	if version.Action != action.Noop || !s.Provider.Schema().Revision {
		return
	}
	for _, id := range version.DependsOn {
		function := m.items[id]
		if function == nil || !function.Why.Has(words.UndoesRelease) {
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
