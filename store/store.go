package store

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"reclaim/engine/model/record"
)

// Names in the store's folder.
const (
	folder   = ".reclaim"
	fileName = "store.db"
	keyName  = "hash.key"
	waitName = "store.wait"
	spoolDir = "events"
)

// maxRecord bounds the stored form of one record, step, decision, tombstone or piece of evidence, in bytes.
const maxRecord = 1 << 20

// ErrClosed is returned by every call after Close.
var ErrClosed = errors.New("store was closed")

// Store is a record.Store in a folder. It is safe for concurrent use.
type Store struct {
	dir     string
	path    string // of store.db
	opts    Options
	id      string
	created bool // by Open, so no resource has its ID yet

	team    *team // nil for a local store
	commits *committer
	live    *session // for writing, and for reading while this process has a stack locked

	copying chan struct{} // one copy at a time; no mutex, since a copy can wait for long
	queued  atomic.Bool   // a read is in the queue of awaitTurn, or has the turn
	mu      sync.Mutex    // guards the fields below
	snap    *snapshot     // newest private copy, nil when there is none
	running bool          // this process has a stack locked
	hasRun  bool          // it has had one locked, so it may open the file for writing
	closed  bool

	caches        decodeCaches
	spoolStacks   sync.Map  // from a run's ID to its record.StackID; see stackOfSpool
	ignoreChecked sync.Once // see repairGitignore
}

var _ record.Store = (*Store)(nil)

// ID returns the store's ID, which ownership tags carry (S4).
func (s *Store) ID() string { return s.id }

// Dir returns the store's folder.
func (s *Store) Dir() string { return s.dir }

// Close waits for pending commits and frees the file. Locks on stacks stay.
func (s *Store) Close() error {
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return nil
	}
	s.closed = true
	s.mu.Unlock()
	s.commits.stop()
	if s.team != nil {
		s.team.close()
	}
	err := s.live.close()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.dropSnapshot()
	s.caches.lists.guard.check()
	return err
}

// Read runs f on a consistent view, exactly once. f must not call the store.
func (s *Store) Read(ctx context.Context, f func(record.View) error) error {
	run := func(v *view) error {
		if id, err := v.storeID(); err != nil {
			return err
		} else if id != s.id {
			return fmt.Errorf("read store: %s was replaced by another store (%s): %w", s.path, id, record.ErrStale)
		}
		v.caches = s.caches
		return f(v)
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	s.mu.Lock()
	readsInPlace := s.running || (s.hasRun && record.IsAmongRuns(ctx))
	closed := s.closed
	s.mu.Unlock()
	if s.team != nil && !closed {
		if err := s.team.beforeRead(ctx); err != nil {
			return fmt.Errorf("refresh %s: %w", s.Name(), err)
		}
	}
	switch {
	case closed:
		return fmt.Errorf("read store: %w", ErrClosed)
	case readsInPlace:
		return s.live.read(run)
	default:
		return s.readSnapshot(ctx, run)
	}
}

// setRunning notes whether this process has a stack locked, which decides how it reads.
func (s *Store) setRunning(yes bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.running = yes
	if yes {
		s.hasRun = true
		s.dropSnapshot()
	}
}

// writeUnlocked commits a job that needs no lock. It frees the cached copy first, so that two are never in memory at once.
func (s *Store) writeUnlocked(j *job) error {
	s.mu.Lock()
	s.dropSnapshot()
	s.mu.Unlock()
	return s.commits.do(j)
}
