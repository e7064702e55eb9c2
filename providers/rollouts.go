package providers

import (
	"reclaim/engine/model/resource"
	"reclaim/providers/aws/refresh"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/shift"
	"reclaim/providers/aws/updatepolicy"
)

// rolloutProviders has the Cloud Control types whose writes may be followed by work. Each function gets the type's provider, for its reads.
var rolloutProviders = map[string]func(*session.Session, resource.Provider) resource.RolloutProvider{
	updatepolicy.Group: refresh.Open,
	shift.Type:         shift.Open,
}

// cloudControlProvider is all that the provider of a Cloud Control type can do.
type cloudControlProvider interface {
	resource.Provider
	resource.Finder
	resource.Requester
	resource.RequestTracker
	resource.Bodied
	resource.SideEffecter
	resource.Tagger
}

type following struct {
	cloudControlProvider
	resource.RolloutProvider
}

// withRolloutProvider makes the provider of a Cloud Control type a resource.RolloutProvider, if the type has one.
func withRolloutProvider(s *session.Session, p resource.Provider) resource.Provider {
	open := rolloutProviders[p.Schema().Type]
	if open == nil {
		return p
	}
	return following{p.(cloudControlProvider), open(s, p)}
}
