package crossstack

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/planner/movecheck"
	"reclaim/engine/planner/pass"
	"reclaim/engine/release"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file finds the importing stacks that must be rolled back with an exporter (S62). For example, a release replaces
// the queue that data exports as "jobs", and api switches to the new queue in the same deploy. Rolling back data alone
// would change an export that api imports. Rolling back api alone would import a value that is no longer exported. So
// RunsToRollBack returns the runs of both, and refuseRollback names the run to roll back.

// RunsToRollBack returns, by stack, the given run and the runs that must be rolled back with it because they switched
// to its new exports, directly or indirectly.
func RunsToRollBack(v record.View, stack record.StackID, run string) (map[record.StackID]string, error) {
	found := map[record.StackID]string{stack: run}
	for todo := []record.StackID{stack}; len(todo) > 0; todo = todo[1:] {
		importers, err := importersOfNewValues(v, todo[0], found[todo[0]])
		if err != nil {
			return nil, err
		}
		for importer, itsRun := range importers {
			if found[importer] == "" && itsRun != "" {
				found[importer] = itsRun
				todo = append(todo, importer)
			}
		}
	}
	return found, nil
}

// RunThatWithdrew returns the exporter's newest deploy whose rollback would export the imported value again, or "".
func RunThatWithdrew(runs []record.Run, imported resource.Answered) string {
	for i, run := range slices.Backward(runs) {
		if run.Verb != record.VerbDeploy || run.Refused {
			continue
		}
		target := record.TargetBefore(runs, i)
		back := exportsOf{imported.From, record.LastOutputs(runs[:target+1])}
		if back.has(imported.Lookup, imported.Value) {
			return run.ID
		}
	}
	return ""
}

// lastJointRelease returns, by stack, the runs of the newest release in which the importer switched to the exporter's
// new values, or nil.
func lastJointRelease(v record.View, exporter, importer record.StackID) (map[record.StackID]string, error) {
	runs, err := v.Runs(exporter)
	for _, run := range slices.Backward(runs) {
		if run.Verb != record.VerbDeploy || run.Refused {
			continue
		}
		together, err := RunsToRollBack(v, exporter, run.ID)
		if err != nil || together[importer] != "" {
			return together, err
		}
	}
	return nil, err
}

// ImportersBehind returns the stacks that still import a value which the exporter no longer exports.
func ImportersBehind(v record.View, exporter record.StackID) (behind []record.StackID, _ error) {
	uses, err := state.UsesOf(v, exporter)
	for _, u := range uses {
		if u.IsOutdatedImportFrom(exporter) && !slices.Contains(behind, u.By) {
			behind = append(behind, u.By)
		}
	}
	return behind, err
}

// unfinishedRelease returns the exporter's deploy whose new values the importer last attempted to switch to, or "" if
// the importer has completed a deploy since. Rolling back that run restores the last release that both stacks
// completed, however many attempts came after it.
func unfinishedRelease(v record.View, exporter, importer record.StackID) (string, error) {
	together, err := lastJointRelease(v, exporter, importer)
	if together == nil {
		return "", err
	}
	theirs, err := v.Runs(importer)
	began := slices.IndexFunc(theirs, func(run record.Run) bool { return run.ID == together[importer] })
	if err != nil || record.LastComplete(theirs) >= began {
		return "", err
	}
	return together[exporter], nil
}

// NoteUnfinishedRelease suggests rolling back an earlier run if the rollback's target deploy never reached all
// importers.
func NoteUnfinishedRelease(ctx context.Context, d *pass.Draft) error {
	return d.Env.Store.Read(ctx, func(v record.View) error {
		behind, err := ImportersBehind(v, d.Stack)
		for _, importer := range behind {
			run, err := unfinishedRelease(v, d.Stack, importer)
			if err != nil {
				return err
			}
			if run != "" && !slices.Contains(d.Plan.Undone, run) {
				pass.NoteOnce(d.Plan, words.RollbackToUnfinished.With(importer.Name, movecheck.RollbackLine(d.Env.Flags, run)))
			}
		}
		return err
	})
}

// ImporterAheadError means that a stack cannot be rolled back, because another stack imports a value that the rollback
// would change or remove.
type ImporterAheadError struct {
	words.Message
	Export, Importer string
	// Run is the deploy to roll back so that the importer stops using the value. It is the exporter's run if both
	// stacks changed together, and otherwise the importer's.
	Run string
}

// Unwrap returns the underlying message.
func (e ImporterAheadError) Unwrap() error { return e.Message }

