package awssim

import "net/http"

// EncryptionPolicy is an organization's policy on uploads that do not ask for encryption. The zero value allows them.
type EncryptionPolicy int

// It is not confirmed whether a presigned URL's query satisfies such a policy, so both behaviours are available.
const (
	EncryptionInHeader EncryptionPolicy = iota + 1
	EncryptionInHeaderOrQuery
)

// RequireEncryption denies every later upload that does not satisfy the policy.
func (s *Server) RequireEncryption(policy EncryptionPolicy) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.encryption = policy
}

// checkEncryption enforces the policy of RequireEncryption on an upload.
func (s *Server) checkEncryption(c *call) *failure {
	asksForEncryption := c.str("X-Amz-Server-Side-Encryption") != ""
	onlyInQuery := c.str("X-Amz-Signedheaders") == "host"
	satisfied := asksForEncryption && (!onlyInQuery || s.encryption == EncryptionInHeaderOrQuery)
	if s.encryption == 0 || satisfied {
		return nil
	}
	return fail("AccessDenied", http.StatusForbidden,
		"User is not authorized to perform: s3:PutObject with an explicit deny in a service control policy")
}
