package planner

import (
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// noteServedRoutes warns of each route that the plan deletes although a deployment of its API keeps a copy.
//
// Deletes come last (S60), so even a deployment that the same run creates still has the route. CloudFormation has the
// same problem.
func (m *maker) noteServedRoutes(p *plan.Plan) {
	deployments := lists.Filter(m.graph.Resources, func(r *template.Resource) bool { return r.Schema.Copies.Route != "" })
	if len(deployments) == 0 {
		return
	}
	for i := range p.Items {
		it := &p.Items[i]
		route := m.deletedLast(it)
		if route == nil {
			continue
		}
		for _, deployment := range deployments {
			if m.copiesRoute(deployment, route) {
				warning := words.RouteStaysServed.With(it.ID, deployment.ID)
				it.Also(warning)
				p.Note(warning)
				break
			}
		}
	}
}

// deletedLast returns the record whose object an item deletes in the run's clean-up, or nil.
func (m *maker) deletedLast(it *plan.Item) *record.Record {
	switch {
	case it.Order == plan.DeleteFirst:
		return nil
	case it.Action == action.Replace:
		return m.state.Peek(it.ID)
	case it.Removal && (it.Action == action.Delete || it.Action == action.Wait):
		return m.state.Generation(it.Ref())
	}
	return nil
}

// copiesRoute reports whether an API deployment will contain a recorded route after the run.
func (m *maker) copiesRoute(deployment *template.Resource, route *record.Record) bool {
	schema := deployment.Schema
	if route.Type != schema.Copies.Route || route.Refused() {
		return false
	}
	api := deployment.Sketch(m.known.Attribute)[schema.RevisionOf]
	if !value.Equal(api, state.SentParams(route)[schema.RevisionOf]) {
		return false
	}
	it := m.items[deployment.ID]
	recorded := m.state.Peek(deployment.ID)
	switch {
	case createsObject(it), route.FirstSend() == nil: // An imported route is older than every deployment that Reclaim created.
		return true
	case it.ReclaimsRetained, recorded == nil, recorded.FirstSend() == nil:
		return false
	}
	return !recorded.FirstSend().SentAt.Before(route.FirstSend().SentAt)
}
