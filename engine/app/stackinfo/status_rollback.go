package stackinfo

import (
	"cmp"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// rollbackOfUnfinished returns the command that undoes a failed, cancelled or partly undone release, or nil. stopped is a
// run of the app's unfinished deploy, or nil.
func rollbackOfUnfinished(v record.View, s *Status, runs []record.Run, work *release.OpenWork,
	stopped *record.Run) command.Suggestions {
	if overdue := cmp.Or(s.undoneRelease, missedRollback(v, runs)); overdue != "" {
		return overdueRollback(v, s.ID, runs, overdue)
	}
	if !release.IsOfDeploy(stopped) || !work.IsLastDeploySomewhere(stopped) {
		return nil
	}
	isLiveEverywhere := len(s.Pending) == 0 && stopped.IsSuccessfulDeploy()
	if isLiveEverywhere {
		return nil
	}
	return rollbackOfRelease(v, stopped.Stack, stopped.ID, "")
}

// overdueRollback returns the command that undoes a run which should already be undone, or nil. It prefers the rollback
// of the whole release to that of the one stack.
func overdueRollback(v record.View, stack record.StackID, runs []record.Run, run string) command.Suggestions {
	if whole := rollbackOfRelease(v, stack, run, release.StageOf(v, stack)); whole != nil {
		return whole
	}
	if !release.MayRollBack(v, stack, runs, run) {
		return nil
	}
	return command.Suggestions{Remarked(Undoing(run).Suggest(), words.ReleaseStaysIn, workspace.ShortName(v, stack))}
}

// rollbackOfRelease returns the command that undoes a run's release in a stage, or nil if the store shows an obstacle.
// All stacks get the same command, so that an app's status shows it only once.
func rollbackOfRelease(v record.View, stack record.StackID, run, stage string) command.Suggestions {
	offered := release.RunToOffer(release.Within(v, stage), stack, run)
	if offered == "" {
		return nil
	}
	return command.Suggestions{Remarked(command.StageRollback(offered, stage).Suggest(), words.ReleaseUndoInstead)}
}

// missedRollback returns the ID of a failed deploy whose automatic rollback did not run, or "". It also returns ""
// unless the preceding complete deploy stored its templates, which the rollback needs.
func missedRollback(v record.View, runs []record.Run) string {
	failed := release.MissedRollback(v, runs)
	if failed == nil {
		return ""
	}
	target := record.TargetBefore(runs, slices.IndexFunc(runs, func(run record.Run) bool { return run.ID == failed.ID }))
	if target < 0 || runs[target].Basis.Source == "" {
		return ""
	}
	return failed.ID
}
