package stackinfo

import (
	"cmp"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file builds the rollback commands that a status suggests. A status makes no plan, so the approvals come from
// stored data.

// rollbackOfUnfinished returns the command that undoes a failed, cancelled or partly undone release, or nil. That is the
// rollback of the whole release if the store shows no obstacle. Otherwise it is the stack's own rollback, if another stack
// has rolled the release back, or if this stack's automatic rollback did not run. stopped is a run of the app's
// unfinished deploy, or nil.
func (si *Reader) rollbackOfUnfinished(v record.View, s *Status, runs []record.Execution, work *release.OpenWork,
	stopped *record.Execution) command.Suggestions {
	own := cmp.Or(s.undoneRelease, missedRollback(v, runs))
	mayUndoStopped := release.IsOfDeploy(stopped) && work.IsLastDeploySomewhere(stopped)
	var whole, stage string
	if own != "" {
		stage = release.StageOf(v, s.ID)
		whole = release.RunToOffer(release.Within(v, stage), s.ID, own)
	} else if mayUndoStopped && (len(s.Pending) > 0 || !stopped.IsSuccessfulDeploy()) {
		whole = release.RunToOffer(v, stopped.Stack, stopped.ID)
	}
	switch {
	case whole != "": // Use the same line for all stacks, so that an app's status shows it only once.
		return command.Suggestions{Remarked(command.StageRollback(whole, stage).Suggest(), words.ReleaseUndoInstead)}
	case own != "" && release.MayRollBack(v, s.ID, runs, own):
		return command.Suggestions{Remarked(Undoing(own).Suggest(), words.ReleaseStaysIn, workspace.ShortName(v, s.ID))}
	}
	return nil
}

// IsRevision reports whether the objects of a type are revisions, such as task definitions.
func (si *Reader) IsRevision(typ string) bool {
	schema, isKnown := si.Types.Lookup(typ)
	return isKnown && schema.Revision
}

// missedRollback returns the ID of a failed deploy whose automatic rollback did not run, or "". It also returns ""
// unless the preceding complete deploy stored its templates, which the rollback needs.
func missedRollback(v record.View, runs []record.Execution) string {
	failed := release.MissedRollback(v, runs)
	if failed == nil {
		return ""
	}
	target := record.TargetBefore(runs, slices.IndexFunc(runs, func(e record.Execution) bool { return e.ID == failed.ID }))
	if target < 0 || runs[target].Basis.Source == "" {
		return ""
	}
	return failed.ID
}

// restOfRollbackRun returns a rollback's unfinished plan items. For the rollback of a release, it covers all stacks. It
// returns nil if run is not a rollback, has not ended, or no longer has its plan.
func restOfRollbackRun(v record.View, run *record.Execution) plan.Bundle {
	if run.Of == "" || run.Ended.IsZero() {
		return nil
	}
	if run.Release.IsRollback() {
		return restOfReleaseRollback(v, run.Release)
	}
	p := optional.Value(plan.Load(v, run.Plan))
	if p == nil {
		return nil
	}
	return plan.Bundle{{Plan: restOfRollback(v, p)}}
}

// restOfReleaseRollback is restOfRollback for all stacks of a release's rollback. It uses each
// stack's last plan, because a stack that the command has not reached has no run.
func restOfReleaseRollback(v record.View, rollback *record.Release) plan.Bundle {
	var rest plan.Bundle
	for _, m := range rollback.Stacks {
		left := &plan.Plan{Stack: m.Stack, Verb: plan.VerbRollback}
		p := optional.Value(plan.LastUsable(v, m.Stack))
		runs := optional.Value(v.Executions(m.Stack))
		plannedSince := p != nil && p.Verb != plan.VerbRollback
		if plannedSince && len(runs) > 0 && runs[len(runs)-1].Release.IsRollback() {
			p = optional.Value(plan.Load(v, runs[len(runs)-1].Plan))
		}
		isFinished := slices.ContainsFunc(runs, func(e record.Execution) bool {
			return e.Release != nil && e.Release.ID == rollback.ID && !e.HasStoppedShort()
		})
		if p != nil && p.Verb == plan.VerbRollback && !isFinished {
			left = restOfRollback(v, p)
		}
		rest = append(rest, plan.Entry{Path: m.Path, Plan: left})
	}
	return rest
}

// restOfRollback returns the items of a rollback's plan that the records do not show as finished.
func restOfRollback(v record.View, p *plan.Plan) *plan.Plan {
	generations := map[string][]record.Record{}
	for _, r := range optional.Value(record.UsableRecords(v, p.Stack)) {
		generations[r.ID] = append(generations[r.ID], r)
	}
	return p.Filter(func(it *plan.Item) bool { return isUnfinished(it, generations[it.ID]) })
}

// isUnfinished reports whether the records of an item's resource show that the item has work left. A removal has work
// left while its record exists. Any other item has work left until its generation was written, is complete, and has no
// predecessor left to delete.
func isUnfinished(it *plan.Item, records []record.Record) bool {
	i := slices.IndexFunc(records, func(r record.Record) bool { return r.Gen == it.Gen })
	if it.Removal {
		return i >= 0
	}
	isWritten := i >= 0 && records[i].Rev != it.Rev && records[i].Status == record.Created
	keepsOld := it.Old != "" && slices.ContainsFunc(records, func(r record.Record) bool { return r.Gen != it.Gen && r.Physical == it.Old })
	return !isWritten || keepsOld
}
