package awssim

import "net/http"

// RequireTag denies every later create of a bucket or a change set that lacks a tag, as an organization's policy with a
// condition on aws:RequestTag does.
func (s *Server) RequireTag(key string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requiredTag = key
}

// checkRequiredTag enforces the policy of RequireTag on the tags of a request.
func (s *Server) checkRequiredTag(action string, tags map[string]any) *failure {
	if s.requiredTag == "" || tags[s.requiredTag] != nil {
		return nil
	}
	return fail("AccessDenied", http.StatusForbidden,
		"User is not authorized to perform: %s with an explicit deny in a service control policy", action)
}
