package app

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// addRestOfRelease leads on from the rollback of a failed release, which takes only importers along. It names one stack that still has
// the release, since that one's rollback names the next. The last one says which stacks cannot follow, or the app would seem to be back.
func (a *App) addRestOfRelease(ctx context.Context, advice *command.Advice, c *Change) {
	if c.rollout.isStillGoingBack() { // The last to finish leads on, or the rest of this rollback would be forgotten.
		a.addImportersOfRenewed(ctx, advice, c)
		return
	}
	standing, _ := read(ctx, a, func(v record.View) ([]record.Execution, error) { // the rollback counts even if this read fails
		return stillReleased(v, c.Plan), nil
	})
	var stuck []string
	for _, run := range standing {
		if c.rollout.undoes(run) {
			continue
		}
		r, err := a.planWholeRollback(ctx, run.ID, nil)
		if err != nil || !r.getsBack() {
			stuck = append(stuck, run.Stack.Name)
			continue
		}
		if r.Selected().Merged().HasChanges() {
			line, loses := a.allowing(undoing(run.ID), r.Selected().Merged())
			advice.AddLosing(words.ReleaseStaysIn.With(line, run.Stack.Name).String(), loses)
			return
		}
	}
	if len(stuck) > 0 {
		a.notify(words.ReleaseCannotGoBack.With(ShortList(stuck)))
	}
	a.addImportersOfRenewed(ctx, advice, c)
}

// noteBack does nothing for a nil rollout.
func (r *Rollout) noteBack(stack record.StackID) {
	if r != nil {
		r.back.Store(stack, true)
	}
}

// isStillGoingBack reports whether a stack of a rollback has work left. The rollout may be nil.
func (r *Rollout) isStillGoingBack() bool {
	return r != nil && slices.ContainsFunc(r.Planned(), func(s *Step) bool {
		_, isBack := r.back.Load(s.plannedStack())
		return !isBack && s.Change.Plan.HasChanges()
	})
}

// undoes reports whether a rollout, which may be nil, takes a run back.
func (r *Rollout) undoes(run record.Execution) bool {
	return r != nil && slices.ContainsFunc(r.Planned(), func(s *Step) bool { return isUndoneBy(s.Change.Plan, run) })
}

func isUndoneBy(rollback *plan.Plan, run record.Execution) bool {
	return run.ID == rollback.RolledBackRun || slices.Contains(rollback.Undone, run.ID)
}

// leftInFailedRelease returns the run by which a stack still has a failed release that another stack has rolled back.
// It is "" if there is none.
func leftInFailedRelease(v record.View, stack record.StackID, runs []record.Execution) string {
	runs = withoutRolledBack(runs)
	if len(runs) == 0 {
		return ""
	}
	last := &runs[len(runs)-1]
	if last.Verb != record.VerbDeploy || !isOfSeveral(last) {
		return ""
	}
	for _, rollback := range lastRollbacksInApp(v, last) {
		for _, run := range stillReleased(v, rollback) {
			if run.Stack == stack {
				return run.ID
			}
		}
	}
	return ""
}

// mayRollBack is false if the store alone shows that the rollback of one of a stack's runs cannot get through now.
func mayRollBack(v record.View, stack record.StackID, runs []record.Execution, run string) bool {
	runs = withoutRolledBack(runs)
	ids := lists.Map(runs, func(e record.Execution) string { return e.ID })
	target := record.CompleteBefore(runs, slices.Index(ids, run))
	if hasGivenAway(v, stack, ids[target+1:]) {
		return false
	}
	if target < 0 { // Its rollback only deletes.
		return true
	}
	return !lacksImportOf(v, &runs[target]) && !lacksExportedObjectOf(v, &runs[target], record.LastOutputs(runs))
}

// lacksImportOf reports whether an earlier run imported a value that its stack no longer has, and that the exporter no longer offers.
func lacksImportOf(v record.View, earlier *record.Execution) bool {
	uses, _ := state.UsesBy(v, earlier.Stack) // "state check" reports what cannot be read
	return slices.ContainsFunc(earlier.Basis.Answers, func(a resource.Answered) bool {
		if a.Kind != resource.LookupExport || a.From == "" || uses.Has(a) {
			return false
		}
		runs, _ := v.Executions(record.StackID{Name: a.From, Scope: earlier.Stack.Scope}) // likewise
		offersIt := func(o record.Output) bool { return o.Export == a.Name && value.Equal(o.Value, a.Value) }
		return len(runs) > 0 && !slices.ContainsFunc(record.LastOutputs(runs), offersIt)
	})
}

