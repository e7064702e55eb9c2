package planner

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// repairsExport reports whether an export is unknown only because a deleted resource is created again, and notes that in the plan.
// A refusal would protect nobody: what the importers use is gone.
func (m *maker) repairsExport(p *plan.Plan, export record.Exported, planned value.Value) bool {
	ids := plan.Awaited(planned)
	// Without a record (Rev), nothing says that the earlier object is gone.
	other := func(id string) bool {
		return !p.Any(func(it *plan.Item) bool {
			return it.ID == id && it.Gen > 1 && it.Rev > 0 && (it.Action == action.Create || it.Finding != nil)
		})
	}
	if len(ids) == 0 || slices.ContainsFunc(ids, other) {
		return false
	}
	if m.graph == nil { // a saved plan has passed the rest
		return true
	}
	before := plan.NewKnown()
	for _, id := range ids {
		if r := m.state.Current(id); r != nil {
			before.Set(id, m.graph.Resource(id).Schema, plan.Readable(r.Params), plan.Readable(r.Output))
		}
	}
	outputs, err := m.graph.ResolveOutputs(func(id, attr string) (value.Value, bool) {
		if before.Has(id) {
			return before.Facts(id, attr)
		}
		return m.known.Facts(id, attr)
	})
	edited := func(o template.ResolvedOutput) bool {
		return o.Export == export.Export && !o.Value.HasUnknown() && !value.Equal(o.Value, export.LastKnown)
	}
	if err != nil || slices.ContainsFunc(outputs, edited) {
		return false
	}
	if note := words.ExportRecreated.With(export.Export); !slices.Contains(p.Notes, note.String()) {
		p.Note(note)
	}
	return true
}
