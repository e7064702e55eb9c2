package planner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// noteImportersInCloudFormation warns if a trial changes an exported output that stacks managed only by CloudFormation
// import. Those stacks will not see the change.
func (m *maker) noteImportersInCloudFormation(ctx context.Context) {
	p := m.plan
	if m.opts.CloudFormation == nil || !m.state.InCloudFormation() {
		return
	}
	changed := changedExports(record.LastOutputs(m.runs), p.Outputs)
	if len(changed) == 0 {
		return
	}
	asking, cancel := context.WithTimeout(ctx, trialReadGrace)
	defer cancel()
	stacks, err := cfn.ReadRemaining(asking, m.opts.CloudFormation(), m.stack.Name)
	if err != nil {
		p.Note(words.TrialExportsUnchecked.With(words.Some(changed, maxNamed), err))
		return
	}
	isOutside := func(name string) bool { return !slices.Contains(m.state.TrialImporters, name) }
	for _, s := range stacks {
		for _, export := range changed {
			if importers := lists.Filter(s.Importers[export], isOutside); len(importers) > 0 {
				p.Note(words.TrialExportStays.With(export, words.Some(importers, maxNamed)))
			}
		}
	}
}

// noteImportsFromReclaim warns, when a trial ends, about imported values that Reclaim exports and CloudFormation does
// not. The stack's resources continue to use those values, but the stack is no longer tracked as an importer.
func (m *maker) noteImportsFromReclaim(ctx context.Context) error {
	if !m.endsTrial() {
		return nil
	}
	return m.env.Store.Read(ctx, func(v record.View) error {
		own, err := m.state.Runs()
		if err != nil {
			return fmt.Errorf("read the history of %s: %w", m.stack, err)
		}
		seen := map[string]bool{}
		for _, a := range record.Used(own) {
			if a.Kind != resource.LookupExport || seen[a.Name] {
				continue
			}
			seen[a.Name] = true
			runs, err := v.Executions(record.StackID{Name: a.From, Scope: m.stack.Scope})
			if err != nil {
				return fmt.Errorf("read the history of %s: %w", a.From, err)
			}
			gives := func(o record.Output) bool { return o.Export == a.Name && value.Equal(o.Value, a.Value) }
			inReclaim := slices.ContainsFunc(record.LastOutputs(runs), gives)
			inCloudFormation := slices.ContainsFunc(record.TrialOutputs(runs), gives)
			if inReclaim && !inCloudFormation {
				m.plan.Note(words.TrialImportLost.With(m.stack.Name, a.Name, a.From))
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