// lacksExportedObjectOf reports whether an export has changed since an earlier run, and its old object has neither a record nor a
// note that it was retained.
func lacksExportedObjectOf(v record.View, earlier *record.Execution, present []record.Output) bool {
	notes, _ := v.Tombstones(earlier.Stack) // "state check" reports what cannot be read
	isMissing := func(source record.Ref) bool {
		_, isRecorded, _ := v.Record(earlier.Stack, source.ID, source.Gen) // likewise
		retainsIt := func(t record.Tombstone) bool {
			return t.ID == source.ID && t.Gen == source.Gen && t.Why == record.WhyRetained
		}
		return !isRecorded && !slices.ContainsFunc(notes, retainsIt)
	}
	return slices.ContainsFunc(earlier.Outputs, func(old record.Output) bool {
		replacesIt := func(o record.Output) bool { return o.Export == old.Export && !value.Equal(o.Value, old.Value) }
		return old.Export != "" && slices.ContainsFunc(present, replacesIt) && slices.ContainsFunc(earlier.OutputSources[old.Name], isMissing)
	})
}

// hasGivenAway reports whether another stack has an object that a stack had before some of its runs.
func hasGivenAway(v record.View, stack record.StackID, runs []string) bool {
	isByRuns := func(d record.Departure) bool { return d.From.Stack == stack.Name && slices.Contains(runs, d.Execution) }
	wasGiven := func(r record.Record) bool {
		return slices.ContainsFunc(r.MovedFrom, isByRuns) && !slices.Contains(runs, r.CreatedBy)
	}
	stacks, _ := v.Stacks() // "state check" reports what cannot be read
	for _, other := range stacks {
		if other.Scope != stack.Scope || other == stack {
			continue
		}
		records, _, _ := v.Records(other) // likewise
		if slices.ContainsFunc(records, wasGiven) {
			return true
		}
	}
	return false
}

// lastRollbacksInApp returns the plans of the rollbacks that are the last runs of their stacks, in the app of a deploy.
func lastRollbacksInApp(v record.View, deployed *record.Execution) (rollbacks []*plan.Plan) {
	for _, name := range deployed.Basis.AppStacks {
		runs, _ := v.Executions(record.StackID{Name: name, Scope: deployed.Stack.Scope}) // "state check" reports what cannot be read
		if len(runs) == 0 || runs[len(runs)-1].Of == "" {
			continue
		}
		if p, _ := plan.Load(v, runs[len(runs)-1].Plan); p != nil { // the store keeps only the newest plans
			rollbacks = append(rollbacks, p)
		}
	}
	return rollbacks
}

// withoutRolledBack cuts a stack's runs off after the deploy to which its last run has rolled back, if it has.
func withoutRolledBack(runs []record.Execution) []record.Execution {
	if len(runs) == 0 || runs[len(runs)-1].Of == "" {
		return runs
	}
	origin := originOf(&runs[len(runs)-1], runs)
	return runs[:slices.IndexFunc(runs, func(e record.Execution) bool { return e.ID == origin.ID })+1]
}

// runsWith reports whether another stack is in a change's rollout.
func (c *Change) runsWith(other record.StackID) bool {
	isIt := func(s *Step) bool { return s.Name == other.Name }
	return other != c.Plan.Stack && c.rollout != nil && slices.ContainsFunc(c.rollout.Steps, isIt)
}

// addImportersOfRenewed leads on if going back has given an export a third value, as it does for a table's stream. A rollback returns
// an importer to the value that it had, and only a deploy asks again.
func (a *App) addImportersOfRenewed(ctx context.Context, advice *command.Advice, c *Change) {
	lines, _ := read(ctx, a, func(v record.View) (lines []string, _ error) { // the rollback counts even if this read fails
		importers, err := planner.ImportersBehind(v, c.Plan.Stack)
		for _, importer := range append(importers, c.Plan.Stack) {
			runs, _ := v.Executions(importer) // likewise
			last := record.CompleteBefore(runs, len(runs))
			if last >= 0 && !c.runsWith(importer) && isBehindARollback(v, importer) {
				planning := a.Line("plan", "--as-of", originOf(&runs[last], runs).ID)
				lines = append(lines, words.ImportDidNotReturn.With(planning, importer.Name).String())
			}
		}
		return lines, err
	})
	advice.Add(lines...)
}

// isBehindARollback reports whether a stack imports a value that its exporter has not got back by rolling back.
func isBehindARollback(v record.View, importer record.StackID) bool {
	uses, _ := state.UsesBy(v, importer) // "state check" reports what cannot be read
	return slices.ContainsFunc(uses, func(u state.Use) bool {
		runs, _ := v.Executions(u.Of) // likewise
		_, isExported := u.In(record.LastOutputs(runs))
		return u.IsOutdatedImportFrom(u.Of) && isExported && runs[len(runs)-1].Of != ""
	})
}

