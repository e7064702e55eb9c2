package deploy

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
	"reclaim/engine/redact"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// The journal is a run's way to write to the store. Each transaction changes some records, and adds a "step" for each
// to the stack's history. For example, a replacement retires the old role's record and adds the new one's in a single
// commit, so that no kill can separate the two. A dropped record may leave a tombstone, from which its object can still
// be found. The fence identifies the run's lock, and the store refuses a write once another run has taken that lock.

// journal writes the run's records. Every write checks the lock, and a failed write halts the run.
type journal struct {
	st    record.Store
	fence record.Fence
	clock Clock
	halt  *halt
	mask  *redact.Mask
	wrote atomic.Bool // a record was committed, as it is before every changing call

	records *state.Stack // as committed

	mu      sync.Mutex
	retired map[string]int // ID → generation that this run retired
}

func newJournal(env Env, fence record.Fence, records *state.Stack, h *halt) *journal {
	return &journal{st: env.Store, fence: fence, records: records, clock: env.Clock, mask: env.Mask, halt: h,
		retired: map[string]int{}}
}

// retiredHere returns the generation that this run retired, or nil. Older ones are plan items and need their own approval.
func (j *journal) retiredHere(id string) *record.Record {
	j.mu.Lock()
	gen := j.retired[id]
	j.mu.Unlock()
	old := j.records.Generation(record.Ref{ID: id, Gen: gen})
	if old == nil || old.Status == record.Created { // The run has given up the replacement, and uses this generation again.
		return nil
	}
	return old
}

// change is one record of a transaction: written, or dropped with or without a tombstone.
type change struct {
	rec  *record.Record
	step string
	why  string // step detail
	drop bool
	tomb *record.Tombstone
	// revives is the tombstone that the written record replaces.
	revives *record.Tombstone
}

// outdates reports whether a tombstone still lists the dropped record's object as retained, as happens after a
// take-over, or lists a version that AWS has deleted with that object.
func (c change) outdates(tombstone record.Tombstone) bool {
	isItsVersion := tombstone.Why == record.WhyRetained && state.IsVersionOf(tombstone.Type, tombstone.Key, c.rec)
	return isItsVersion || recovery.TakenOverBy(&tombstone, c.rec)
}

// outdatedTombstones returns the tombstones that still list a deleted object as retained. It searches only if the change
// finishes a delete, because searching for each retained resource too would take quadratic time.
func (j *journal) outdatedTombstones(c change) []record.Tombstone {
	deleted := c.rec.Status == record.Deleting && (c.tomb == nil || c.tomb.Deleted())
	if !deleted {
		return nil
	}
	return lists.Filter(j.records.Tombstones(), c.outdates)
}

// dropOutdatedTombstones drops the tombstones that still list a deleted object as retained, so that the object is not listed
// as an orphan again. Most drops have no such tombstone, and read nothing.
func (j *journal) dropOutdatedTombstones(tx record.Tx, c change, step record.Step) error {
	if len(j.outdatedTombstones(c)) == 0 {
		return nil
	}
	tombstones, err := tx.Tombstones(c.rec.Stack)
	for _, tombstone := range lists.Filter(tombstones, c.outdates) {
		step.ID = tombstone.ID
		step.Gen = tombstone.Gen
		step.Name = record.StepConfirmed(tombstone.ID) // A history must not take this for the drop of a second record.
		err = cmp.Or(err, tx.DropTombstone(tombstone, step))
	}
	return err
}

// put commits one record and its step.
func (j *journal) put(ctx context.Context, r *record.Record, step, why string) error {
	return j.commit(ctx, change{rec: r, step: step, why: why})
}

// drop drops a record and commits the other changes in one transaction.
func (j *journal) drop(ctx context.Context, r *record.Record, tomb *record.Tombstone, why string, with ...change) error {
	return j.commit(ctx, append(with, change{rec: r, step: record.StepDropped(r.ID), why: why, drop: true, tomb: tomb})...)
}

// putOrHalt is put for a caller that cannot return an error. A failure halts the run, which then reports it.
func (j *journal) putOrHalt(ctx context.Context, r *record.Record, step, why string) {
	j.commitOrHalt(ctx, change{rec: r, step: step, why: why})
}

