package awssim

import (
	"bytes"
	"slices"
)

// Unpublished has an entry for each alias and stage that serves a publication, by its ID. The value is the JSON of what a
// new publication would copy, or "" if an existing publication has exactly that.
func (s *Server) Unpublished() map[string]string {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.cfg.Now()
	s.settle(now)
	unpublished := map[string]string{}
	for _, entry := range s.state.Resources {
		served := s.state.ServedBy(entry)
		if served != nil && entry.exists(now) {
			unpublished[entry.ID] = s.unpublishedBy(&call{account: entry.Account, region: entry.Region, now: now}, served)
		}
	}
	for _, api := range s.state.Apis {
		for _, stage := range api.Stages {
			if stage.DeploymentID != "" {
				unpublished[api.ID+"/"+stage.Name] = unpublishedRoutes(&call{now: now}, api)
			}
		}
	}
	return unpublished
}

func (s *Server) unpublishedBy(c *call, served *Resource) string {
	fresh := clone(served)
	switch served.Type {
	case versionType:
		s.freezeFunction(c, fresh)
	case machineVersionType:
		s.freezeMachine(c, fresh)
	case restDeploymentType:
		s.freezeAPI(c, fresh)
	}
	current := mustJSON(fresh.Frozen)
	hasCurrent := func(r *Resource) bool { return bytes.Equal(mustJSON(r.Frozen), current) }
	if slices.ContainsFunc(s.resources(c, served.Type), hasCurrent) {
		return ""
	}
	return string(current)
}

func unpublishedRoutes(c *call, api *Api) string {
	current := mustJSON(c.deployment(api).Routes)
	hasCurrent := func(d *Deployment) bool { return bytes.Equal(mustJSON(d.Routes), current) }
	if slices.ContainsFunc(api.Deployments, hasCurrent) {
		return ""
	}
	return string(current)
}
