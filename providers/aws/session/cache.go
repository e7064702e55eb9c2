package session

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"

	"reclaim/engine/support/signin"
)

const (
	// renewalLead is how long before their expiry keys are renewed, so that no call arrives with expired keys.
	renewalLead = time.Minute
	// renewalPatience is how long a renewal may delay calls, if the old keys have more than callReserve left.
	renewalPatience = 3 * time.Second
	callReserve     = 10 * time.Second
	// renewalPause follows each renewal. Otherwise every call would ask a source that fails or returns the same keys.
	renewalPause = 15 * time.Second
)

// A keySource fetches keys, and limits the time that this takes.
type keySource func(context.Context, keyRequest) (aws.Credentials, error)

type keyRequest struct {
	life      time.Duration // how long the keys should last
	isRenewal bool          // the source has returned keys before
	isEarly   bool          // the current keys are not due yet, so the source must not prompt
	onPrompt  func()        // the source calls this before it prompts
}

// A KeyCache renews the keys of one source in their last minute, one renewal at a time. Unlike the SDK's cache, a
// KeyCache keeps using the old keys while a renewal is slow or after it has failed. It is safe for concurrent use.
type KeyCache struct {
	*keyState
	fetch   keySource
	canAsk  bool      // fetch itself can prompt
	parent  *KeyCache // has the keys that assume this cache's role; nil if the source is no role
	signIns *signin.Coordinator
}

// keyState is the part of a KeyCache that connections share if their profile can prompt.
type keyState struct {
	hasPrompted atomic.Bool

	mu          sync.Mutex // a role's mutex is locked before its parent's
	keys        aws.Credentials
	isRejected  bool     // AWS has rejected the keys
	running     *renewal // nil between renewals
	last        *renewal // the renewal that began the pause
	pausedUntil time.Time
}

type renewal struct {
	keyRequest
	began time.Time
	round uint64 // of the coordinator, when the renewal began

	done chan struct{} // closed once err is set
	err  error
}

// Retrieve implements aws.CredentialsProvider.
func (c *KeyCache) Retrieve(ctx context.Context) (aws.Credentials, error) {
	return c.get(ctx, callReserve)
}

// get returns the keys. If they have less than reserve left, get waits for the end of their renewal.
func (c *KeyCache) get(ctx context.Context, reserve time.Duration) (aws.Credentials, error) {
	for {
		old, r, err := c.renewIfDue(ctx)
		if r == nil {
			return old, err
		}
		var impatient <-chan time.Time
		if old.HasKeys() && !expiresWithin(old, reserve) {
			impatient = time.After(time.Until(r.began.Add(renewalPatience)))
		}
		select {
		case <-impatient:
			return old, nil
		case <-ctx.Done():
		case <-r.done:
		}
		if ctx.Err() != nil {
			return aws.Credentials{}, &aws.RequestCanceledError{Err: ctx.Err()}
		}
		if !r.isEarly { // An early renewal may have failed only because it could not prompt.
			return c.resultOf(r)
		}
	}
}

// renewIfDue returns the keys if they are usable, and the renewal to wait for, if any.
func (c *KeyCache) renewIfDue(ctx context.Context) (keys aws.Credentials, _ *renewal, _ error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isUsable() {
		keys = c.keys
	}
	switch {
	case keys.HasKeys() && (!c.isDue() || c.isPaused()):
		return keys, nil, nil
	case c.running != nil:
		return keys, c.running, nil
	case signin.IsInBackground(ctx) && c.renewalPrompts(), !signin.MayAsk(ctx) && c.renewalCanAsk():
		if keys.HasKeys() {
			return keys, nil, nil
		}
		return keys, nil, signin.ErrNeedsPrompt
	case c.hasPrompted.Load() && c.wasJustTried() && c.last.err != nil: // Otherwise each waiting call would prompt.
		return keys, nil, c.last.err
	}
	return keys, c.start(keyRequest{life: renewalLead}), nil
}

func (c *KeyCache) resultOf(r *renewal) (aws.Credentials, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if r.err != nil && !c.isUsable() {
		return aws.Credentials{}, r.err
	}
	return c.keys, nil
}

// renewEarly starts a renewal if the keys expire within life, unless that would prompt. It returns the renewal to wait
// for, or nil.
func (c *KeyCache) renewEarly(life time.Duration) *renewal {
	c.mu.Lock()
	defer c.mu.Unlock()
	lasts := c.isUsable() && !expiresWithin(c.keys, life)
	switch {
	case lasts, c.renewalPrompts():
		return nil
	case c.running != nil:
		return c.running
	}
	return c.start(keyRequest{life: life, isEarly: true})
}

// Reject reports that AWS has rejected these keys as expired or unknown, so that the cache fetches new keys.
func (c *KeyCache) Reject(keys aws.Credentials) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if keys.AccessKeyID == c.keys.AccessKeyID && keys.SessionToken == c.keys.SessionToken {
		c.isRejected = true
	}
}

// sourceName returns the SDK's name for the source of the latest keys, or "" if there have been none.
func (c *KeyCache) sourceName() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.keys.Source
}

// isPromptDue reports whether the keys are due, and their renewal is known to prompt.
func (c *KeyCache) isPromptDue() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.isDue() && c.renewalPrompts()
}

// isAskingDue reports whether the keys are due, and their renewal could prompt.
func (c *KeyCache) isAskingDue() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.isDue() && c.renewalCanAsk()
}

// renew runs a renewal. It takes no call's context, because the renewal serves many calls and may outlast them, and
// because its requests must not be mistaken for a call's own attempts.
func (c *KeyCache) renew(r *renewal) {
	keys, err := c.fetch(context.Background(), r.keyRequest)
	c.mu.Lock()
	defer c.mu.Unlock()
	if err == nil {
		c.keys = keys
		c.isRejected = false
	}
	if err == nil || !r.isEarly {
		c.last = r
		c.pausedUntil = time.Now().Add(renewalPause)
	}
	c.running = nil
	r.err = err
	close(r.done)
}

// The caller of the remaining methods locks c.mu.

func (c *KeyCache) start(request keyRequest) *renewal {
	request.isRenewal = c.keys.HasKeys()
	request.onPrompt = func() { c.hasPrompted.Store(true) }
	c.running = &renewal{
		keyRequest: request,
		began:      time.Now(),
		round:      c.signIns.Round(),
		done:       make(chan struct{}),
	}
	go c.renew(c.running)
	return c.running
}

// isUsable reports whether calls may use the keys. Rejected keys stay in use if the source has only just returned
// them, because asking the source again for each call would not help.
func (c *KeyCache) isUsable() bool {
	if !c.keys.HasKeys() || c.keys.Expired() {
		return false
	}
	return !c.isRejected || (c.wasJustTried() && c.last.err == nil)
}

func (c *KeyCache) isDue() bool    { return !c.isUsable() || expiresWithin(c.keys, renewalLead) }
func (c *KeyCache) isPaused() bool { return time.Now().Before(c.pausedUntil) }

// wasJustTried reports whether a renewal has just ended, and the user has done nothing since that could ask for another.
func (c *KeyCache) wasJustTried() bool {
	return c.isPaused() && c.last.round == c.signIns.Round()
}

func (c *KeyCache) renewalPrompts() bool {
	return c.hasPrompted.Load() || (c.parent != nil && c.parent.isPromptDue())
}

func (c *KeyCache) renewalCanAsk() bool {
	return c.canAsk || (c.parent != nil && c.parent.isAskingDue())
}
