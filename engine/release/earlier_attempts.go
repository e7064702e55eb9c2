package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// This file finds what earlier attempts of the same deploy have changed in a stack (S24). For example, a pipeline's job
// updates a table, and is cancelled. The job runs again with the same templates and parameters, finds the table up to
// date, and fails elsewhere. Its automatic rollback must also undo the table's update, which only the first attempt's
// steps show.

// EarlierWork describes what the earlier attempts of a deploy have changed since the last complete deploy.
type EarlierWork struct {
	// Runs has the IDs of those attempts, and of the recoveries that finished their calls.
	Runs []string
	// ChangedAny is set if those runs have created or updated something.
	ChangedAny bool
	// Updated names the resources that those runs have changed in place, and that no other run has changed. It is sorted.
	Updated []string
	// RepeatsRollback is set if the run is no deploy, but a rollback that has been tried before.
	RepeatsRollback bool
}

// EarlierWorkOf returns the work of the earlier attempts of a deploy, which need not have begun. The result is empty if
// there is no complete deploy to roll back to.
func EarlierWorkOf(v record.View, run *record.Run) (EarlierWork, error) {
	all, err := v.Runs(run.Stack)
	if err != nil {
		return EarlierWork{}, err
	}
	earlier := before(all, run)
	if run.Verb != record.VerbDeploy {
		undoesSameRun := func(other record.Run) bool { return other.Of != "" && other.Of == run.Of }
		return EarlierWork{RepeatsRollback: slices.ContainsFunc(earlier, undoesSameRun)}, nil
	}
	sinceWholeDeploy := earlier[record.LastWhole(all, len(earlier))+1:]
	attempts := earlierAttempts(v, sinceWholeDeploy, run)
	if len(attempts) == 0 {
		return EarlierWork{}, nil
	}
	firstAttempt := indexOf(all, attempts[len(attempts)-1].ID)
	target := record.TargetBefore(all, firstAttempt)
	if target < 0 || !hasSource(&all[target]) {
		return EarlierWork{}, nil
	}

	var own, others []string
	for i := target + 1; i < len(earlier); i++ {
		run := &earlier[i]
		deploysOrRecovers := run.Verb == record.VerbDeploy || run.Verb == record.VerbRecover
		if i >= firstAttempt && deploysOrRecovers {
			own = append(own, run.ID)
		} else {
			others = append(others, run.ID)
		}
	}
	return workOf(v, run.Stack, own, others)
}

// workOf returns the work of the runs own, without the updates that they share with others.
func workOf(v record.View, stack record.StackID, own, others []string) (EarlierWork, error) {
	steps, err := v.Steps(stack, 0, 0)
	if err != nil {
		return EarlierWork{}, err
	}
	records, _, err := v.Records(stack)
	if err != nil {
		return EarlierWork{}, err
	}
	ownWrites := WritesIn(stepsOf(steps, own))
	otherWrites := WritesIn(stepsOf(steps, others))
	work := EarlierWork{Runs: own}
	for _, generations := range lists.GroupBy(records, func(r record.Record) string { return r.ID }) {
		id := generations[0].ID
		if !ownWrites.Changed(id) {
			continue
		}
		work.ChangedAny = true
		gotNewObject := slices.ContainsFunc(generations, func(r record.Record) bool { return slices.Contains(own, r.CreatedBy) })
		if !gotNewObject && !otherWrites.Changed(id) {
			work.Updated = append(work.Updated, id)
		}
	}
	return work, nil
}

// earlierAttempts returns the deploys of a run's own release that the run repeats, the latest first. They may have been
// rolled back in this stack, but not in the others, where the repeated deploy then had nothing to do.
//
// Equal inputs do not make one release (attempts.go): a hotfix beside an unticked row has the templates of the full
// deploy that follows it. They decide alone only for a run that stored no command.
func earlierAttempts(v record.View, runs []record.Run, run *record.Run) []record.Run {
	repeated := repeatedBy(runs, run)
	if len(repeated) == 0 || run.Release == nil {
		return repeated
	}
	l := readLogOrOwnRuns(v, runs).including(run)
	return lists.Filter(repeated, func(other record.Run) bool { return other.Release == nil || l.isInReleaseOf(run.ID, other.ID) })
}

// repeatedBy returns the unfinished deploys of the same templates and parameters that came right before a run, the
// latest first.
func repeatedBy(runs []record.Run, run *record.Run) (tries []record.Run) {
	for _, other := range slices.Backward(before(runs, run)) {
		if other.Verb != record.VerbDeploy {
			continue
		}
		if !haveSameInputs(&other, run) || !other.HasStoppedShort() {
			break
		}
		tries = append(tries, other)
	}
	return tries
}

// before returns the runs that precede run, or all runs if run has not begun.
func before(runs []record.Run, run *record.Run) []record.Run {
	if i := indexOf(runs, run.ID); i >= 0 {
		return runs[:i]
	}
	return runs
}

func stepsOf(steps []record.Step, runs []string) []record.Step {
	return lists.Filter(steps, func(s record.Step) bool { return slices.Contains(runs, s.RunID) })
}
