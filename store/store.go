// Package store implements record.Store in one bbolt file. For a team, that file is a copy of logs in a bucket.
//
// A write that succeeded is durable. A write that was refused left nothing.
//
// # The folder
//
//	store.db     all data; mode 0600
//	hash.key     the key for hashing sensitive values (S32); mode 0600
//	store.wait   an empty file that waiting processes lock
//	events/      one NDJSON file per run, for watchers; not synced; at most 50 files and 64 MiB
//	emergency-*  evidence that could not be stored (S36)
//
// # Writing
//
// One goroutine commits all queued transactions together. It locks the file for at most maxLocked at a time, so a suspended process
// blocks others only if it stopped inside a commit. Their wait is bounded, and the error names that process.
// The bbolt handle stays open, and is reused if no other process has written since.
//
// # Reading
//
// A reader takes no lock, so a suspended one blocks nobody. It notes the transaction number, copies the pages, and checks the number
// again: bbolt does not overwrite a page of state N before it commits N+1. After two failed copies the reader locks store.wait,
// which makes the writer pause. A pause that was too short doubles, up to longestPause and a fifth of the writer's time.
//
// A process that has locked a stack reads too often for copies. It uses the open handle instead.
//
// # Damage
//
// Every value has a checksum over its bucket, key and content, so a changed byte affects one record and Check names it.
// A record or lock under a damaged key is reported in its own stack. All pages are checked before bbolt reads them,
// so a damaged file gives record.ErrDamaged instead of a crash or a hang. Nothing is repaired silently.
//
// # Team stores
//
// With Options.Team a commit is tried on the copy, appended to the stack's log (package teamlog), and then replayed into the copy
// like any other machine's entry. If another writer took the entry's number, the copy catches up and the commit is tried again.
package store

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"reclaim/engine/record"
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

// Options say what Open may do.
type Options struct {
	// Create lets Open create the folder and the file (S35).
	Create bool
	// Import allows that even where a store was lost, because the new one is about to be filled.
	Import bool
	// AsItIs refuses an older schema with record.ErrOlder instead of bringing it up to date.
	AsItIs bool
	// ReadOnly refuses every write with record.ErrWrite.
	ReadOnly bool
	// LockWait bounds every wait for another process; 0: 5 s.
	LockWait time.Duration
	// Log takes notes for the user, such as "made store …". May be nil.
	Log Logf
	// Team makes the folder a copy of a team store. Open never creates a team store; Init does.
	Team *Team

	transfer bool // a move, restore or upgrade opens it
}

// Store is a record.Store in a folder. It is safe for concurrent use.
type Store struct {
	dir  string
	path string // of store.db
	opts Options
	id   string
	made bool

	team    *team // nil for a local store
	commits *committer
	live    *session // for writing, and for reading while this process has a stack locked

	copying sync.Mutex  // one copy at a time
	queued  atomic.Bool // a read is in the queue of awaitTurn, or has the turn
	mu      sync.Mutex  // guards the fields below
	snap    *snapshot   // newest private copy, nil when there is none
	holding bool        // this process has a stack locked
	closed  bool
}

var _ record.Store = (*Store)(nil)

// Open opens the store in dir, a .reclaim folder. Errors wrap record.ErrNoStore, ErrNewer, ErrDamaged, ErrLocked or
// ErrWrite.
func Open(dir string, o Options) (*Store, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, fmt.Errorf("open store: %w", err)
	}
	s := newStore(dir, o)
	if s.team != nil {
		err = s.team.open()
	} else if err = s.createIfMissing(); err == nil {
		err = s.identify(migrations)
	}
	if err != nil {
		s.Close()
		return nil, err
	}
	s.announce()
	return s, nil
}

func newStore(dir string, o Options) *Store {
	if o.LockWait <= 0 {
		o.LockWait = 5 * time.Second
	}
	if o.Log == nil {
		o.Log = func(string, ...any) {}
	}
	s := &Store{dir: dir, path: filepath.Join(dir, fileName), opts: o, live: newSession(dir, o.LockWait)}
	s.commits = newCommitter(s)
	if o.Team != nil {
		s.team = newTeam(s, *o.Team)
	}
	return s
}

func (s *Store) createIfMissing() (err error) {
	if _, err := os.Lstat(s.path); !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := lostFile(s.dir); err != nil && !s.opts.Import && !s.opts.transfer {
		return err
	}
	if !s.opts.Create || s.opts.ReadOnly {
		return fmt.Errorf("open store: %w at %s; plan or deploy creates one", record.ErrNoStore, s.dir)
	}
	if s.made, err = (Place{Dir: s.dir}).create(context.Background(), newManifest(), nil); s.made {
		s.opts.Log("made store %s", s.path)
	}
	return err
}

// identify reads the store's ID and brings an older schema up to date.
func (s *Store) identify(table []migration) error {
	var version int
	var sealed seal
	read := func(v *view) (err error) {
		if version, err = v.schema(); err == nil {
			s.id, err = v.storeID()
		}
		if err == nil && version == sealedSchema {
			sealed, err = v.seal()
		}
		return err
	}
	if err := s.readCopy(context.Background(), read); err != nil {
		return fmt.Errorf("open store: %w", err)
	}
	switch current := schemaOf(table); {
	case sealed != seal{}:
		return sealed.admits(s.opts)
	case version < current && s.team != nil: // only the copy
		return s.migrate(table)
	case version > current:
		return fmt.Errorf("open store: %w: %s has schema %d, this version knows %d; use a newer reclaim", record.ErrNewer,
			s.path, version, current)
	case version < current && s.opts.AsItIs:
		return fmt.Errorf("open store: %w: schema %d", record.ErrOlder, version)
	case version < current && s.opts.ReadOnly:
		return fmt.Errorf("open store: %s has the older schema %d; run plan or store upgrade to update it",
			s.path, version)
	case version < current:
		return s.migrate(table)
	}
	return nil
}

// Discover returns the nearest .reclaim folder in start or above. If there is none, it returns start/.reclaim and false.
func Discover(start string) (dir string, found bool) {
	if abs, err := filepath.Abs(start); err == nil {
		start = abs
	}
	for at := start; ; at = filepath.Dir(at) {
		dir := filepath.Join(at, folder)
		if info, err := os.Stat(dir); err == nil && info.IsDir() {
			return dir, true
		}
		if at == filepath.Dir(at) {
			return filepath.Join(start, folder), false
		}
	}
}

// ID returns the store's ID, which ownership tags carry (S4).
func (s *Store) ID() string { return s.id }

// Dir returns the store's folder.
func (s *Store) Dir() string { return s.dir }

// Made reports whether Open created the store.
func (s *Store) Made() bool { return s.made }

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
	s.dropCopy()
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
		return f(v)
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	s.mu.Lock()
	holding, closed := s.holding, s.closed
	s.mu.Unlock()
	if s.team != nil && !closed {
		if err := s.team.beforeRead(ctx); err != nil {
			return fmt.Errorf("refresh %s: %w", s.Name(), err)
		}
	}
	switch {
	case closed:
		return fmt.Errorf("read store: %w", ErrClosed)
	case holding:
		return s.live.read(ctx, run)
	default:
		return s.readCopy(ctx, run)
	}
}

// hold notes whether this process has a stack locked, which decides how it reads.
func (s *Store) hold(yes bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.holding = yes
	if yes {
		s.dropCopy()
	}
}
