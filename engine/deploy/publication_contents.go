package deploy

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A run ends by comparing each publication with the records of its parts. For example, a plan expects to delete
// DELETE /orders before it creates the deployment, but the user lets go of that route, or does not approve the delete.
// Only the records say what happened, so this result takes the place of the plan's forecast (S89).

// checkContents gives the run a caveat for each publication whose callers do not get what the template declares.
func (d *deployment) checkContents(ctx context.Context) {
	publications := lists.Where(d.req.Plan.Items, func(it *plan.Item) bool {
		return !it.Removal && d.isPublication(it.Type) && !d.isLeftUndone(it)
	})
	hasMadeChanges := !d.part.Any(d.isUnfinishedChange)
	// A change that the run has not made is reported as such. The exception is a delete that the clean-up has left,
	// because the release then counts as live.
	isLeftOut := func(id string) bool {
		if it := d.find(id, 0); it != nil && !it.Removal {
			return d.isLeftUndone(it)
		}
		r := d.records.Peek(id)
		if r == nil || d.find(id, 0) == nil { // A rollback has no item for a route that its runs did not create.
			return false
		}
		return !hasMadeChanges || d.remover(r.Ref()) == nil
	}
	for _, it := range publications {
		differing := slices.DeleteFunc(d.decisions.Differences(it.ID), isLeftOut)
		if len(differing) > 0 && d.decisions.HasCallers(ctx, it.ID, differing, d.wasSent) {
			d.contentCaveats = append(d.contentCaveats, plan.CaveatsOf("", d.whyNotServed(it, differing)...)...)
		}
	}
}

// checkRoutePermissions gives a rollback a caveat for each permission of a route that the run has not restored (S91).
func (d *deployment) checkRoutePermissions() {
	for _, it := range lists.Where(d.req.Plan.Items, d.isLeftUndone) {
		d.contentCaveats = append(d.contentCaveats, plan.CaveatsOf("", it.RouteWarning()...)...)
	}
}

// whyNotServed returns the messages for a publication that differs in the resources with these logical IDs.
func (d *deployment) whyNotServed(it *plan.Item, differing []string) (why words.Messages) {
	// The deployment of a rollback does not wait for the approval of a route's delete.
	kept := lists.Map(lists.Filter(it.DeletesFirst, d.records.Has), func(ref record.Ref) string { return ref.ID })
	if len(kept) > 0 {
		why = append(why, words.RollbackKeepsRoute.With(strings.Join(kept, ", ")))
	}
	rest := lists.Filter(differing, func(id string) bool { return !slices.Contains(kept, id) })
	if len(rest) > 0 {
		why = append(why, d.decisions.NotLiveMessage(it.ID, rest))
	}
	return why
}

// isLeftUndone reports whether a resource of the template has a change that the run has not made.
func (d *deployment) isLeftUndone(it *plan.Item) bool {
	return it.Action != action.Noop && !succeeded(d.results[it.ID])
}

// wasSent reports whether AWS has executed one of the run's calls for a resource.
func (d *deployment) wasSent(id string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.ContainsFunc(d.items, func(it ItemResult) bool { return it.ID == id && it.Sent })
}

func (d *deployment) isPublication(typ string) bool {
	p, isSupported := d.env.Cloud.Provider(typ)
	return isSupported && p.Schema().Captures
}

// plannedItem returns the item of the task's plan for a logical ID, or nil.
func (t *task) plannedItem(id string) *plan.Item {
	if t.deployment == nil {
		return nil
	}
	return t.deployment.find(id, 0)
}

// storeContents brings the records of publications up to date. It must run before the run changes the records of their parts.
func (d *deployment) storeContents(ctx context.Context) {
	publications := d.records.Find(func(r *record.Record) bool {
		isSettled := r.Status == record.Created && r.InFlight == nil
		return isSettled && d.isPublication(r.Type) && d.early[r.Ref()] == nil // An early delete needs the record as the plan saw it.
	})
	if len(publications) == 0 || d.req.Graph == nil {
		return
	}
	running := lists.Where(d.part.Items, func(it *plan.Item) bool { return it.CanRun() && d.approved(it) && d.waiting[it] == "" })
	isUpToDate := d.req.Plan.Verb == plan.VerbDeploy && d.followsCompleteRun()
	var changes []change
	for i := range publications {
		r := &publications[i]
		p, _ := d.env.Cloud.Provider(r.Type)
		r.Contents = d.decisions.ContentsBeforeRun(r, p.Schema(), running, isUpToDate)
		if r.Contents != nil {
			changes = append(changes, change{rec: r, step: record.StepPersist(r.ID), why: words.ItsContents.With().String()})
		}
	}
	if len(changes) > 0 {
		d.journal.commitOrHalt(ctx, changes...)
	}
}

// followsCompleteRun reports whether the last run that could change the stack's resources left them as its template says.
func (d *deployment) followsCompleteRun() bool {
	runs, err := d.atStart.Runs()
	if err != nil {
		return false
	}
	verbs := []string{record.VerbDeploy, record.VerbRollback, record.VerbDestroy, record.VerbImport}
	for _, run := range slices.Backward(runs) {
		if run.ID != d.lock.RunID && !run.Refused && slices.Contains(verbs, run.Verb) {
			return run.Complete()
		}
	}
	return false
}
