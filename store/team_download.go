package store

import (
	"cmp"
	"context"

	"reclaim/engine/model/record"
	"reclaim/store/teamlog"
)

// refresh brings one stack up to at least what its log had when refresh was called.
func (t *team) refresh(ctx context.Context, id record.StackID) error {
	var refreshes *coalescer
	t.with(id, func(s *teamStack) { refreshes = &s.refreshes })
	return t.explain(refreshes.do(ctx, func() error {
		at, err := t.position(id)
		if err != nil {
			return err
		}
		err = concurrently(func() error { return t.verify(ctx, id, at) }, func() error { return t.download(ctx, id, at) })
		if err != nil {
			return err
		}
		return t.refreshLock(ctx, id)
	}))
}

// verify checks once per process that the log still has the entry that the copy stands at.
func (t *team) verify(ctx context.Context, id record.StackID, at teamlog.Position) (err error) {
	var verified bool
	t.with(id, func(s *teamStack) { verified = s.verified })
	if !verified {
		_, err = t.log.Verify(ctx, id, at)
	}
	t.with(id, func(s *teamStack) { s.verified = err == nil })
	return err
}

// download applies the entries after a position. A copy that is empty or far behind starts from the snapshot.
func (t *team) download(ctx context.Context, id record.StackID, at teamlog.Position) (err error) {
	more := true
	for _, batch := range []int{1, smallBatch} {
		if more && at.Number > 0 {
			if more, err = t.downloadBatch(ctx, id, &at, batch); err != nil {
				return err
			}
		}
	}
	if !more {
		return nil
	}
	snapshot, found, err := t.log.Snapshot(ctx, id, at)
	if found {
		at, err = snapshot.At, t.apply(id, snapshot)
	}
	for batch := smallBatch; more && err == nil; batch = largeBatch {
		more, err = t.downloadBatch(ctx, id, &at, batch)
	}
	return err
}

func (t *team) downloadBatch(ctx context.Context, id record.StackID, at *teamlog.Position, size int) (more bool, err error) {
	entries, err := t.log.Read(ctx, id, *at, size)
	if len(entries) > 0 {
		*at, err = entries[len(entries)-1].At, cmp.Or(t.apply(id, entries...), err)
	}
	return len(entries) == size, err
}