// A release is one or more deploys of an app, as the runs of some of its stacks.
type release struct {
	runs    []record.Execution
	planned time.Time // of the first
}

// has reports whether a run of any stack belongs to the release.
func (r *release) has(e record.Execution) bool {
	byOneProcess := slices.ContainsFunc(r.runs, func(own record.Execution) bool { return own.Owner == e.Owner })
	return e.Verb == record.VerbDeploy && byOneProcess && !e.Began.Before(r.planned) // The UI makes many releases in one process.
}

func (r *release) join(other *release) {
	r.runs = append(r.runs, other.runs...)
	if other.planned.Before(r.planned) {
		r.planned = other.planned
	}
}

// releaseUndoneBy returns the deploys of an app that a rollback undoes, with their earlier tries, or nil.
func releaseUndoneBy(v record.View, rollback *plan.Plan) *release {
	own, _ := v.Executions(rollback.Stack) // "state check" reports what cannot be read
	undone := lists.Filter(own, func(e record.Execution) bool { return isOfSeveral(&e) && isUndoneBy(rollback, e) })
	if len(undone) == 0 {
		return nil
	}
	first, _ := plan.Load(v, undone[0].Plan) // the store keeps only the newest plans
	if first == nil {
		return nil
	}
	for _, try := range earlierTries(own, &undone[0]) {
		if p, _ := plan.Load(v, try.Plan); p != nil { // likewise
			first = p
			undone = append(undone, try)
		}
	}
	return &release{runs: undone, planned: first.MadeAt}
}

// stillReleased returns the deploys that ran together with those which a rollback undoes, and are still in effect in their stacks.
// The oldest comes first. There are none unless that release has failed somewhere.
func stillReleased(v record.View, rollback *plan.Plan) (standing []record.Execution) {
	undone := releaseUndoneBy(v, rollback)
	if undone == nil {
		return nil
	}
	// A stack that has failed twice goes back past both releases, so the others must go as far.
	for _, other := range lastRollbacksInApp(v, &undone.runs[0]) {
		theirs := releaseUndoneBy(v, other)
		if theirs != nil && slices.ContainsFunc(theirs.runs, undone.has) {
			undone.join(theirs)
		}
	}
	hasFailed := false
	for _, name := range undone.runs[0].Basis.AppStacks {
		runs, _ := v.Executions(record.StackID{Name: name, Scope: rollback.Stack.Scope}) // "state check" reports what cannot be read
		released := lists.Filter(runs, undone.has)
		hasFailed = hasFailed || len(lists.Where(released, isStoppedDeploy)) > 0
		runs = withoutRolledBack(runs)
		began := firstStanding(runs, undone.has)
		if began < 0 || !undone.has(runs[len(runs)-1]) {
			continue
		}
		hasEarlierRelease := record.CompleteBefore(runs, began) >= 0
		if hasEarlierRelease || isAllCreatedBy(v, &runs[began]) {
			standing = append(standing, runs[began])
		}
	}
	if !hasFailed {
		return nil
	}
	slices.SortFunc(standing, func(x, y record.Execution) int { return x.Began.Compare(y.Began) })
	return standing
}

// isAllCreatedBy reports whether a run has created all that its stack has, so that its rollback leaves nothing half. A resource that
// was moved in or taken over would stay, and may need the others.
func isAllCreatedBy(v record.View, run *record.Execution) bool {
	records, _, _ := v.Records(run.Stack) // "state check" reports what cannot be read
	cameOtherwise := func(r record.Record) bool { return r.CreatedBy != run.ID || r.Origin == record.ByAdopt }
	return len(records) > 0 && !slices.ContainsFunc(records, cameOtherwise)
}

// earlierTries returns the stopped deploys of the same templates and parameters that came right before a run, the latest first.
// They may have been rolled back in this stack, but not in the others, where the repeated deploy then had nothing to do.
func earlierTries(runs []record.Execution, run *record.Execution) (tries []record.Execution) {
	for _, e := range slices.Backward(runs) {
		if e.Verb != record.VerbDeploy || !e.Began.Before(run.Began) {
			continue
		}
		isTry := isStoppedDeploy(&e) && e.Basis.Source == run.Basis.Source && slices.Equal(e.Request.Parameters, run.Request.Parameters)
		if !isTry {
			break
		}
		tries = append(tries, e)
	}
	return tries
}

// firstStanding returns the index of a release's first run that no other complete run has followed, or -1. To go back further would
// also undo a hotfix between two tries. A refused run has left nothing to undo.
func firstStanding(runs []record.Execution, isOfRelease func(record.Execution) bool) int {
	first := -1
	for i, e := range slices.Backward(runs) {
		if isOfRelease(e) && !e.Refused {
			first = i
		} else if e.Complete() {
			break
		}
	}
	return first
}
