package store

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"reclaim/engine/model/record"
)

// Options say what Open may do.
type Options struct {
	// Create lets Open create the folder and the file (S35).
	Create bool
	// Import allows that even where a store was lost, because the new one is about to be filled.
	Import bool
	// AsItIs refuses an older schema with record.ErrOlder instead of bringing it up to date.
	AsItIs bool
	// ReadOnly refuses every write with record.ErrWrite and record.ErrReadOnly.
	ReadOnly bool
	// LockWait bounds every wait for another process; 0: 5 s.
	LockWait time.Duration
	// Log takes notes for the user, such as "made store …". May be nil.
	Log Logf
	// Team makes the folder a copy of a team store. Open never creates a team store; Init does.
	Team *Team

	transfer bool // a move, restore or upgrade opens it
}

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
	s.announceEmergencies()
	return s, nil
}

func newStore(dir string, o Options) *Store {
	if o.LockWait <= 0 {
		o.LockWait = 5 * time.Second
	}
	if o.Log == nil {
		o.Log = func(string, ...any) {}
	}
	s := &Store{dir: dir, path: filepath.Join(dir, fileName), opts: o, live: newSession(dir, o.LockWait), copying: make(chan struct{}, 1),
		caches: decodeCaches{records: &recordCache{}, lists: &listCache{guard: newListGuard()}, plans: &planCache{}}}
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
	if err := checkNotLost(s.dir); err != nil && !s.opts.Import && !s.opts.transfer {
		return err
	}
	if !s.opts.Create || s.opts.ReadOnly {
		return fmt.Errorf("open store: %w at %s; plan or deploy creates one", record.ErrNoStore, s.dir)
	}
	s.created, err = (Place{Dir: s.dir}).create(context.Background(), newManifest(), nil)
	if s.created {
		s.opts.Log("made store %s", s.path)
	}
	return err
}

// identify reads the store's ID and brings an older schema up to date.
func (s *Store) identify(table []migration) error {
	var version int
	var sealed seal
	read := func(v *view) (err error) {
		version, err = v.schema()
		if err == nil {
			s.id, err = v.storeID()
		}
		if err == nil && version == sealedSchema {
			sealed, err = v.seal()
		}
		return err
	}
	if err := s.readSnapshot(context.Background(), read); err != nil {
		return fmt.Errorf("open store: %w", err)
	}
	switch current := schemaOf(table); {
	case sealed != seal{}:
		return sealed.admits(s.opts)
	case s.team != nil && copyMayKeep(version):
		return nil
	case version < current && s.team != nil: // this migrates only the copy, not the team's store
		return s.migrate(table)
	case version > current:
		return fmt.Errorf("open store: %w: %s has schema %d, this version knows %d; use a newer reclaim", record.ErrNewer,
			s.path, version, current)
	case version >= schemaWithoutSources && current <= newestWithSameRows && s.opts.ReadOnly:
		return nil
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

// Logf takes notes for the user.
type Logf = func(format string, a ...any)
