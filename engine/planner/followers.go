package planner

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/movecheck"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// An export and its importers change in one deploy, so they go back in one rollback too. Neither could go first alone (S62).

// RunsToRollBack returns, by stack, a run and those that must be rolled back with it, because they have followed its exports.
func RunsToRollBack(v record.View, stack record.StackID, run string) (map[record.StackID]string, error) {
	found := map[record.StackID]string{stack: run}
	for todo := []record.StackID{stack}; len(todo) > 0; todo = todo[1:] {
		followers, err := followersOf(v, todo[0], found[todo[0]])
		if err != nil {
			return nil, err
		}
		for follower, itsRun := range followers {
			if found[follower] == "" && itsRun != "" {
				found[follower] = itsRun
				todo = append(todo, follower)
			}
		}
	}
	return found, nil
}

// RunThatWithdrew returns the newest of an exporter's deploys whose rollback would offer an imported value again, or "".
func RunThatWithdrew(runs []record.Execution, imported resource.Answered) string {
	for i, e := range slices.Backward(runs) {
		if e.Verb != record.VerbDeploy || e.Refused {
			continue
		}
		target := record.CompleteBefore(runs, i)
		back := exportsOf{imported.From, record.LastOutputs(runs[:target+1])}
		if back.has(imported.Lookup, imported.Value) {
			return e.ID
		}
	}
	return ""
}

// lastJointRelease returns, by stack, the runs of the newest release in which an importer has followed an exporter, or nil.
func lastJointRelease(v record.View, exporter, importer record.StackID) (map[record.StackID]string, error) {
	runs, err := v.Executions(exporter)
	for _, e := range slices.Backward(runs) {
		if e.Verb != record.VerbDeploy || e.Refused {
			continue
		}
		together, err := RunsToRollBack(v, exporter, e.ID)
		if err != nil || together[importer] != "" {
			return together, err
		}
	}
	return nil, err
}

// ImportersBehind returns the stacks that still have a value which an exporter no longer offers.
func ImportersBehind(v record.View, exporter record.StackID) (behind []record.StackID, _ error) {
	uses, err := state.UsesOf(v, exporter)
	for _, u := range uses {
		if u.IsOutdatedImportFrom(exporter) && !slices.Contains(behind, u.By) {
			behind = append(behind, u.By)
		}
	}
	return behind, err
}

// unfinishedRelease returns the exporter's deploy that an importer last set out to follow, or "" if it has completed a deploy since.
// However often the app was tried since, that run's rollback is the way back to the last release that all of it had.
func unfinishedRelease(v record.View, exporter, importer record.StackID) (string, error) {
	together, err := lastJointRelease(v, exporter, importer)
	if together == nil {
		return "", err
	}
	theirs, err := v.Executions(importer)
	began := slices.IndexFunc(theirs, func(e record.Execution) bool { return e.ID == together[importer] })
	if err != nil || record.CompleteBefore(theirs, len(theirs)) >= began {
		return "", err
	}
	return together[exporter], nil
}

// noteUnfinishedRelease points further back if the deploy that a rollback returns to has never reached all importers.
func (m *maker) noteUnfinishedRelease(ctx context.Context, p *plan.Plan) error {
	return m.env.Store.Read(ctx, func(v record.View) error {
		behind, err := ImportersBehind(v, m.stack)
		for _, importer := range behind {
			run, err := unfinishedRelease(v, m.stack, importer)
			if err != nil {
				return err
			}
			if run != "" && !slices.Contains(p.Undone, run) {
				noteOnce(p, words.BackToUnfinished.With(importer.Name, movecheck.RollbackLine(m.env.Flags, run)))
			}
		}
		return err
	})
}

// ImporterAheadError means that a stack cannot go back, because another imports a value that would change or go.
type ImporterAheadError struct {
	words.Message
	Export, Importer string
	// Run is the deploy whose rollback would take the importer off that value: together with the exporter, or else alone.
	Run string
}

// Unwrap returns the sentence.
func (e ImporterAheadError) Unwrap() error { return e.Message }

