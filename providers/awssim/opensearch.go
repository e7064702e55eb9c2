package awssim

import (
	"cmp"
	"net/http"
	"time"

	"reclaim/providers/awssim/models"
)

// OpenSearch domains are created through Cloud Control. These operations change the configuration of such a domain.

const (
	searchDomainType = "AWS::OpenSearchService::Domain"
	// domainChangeTime is how long a domain is processing after a change. AWS takes minutes or hours.
	domainChangeTime = 500 * time.Millisecond
)

var searchDomainRoutes = []restRoute{
	{http.MethodGet, "2021-01-01/opensearch/domain/{DomainName}", "DescribeDomain", http.StatusOK},
	{http.MethodPost, "2021-01-01/opensearch/domain/{DomainName}/config", "UpdateDomainConfig", http.StatusOK},
}

func searchDomainOperations() []operation {
	name := []string{"DomainName"}
	return []operation{
		{"DescribeDomain", name, on((*Server).searchDomain, (*Server).describeSearchDomain)},
		{"UpdateDomainConfig", name, on((*Server).searchDomain, (*Server).updateDomainConfig)},
	}
}

func (s *Server) searchDomain(c *call) (*Resource, *failure) {
	r := s.seen(c, searchDomainType, c.str("DomainName"))
	if r == nil {
		return nil, fail("ResourceNotFoundException", http.StatusConflict, "Domain not found: %s", c.str("DomainName"))
	}
	return r, nil
}

// describeSearchDomain returns a domain's identity and the progress of its last change.
func (s *Server) describeSearchDomain(c *call, r *Resource) (any, *failure) {
	return map[string]any{"DomainStatus": map[string]any{
		"DomainName":            r.ID,
		"DomainId":              r.Model["Id"],
		"ARN":                   r.Model["Arn"],
		"ClusterConfig":         r.Model["ClusterConfig"],
		"Processing":            r.pendingWork(c.now) != "",
		"ChangeProgressDetails": changeProgress(c, r),
	}}, nil
}

// changeProgress describes a domain's last change. It is nil if the domain had none.
func changeProgress(c *call, r *Resource) map[string]any {
	switch {
	case r.Parts["ChangeId"] == nil:
		return nil
	case r.pendingWork(c.now) != "":
		return map[string]any{"ChangeId": r.Parts["ChangeId"], "ConfigChangeStatus": "ApplyingChanges"}
	}
	return map[string]any{"ChangeId": r.Parts["ChangeId"], "ConfigChangeStatus": r.Parts["Outcome"]}
}

// updateDomainConfig changes the members that the request has, and keeps all others.
// The fault NeverReady makes the change fail its validation after it was accepted. NotStabilized does the same, but
// the new values stay.
func (s *Server) updateDomainConfig(c *call, r *Resource) (any, *failure) {
	if r.pendingWork(c.now) != "" {
		return nil, validation("A change/update is in progress. Please wait for it to complete before requesting another change.")
	}
	t := typeOf(searchDomainType)
	sent := merged(c.params, map[string]any{"EngineVersion": r.Model["EngineVersion"]})
	if reason := models.RefusedUpdate(t, r.Model, sent); reason != "" {
		return nil, validation("%s", reason)
	}
	if c.has("AccessPolicies") {
		policy, err := models.Decode(c.str("AccessPolicies"))
		if err != nil {
			return nil, validation("AccessPolicies is not a JSON string: %v", err)
		}
		sent["AccessPolicies"] = policy
	}
	fate := cmp.Or(c.fate, &Fault{})
	s.startWork(c, r, "Modifying", domainChangeTime+fate.Delay)
	r.Parts["ChangeId"] = requestID()
	r.Parts["Outcome"] = "Completed"
	if c.neverReady || fate.Kind == NotStabilized {
		r.Parts["Outcome"] = "ValidationFailed"
	}
	if !c.neverReady {
		setOptions(r.Model, sent)
	}
	return map[string]any{"DomainConfig": map[string]any{"ChangeProgressDetails": changeProgress(c, r)}}, nil
}

// setOptions merges each option of a request into a domain's model. A policy is replaced as a whole.
func setOptions(model, sent map[string]any) {
	for name, option := range sent {
		if members := asObject(option); members != nil && name != "AccessPolicies" {
			option = merged(asObject(model[name]), members)
		}
		if option != nil {
			model[name] = option
		}
	}
}
