package store

import (
	"context"
	"errors"
	"fmt"

	"reclaim/engine/model/record"
)

// Write runs f in a durable transaction under the fence (S33). f must not call the store. ctx cancels only before f starts.
func (s *Store) Write(ctx context.Context, fence record.Fence, f func(record.Tx) error) error {
	err := s.commits.do(&job{ctx: ctx, fence: &fence, crashPoints: true, f: func(t *tx) error { return f(t) }})
	switch {
	case err == nil:
		s.setRunning(true)
	case errors.Is(err, record.ErrStale):
		s.unlocked(fence.Stack)
	}
	return err
}

// check refuses a transaction if the store was replaced or the lock is lost.
func (t *tx) check(s *Store) error {
	if t.batch.checked == nil {
		if err := t.checkStore(s); err != nil {
			return err
		}
		t.batch.checked = map[record.Fence]bool{}
	}
	if t.fence == nil || t.batch.checked[*t.fence] {
		return nil
	}
	err := t.checkFence(*t.fence)
	t.batch.checked[*t.fence] = err == nil
	return err
}

// checkStore also refuses a backup that was restored meanwhile: it lacks later writes, and numbers and revisions would repeat.
func (t *tx) checkStore(s *Store) error {
	id, err := t.storeID()
	if err != nil {
		return err
	}
	version, err := t.schema()
	if err != nil {
		return err
	}
	switch {
	case id != s.id:
		return fmt.Errorf("write store: %s was replaced by another store (%s): %w", t.path, id, record.ErrStale)
	case uint64(t.tx.ID()) <= s.live.highestTxID():
		return fmt.Errorf("%w: %s was replaced by an older copy while this process used it; run the command again to continue from that copy",
			record.ErrWrite, t.path)
	case version == sealedSchema:
		sealed, err := t.seal()
		return errors.Join(err, sealed.admits(s.opts))
	case version > schemaOf(migrations):
		return fmt.Errorf("write store: %w: another process upgraded it to schema %d", record.ErrNewer, version)
	}
	var url string
	isCopy, err := t.read(bucketMeta, metaCopyOf, &url)
	if isCopy && s.team == nil { // two stores with one ID would both manage the same resources
		return fmt.Errorf("%w: %s is a copy of %s. Use that store, or export this copy and import it into a new one",
			record.ErrWrite, t.path, url)
	}
	return err
}

func (t *tx) checkFence(f record.Fence) error {
	h, found, err := t.Lock(f.Stack)
	switch {
	case err != nil:
		return err
	case !found:
		return fmt.Errorf("write %s: run %s: %w (the stack is unlocked now)", f.Stack, f.RunID, record.ErrStale)
	//seed:check-fence
	case h.RunID != f.RunID || h.Epoch != f.Epoch:
		return fmt.Errorf("write %s: run %s with lock number %d: %w (%s has number %d)", f.Stack, f.RunID, f.Epoch,
			record.ErrStale, h.RunID, h.Epoch)
	}
	return nil
}

// checkStack refuses a write to any stack but the locked one.
func (t *tx) checkStack(what string, s record.StackID) error {
	if t.fence == nil || s != t.fence.Stack {
		return fmt.Errorf("write %s of stack %s: this run has locked another stack", what, s)
	}
	return nil
}