// refuseGoingBack is for a plan that would change an imported output. target is the run that it returns to, or "" if it only removes.
func (m *maker) refuseGoingBack(ctx context.Context, target string, imported record.Output, importer record.StackID) error {
	export := imported.Export
	return m.env.Store.Read(ctx, func(v record.View) error {
		together, err := lastJointRelease(v, m.stack, importer)
		ours, ourErr := v.Executions(m.stack)
		theirs, theirErr := v.Executions(importer)
		if err := cmp.Or(err, ourErr, theirErr); err != nil {
			return err
		}
		hadThatValue := func(e record.Execution) bool {
			return e.ID == target && exportsOf{m.stack.Name, e.Outputs}.has(resource.Lookup{Name: export}, imported.Value)
		}
		if slices.ContainsFunc(ours, hadThatValue) { // The importer is not ahead, so its rollback would only undo a good release.
			return words.ExportMoves.With(export, importer.Name).AsRefusal()
		}
		run := cmp.Or(together[m.stack], RunThatBeganToUse(theirs, resource.Lookup{Kind: resource.LookupExport, Name: export}))
		if run == "" { // The stack has had the import since it was taken over.
			return words.ExportInUse.With(export, importer.Name).AsRefusal()
		}
		why := words.ExportNeedsTemplates.With(export, importer.Name).AsRefusal()
		return ImporterAheadError{Message: why, Export: export, Importer: importer.Name, Run: run}
	})
}

// RunThatBeganToUse returns the newest deploy whose rollback takes a stack off another's value. A rollback that only removed has not done that.
func RunThatBeganToUse(runs []record.Execution, used resource.Lookup) string {
	imported := func(e *record.Execution) value.Value {
		for _, a := range e.Basis.Answers {
			if a.Lookup == used {
				return a.Value
			}
		}
		return value.Value{}
	}
	for i, e := range slices.Backward(runs) {
		if e.Verb != record.VerbDeploy || e.Refused || !imported(&e).IsSet() {
			continue
		}
		before := record.CompleteBefore(runs, i)
		if before < 0 || !value.Equal(imported(&runs[before]), imported(&e)) {
			return e.ID
		}
	}
	return ""
}

// followersOf returns the runs with which other stacks have exchanged an import for one that the rollback of a run takes away.
// The run is "" for a stack that has such an import, and has given up none for it.
func followersOf(v record.View, stack record.StackID, run string) (map[record.StackID]string, error) {
	runs, err := v.Executions(stack)
	target := record.CompleteBefore(runs, slices.IndexFunc(runs, func(e record.Execution) bool { return e.ID == run }))
	if err != nil || target < 0 {
		return nil, err
	}
	back := exportsOf{stack.Name, record.LastOutputs(runs[:target+1])}
	uses, err := state.UsesOf(v, stack)
	if err != nil {
		return nil, err
	}
	followers := map[record.StackID]string{}
	for _, u := range uses {
		if u.Of != stack || u.IsWeak() || back.has(u.Lookup, u.Value) {
			continue
		}
		theirs, err := v.Executions(u.By)
		if err != nil {
			return nil, err
		}
		left := back.runThatLeft(theirs)
		if left != "" || u.Standing != state.Ended {
			followers[u.By] = left
		}
	}
	return followers, nil
}

// exportsOf is what a stack once exported.
type exportsOf struct {
	stack   string
	outputs []record.Output
}

func (x exportsOf) has(q resource.Lookup, v value.Value) bool {
	return slices.ContainsFunc(x.outputs, func(o record.Output) bool { return o.Export == q.Name && value.Equal(o.Value, v) })
}

func (x exportsOf) importsIn(e *record.Execution) []resource.Answered {
	return lists.Filter(e.Basis.Answers, func(a resource.Answered) bool { return a.Kind == resource.LookupExport && a.From == x.stack })
}

// runThatLeft returns the deploy after the last complete one that needed no other exports. It is "" if the importer has only added
// imports since: then it can go back alone, and nobody has asked for that.
func (x exportsOf) runThatLeft(runs []record.Execution) string {
	isNewer := func(a resource.Answered) bool { return !x.has(a.Lookup, a.Value) }
	for i, e := range slices.Backward(runs) {
		before := record.CompleteBefore(runs, i)
		if e.Verb != record.VerbDeploy || e.Refused || before < 0 {
			continue
		}
		had := x.importsIn(&runs[before])
		has := x.importsIn(&e)
		if slices.ContainsFunc(had, isNewer) || !slices.ContainsFunc(has, isNewer) {
			continue
		}
		isGivenUp := func(old resource.Answered) bool {
			return !slices.ContainsFunc(has, func(a resource.Answered) bool { return a.Lookup == old.Lookup && value.Equal(a.Value, old.Value) })
		}
		if slices.ContainsFunc(had, isGivenUp) {
			return e.ID
		}
		break
	}
	return ""
}
