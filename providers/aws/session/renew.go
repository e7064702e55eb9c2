package session

import (
	"context"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
)

// RenewBefore asks for new credentials if those at hand expire within d. If that fails, as after a sign-in has ended, they stay in use.
func (s *Session) RenewBefore(ctx context.Context, d time.Duration) {
	cache, cached := s.creds.next.(*aws.CredentialsCache)
	old, err := s.creds.Retrieve(ctx)
	if err != nil || !cached || !old.CanExpire || time.Until(old.Expires) >= d {
		return
	}
	s.creds.setSpare(old)
	cache.Invalidate()
	if _, err := cache.Retrieve(ctx); err == nil {
		s.creds.setSpare(aws.Credentials{})
	}
}

func (c *credentials) setSpare(spare aws.Credentials) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.spare = spare
}
