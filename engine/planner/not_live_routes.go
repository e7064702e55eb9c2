package planner

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// routesKeptBy returns the items that delete a route which a deployment keeps serving. That happens if the plan has no
// new deployment, or cannot delete the route before it; see orderDeployments.
func (m *maker) routesKeptBy(deployment *plan.Item, p *plan.Plan) []*plan.Item {
	if !m.isDeployment(deployment) || m.decisions.DeploysAutomatically(deployment.ID) {
		return nil
	}
	return lists.Where(p.Items, func(it *plan.Item) bool {
		if !m.deletesRouteOf(deployment, it) {
			return false
		}
		route := m.recordDeletedBy(it)
		goesFirst := p.Any(func(other *plan.Item) bool { return slices.Contains(other.DeletesFirst, route.Ref()) })
		if createsObject(deployment) {
			return !goesFirst
		}
		return m.hasCopied(deployment, route)
	})
}

// hasCopied reports whether an existing deployment was created while its API had a route.
func (m *maker) hasCopied(deployment *plan.Item, route *record.Record) bool {
	recorded := m.state.Peek(deployment.ID)
	switch {
	case route.FirstSend() == nil: // An imported route is older than every deployment that Reclaim created.
		return true
	case deployment.ReclaimsRetained, recorded == nil, recorded.FirstSend() == nil:
		return false
	}
	return !recorded.FirstSend().SentAt.Before(route.FirstSend().SentAt)
}

// isWantedDeployment reports whether an item keeps or creates an API deployment, and is not blocked.
func (m *maker) isWantedDeployment(it *plan.Item) bool {
	return !it.Removal && it.Action != action.Blocked && m.isDeployment(it)
}
