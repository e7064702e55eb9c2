package deploy

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A deploy is "live" once its creates and updates are all done, whatever becomes of its deletes, the clean-up (S60).
// For example, a release adds a topic, and the delete of the old topic is denied. The run exits with 1, but nothing
// rolls it back, and later stacks are still deployed. This file decides whether a run is live, and what its clean-up
// has left.
//
// Two deletes are special. After a revert, only the delete of the newer API deployment points the stage back, so the
// run is unfinished without it (checkStages). And AWS keeps a Lambda@Edge version while it has replicas, which is no
// failure (leaveRevision).

// isLive reports whether the run is a deploy whose creates and updates have all succeeded. A delete that must precede a
// create is treated as part of that create.
func (d *deployment) isLive() bool {
	return d.req.Plan.Verb == plan.VerbDeploy && d.halt.draining() == "" && !d.part.Any(d.isUnfinishedChange)
}

// hasChangesLeft returns the value of record.Run.ChangesLeft.
func (d *deployment) hasChangesLeft() bool {
	if d.req.Plan.Verb == plan.VerbDeploy {
		return !d.live || d.others.behind != ""
	}
	keepsFailure := slices.ContainsFunc(d.items, func(it ItemResult) bool { return it.KeepsFailure })
	return keepsFailure || d.part.Any(d.isUnfinishedChange)
}

// leavesOnlyWhatMayStay returns the value of record.Run.LeftInPlace.
func (d *deployment) leavesOnlyWhatMayStay() bool {
	isWholeRollback := d.req.Plan.Verb == plan.VerbRollback && len(d.lock.Only) == 0
	if !isWholeRollback || d.halt.draining() != "" || len(d.outdatedStages) > 0 {
		return false
	}
	left := lists.Where(d.part.Items, d.isUnfinishedChange)
	return len(left) > 0 && !slices.ContainsFunc(left, func(it *plan.Item) bool { return !d.isLeftInPlace(it) })
}

func (d *deployment) isUnfinishedChange(it *plan.Item) bool {
	return !it.Removal && !succeeded(d.results[it.ID])
}

// storeLive stores that a deploy of the whole stack is live, before its clean-up begins. A later rollback then returns
// to the deploy even if it is killed, and finds the outputs that importing stacks need (S24). A run that has nothing to
// remove, or is stopping, is about to store its end instead.
func (d *deployment) storeLive(ctx context.Context) {
	isLive := d.live && !d.changesLeft && len(d.lock.Only) == 0
	willCleanUp := isLive && d.halt.draining() == "" && len(d.leaving()) > 0
	if !willCleanUp || d.mustPointStageBack(ctx) {
		return
	}
	run := d.lock.Begun()
	run.CleanUpLeft = true
	err := d.publishOutputs(ctx, run)
	d.stopOnStoreError(ctx, err)
}

// mustPointStageBack reports whether a stage may still serve a newer deployment than the template's. After a revert,
// only the clean-up switches that stage (S92).
func (d *deployment) mustPointStageBack(ctx context.Context) bool {
	ignoreChanges := func(string) bool { return false } // They can only cause a caveat.
	return d.part.Any(func(it *plan.Item) bool {
		return keepsObject(it) && d.decisions.CheckStageHandover(ctx, it.ID, ignoreChanges).Outdated != ""
	})
}

// keepsObject reports whether an item is a resource of the template that gets no new object.
func keepsObject(it *plan.Item) bool {
	return !it.Removal && it.Action != action.Create && it.Action != action.Replace
}

// checkStages finds the stages that the clean-up has not pointed back to the template's deployment. If another attempt
// would switch such a stage, the run is unfinished. Otherwise the run gets a caveat (S92).
func (d *deployment) checkStages(ctx context.Context) {
	isWhole := len(d.lock.Only) == 0
	if !isWhole || d.part.Any(d.isUnfinishedChange) {
		return
	}
	for _, it := range lists.Where(d.part.Items, keepsObject) {
		handover := d.decisions.CheckStageHandover(ctx, it.ID, d.wasSent)
		if handover.Outdated != "" {
			d.outdatedStages = append(d.outdatedStages, handover.Outdated)
			d.changesLeft = true
		}
		d.stageCaveats = append(d.stageCaveats, handover.Caveats...)
	}
}

// isServing reports whether a deploy has made all its changes, and its stages serve them.
func (s *activeRun) isServing() bool { return s.live && len(s.outdatedStages) == 0 }

func (d *deployment) removalsAwaitingImport() []record.Ref {
	return lists.Map(lists.Where(d.part.Items, (*plan.Item).AwaitsImport), (*plan.Item).Ref)
}

// leftToDelete returns the names of the resources that the clean-up of a live release could not remove. It returns nil
// if the user must still approve or fix a part of the plan, or has stopped the run.
func (s *activeRun) leftToDelete(items []ItemResult) (names []string) {
	if !s.isServing() || s.halt.draining() != "" {
		return nil
	}
	for _, it := range items {
		switch {
		case it.RevisionStays:
		case it.Result == event.Failed, it.Result == event.Skipped, slices.Contains(s.awaitImport, record.Ref{ID: it.ID, Gen: it.Gen}):
			names = append(names, cmp.Or(it.Name, it.ID))
		case !succeeded(it.Result):
			return nil
		}
	}
	return slices.Compact(names)
}

// mayLeaveRevision reports whether a run is complete without the task's delete, because the object is a superseded
// revision that blocks no other change.
func (t *task) mayLeaveRevision(s *decide.Subject) bool { return s.Superseded() && !t.deletesFirst }

// leaveRevision skips the delete of a revision that AWS keeps for its replicas or an alias, or that still has a reader. Every release
// may meet that, so it is not a failure. The record stays, and the next plan contains the delete again.
func (t *task) leaveRevision(why words.Message) ending {
	t.revisionStays = words.Messages{why}
	t.warn(why)
	return ends(event.Skipped, why)
}

// revisionsLeft counts the deletes that leaveRevision has skipped.
func revisionsLeft(items []ItemResult) int {
	return len(lists.Filter(items, func(it ItemResult) bool { return it.RevisionStays }))
}
