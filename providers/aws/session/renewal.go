package session

import (
	"context"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials/logincreds"

	"reclaim/engine/support/optional"
)

// longestRenewalWait is how long AwaitRenewal waits for credentials to expire.
const longestRenewalWait = time.Minute

// RenewBefore asks for new credentials if the current ones expire within d. If that fails, as it does after a sign-in
// has ended, the current credentials stay in use.
func (s *Session) RenewBefore(ctx context.Context, d time.Duration) {
	c := s.creds
	c.renewing <- struct{}{}
	defer func() { <-c.renewing }()
	cache, cached := c.next.(*aws.CredentialsCache)
	old, err := c.Retrieve(ctx)
	if err != nil || !cached || !expiresWithin(old, d) {
		return
	}
	c.spare.Store(&old)
	if old.Source == logincreds.ProviderName && expiresWithin(old, freshLoginLife) {
		optional.Step(c.login.renew(ctx))
	}
	cache.Invalidate()
	if _, err := cache.Retrieve(ctx); err == nil {
		c.spare.Store(nil)
	}
}

// AwaitRenewal is like RenewBefore, but also handles a source that renews only expired credentials. If less than a
// minute remains, AwaitRenewal waits until the credentials have expired, so that the next call gets new ones or fails.
func (s *Session) AwaitRenewal(ctx context.Context, d time.Duration) error {
	s.RenewBefore(ctx, max(d, longestRenewalWait))
	current, err := s.creds.Retrieve(ctx)
	if err != nil {
		return s.creds.explain(ctx, err)
	}
	if !expiresWithin(current, longestRenewalWait) {
		return nil
	}
	select {
	case <-time.After(time.Until(current.Expires) + time.Second): // The source's clock may be slightly behind.
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func expiresWithin(c aws.Credentials, d time.Duration) bool {
	return c.CanExpire && time.Until(c.Expires) < d
}
