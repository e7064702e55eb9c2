package store

import (
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"reclaim/engine/model/record"
	"reclaim/store/bucket"
	"reclaim/store/teamlog"
)

const (
	parallelClaims = 64
	// claimGrace bounds a random wait for a pending claim, so that two live writers do not keep cancelling each other.
	claimGrace = 300 * time.Millisecond
)

// confirmRefusals refreshes each stack whose claim refused a job: it may have given the resource up since.
func (c *teamCommit) confirmRefusals(ctx context.Context) (result error) {
	for _, j := range c.jobs {
		if claimed, ok := errors.AsType[*record.ClaimedError](j.err); ok && !c.confirmed[claimed.By] {
			if err := c.refresh(ctx, claimed.By); err != nil {
				return err
			}
			c.confirmed[claimed.By], result = true, errRerun
		}
	}
	return result
}

// claimAll stores the trial's new claims before its entry. Claims cross stacks, so one log's order cannot protect them (S55).
func (c *teamCommit) claimAll(ctx context.Context) error {
	var mu sync.Mutex
	var g errgroup.Group
	g.SetLimit(parallelClaims)
	for resource, key := range c.trial.capture.claims {
		g.Go(func() error {
			_, id, gen, _ := splitRecordKey(key) // recordKey has just built it
			claim := teamlog.Claim{Resource: resource, Stack: c.stack, ID: id, Gen: gen, Entry: c.at.Number + 1}
			err := c.log.Claim(ctx, claim, func(earlier teamlog.Claim) error { return c.mayReplace(ctx, earlier) })
			if _, refused := errors.AsType[*record.ClaimedError](err); !refused {
				return err
			}
			mu.Lock()
			defer mu.Unlock()
			c.refused[resource] = err
			return errRerun
		})
	}
	return g.Wait()
}

// mayReplace returns nil if an earlier claim has no record in another stack and can never get one.
func (c *teamCommit) mayReplace(ctx context.Context, earlier teamlog.Claim) error {
	if earlier.Stack == c.stack {
		if earlier.Entry > c.at.Number+1 { // another run has our stack now
			return c.catchUp(ctx)
		}
		return nil
	}
	err := c.decide(ctx, earlier)
	if errors.Is(err, bucket.ErrDenied) { // a role that is limited to its own stacks cannot cancel the claim
		return &record.ClaimedError{Claim: earlier.Resource, By: earlier.Stack, ID: earlier.ID, Gen: earlier.Gen}
	}
	if err != nil {
		return err
	}
	return c.store.live.read(func(v *view) error {
		keys, err := v.claimants(earlier.Resource)
		for _, key := range keys {
			if strings.HasPrefix(key, stackKey(earlier.Stack)) {
				return v.claimedBy(earlier.Resource, key)
			}
		}
		return err
	})
}

// decide brings the copy up to the entry that a claim announces. If that entry does not come, an empty one takes its number.
// A writer that is still alive then loses its append and must claim again.
func (t *team) decide(ctx context.Context, claim teamlog.Claim) error {
	for try := 0; ; try++ {
		if err := t.refresh(ctx, claim.Stack); err != nil {
			return err
		}
		at, err := t.position(claim.Stack)
		switch {
		case err != nil || at.Number >= claim.Entry:
			return err
		case at.Number+1 < claim.Entry || try > 1:
			return t.explain(teamlog.Missing(claim.Stack, at.Number+1))
		case try == 0:
			err = sleep(ctx, rand.N(claimGrace))
		default:
			_, err = t.log.Append(ctx, claim.Stack, at, "", nil)
		}
		if err != nil && !errors.Is(err, bucket.ErrTaken) {
			return err
		}
	}
}