// refuseRollback returns the error for a rollback that would change an imported output. target is the run that the
// rollback returns to, or "" if the rollback only removes resources.
func refuseRollback(ctx context.Context, d *pass.Draft, target string, imported record.Output, importer record.StackID) error {
	export := imported.Export
	return d.Env.Store.Read(ctx, func(v record.View) error {
		together, err := lastJointRelease(v, d.Stack, importer)
		ours, ourErr := v.Runs(d.Stack)
		theirs, theirErr := v.Runs(importer)
		if err := cmp.Or(err, ourErr, theirErr); err != nil {
			return err
		}
		hadThatValue := func(run record.Run) bool {
			return run.ID == target && exportsOf{d.Stack.Name, run.Outputs}.has(resource.Lookup{Name: export}, imported.Value)
		}
		if slices.ContainsFunc(ours, hadThatValue) { // The importer uses the target's value, so rolling it back would undo a good release.
			return words.ExportMoves.With(export, importer.Name).AsRefusal()
		}
		run := cmp.Or(together[d.Stack], RunThatBeganToUse(theirs, resource.Lookup{Kind: resource.LookupExport, Name: export}))
		if run == "" { // The stack already used the value when it was imported from CloudFormation.
			return words.ExportInUse.With(export, importer.Name).AsRefusal()
		}
		why := words.ExportNeedsTemplates.With(export, importer.Name).AsRefusal()
		return ImporterAheadError{Message: why, Export: export, Importer: importer.Name, Run: run}
	})
}

// RunThatBeganToUse returns the newest deploy that started to use a lookup or got a new value for it, or "". It ignores
// rollbacks, because one that only removed resources leaves the value in use.
func RunThatBeganToUse(runs []record.Run, used resource.Lookup) string {
	imported := func(run *record.Run) value.Value {
		for _, a := range run.Basis.Answers {
			if a.Lookup == used {
				return a.Value
			}
		}
		return value.Value{}
	}
	for i, run := range slices.Backward(runs) {
		if run.Verb != record.VerbDeploy || run.Refused || !imported(&run).IsSet() {
			continue
		}
		before := record.LastWhole(runs, i)
		if before < 0 || !value.Equal(imported(&runs[before]), imported(&run)) {
			return run.ID
		}
	}
	return ""
}

// importersOfNewValues finds the stacks that import a value which rolling back run would withdraw. It maps each to the run that
// switched to that value, or to "" if the stack only added the import and gave up no older one.
func importersOfNewValues(v record.View, stack record.StackID, run string) (map[record.StackID]string, error) {
	runs, err := v.Runs(stack)
	if err != nil {
		return nil, err
	}
	target, err := release.TargetOf(v, runs, run)
	if err != nil || target < 0 {
		return nil, err
	}
	back := exportsOf{stack.Name, record.LastOutputs(runs[:target+1])}
	uses, err := state.UsesOf(v, stack)
	if err != nil {
		return nil, err
	}
	importers := map[record.StackID]string{}
	for _, u := range uses {
		if u.Of != stack || u.IsWeak() || back.has(u.Lookup, u.Value) {
			continue
		}
		theirs, err := v.Runs(u.By)
		if err != nil {
			return nil, err
		}
		left := back.runThatLeft(theirs)
		if left != "" || u.OutputStatus != state.Ended {
			importers[u.By] = left
		}
	}
	return importers, nil
}

// exportsOf holds a stack's outputs as of an earlier deploy.
type exportsOf struct {
	stack   string
	outputs []record.Output
}

func (x exportsOf) has(q resource.Lookup, v value.Value) bool {
	return slices.ContainsFunc(x.outputs, func(o record.Output) bool { return o.Export == q.Name && value.Equal(o.Value, v) })
}

func (x exportsOf) importsIn(run *record.Run) []resource.Answered {
	return lists.Filter(run.Basis.Answers, func(a resource.Answered) bool { return a.Kind == resource.LookupExport && a.From == x.stack })
}

// runThatLeft returns the importer's deploy that switched from the exports in x to newer ones. It returns "" if the
// importer only added imports. Such an importer can be rolled back separately, which the user has not requested.
func (x exportsOf) runThatLeft(runs []record.Run) string {
	isNewer := func(a resource.Answered) bool { return !x.has(a.Lookup, a.Value) }
	for i, run := range slices.Backward(runs) {
		before := record.LastWhole(runs, i)
		if run.Verb != record.VerbDeploy || run.Refused || before < 0 {
			continue
		}
		had := x.importsIn(&runs[before])
		has := x.importsIn(&run)
		if slices.ContainsFunc(had, isNewer) || !slices.ContainsFunc(has, isNewer) {
			continue
		}
		isGivenUp := func(old resource.Answered) bool {
			return !slices.ContainsFunc(has, func(a resource.Answered) bool { return a.Lookup == old.Lookup && value.Equal(a.Value, old.Value) })
		}
		if slices.ContainsFunc(had, isGivenUp) {
			return run.ID
		}
		break
	}
	return ""
}
