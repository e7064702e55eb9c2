package order

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// This file keeps an API's route from going live before its Lambda permission (S61). For example, the path of a SAM
// event changes from /old to /new. SAM edits the API, adds a deployment, and replaces the permission, to which nothing
// refers. If the stage switched although the replacement was not approved, it would serve only /new, while the function
// permitted only /old.

// AwaitPermissions makes each change that puts routes live wait for the new permissions of those routes.
// note.WaitingRoutes explains the result.
func AwaitPermissions(d *pass.Draft) {
	items := d.Plan.Items
	isNewPermission := func(it *plan.Item) bool {
		return it.BringsNew() && d.InTemplate(it.ID) && d.Graph.Resource(it.ID).Schema.PermitsCaller != ""
	}
	permissions := lists.Where(items, isNewPermission)
	if len(permissions) == 0 {
		return
	}
	d.WaitingRoutes = map[string][]string{}
	if d.RestoresTemplate() {
		awaitRestoredPermissions(d, permissions, items)
		return
	}
	publishers := groupByAPI(d, lists.Where(items, func(it *plan.Item) bool { return publishesRoutes(d, it) }))
	for _, permission := range permissions {
		delayRoutes(d, permission, publishersNeeding(d, permission, publishers, items), items)
	}
}

// delayRoutes makes the changes that put routes live wait for one of their permissions.
func delayRoutes(d *pass.Draft, permission *plan.Item, changes []*plan.Item, items []plan.Item) {
	for _, change := range changes {
		awaitPermission(d, change, permission, items)
	}
	permission.Marks.DelaysRoutes = len(changes) > 0
	d.WaitingRoutes[permission.ID] = lists.Map(changes, func(it *plan.Item) string { return it.ID })
}

// awaitRestoredPermissions is AwaitPermissions for a rollback (S91). Unchanged routes count too, because the stage may
// return to a deployment that still exists.
func awaitRestoredPermissions(d *pass.Draft, permissions []*plan.Item, items []plan.Item) {
	hasRoutes := func(it *plan.Item) bool {
		return !it.Removal && d.InTemplate(it.ID) && d.SchemaOf(it.Type).PublishesTo != ""
	}
	publishers := groupByAPI(d, lists.Where(items, hasRoutes))
	for _, permission := range permissions {
		needing := publishersNeeding(d, permission, publishers, items)
		if len(needing) == 0 {
			continue
		}
		var changes []*plan.Item
		if permission.CanRun() {
			changes = lists.Where(items, func(it *plan.Item) bool { return putsLive(d, it, needing) })
		}
		delayRoutes(d, permission, changes, items)
	}
}

// putsLive reports whether an item is the change of a publisher, or points a stage to an unchanged one.
func putsLive(d *pass.Draft, it *plan.Item, publishers []*plan.Item) bool {
	return slices.ContainsFunc(publishers, func(publisher *plan.Item) bool {
		if publishesRoutes(d, publisher) {
			return it == publisher
		}
		isStageUpdate := it.Action == action.Update && slices.Contains(it.DependsOn, publisher.ID)
		return d.IsDeployment(publisher) && isStageUpdate
	})
}

// awaitPermission orders a change after a permission. If an order is not enough, it groups the two changes.
func awaitPermission(d *pass.Draft, publisher, permission *plan.Item, items []plan.Item) {
	// A permission that refers to the stage, as the CDK's does, can only follow the deployment.
	mustFollow := WaitersOf(publisher, items)[permission.ID]
	switch {
	case mustFollow:
		permission.After = lists.Unique(slices.Concat(permission.After, stagesOf(permission, publisher, items)))
	case !slices.Contains(publisher.RunsAfter(), permission.ID):
		publisher.After = append(publisher.After, permission.ID)
	}
	// An update that is left out delays no delete, so the old route would lose the old permission.
	isEditedInPlace := publisher.Action == action.Update
	if mayLackApproval(d, permission) && (mustFollow || isEditedInPlace) {
		mergeGroups(items, permission, publisher)
	}
}

// stagesOf returns the changes through which a permission follows a publisher, such as the update of its stage.
func stagesOf(permission, publisher *plan.Item, items []plan.Item) []string {
	waiters := WaitersOf(publisher, items)
	return lists.Filter(permission.DependsOn, func(id string) bool { return waiters[id] })
}

// publishesRoutes reports whether an item changes what the callers of an API get.
func publishesRoutes(d *pass.Draft, it *plan.Item) bool {
	if it.Removal || !it.CanRun() || d.SchemaOf(it.Type).PublishesTo == "" {
		return false
	}
	return pass.CreatesObject(it) || slices.ContainsFunc(it.Fields, diff.Field.Changes)
}

// groupByAPI returns one list of publishers for each API.
func groupByAPI(d *pass.Draft, publishers []*plan.Item) [][]*plan.Item {
	return lists.GroupBy(publishers, func(it *plan.Item) string { return publishedAPI(d, it) })
}

// publishedAPI returns the ID of the API that an item publishes to. It returns "" for a new API, which has no callers.
func publishedAPI(d *pass.Draft, it *plan.Item) string {
	return d.ParamsOf(it.ID).Text(d.SchemaOf(it.Type).PublishesTo)
}

// publishersNeeding returns the changes whose routes may need a permission. byAPI has one list of changes for each API.
// A deployment has all routes of its API, whereas a single route needs only the permissions of its own function.
func publishersNeeding(d *pass.Draft, permission *plan.Item, byAPI [][]*plan.Item, items []plan.Item) []*plan.Item {
	r := d.Graph.Resource(permission.ID)
	caller := d.ParamsOf(r.ID).Text(r.Schema.PermitsCaller) // such as arn:aws:execute-api:REGION:ACCOUNT:API/*/POST/new
	i := slices.IndexFunc(byAPI, func(publishers []*plan.Item) bool {
		api := publishedAPI(d, publishers[0])
		return api != "" && strings.Contains(caller+"/", ":"+api+"/")
	})
	if i < 0 {
		return nil
	}
	logicalID := func(id, _ string) (value.Value, bool) { return value.Of(id), true }
	function := r.Sketch(logicalID).Text(r.Schema.EntryPointOf)
	if !d.InTemplate(function) { // Any route may call it.
		return byAPI[i]
	}
	callers := WaitersOf(d.Planned(function), items)
	return lists.Filter(byAPI[i], func(it *plan.Item) bool { return d.IsDeployment(it) || callers[it.ID] })
}
