package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/support/signin"
	"reclaim/store/bucket"
	"reclaim/store/teamlog"
)

// Each stack costs a request per refresh, so a process that stays open polls only locked stacks often.
const (
	pollLocked = 2 * time.Second
	pollAll    = time.Minute
)

// How many entries are requested at once, and for how many stacks.
const (
	gapBatch       = 4 // enough to see past a few deleted entries
	smallBatch     = 8
	largeBatch     = 32
	parallelStacks = 32
)

var errOffline = errors.New("--offline is set")

// await runs f for as long as the bucket keeps answering.
func (t *team) await(ctx context.Context, f func(context.Context) error) error {
	return t.bucket.UntilSilent(ctx, writerWaits*t.Wait, f)
}

// invalidatesCopy reports whether a refresh found that the copy is not an earlier state of the store at all.
func invalidatesCopy(err error) bool {
	return errors.Is(err, teamlog.ErrDiverged) || errors.Is(err, record.ErrMoved) || errors.Is(err, record.ErrNoStore)
}

// Refresh brings all stacks in the copy of a team store up to date. A local store always is.
func (s *Store) Refresh(ctx context.Context) error {
	if s.team == nil {
		return nil
	}
	if err := s.team.await(ctx, s.team.refreshAll); err != nil {
		return fmt.Errorf("refresh %s: %w", s.Name(), err)
	}
	return nil
}

// beforeRead refreshes the copy for a read that needs the latest state, or would miss a commit of this process. Other reads never wait.
// A run checks its lock often, so during a run only the stacks that this process has locked are refreshed.
func (t *team) beforeRead(ctx context.Context) error {
	if err := t.refreshEach(ctx, t.where(func(s *teamStack) bool { return s.missing > 0 })); err != nil {
		return err
	}
	if stack, isWanted := record.WantsLatestOf(ctx); isWanted {
		return t.refresh(ctx, stack)
	}
	own := t.ownLocks()
	switch latest := record.WantsLatest(ctx); {
	case latest && len(own) > 0 && !record.WantsAll(ctx):
		return t.refreshEach(ctx, own)
	case latest:
		return t.refreshAll(ctx) // The short limit of await could end a release between two of its stacks.
	}
	t.poll()
	t.mu.Lock()
	defer t.mu.Unlock()
	if invalidatesCopy(t.problem) && len(own) == 0 {
		return t.problem
	}
	return nil
}

// poll starts a refresh in the background if one is due.
func (t *team) poll() {
	t.mu.Lock()
	defer t.mu.Unlock()
	due := !t.polling && time.Since(t.polled) >= pollLocked
	closed := t.ctx.Err() != nil
	if t.Offline || closed || !due {
		return
	}
	refresh := t.refreshLocked
	if t.polled.IsZero() || t.problem != nil || time.Since(t.asOf) > pollAll {
		refresh = t.refreshAll
	}
	ctx := t.ctx
	if t.Background { // A UI polls while the user types.
		ctx = signin.InBackground(ctx)
	}
	t.polling = true
	t.background.Go(func() {
		t.noteRefresh(t.await(ctx, refresh))
		t.mu.Lock()
		defer t.mu.Unlock()
		t.polling = false
	})
}

func (t *team) noteRefresh(err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.polled = time.Now()
	t.problem = err
	if errors.Is(err, signin.ErrNeedsPrompt) { // It does not matter which request has failed.
		t.problem = signin.ErrNeedsPrompt
	}
}

func (t *team) refreshLocked(ctx context.Context) error {
	return t.refreshEach(ctx, t.where(func(s *teamStack) bool { return s.locked && s.stopBeating == nil }))
}

// refreshAll brings the whole copy up to date. With no news that takes one round trip.
func (t *team) refreshAll(ctx context.Context) error {
	if t.Offline {
		return errOffline
	}
	return t.all.do(ctx, func() error {
		began := time.Now()
		known := t.where(func(*teamStack) bool { return true })
		var listed []record.StackID
		err := concurrently(
			func() error { return t.checkManifest(ctx) },
			func() (err error) { listed, err = t.log.Stacks(ctx); return err },
			func() error { return t.refreshEach(ctx, known) })
		if err == nil {
			err = t.refreshNew(ctx, listed, known)
		}
		if err != nil {
			return err
		}
		t.mu.Lock()
		defer t.mu.Unlock()
		t.asOf = began
		t.polled = began
		t.problem = nil
		return os.WriteFile(filepath.Join(t.store.dir, refreshedName), []byte(t.URL+"\n"), 0o600)
	})
}

