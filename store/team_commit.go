package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
	"reclaim/engine/support/crash"
	"reclaim/store/bucket"
	"reclaim/store/teamlog"
)

// errRerun means that a trial ran on an outdated copy.
var errRerun = errors.New("the copy was outdated")

// commit answers every job. The jobs of one stack share an entry.
func (t *team) commit(group []*job) {
	byStack := map[record.StackID][]*job{}
	for _, j := range group {
		byStack[j.stack] = append(byStack[j.stack], j)
	}
	var wg sync.WaitGroup
	for id, jobs := range byStack {
		c := &teamCommit{team: t, stack: id, jobs: jobs, refused: map[string]error{}, confirmed: map[record.StackID]bool{id: true}}
		wg.Go(func() { c.run(context.Background()) })
	}
	wg.Wait()
}

// teamCommit tries jobs on the copy, appends what they wrote to the log, and only then writes it to the copy (S54).
// The file is not locked while it waits for the bucket.
type teamCommit struct {
	*team
	stack     record.StackID
	jobs      []*job
	refused   map[string]error
	confirmed map[record.StackID]bool // stacks that were refreshed because they caused a refusal

	trial *batch
	at    teamlog.Position // that the trial ran at
}

func (c *teamCommit) run(ctx context.Context) {
	err := c.prepare(ctx)
	if err == nil {
		err = errRerun // for the first attempt
	}
	for errors.Is(err, errRerun) {
		c.trial = &batch{}
		err = c.attempt(ctx)
		if err != nil {
			c.trial.undo()
		}
	}
	if err != nil {
		if slices.ContainsFunc(c.jobs, func(j *job) bool { return j.fence != nil }) { // that run ends now (S36)
			c.stopHeartbeat(c.stack)
		}
		err = fmt.Errorf("%w: %s: %w", record.ErrWrite, c.URL, err)
	}
	answer(c.jobs, err)
}

// prepare checks in one round trip that the store may be written, and that the log is whole where the copy stands (S56).
// The process may have been open for days. A run skips this: it checked when it locked the stack.
func (c *teamCommit) prepare(ctx context.Context) error {
	if c.Offline {
		return errOffline
	}
	if slices.Contains(c.ownLocks(), c.stack) {
		return nil
	}
	at, err := c.position(c.stack)
	if err != nil {
		return err
	}
	return concurrently(
		func() error {
			if err := c.checkManifest(ctx); err != nil {
				return err
			}
			return c.checkMayWrite()
		},
		func() error { _, err := c.log.Verify(ctx, c.stack, at); return c.explain(err) },
		func() error { _, err := c.downloadBatch(ctx, c.stack, new(at), gapBatch); return c.explain(err) })
}

func (c *teamCommit) attempt(ctx context.Context) error {
	if err := c.try(); err != nil {
		return err
	}
	if err := c.confirmRefusals(ctx); err != nil {
		return err
	}
	if len(c.trial.capture.changes) == 0 { // no entry will prove that the copy was current, so ask
		return c.checkCurrent(ctx)
	}
	passCrashPoint(c.jobs, crash.BeforeCommit)
	if err := c.claimAll(ctx); err != nil {
		return err
	}
	return c.append(ctx)
}

// try runs the jobs and leaves each result in the job. It starts over without a job that failed after it had written.
func (c *teamCommit) try() (err error) {
	clean := false
	for first := true; !clean && err == nil; first = false {
		c.trial.undo()
		err = c.store.live.update(func(tx *tx) error {
			c.trial = tx.batch
			c.trial.capture = &capture{prefix: stackKey(c.stack), claims: map[string]string{}, refused: c.refused}
			p, err := tx.position(c.stack)
			if first || p.Position != c.at { // a failure counts only at the position where it happened
				for _, j := range c.jobs {
					j.err = nil
					j.panicked = nil
				}
			}
			c.at = p.Position
			clean = c.store.commits.apply(c.trial, c.jobs)
			return err
		})
	}
	return err
}

// checkCurrent returns errRerun if the log has moved on since the trial.
func (c *teamCommit) checkCurrent(ctx context.Context) error {
	if err := c.refresh(ctx, c.stack); err != nil {
		return err
	}
	now, err := c.position(c.stack)
	if err == nil && now != c.at {
		return errRerun
	}
	return err
}

// catchUp is checkCurrent where the bucket has already shown that the log is further.
func (c *teamCommit) catchUp(ctx context.Context) error {
	if err := c.checkCurrent(ctx); err != nil {
		return err
	}
	return c.explain(teamlog.Missing(c.stack, c.at.Number+1))
}

func (c *teamCommit) append(ctx context.Context) error {
	var run string
	for _, j := range c.jobs {
		if j.ok() && j.run != "" {
			run = j.run
		}
	}
	e, err := c.log.Append(ctx, c.stack, c.at, run, c.trial.capture.changes)
	if errors.Is(err, bucket.ErrTaken) {
		return c.catchUp(ctx)
	}
	if err != nil {
		return err
	}
	passCrashPoint(c.jobs, crash.AfterCommit)
	err = c.apply(c.stack, e)
	if err != nil {
		c.store.opts.Log("saved to %s, but not to this machine's copy: %v", c.URL, err)
	}
	c.with(c.stack, func(s *teamStack) {
		s.pastSnapshot = true
		s.snapshotDue = s.snapshotDue || e.At.Number%snapshotEvery == 0
		if err != nil {
			s.missing = e.At.Number
		}
		if run != "" {
			s.lastWrite = e.Written
		}
	})
	return nil
}

// capture collects what a trial run of some jobs writes.
type capture struct {
	prefix  string // of the stack's keys
	changes []teamlog.Change
	claims  map[string]string // new claim → key of its record
	refused map[string]error  // claims that the bucket has shown to be another stack's
}

func (c *capture) add(change teamlog.Change) error {
	if !slices.Contains(rowBuckets, change.Table) {
		return nil
	}
	key, ok := strings.CutPrefix(change.Key, c.prefix)
	if !ok {
		return fmt.Errorf("write %q: a transaction on a team store can change only one stack", change.Key)
	}
	change.Key = key
	change.Value = bytes.Clone(change.Value)
	c.changes = append(c.changes, change)
	return nil
}

// next numbers rows per stack, because the stacks of a team share no counter.
func (c *capture) next(b *bolt.Bucket) (uint64, error) {
	cursor := b.Cursor()
	key, _ := cursor.Seek([]byte(c.prefix + "\xff"))
	if key == nil {
		key, _ = cursor.Last()
	} else {
		key, _ = cursor.Prev()
	}
	rest, found := strings.CutPrefix(string(key), c.prefix)
	if !found {
		return 1, nil
	}
	digits, _, _ := strings.Cut(rest, "/")
	last, err := strconv.ParseUint(digits, 16, 64)
	return last + 1, err
}
