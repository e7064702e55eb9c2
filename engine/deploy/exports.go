package deploy

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/crossstack"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file protects a stack's exported outputs from a race with the stacks that import them (S62). Start at
// guardExports.
//
// For example, one run destroys the stack that exports a queue, while another deploys a stack that begins to import
// that queue. Each has only its own stack's lock. So each run first stores what it intends, and then reads what the
// others have stored. The importer's lock names its imports, and the exporter "withdraws" its outputs by marking them
// as stale. Whichever comes second sees the first, and gives up before it has changed anything.

// storedOutputs are the stack's outputs from before the run.
type storedOutputs struct {
	list    []plan.Output
	sources map[string][]record.Ref // by name

	mu        sync.Mutex
	withdrawn []string
}

// guardExports checks imports and exports before the first change, and withdraws the outputs that the run may
// invalidate. It refuses a run whose imported values are gone, or that would remove an export which is in use.
func (d *deployment) guardExports(ctx context.Context) error {
	if err := d.readHistory(ctx); err != nil {
		return fmt.Errorf("read the outputs of %s: %w", d.stack, err)
	}
	// Acquire has refreshed every stack since it stored the lock, so this read sees each earlier withdrawal (S62).
	if err := crossstack.RecheckImports(ctx, d.env.forPlan(), d.req.Plan); err != nil {
		return err
	}
	doomed := d.doomed()
	if len(doomed) == 0 && d.req.Graph == nil {
		return nil
	}
	if err := d.checkNoImportBreaks(ctx); err != nil {
		return err
	}
	interrupted, err := d.interruptedExports(ctx, doomed)
	if err != nil {
		return err
	}
	return d.withdraw(ctx, func(o plan.Output) bool { return d.mayEnd(o, doomed) || slices.Contains(interrupted, o.Export) })
}

// checkNoImportBreaks refuses a run that would delete a resource early while another stack still imports it, whether or
// not that stack is part of the deploy.
func (d *deployment) checkNoImportBreaks(ctx context.Context) error {
	if len(d.part.EarlyDeletes()) == 0 {
		return nil
	}
	impacts, err := crossstack.Impacts(record.LatestOfAll(ctx), d.env.Store, d.part)
	if i := slices.IndexFunc(impacts, crossstack.Impact.Breaks); i >= 0 {
		return impacts[i].Refusal(d.req.Plan)
	}
	return err
}

// interruptedExports returns the exports that no stack imports and whose resource is deleted first. Even if the
// successor has the same value, they refer to nothing for a while. An imported export is left out, because its resource
// could otherwise never be repaired.
func (d *deployment) interruptedExports(ctx context.Context, doomed map[record.Ref]bool) ([]string, error) {
	isEarly := map[string]bool{}
	for it := range d.part.EarlyDeletes() {
		isEarly[it.ID] = true
	}
	goesFirst := func(ref record.Ref) bool { return doomed[ref] && isEarly[ref.ID] }
	interrupted := lists.Filter(d.stored.list, func(o plan.Output) bool {
		return o.Export != "" && slices.ContainsFunc(d.stored.sources[o.Name], goesFirst)
	})
	if len(interrupted) == 0 {
		return nil, nil
	}
	uses, err := state.ReadUses(ctx, d.env.Store, d.stack)
	unused := lists.Filter(interrupted, func(o plan.Output) bool { return len(uses.Importers(d.stack, o)) == 0 })
	return lists.Map(unused, func(o plan.Output) string { return o.Export }), err
}

// readHistory reads the stored outputs of earlier runs, and whether there is a deploy to roll back to.
func (d *deployment) readHistory(ctx context.Context) error {
	return d.env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(d.stack)
		good := record.LastWhole(runs, len(runs))
		d.canGoBack = good >= 0 && runs[good].Basis.Source != ""
		d.stored.list = record.LastOutputs(runs)
		if len(d.stored.list) == 0 {
			return err
		}
		d.stored.sources = plan.LastWithOutputs(runs).OutputSources
		if d.stored.sources == nil {
			d.stored.sources = guessSources(d.stored.list, d.atStart)
		}
		return err
	})
}

// guessSources finds the resources that each output's value mentions. It is used after an import or a run of an older
// Reclaim version, which stored no sources.
func guessSources(outputs []plan.Output, records *state.Stack) map[string][]record.Ref {
	sources := map[string][]record.Ref{}
	for _, r := range records.Records() {
		for _, o := range outputs {
			if state.Mentions(o.Value, &r) {
				sources[o.Name] = append(sources[o.Name], r.Ref())
			}
		}
	}
	return sources
}

