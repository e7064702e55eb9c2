package planner

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// noteCodeThatStays names what goes on running other code than the template's after the deploy (S84).
func (m *maker) noteCodeThatStays(p *plan.Plan) {
	for i := range p.Items {
		it := &p.Items[i]
		for _, note := range acceptedEarlier(it.ID, it.Fields) {
			p.Note(note)
		}
		if it.Why.Has(words.UndoesRelease) {
			m.noteRevisionsOf(it, p)
		}
	}
}

// acceptedEarlier returns a note for each field whose change by hand an earlier release has let the user accept.
func acceptedEarlier(id string, fields []diff.Field) (notes words.Facts) {
	for _, f := range fields {
		if f.AcceptedEarlier() {
			notes = append(notes, words.AcceptedStays.With(id+"'s "+f.Path.Top()))
		}
	}
	return notes
}

// noteRevisionsOf names the versions that have the code which an update takes back. A version never changes, so its alias goes on
// serving that code.
func (m *maker) noteRevisionsOf(function *plan.Item, p *plan.Plan) {
	witness := value.Path(m.graph.Resource(function.ID).Schema.Witness.Name)
	shown := func(it *plan.Item) value.Value {
		if i := slices.IndexFunc(it.Fields, func(f diff.Field) bool { return f.Path == witness }); i >= 0 {
			return it.Fields[i].Observed
		}
		return value.Value{}
	}
	code := shown(function)
	for i := range p.Items {
		it := &p.Items[i]
		staysBeside := it.Action == action.Noop && !it.Removal && slices.Contains(it.DependsOn, function.ID)
		if staysBeside && code.IsSet() && m.graph.Resource(it.ID).Schema.Revision && value.Equal(shown(it), code) {
			p.Note(words.RevisionKeepsCode.With(it.ID, function.ID))
		}
	}
}
