package awssim

import "net/http"

// RequireEncryption denies every later upload that has no encryption header, as an organization's policy may.
func (s *Server) RequireEncryption() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requiresEncryption = true
}

// checkEncryption enforces the policy of RequireEncryption on an upload.
func (s *Server) checkEncryption(c *call) *failure {
	asksForEncryption := c.str("X-Amz-Server-Side-Encryption") != ""
	onlyInQuery := c.str("X-Amz-Signedheaders") == "host"
	satisfied := asksForEncryption && !onlyInQuery
	if !s.requiresEncryption || satisfied {
		return nil
	}
	return fail("AccessDenied", http.StatusForbidden,
		"User is not authorized to perform: s3:PutObject with an explicit deny in a service control policy")
}