// doomed returns the generations that the run will delete or let go.
func (d *deployment) doomed() map[record.Ref]bool {
	doomed := map[record.Ref]bool{}
	for i := range d.part.Items {
		switch it := &d.part.Items[i]; {
		case !it.CanRun() || !d.approved(it) || d.waiting[it] != "":
			// It will not run.
		case it.Removal:
			doomed[it.Ref()] = true
		case it.Action == action.Replace:
			if old := d.records.Current(it.ID); old != nil && old.Gen != it.Gen {
				doomed[old.Ref()] = true
			}
		}
	}
	return doomed
}

// mayEnd reports whether the run may invalidate a stored output.
func (d *deployment) mayEnd(o plan.Output, doomed map[record.Ref]bool) bool {
	p := d.req.Plan
	losesSource := slices.ContainsFunc(d.stored.sources[o.Name], func(ref record.Ref) bool { return doomed[ref] })
	if !p.HasTemplate() {
		wholeStack := p.Verb == plan.VerbDestroy && len(d.req.limits()) == 0
		return losesSource || wholeStack
	}
	if slices.ContainsFunc(d.stored.sources[o.Name], func(ref record.Ref) bool { return d.req.skips.has(ref.ID) }) {
		return losesSource
	}
	i := slices.IndexFunc(p.Outputs, func(planned plan.Output) bool {
		return planned.Export == o.Export && (o.Export != "" || planned.Name == o.Name)
	})
	switch {
	case i < 0:
		return losesSource || o.Export != ""
	case value.Equal(p.Outputs[i].Value, o.Value): // For example, the new version has the same name.
		return false
	case p.Outputs[i].Seals(o.Value, d.env.Sealer):
		return false
	}
	comparable := !p.Outputs[i].Value.HasUnknown() && !o.Value.HasUnknown()
	return losesSource || (o.Export != "" && comparable)
}

// withdraw marks the matching outputs as stale until the run stores its result. It fails if a stack outside the deploy
// imports one of them.
func (d *deployment) withdraw(ctx context.Context, ends func(plan.Output) bool) error {
	ending := slices.DeleteFunc(slices.Clone(d.stored.list), func(o plan.Output) bool { return !ends(o) })
	//seed:withdraw
	if len(ending) == 0 {
		return nil
	}
	// As a rule this first check finds the importers, and their export stays undisturbed. Only the second one closes the race.
	if err := d.checkNotImported(ctx, ending); err != nil {
		return err
	}
	d.stored.mu.Lock()
	defer d.stored.mu.Unlock()
	for _, o := range ending {
		d.stored.withdrawn = append(d.stored.withdrawn, o.Name)
	}
	run := d.lock.Begun()
	run.StaleOutputs = d.stored.withdrawn
	if err := d.env.Store.Write(ctx, d.lock.Fence(), func(tx record.Tx) error { return tx.PutRun(run) }); err != nil {
		return fmt.Errorf("withdraw the outputs of %s: %w", d.stack, err)
	}
	return d.checkNotImported(record.LatestOfAll(ctx), ending)
}

// checkNotImported fails if a stack outside the deploy imports one of the outputs.
func (d *deployment) checkNotImported(ctx context.Context, outputs []plan.Output) error {
	if !slices.ContainsFunc(outputs, func(o plan.Output) bool { return o.Export != "" }) {
		return nil
	}
	uses, err := state.ReadUses(ctx, d.env.Store, d.stack)
	uses = slices.DeleteFunc(uses, func(u state.Use) bool {
		return crossstack.GivesBack(d.req.Plan, u) || crossstack.EndsExportAgain(d.req.Plan, u)
	})
	for _, o := range outputs {
		for _, importer := range uses.Importers(d.stack, o) {
			if !d.isInDeploy(importer) {
				return words.StackImported.With(o.Export, importer.Name).AsRefusal()
			}
		}
	}
	return err
}

// withdrawOutputsOf withdraws the outputs of a generation whose replacement the plan could not foresee.
func (d *deployment) withdrawOutputsOf(ctx context.Context, ref record.Ref) error {
	return d.withdraw(ctx, func(o plan.Output) bool { return slices.Contains(d.stored.sources[o.Name], ref) })
}

// endedOutputs names the stored outputs whose resources the run has removed, or may have.
func (d *deployment) endedOutputs() (names []string) {
	ended := func(ref record.Ref) bool {
		r := d.records.Generation(ref)
		if r == nil {
			return d.atStart.Has(ref)
		}
		return r.DeleteBegun()
	}
	for _, o := range d.stored.list {
		if slices.ContainsFunc(d.stored.sources[o.Name], ended) {
			names = append(names, o.Name)
		}
	}
	return names
}
