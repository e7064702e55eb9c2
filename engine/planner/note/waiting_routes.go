package note

import (
	"reclaim/engine/planner/pass"
	"reclaim/engine/words"
)

// WaitingRoutes says which changes wait for a Lambda permission that needs its own approval; see order.AwaitPermissions.
//
// In a rollback, a permission gets a warning if its routes can be live without it: it is blocked, it must follow the
// stage, or an earlier attempt has already restored the routes.
func WaitingRoutes(d *pass.Draft) {
	if len(d.WaitingRoutes) == 0 {
		return
	}
	wanted := pass.WantedByID(d.Plan.Items)
	for id, changes := range d.WaitingRoutes {
		permission := wanted[id]
		if len(changes) > 0 && !d.NeedsOnlyYes(permission.WithoutHold()) { // A hold stops the whole deploy, and says so itself.
			permission.Also(words.DelaysRoutes.With(words.Some(changes, pass.MaxNamed)))
		}
		if d.RestoresTemplate() && (len(changes) == 0 || permission.FollowsRoutes()) {
			permission.Also(words.RouteNeedsPermission.With(id))
		}
	}
}
