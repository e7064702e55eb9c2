package decide

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
)

// A stage serves the routes that its API had when its deployment was created, unless the stage deploys automatically.
// That matters in a rollback. For example, a release deletes the method GET /old, creates a new deployment, and fails.
// The earlier deployment still serves GET /old, so the stage can switch back whether or not that method is created
// again (isServedRoute).

// DeploysAutomatically reports whether the API of a template's deployment has a stage that gets every change at once,
// without a deployment in the template.
func (sh *Shared) DeploysAutomatically(deploymentID string) bool {
	deployment := sh.graph.Resource(deploymentID)
	return slices.ContainsFunc(sh.graph.Resources, func(stage *template.Resource) bool {
		return sh.isAutomatic(stage, deployment) && sh.sharesAPI(deployment, stage)
	})
}

// isAutomatic reports whether r is a stage for a deployment's kind of API, and gets every change at once.
func (sh *Shared) isAutomatic(r, deployment *template.Resource) bool {
	automatic := deployment.Schema.Copies.Automatic
	return r.Type == automatic.Type && r.Sketch(sh.deployedAttribute)[automatic.Param].IsTrue()
}

// sharesAPI reports whether a resource of the template belongs to the existing API of a deployment.
func (sh *Shared) sharesAPI(deployment, r *template.Resource) bool {
	param := deployment.Schema.RevisionOf
	api := deployment.Sketch(sh.deployedAttribute)[param]
	return !api.HasUnknown() && value.Equal(api, r.Sketch(sh.deployedAttribute)[param])
}

// isServedRoute reports whether the subject is a route of a rollback's template, and its API still has the deployment
// from before the undone runs. That deployment serves the route anyway, so creating the route gives callers nothing new.
// Call it only in a rollback.
func (s *Subject) isServedRoute() bool {
	sh := s.shared
	if !sh.inTemplate(s.ID) {
		return false
	}
	route := sh.graph.Resource(s.ID)
	return slices.ContainsFunc(sh.graph.Resources, func(deployment *template.Resource) bool {
		if deployment.Schema.Copies.Route != route.Type {
			return false
		}
		earlier := sh.atStart.Peek(deployment.ID)
		exists := earlier != nil && !earlier.Uncertain() && !earlier.DeleteBegun() && !sh.MadeByUndone(earlier)
		return exists && sh.sharesAPI(deployment, route) && !sh.DeploysAutomatically(deployment.ID)
	})
}
