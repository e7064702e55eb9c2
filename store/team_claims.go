package store

import (
	"context"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	smithytime "github.com/aws/smithy-go/time"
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
			c.confirmed[claimed.By] = true
			result = errRerun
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
	err := c.settleClaim(ctx, earlier)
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

// settleClaim brings the copy up to the entry that a claim announces. If that entry does not come, an empty one takes its number.
// A writer that is still alive then loses its append and must claim again.
func (t *team) settleClaim(ctx context.Context, claim teamlog.Claim) error {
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
			err = smithytime.SleepWithContext(ctx, rand.N(claimGrace))
		default:
			_, err = t.log.Append(ctx, claim.Stack, at, "", nil)
		}
		if err != nil && !errors.Is(err, bucket.ErrTaken) {
			return err
		}
	}
}

// Logs reach a copy in any order, so a resource's new owner can arrive before its old owner gives it up.
// The index has one of them, and the others wait under this prefix of the meta bucket.
func waitingPrefix(claim string) string { return metaWaiting + claim + "\x00" }

// claimants returns the keys of all records in the copy that have a claim, the indexed one first.
func (v *view) claimants(claim string) (keys []string, err error) {
	first, err := v.claimed(claim)
	if err != nil || first == "" {
		return nil, err
	}
	keys = []string{first}
	err = v.scan(bucketMeta, waitingPrefix(claim), "", func(key string, _ []byte) error {
		keys = append(keys, strings.TrimPrefix(key, waitingPrefix(claim)))
		return nil
	})
	return keys, err
}

// reindex updates the index of claims for a change that is about to be replayed.
func (t *tx) reindex(stack record.StackID, c teamlog.Change) error {
	if c.Table != bucketRecords {
		return nil
	}
	key := stackKey(stack) + c.Key
	old, _, _ := t.headAt(key) // unreadable records are reported where they are used
	var now record.Head
	if !c.Delete {
		_ = json.Unmarshal(c.Value, &now) // an unreadable record has no claim
	}
	if old.Claim == now.Claim {
		return nil
	}
	return errors.Join(t.unindex(old.Claim, key), t.index(now.Claim, key))
}

func (t *tx) index(claim, key string) error {
	switch first, err := t.claimed(claim); {
	case err != nil || claim == "" || first == key:
		return err
	case first == "":
		return t.put(bucketClaims, claim, key)
	}
	return t.put(bucketMeta, waitingPrefix(claim)+key, true)
}

func (t *tx) unindex(claim, key string) error {
	switch keys, err := t.claimants(claim); {
	case err != nil || len(keys) == 0:
		return err
	case keys[0] != key:
		return t.remove(bucketMeta, waitingPrefix(claim)+key)
	case len(keys) == 1:
		return t.remove(bucketClaims, claim)
	default:
		return errors.Join(t.put(bucketClaims, claim, keys[1]), t.remove(bucketMeta, waitingPrefix(claim)+keys[1]))
	}
}
