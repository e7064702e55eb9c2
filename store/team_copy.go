package store

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store/teamlog"
)

// snapshotEvery is the number of entries after which their writer saves a snapshot. A CI runner starts with no copy.
const snapshotEvery = 32

// position is where the copy stands in a stack's log.
type position struct {
	teamlog.Position
	LastWrite time.Time `json:"lastWrite,omitzero"` // by a run with the lock
}

func (v *view) position(id record.StackID) (p position, err error) {
	_, err = v.read(bucketMeta, metaPosition+stackKey(id), &p)
	return p, err
}

func (t *team) position(id record.StackID) (teamlog.Position, error) {
	var p position
	err := t.store.live.read(func(v *view) (err error) { p, err = v.position(id); return err })
	return p.Position, err
}

func (t *team) loadPositions(v *view) error {
	return v.scan(bucketMeta, metaPosition, "", func(key string, _ []byte) error {
		id, _, err := splitKey(strings.TrimPrefix(key, metaPosition))
		if err != nil {
			return v.undecodable(bucketMeta, key, err)
		}
		p, err := v.position(id)
		t.with(id, func(s *teamStack) { s.lastWrite = p.LastWrite })
		return err
	})
}

func (t *team) apply(id record.StackID, entries ...teamlog.Entry) error {
	return t.store.live.update(func(tx *tx) error { return tx.replay(id, entries) })
}

// replay writes entries to the copy. It skips those that another goroutine or process has applied already.
func (t *tx) replay(id record.StackID, entries []teamlog.Entry) error {
	p, err := t.position(id)
	if err != nil {
		return err
	}
	for _, e := range entries {
		switch {
		case e.At.Number <= p.Number:
			continue
		case e.Snapshot:
			e.Changes, err = t.replacing(id, e.Changes)
			if err != nil {
				return err
			}
		case e.Follows != p.Position:
			return fmt.Errorf("%w: entry %d of %s does not follow the copy's entry %d", teamlog.ErrDiverged, e.At.Number, id, p.Number)
		}
		for _, c := range e.Changes {
			if err := errors.Join(t.reindex(id, c), t.setRow(id, c)); err != nil {
				return fmt.Errorf("entry %d of %s: %w", e.At.Number, id, err)
			}
		}
		p.Position = e.At
		if e.Run != "" || e.Snapshot {
			p.LastWrite = e.Written
		}
	}
	return t.put(bucketMeta, metaPosition+stackKey(id), p)
}

// isDormant reports whether the copy shows a stack without records or a lock, such as a destroyed preview. The answer
// only saves requests, so an unreadable stack is treated as active.
func (t *team) isDormant(id record.StackID) bool {
	var active bool
	err := t.store.live.read(func(v *view) error {
		lock, _, lockErr := v.Lock(id)
		active = lock.RunID != ""
		scanErr := v.scan(bucketRecords, stackKey(id), "", func(string, []byte) error {
			active = true
			return errStop
		})
		return errors.Join(lockErr, scanErr)
	})
	return err == nil && !active
}

// dueSnapshots returns the stacks whose snapshots this process should save. They include dormant stacks, because
// those may never reach snapshotEvery entries, and every new runner would read their whole logs.
func (t *team) dueSnapshots() []record.StackID {
	due := t.where(func(s *teamStack) bool { return s.snapshotDue })
	if t.store.opts.ReadOnly || t.store.opts.transfer || t.awaitsUpgrade.Load() {
		return due
	}
	for _, id := range t.where(func(s *teamStack) bool { return s.pastSnapshot && !s.snapshotDue }) {
		if t.isDormant(id) {
			due = append(due, id)
		}
	}
	return due
}

// saveSnapshots saves the snapshots that are due. A failure only makes other machines read more entries.
func (t *team) saveSnapshots() {
	due := t.dueSnapshots()
	if len(due) == 0 {
		return
	}
	_ = t.await(t.ctx, func(ctx context.Context) error {
		return forStacks(due, func(id record.StackID) error { return t.saveSnapshot(ctx, id) })
	})
}

func (t *team) saveSnapshot(ctx context.Context, id record.StackID) error {
	var at position
	var rows []teamlog.Change
	err := t.store.live.read(func(v *view) (err error) {
		at, err = v.position(id)
		if err == nil {
			rows, err = v.rows(id)
		}
		return err
	})
	if err != nil {
		return err
	}
	// The bucket may have been rolled back since the last refresh. A snapshot beyond its log would stop every new runner.
	_, err = t.log.Verify(ctx, id, at.Position)
	if err != nil {
		return err
	}
	return t.log.PutSnapshot(ctx, id, at.Position, rows)
}
