package plan

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// A run stores all outputs of its own template, and no others. This file finds the outputs for which that would undo
// the work of a run that came after the plan (S17).

// OutputsNow returns the outputs that a template has with the stack's present records. g is nil for a destroy.
func OutputsNow(g *template.Graph, records []record.Record, sealer value.Sealer) []Output {
	if g == nil {
		return nil
	}
	known := NewKnown()
	for i := range records {
		r := &records[i]
		declared := g.Resource(r.ID)
		if declared != nil && declared.Type == r.Type && r.Current() && r.Status == record.Created {
			known.SetRecorded(r.ID, declared.Schema, r)
		}
	}
	resolved, _ := g.ResolveEachOutput(known.Attribute) // A failed output is unknown, and the run reports the failure.
	return AppendOutputs(nil, resolved, sealer)
}

// UndoneOutputs returns the names of the outputs that a later run has added, exported or changed, and that the run of
// the selected part would drop, stop exporting or set back. declared returns the result of OutputsNow.
func (p *Plan) UndoneOutputs(selected *Plan, runs []record.Run, now time.Time, declared func() []Output) (names []string) {
	// A run that seems to end in the future had another clock. If that run counted, a new plan would be refused too.
	firstLater := slices.IndexFunc(runs, func(run record.Run) bool {
		at := cmp.Or(run.Ended, run.Began) // A deploy that was killed in its clean-up has outputs, but no end.
		return at.After(p.MadeAt) && !at.After(now)
	})
	destroysAll := p.DestroysStack() && len(selected.Items) == len(p.Items)
	if firstLater < 0 || (p.Verb != VerbDeploy && !destroysAll) {
		return nil
	}
	before := storedOutputs(runs[:firstLater])
	after := declared()
	keepsUndeclared := p.leavesOutChange(selected)
	for _, o := range record.LastOutputs(runs) {
		was, existed := outputNamed(before, o.Name)
		next, isDeclared := outputNamed(after, o.Name)
		if o.Value.HasUnknown() || (keepsUndeclared && !isDeclared) {
			continue
		}
		dropsOutput := !existed && !isDeclared
		dropsExport := o.Export != "" && !hasExport(before, o.Export) && !hasExport(after, o.Export)
		repeatsOldValue := existed && isDeclared && !next.Value.HasUnknown() && value.Equal(next.Value, was.Value)
		setsBack := repeatsOldValue && !value.Equal(next.Value, o.Value)
		if dropsOutput || dropsExport || setsBack {
			names = append(names, o.Name)
		}
	}
	return names
}

// leavesOutChange reports whether a selection lacks a create or an update. Its run then removes no output.
func (p *Plan) leavesOutChange(selected *Plan) bool {
	find := selected.Finder()
	return p.Any(func(it *Item) bool { return !it.Removal && it.Action != action.Noop && find(it.ID, 0) == nil })
}

func outputNamed(outputs []Output, name string) (Output, bool) {
	i := slices.IndexFunc(outputs, func(o Output) bool { return o.Name == name })
	if i < 0 {
		return Output{}, false
	}
	return outputs[i], true
}

func hasExport(outputs []Output, export string) bool {
	return slices.ContainsFunc(outputs, func(o Output) bool { return o.Export == export })
}
