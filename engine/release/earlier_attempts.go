package release

import (
	"cmp"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// This file finds what earlier attempts of the same deploy have changed in a stack (S24). For example, a pipeline's job
// updates a table, and is cancelled. The job runs again with the same templates and parameters, finds the table up to
// date, and fails elsewhere. Its automatic rollback must also undo the table's update, which only the first attempt's
// steps show. Start at EarlierWorkOf.

// earlierAttempts returns the deploys of a run's own release that the run repeats, the latest first. They may have been
// rolled back in this stack, but not in the others, where the repeated deploy then had nothing to do.
//
// Equal inputs do not make one release (attempts.go): a hotfix beside an unticked row has the templates of the full
// deploy that follows it. They decide alone only for a run that stored no command.
func earlierAttempts(v record.View, runs []record.Execution, run *record.Execution) []record.Execution {
	repeated := repeatedBy(runs, run)
	if len(repeated) == 0 || run.Release == nil {
		return repeated
	}
	l := readLogOrOwnRuns(v, runs).including(run)
	return lists.Filter(repeated, func(e record.Execution) bool { return e.Release == nil || l.isInReleaseOf(run.ID, e.ID) })
}

// repeatedBy returns the unfinished deploys of the same templates and parameters that came right before a run, the
// latest first.
func repeatedBy(runs []record.Execution, run *record.Execution) (tries []record.Execution) {
	for _, e := range slices.Backward(before(runs, run)) {
		if e.Verb != record.VerbDeploy {
			continue
		}
		if !haveSameInputs(&e, run) || !e.HasStoppedShort() {
			break
		}
		tries = append(tries, e)
	}
	return tries
}

// AreRetries reports whether two deploys of a stack had the same commit and inputs, and at least one did not finish.
func AreRetries(x, y *record.Execution) bool {
	return x.Basis.Git.Commit == y.Basis.Git.Commit && areRetriesInAnyCommit(x, y)
}

// areRetriesInAnyCommit is AreRetries without the comparison of the commits.
func areRetriesInAnyCommit(x, y *record.Execution) bool {
	isSame := hasSource(x) && haveSameInputs(x, y) && !readsOtherValues(x, y)
	return isSame && (x.HasStoppedShort() || y.HasStoppedShort())
}

// before returns the runs that precede run, or all runs if run has not begun.
func before(runs []record.Execution, run *record.Execution) []record.Execution {
	if i := indexOf(runs, run.ID); i >= 0 {
		return runs[:i]
	}
	return runs
}

// EarlierWork describes what the earlier attempts of a deploy have changed since the last complete deploy.
type EarlierWork struct {
	// Runs has the IDs of those attempts, and of the recoveries that finished their calls.
	Runs []string
	// ChangedAny is set if those runs have created or updated something.
	ChangedAny bool
	// Updated names the resources that those runs have changed in place, and that no other run has changed. It is sorted.
	Updated []string
}

// EarlierWorkOf returns the work of the earlier attempts of a deploy, which need not have begun. The result is empty if
// there is no complete deploy to roll back to.
func EarlierWorkOf(v record.View, run *record.Execution) (EarlierWork, error) {
	all, err := v.Executions(run.Stack)
	if err != nil || run.Verb != record.VerbDeploy {
		return EarlierWork{}, err
	}
	earlier := before(all, run)
	tries := earlierAttempts(v, earlier[record.LastWhole(all, len(earlier))+1:], run)
	if len(tries) == 0 {
		return EarlierWork{}, nil
	}
	target := record.TargetBefore(all, indexOf(all, tries[len(tries)-1].ID))
	if target < 0 || all[target].Basis.Source == "" {
		return EarlierWork{}, nil
	}
	since := earlier[target+1:]
	var work EarlierWork
	var others []string
	firstAttempt := len(before(since, &tries[len(tries)-1]))
	for i, e := range since {
		if i >= firstAttempt && (e.Verb == record.VerbDeploy || e.Verb == record.VerbRecover) {
			work.Runs = append(work.Runs, e.ID)
		} else {
			others = append(others, e.ID)
		}
	}
	steps, stepErr := v.Steps(run.Stack, 0, 0)
	records, _, recordErr := v.Records(run.Stack)
	ofTries := WritesIn(stepsOf(steps, work.Runs))
	ofOthers := WritesIn(stepsOf(steps, others))
	for _, versions := range lists.GroupBy(records, func(r record.Record) string { return r.ID }) {
		id := versions[0].ID
		gotNewObject := slices.ContainsFunc(versions, func(r record.Record) bool { return slices.Contains(work.Runs, r.CreatedBy) })
		work.ChangedAny = work.ChangedAny || ofTries.Changed(id)
		if ofTries.Changed(id) && !ofOthers.Changed(id) && !gotNewObject {
			work.Updated = append(work.Updated, id)
		}
	}
	return work, cmp.Or(stepErr, recordErr)
}

func stepsOf(steps []record.Step, runs []string) []record.Step {
	return lists.Filter(steps, func(s record.Step) bool { return slices.Contains(runs, s.Execution) })
}