// commitOrHalt is commit for a caller that cannot return an error. A failure halts the run, which then reports it.
func (j *journal) commitOrHalt(ctx context.Context, changes ...change) {
	if err := j.write(ctx, changes); err != nil {
		j.halt.onWrite(err)
	}
}

// commit writes all changes in one transaction. On success the records carry their new revisions. A failure halts the run.
func (j *journal) commit(ctx context.Context, changes ...change) error {
	if err := j.write(ctx, changes); err != nil {
		j.halt.onWrite(err)
		return fmt.Errorf("write %s: %w", changes[0].step, err)
	}
	return nil
}

func (j *journal) write(ctx context.Context, changes []change) error {
	written := lists.Map(changes, func(c change) *record.Record { return c.rec.Clone() })
	err := j.st.Write(ctx, j.fence, func(tx record.Tx) error {
		for i, c := range changes {
			written[i].Rev = c.rec.Rev // A store may try the transaction more than once.
			now := j.clock.Now().UTC()
			step := record.Step{At: now, RunID: j.fence.RunID, Epoch: j.fence.Epoch, Stack: j.fence.Stack,
				ID: c.rec.ID, Gen: c.rec.Gen, Name: c.step, Detail: c.why}
			if step.Deletes() {
				step.ARNs = state.IdentifiersOf(c.rec).ARNs()
			}
			if c.drop {
				if err := tx.DropRecord(written[i], c.tomb, step); err != nil {
					return err
				}
				if err := j.dropOutdatedTombstones(tx, c, step); err != nil {
					return err
				}
				continue
			}
			if c.revives != nil {
				if err := tx.DropTombstone(*c.revives, step); err != nil {
					return err
				}
			}
			written[i].UpdatedAt = now
			if err := tx.PutRecord(written[i], step); err != nil {
				return err
			}
			if err := dropLostTombstones(tx, c.rec, step); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	j.wrote.Store(true)
	for i, c := range changes {
		c.rec.Rev = written[i].Rev
		c.rec.Seq = written[i].Seq
		c.rec.UpdatedAt = written[i].UpdatedAt
		j.cache(c, written[i])
	}
	return nil
}

// cache applies a committed change to the run's records.
func (j *journal) cache(c change, written *record.Record) {
	if c.drop {
		j.records.Drop(written.Ref())
		for _, tombstone := range j.outdatedTombstones(c) {
			j.records.DropTombstone(tombstone)
		}
		if c.tomb != nil && !c.tomb.Unconfirmed() {
			j.records.AddTombstone(*c.tomb)
		}
		return
	}
	j.records.Put(written)
	j.mask.AddRecord(written)
	if c.revives != nil {
		j.records.DropTombstone(*c.revives)
	}
	if written.Status == record.Retired && !written.RolledBack { // The removal of a version that is rolled back is an item of its own.
		j.mu.Lock()
		defer j.mu.Unlock()
		j.retired[written.ID] = written.Gen
	}
}

// checkLock checks that this run still has the lock.
func (j *journal) checkLock(ctx context.Context) error {
	err := j.st.Read(record.Latest(ctx), func(v record.View) error {
		lock, locked, err := v.Lock(j.fence.Stack)
		if err != nil {
			return err
		}
		ours := locked && lock.RunID == j.fence.RunID && lock.Epoch == j.fence.Epoch
		if !ours {
			return record.ErrStale
		}
		return nil
	})
	if err != nil {
		j.halt.onWrite(err)
	}
	return err
}

// addTombstone writes a tombstone unless its object already has one. The tombstone gets its own generation, so that
// --gen can select it.
func (j *journal) addTombstone(ctx context.Context, tomb record.Tombstone, step record.Step) error {
	if slices.ContainsFunc(j.records.Tombstones(), func(t record.Tombstone) bool { return t.ID == tomb.ID && t.Key.Equal(tomb.Key) }) {
		return nil
	}
	tomb.Gen = j.records.LastGen(tomb.ID) + 1
	if err := j.st.Write(ctx, j.fence, func(tx record.Tx) error { return tx.PutTombstone(tomb, step) }); err != nil {
		return err
	}
	j.records.AddTombstone(tomb)
	return nil
}

// createdAny reports whether this run created something that is still recorded.
func (j *journal) createdAny() bool {
	return j.records.Any(func(r *record.Record) bool {
		in := r.Made()
		return in != nil && in.Maker() == j.fence.RunID
	})
}
