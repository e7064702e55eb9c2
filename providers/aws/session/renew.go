package session

import (
	"context"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
)

// RenewBefore makes the next call ask for new credentials if those at hand expire within d.
func (s *Session) RenewBefore(ctx context.Context, d time.Duration) {
	cache, cached := s.creds.next.(*aws.CredentialsCache)
	if at, expires := s.Expires(ctx); cached && expires && time.Until(at) < d {
		cache.Invalidate()
	}
}