// refreshNew refreshes the listed stacks that the copy did not have. A log that has lost its start must not read as an empty stack (S56).
func (t *team) refreshNew(ctx context.Context, listed, known []record.StackID) error {
	return forStacks(listed, func(id record.StackID) error {
		at, err := t.position(id)
		if err != nil {
			return err
		}
		if at.Number > 0 && slices.Contains(known, id) {
			return nil
		}
		if err := t.refresh(ctx, id); err != nil {
			return err
		}
		if at, err := t.position(id); err != nil || at.Number > 0 {
			return err
		}
		return t.explain(teamlog.Missing(id, 1))
	})
}

// checkManifest returns an error unless the bucket still has the copy's store, and that store may be used.
func (t *team) checkManifest(ctx context.Context) error {
	m, err := t.manifest(ctx)
	switch {
	case err != nil:
		return err
	case m.ID != t.store.id:
		return t.explain(fmt.Errorf("%w: its ID is now %s, not %s", teamlog.ErrDiverged, m.ID, t.store.id))
	}
	if err := m.admits(t.store.opts); err != nil {
		return err
	}
	return t.store.live.update(func(tx *tx) error {
		if err := tx.followUpgrade(m); err != nil {
			return err
		}
		if slices.Equal(tx.Ancestors(), m.Ancestors) {
			return nil
		}
		return tx.put(bucketMeta, metaAncestors, m.Ancestors)
	})
}

// explain adds the next step to errors that need a person.
func (t *team) explain(err error) error {
	switch {
	case errors.Is(err, teamlog.ErrDiverged):
		return fmt.Errorf("%w. Were objects in %s deleted or rolled back? Restore their newest versions. "+
			"To accept a rollback of the whole store, save this machine's copy with state export --offline, then delete %s",
			err, t.URL, t.store.dir)
	case errors.Is(err, bucket.ErrCase): // an older version may have copied one log under both names
		return fmt.Errorf("%w. If this stops other stacks too, delete this machine's copy, %s", err, t.store.dir)
	case errors.Is(err, teamlog.ErrCorrupt):
		return fmt.Errorf("%w. Restore its previous version in %s", err, t.URL)
	}
	return err
}

func (t *team) refreshEach(ctx context.Context, stacks []record.StackID) error {
	return forStacks(stacks, func(id record.StackID) error { return t.refresh(ctx, id) })
}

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
	// A copy is mostly current or nearly so. It asks for one entry, then for a few, and only then for the snapshot.
	more := true
	for _, batch := range []int{1, smallBatch} {
		if more && at.Number > 0 {
			more, err = t.downloadBatch(ctx, id, &at, batch)
			if err != nil {
				return err
			}
		}
	}
	if !more {
		return nil
	}
	snapshot, found, err := t.log.Snapshot(ctx, id, at)
	if found {
		at = snapshot.At
		err = t.apply(id, snapshot)
	}
	start := at
	if found && err == nil && t.isDormant(id) { // Such a log rarely continues.
		more, err = t.downloadBatch(ctx, id, &at, 1)
	}
	for batch := smallBatch; more && err == nil; batch = largeBatch {
		more, err = t.downloadBatch(ctx, id, &at, batch)
	}
	if err == nil && at != start {
		t.with(id, func(s *teamStack) { s.pastSnapshot = true })
	}
	return err
}

// downloadBatch applies up to size entries and advances at. more reports that the batch was full, so the log may go on.
func (t *team) downloadBatch(ctx context.Context, id record.StackID, at *teamlog.Position, size int) (more bool, err error) {
	entries, err := t.log.Read(ctx, id, *at, size)
	if len(entries) > 0 {
		*at = entries[len(entries)-1].At
		err = cmp.Or(t.apply(id, entries...), err)
	}
	return len(entries) == size, err
}
