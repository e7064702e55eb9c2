package order

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file orders an API's new deployment (S60). Callers see only the deployment, which copies the routes that the API
// has at that moment. For example, a release removes the method GET /old, and adds a new deployment. If the delete came
// last, as usual, the new deployment would still serve GET /old.
//
// So a new deployment runs after the API's other changes, and after the deletes of its old routes. Until then, the old
// deployment serves every route. Whatever a route uses, such as its path or function, is still deleted last.

// DeploymentsAfterRoutes puts each new deployment after the changes and route deletes of its API. An old deployment that gets
// its callers back waits for the changes too. A blocked delete delays no deployment.
func DeploymentsAfterRoutes(d *pass.Draft) {
	items := d.Plan.Items
	getsCallers := func(it *plan.Item) bool {
		return (pass.CreatesObject(it) || it.ReturnsTo > 0 || it.ReclaimsRetained) && it.CanRun() && d.IsDeployment(it)
	}
	for _, deployment := range lists.Where(items, getsCallers) {
		hasAllChanges := runAfterAPIChanges(d, deployment, items)
		getsEachDelete := d.Decisions.DeploysAutomatically(deployment.ID)
		if getsEachDelete || !pass.CreatesObject(deployment) {
			continue
		}
		// If the deployment misses a change, that change may be the successor of an old route.
		if hasAllChanges && !deployment.NeedsRoom() {
			deleteRoutesFirst(d, deployment, items)
		}
	}
}

// runAfterAPIChanges makes a deployment wait for the changes that it copies. It returns false if one of those changes
// is blocked, or itself waits for the deployment.
func runAfterAPIChanges(d *pass.Draft, deployment *plan.Item, items []plan.Item) (hasAllChanges bool) {
	parts := lists.Map(d.Decisions.PartsOf(deployment.ID), d.Planned)
	changes := lists.Filter(parts, func(it *plan.Item) bool { return it.Action != action.Noop })
	waiters := WaitersOf(deployment, items)
	hasAllChanges = true
	for _, change := range changes {
		switch {
		case !change.CanRun(), waiters[change.ID]:
			hasAllChanges = false
		case !slices.Contains(deployment.RunsAfter(), change.ID):
			deployment.After = append(deployment.After, change.ID)
		}
	}
	return hasAllChanges
}

// WaitersOf returns the logical IDs of an item and of the changes that run after it, directly or not.
func WaitersOf(first *plan.Item, items []plan.Item) map[string]bool {
	next := map[string][]string{}
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return !it.Removal }) {
		for _, id := range it.RunsAfter() {
			next[id] = append(next[id], it.ID)
		}
	}
	waiters := map[string]bool{}
	for _, id := range lists.Postorder([]string{first.ID}, func(id string) []string { return next[id] }) {
		waiters[id] = true
	}
	return waiters
}

// deleteRoutesFirst lists the removed and replaced routes of a deployment's API in its DeletesFirst.
func deleteRoutesFirst(d *pass.Draft, deployment *plan.Item, items []plan.Item) {
	remover := (&plan.Plan{Items: items}).Remover()
	waiters := WaitersOf(deployment, items)
	canGoFirst := func(r *record.Record) bool {
		if r.Stack != d.Stack {
			return false
		}
		it := remover(r.Ref())
		isDeleted := it != nil && RecordDeletedBy(d, it) != nil
		return isDeleted && (it.Removal || !waiters[it.ID])
	}
	var routes []string
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return DeletesRouteOf(d, deployment, it) }) {
		route := RecordDeletedBy(d, it)
		doomed := append(d.Subjects[it.Ref()].Children(), route) // Its children, such as a route response, go before it.
		if len(lists.Filter(doomed, canGoFirst)) < len(doomed) {
			continue
		}
		for _, r := range doomed {
			deleteBefore(deployment, r.Ref(), remover(r.Ref()))
		}
		routes = append(routes, it.ID)
	}
	if len(routes) > 0 {
		deployment.Also(words.AfterRouteDeletes.With(words.Some(lists.Unique(routes), pass.MaxNamed)))
		deployment.Marks.DeletesRoutesFirst = true
	}
}

// deleteBefore schedules the delete of a generation before a deployment. by is the item that removes or replaces it.
func deleteBefore(deployment *plan.Item, ref record.Ref, by *plan.Item) {
	deployment.DeletesFirst = append(deployment.DeletesFirst, ref)
	switch {
	case by.Removal && by.Order == "":
		by.Order = plan.DeleteFirst
		by.Also(words.DeletedBeforeDeployment.With(deployment.ID))
	case !by.Removal && !slices.Contains(deployment.RunsAfter(), by.ID):
		deployment.After = append(deployment.After, by.ID)
	}
}

// DeletesRouteOf reports whether an item deletes a route of a deployment's API.
func DeletesRouteOf(d *pass.Draft, deployment, it *plan.Item) bool {
	schema := d.SchemaOf(deployment.Type)
	route := RecordDeletedBy(d, it)
	if route == nil || !schema.Copies.IsRoute(route.Type) {
		return false
	}
	return value.Equal(d.ParamsOf(deployment.ID)[schema.RevisionOf], state.SentParams(route)[schema.RevisionOf])
}

// RecordDeletedBy returns the record of the object that a removal or a create-first replacement deletes, or nil.
func RecordDeletedBy(d *pass.Draft, it *plan.Item) *record.Record {
	s := d.Subjects[it.Ref()]
	if s == nil || s.Record == nil || s.Record.Refused() {
		return nil
	}
	isRemoved := it.Removal && (it.Action == action.Delete || it.Action == action.Wait)
	isReplaced := it.Action == action.Replace && it.Order == plan.CreateFirst && !retains(d, it)
	if !isRemoved && !isReplaced {
		return nil
	}
	return s.Record
}
