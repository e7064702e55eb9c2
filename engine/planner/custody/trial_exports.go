package custody

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// NoteImportersInCloudFormation warns if a trial changes an exported output that stacks managed only by CloudFormation
// import. Those stacks will not see the change.
func NoteImportersInCloudFormation(ctx context.Context, d *pass.Draft) {
	p := d.Plan
	if d.Request.CloudFormation == nil || !d.State.InCloudFormation() {
		return
	}
	changed := changedExports(record.LastOutputs(d.Runs), p.Outputs)
	if len(changed) == 0 {
		return
	}
	asking, cancel := context.WithTimeout(ctx, trialReadGrace)
	defer cancel()
	stacks, err := cfn.ReadRemaining(asking, d.Request.CloudFormation(), d.Stack.Name)
	if err != nil {
		p.Note(words.TrialExportsUnchecked.With(words.Some(changed, pass.MaxNamed), err))
		return
	}
	isOutside := func(name string) bool { return !slices.Contains(d.State.TrialImporters, name) }
	for _, s := range stacks {
		for _, export := range changed {
			if importers := lists.Filter(s.Importers[export], isOutside); len(importers) > 0 {
				p.Note(words.TrialExportStays.With(export, words.Some(importers, pass.MaxNamed)))
			}
		}
	}
}

// NoteImportsFromReclaim warns, when a trial ends, about imported values that Reclaim exports and CloudFormation does
// not. The stack's resources continue to use those values, but the stack is no longer tracked as an importer.
func NoteImportsFromReclaim(ctx context.Context, d *pass.Draft) error {
	if !d.EndsTrial() {
		return nil
	}
	return d.Env.Store.Read(ctx, func(v record.View) error {
		own, err := d.State.Runs()
		if err != nil {
			return fmt.Errorf("read the history of %s: %w", d.Stack, err)
		}
		seen := map[string]bool{}
		for _, a := range record.Used(own) {
			if a.Kind != resource.LookupExport || seen[a.Name] {
				continue
			}
			seen[a.Name] = true
			runs, err := v.Runs(record.StackID{Name: a.From, Scope: d.Stack.Scope})
			if err != nil {
				return fmt.Errorf("read the history of %s: %w", a.From, err)
			}
			gives := func(o record.Output) bool { return o.Export == a.Name && value.Equal(o.Value, a.Value) }
			inReclaim := slices.ContainsFunc(record.LastOutputs(runs), gives)
			inCloudFormation := slices.ContainsFunc(record.TrialOutputs(runs), gives)
			if inReclaim && !inCloudFormation {
				d.Plan.Note(words.TrialImportLost.With(d.Stack.Name, a.Name, a.From))
			}
		}
		return nil
	})
}

// changedExports lists the exports that are removed or whose values may change.
func changedExports(before, after []plan.Output) (names []string) {
	for _, old := range before {
		stays := slices.ContainsFunc(after, func(o plan.Output) bool { return o.Export == old.Export && value.Equal(o.Value, old.Value) })
		if old.Export != "" && !stays {
			names = append(names, old.Export)
		}
	}
	return names
}
