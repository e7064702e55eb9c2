package session

import (
	"context"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"

	"reclaim/engine/support/optional"
)

// earlyPatience is how long RenewBefore waits. The renewal then continues, because cancelling a request that AWS has
// received would lose the new refresh token.
const earlyPatience = 15 * time.Second

// RenewBefore asks for new credentials if the current ones expire within d. If that fails, as it does after a sign-in
// has ended, the current credentials stay in use. RenewBefore never prompts, or every custom resource would ask for a code.
func (s *Session) RenewBefore(ctx context.Context, d time.Duration) {
	r := s.creds.cache.renewEarly(d)
	if r == nil {
		return
	}
	select {
	case <-r.done:
	case <-time.After(time.Until(r.began.Add(earlyPatience))):
	case <-ctx.Done():
	}
}

// AwaitRenewal is like RenewBefore, but never settles for credentials in their last minute. It waits for their renewal,
// which may prompt. If the source renews only expired credentials, AwaitRenewal waits until they have expired.
func (s *Session) AwaitRenewal(ctx context.Context, d time.Duration) error {
	s.RenewBefore(ctx, d)
	current, err := s.creds.get(ctx, renewalLead)
	if err == nil && expiresWithin(current, renewalLead) {
		select {
		case <-time.After(time.Until(current.Expires) + time.Second): // The source's clock may be slightly behind.
		case <-ctx.Done():
			return ctx.Err()
		}
		_, err = s.creds.Retrieve(ctx)
	}
	if err != nil {
		return s.creds.explain(err)
	}
	return nil
}

// promptReserve is how much time the keys must have left for a change to begin while a prompt is open. The change needs
// that time for its commit and its requests.
const promptReserve = 40 * time.Second

// AwaitSignIn waits for a renewal that would otherwise use up the deadline of the next call. If the renewal fails, that
// call reports the failure.
func (s *Session) AwaitSignIn(ctx context.Context) {
	reserve := callReserve
	if s.creds.cache.isPromptDue() {
		reserve = promptReserve
	}
	optional.Value(s.creds.get(ctx, reserve))
}

// expiresWithin compares wall-clock times, because the monotonic clock stops while a laptop sleeps.
func expiresWithin(c aws.Credentials, d time.Duration) bool {
	return c.CanExpire && time.Until(c.Expires.Round(0)) < d
}
