package store

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"

	smithytime "github.com/aws/smithy-go/time"
	bolt "go.etcd.io/bbolt"
	"golang.org/x/sys/unix"

	"reclaim/engine/model/record"
)

// snapshot is a private copy of the file at one transaction.
type snapshot struct {
	db    *bolt.DB
	of    os.FileInfo // of the file it was copied from
	txid  uint64
	ahead *ahead
	scans scans
	refs  int  // reads that are running on it
	old   bool // to be closed by the last of them
}

// readSnapshot runs f on a private, up-to-date copy of the file.
func (s *Store) readSnapshot(ctx context.Context, f func(*view) error) error {
	// A process that has written never waits for a turn, and no process waits behind a read of its own.
	hasWritten := func() bool { return s.live.highestTxID() != 0 }
	if largeAndBusy(s.dir) && !hasWritten() && s.queued.CompareAndSwap(false, true) {
		defer s.queued.Store(false)
		defer endTurn(awaitTurn(ctx, s.dir, readerWaits*s.opts.LockWait))
	}
	snap, err := s.acquireSnapshot(ctx)
	if err != nil {
		return err
	}
	defer s.releaseSnapshot(snap)
	return viewOf(snap.db, s.path, func(v *view) error {
		v.ahead = snap.ahead
		v.scans = &snap.scans
		return f(v)
	})
}

// acquireSnapshot returns a copy that the caller must release.
func (s *Store) acquireSnapshot(ctx context.Context) (*snapshot, error) {
	select {
	case s.copying <- struct{}{}:
		defer func() { <-s.copying }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	s.mu.Lock()
	cached := s.snap
	if cached != nil {
		cached.refs++
	}
	s.mu.Unlock()
	snap, err := takeSnapshot(ctx, s.dir, s.path, s.opts.LockWait, cached)
	if snap == cached && err == nil {
		return snap, nil
	}
	if cached != nil {
		s.releaseSnapshot(cached)
	}
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.dropSnapshot()
	snap.refs = 1
	snap.old = s.closed
	if !snap.old {
		s.snap = snap
	}
	return snap, nil
}

// dropSnapshot forgets the cached copy; s.mu is held.
func (s *Store) dropSnapshot() {
	if s.snap == nil {
		return
	}
	s.snap.old = true
	if s.snap.refs == 0 {
		s.snap.db.Close()
	}
	s.snap = nil
}

func (s *Store) releaseSnapshot(snap *snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	snap.refs--
	if snap.refs == 0 && snap.old {
		snap.db.Close()
	}
}

// errChanged means that the file changed while it was copied.
var errChanged = errors.New("the store changes too fast to be copied")

// takeSnapshot returns cached if it is current, or else a new copy. It does not lock the file.
func takeSnapshot(ctx context.Context, dir, path string, wait time.Duration, cached *snapshot) (*snapshot, error) {
	var asked *os.File
	defer func() { asked.Close() }()
	deadline := time.Now().Add(readerWaits * wait)
	for try := 0; ; try++ {
		began := time.Now()
		snap, err := trySnapshot(path, cached)
		if !errors.Is(err, errChanged) {
			return snap, err
		}
		if time.Now().After(deadline) {
			return nil, lockedError("read store", path, err)
		}
		if asked == nil {
			asked = requestPause(dir)
		}
		// Copies are slow on a crowded machine, so this backs off most where retries do most harm.
		if err := smithytime.SleepWithContext(ctx, poll+min(time.Duration(try)*time.Since(began), wait)); err != nil {
			return nil, err
		}
	}
}

// trySnapshot is one try of takeSnapshot.
func trySnapshot(path string, cached *snapshot) (*snapshot, error) {
	f, info, err := openRegular(path, os.O_RDONLY)
	if err != nil {
		if errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("read store: %w at %s", record.ErrNoStore, path)
		}
		return nil, fmt.Errorf("read store: %w", err)
	}
	defer f.Close()
	before, err := stableMeta(f)
	if err != nil {
		return nil, damaged(path, err)
	}
	if cached != nil && cached.txid == before.txid && os.SameFile(cached.of, info) {
		return cached, nil
	}
	copied, data, err := copyPages(f, before)
	if err != nil {
		return nil, damaged(path, err)
	}
	after, err := stableMeta(f)
	moved := err != nil || after.txid != before.txid
	if !moved {
		err = checkPages(data, before)
	}
	unix.Munmap(data) // before bbolt maps it again: it would count twice
	if moved || err != nil {
		copied.Close()
		if moved {
			return nil, errChanged
		}
		return nil, damaged(path, err)
	}
	db, err := bolt.Open(path, 0o600, &bolt.Options{ReadOnly: true, PageSize: pageSize, NoStatistics: true,
		OpenFile: func(string, int, os.FileMode) (*os.File, error) { return copied, nil }})
	if err != nil {
		return nil, damaged(path, err)
	}
	return &snapshot{db: db, of: info, txid: before.txid, ahead: &ahead{of: map[record.StackID]decoded{}}}, nil
}

// stableMeta retries newestMeta, because a page may be caught half written.
func stableMeta(f io.ReaderAt) (m meta, err error) {
	for range 3 {
		m, err = newestMeta(f)
		if err == nil {
			return m, nil
		}
		time.Sleep(poll)
	}
	return m, err
}
