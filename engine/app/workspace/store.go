package workspace

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/runevents"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/signin"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// Store is the engine's store plus maintenance.
type Store interface {
	record.Store
	runevents.Files
	// Dir returns the store's folder on this machine.
	Dir() string
	// ReadAhead loads the records of the stacks with this name, so that a later Read is fast.
	ReadAhead(ctx context.Context, stack string) error
	// Sealer returns the sealer for what belongs to no stack. The sealer has no key if the store's key cannot be read.
	Sealer(ctx context.Context) (value.Sealer, error)
	// ExportKeys returns the content of the key file, or nil.
	ExportKeys(ctx context.Context) ([]byte, error)
	// Copy describes this machine's copy of a team store.
	Copy() *record.Copy
	// Refresh brings all stacks in that copy up to date.
	Refresh(ctx context.Context) error
	// CheckUpgraded returns record.ErrOlder if a team store awaits its upgrade.
	CheckUpgraded(ctx context.Context) error
	// LastWrite returns when the run that has a stack's lock last wrote to a team store.
	LastWrite(stack record.StackID) time.Time
	// ImportLog reads a run's printed log, and stores the record.Evidence entries that the log contains.
	ImportLog(ctx context.Context, log io.Reader) ([]record.Evidence, error)
	// Check finds inconsistencies. known reports whether a type is supported.
	Check(ctx context.Context, known func(typ string) bool) ([]record.Flaw, error)
	// UnknownRuns returns the event files of runs that the store has no record of.
	UnknownRuns(ctx context.Context, stack record.StackID) ([]string, error)
	// Backup copies the store to path and returns the path. An empty path means a file in Dir, named after why.
	Backup(ctx context.Context, path, why string) (string, error)
	// ForgetPlans removes a stack that has nothing but plans.
	ForgetPlans(ctx context.Context, stack record.StackID) error
	// Export returns everything except plans, and the number of unreadable records.
	Export(ctx context.Context) (e record.Export, bad int, err error)
	// Import fills an empty store and gives it a new ID.
	Import(ctx context.Context, e *record.Export, keyFile []byte) error
	Close() error
}

// StoreOptions say how to open a store. Workspace.StoreOptions fills in the fields that come from the command's flags.
type StoreOptions struct {
	Create   bool // create the store if it does not exist (S35)
	Import   bool // create the store even where an earlier store was lost
	ReadOnly bool
	AsItIs   bool         // refuse an older format instead of migrating it
	Note     func(string) // receives remarks for the user

	// For a team store:
	Offline         bool   // read only this machine's copy
	Background      bool   // open the local copy at once, and refresh it in the background
	NoFallback      bool   // fail instead of using an old copy
	Region, Profile string // used unless the store's URL specifies them
	Tracer          *trace.Tracer
	SignIns         *signin.Coordinator
	BucketTags      map[string]string // for the store's bucket, if a StoreAdmin creates it
}

// Store returns the store, and opens it on first use. If there is none, the error is record.ErrNoStore.
func (ws *Workspace) Store() (Store, error) { return ws.StoreWith(StoreOptions{}) }

// StoreWith returns the workspace's store, and opens it with the given options on first use.
func (ws *Workspace) StoreWith(o StoreOptions) (Store, error) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if ws.store != nil || ws.teamErr != nil {
		return ws.store, ws.teamErr
	}
	location, found, err := ws.StoreLocation()
	team := project.IsURL(location)
	mayWrite := !ws.ReadOnly && !ws.StaysOpen // a UI may be opened offline, and is refused only when it writes
	switch {
	case err != nil:
		return nil, err
	case !o.Create && !found:
		return nil, ws.noStore(location)
	case team && ws.Offline && mayWrite:
		return nil, errOfflineWrite
	}
	if err := ws.refuseSecondStore(location); err != nil {
		return nil, err
	}
	o = ws.StoreOptions(o)
	st, err := ws.OpenStore(location, o)
	if team && ws.OnlyPlans && errors.Is(err, record.ErrOlder) {
		o.ReadOnly = true
		st, err = ws.OpenStore(location, o)
		if err == nil {
			ws.awaitsUpgrade.Store(true)
			ws.Tell(words.StoreAwaitsUpgrade.With(StoreName(location), ws.Line("store", "upgrade")))
		}
	}
	if err != nil {
		err = ws.explainOpen(location, err)
		if team && !ws.StaysOpen { // Cache the error, so that a command waits for the bucket only once.
			ws.teamErr = err
		}
		return nil, err
	}
	ws.store = st
	if team {
		ws.team.Store(st)
	}
	return st, nil
}

// openedStore returns the store, or nil if it is not open.
func (ws *Workspace) openedStore() Store {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return ws.store
}

// StoreAwaitsUpgrade reports whether the team store was opened read-only because its format is older. No run can
// start until the store is upgraded.
func (ws *Workspace) StoreAwaitsUpgrade() bool { return ws.awaitsUpgrade.Load() }

func (ws *Workspace) explainOpen(location string, err error) error {
	team := project.IsURL(location)
	missing := errors.Is(err, record.ErrNoStore)
	switch {
	case missing && team: // Hide ErrNoStore from callers, because planning does not create a team store.
		return errors.New(err.Error())
	case missing:
		return ws.noStore(location)
	case !team && (errors.Is(err, record.ErrDamaged) || errors.Is(err, record.ErrNewer)): // these name the file
		return err
	}
	return fmt.Errorf("open store %s: %w", StoreName(location), err)
}

// StoreOptions returns o with the fields that come from the command's flags filled in.
func (ws *Workspace) StoreOptions(o StoreOptions) StoreOptions {
	o.ReadOnly = ws.ReadOnly
	o.Offline = ws.Offline
	o.Background = ws.StaysOpen
	o.NoFallback = ws.NeedsLatest
	o.Region = ws.Region
	o.Profile = ws.Profile
	o.Tracer = ws.Tracer
	o.SignIns = ws.SignIns
	o.Note = ws.PassOn
	return o
}

// Close closes the store if it is open. The next use opens it again.
func (ws *Workspace) Close() error {
	// The store waits for its running reads, and they may need ws.mu, so it is closed without that lock.
	st := ws.detachStore()
	if st == nil {
		return nil
	}
	return st.Close()
}

// detachStore makes the workspace forget its store, and returns it. It returns nil if no store is open.
func (ws *Workspace) detachStore() Store {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	st := ws.store
	ws.store = nil
	ws.teamErr = nil
	return st
}

// noStoreError is record.ErrNoStore with a sentence that says what to do.
type noStoreError struct{ error }

func (noStoreError) Unwrap() error { return record.ErrNoStore }

func (ws *Workspace) noStore(location string) error {
	return noStoreError{words.NoStoreHere.With(location, ws.Line("plan", "FILE"))}
}

// CreateStore opens the store or creates it (S35). It warns if the store would be lost when the CI job ends.
func (ws *Workspace) CreateStore(evenIfLost bool) (Store, error) {
	location, _, err := ws.StoreLocation()
	if err == nil && !ws.hasScratchStore() && ws.vanishesWithRunner(location) {
		ws.warnedOfCI.Do(func() {
			ws.Tell(words.StoreInWorkspace.With(location))
		})
	}
	return ws.StoreWith(StoreOptions{Create: true, Import: evenIfLost})
}

// OpenStoreOrScratch opens the store for a command that plans but must not create a store. If no store exists, it uses an
// empty temporary store until Close.
func (ws *Workspace) OpenStoreOrScratch() error {
	if _, err := ws.Store(); !errors.Is(err, record.ErrNoStore) {
		return err
	}
	return ws.OpenScratchStore()
}

// OpenScratchStore makes the workspace use an empty temporary store until Close. No store may be open.
func (ws *Workspace) OpenScratchStore() error {
	dir, err := os.MkdirTemp("", "reclaim-scratch-")
	if err != nil {
		return fmt.Errorf("make a temporary folder: %w", err)
	}
	st, err := ws.OpenStore(filepath.Join(dir, storeFolder), StoreOptions{Create: true, Note: func(string) {}})
	if err != nil {
		return errors.Join(err, os.RemoveAll(dir))
	}
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.store = scratchStore{st, dir}
	ws.teamErr = nil
	return nil
}

func (ws *Workspace) hasScratchStore() bool {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	_, isScratch := ws.store.(scratchStore)
	return isScratch
}

// A scratchStore is a store in a temporary folder, which Close deletes.
type scratchStore struct {
	Store
	folder string
}

func (s scratchStore) Close() error { return errors.Join(s.Store.Close(), os.RemoveAll(s.folder)) }

// vanishesWithRunner reports whether this is a CI job that uses a local store which is probably lost with the runner. A
// folder outside the current folder is assumed to last if --store or RECLAIM_STORE specifies it.
func (ws *Workspace) vanishesWithRunner(location string) bool {
	if ws.Getenv("CI") == "" || project.IsURL(location) {
		return false
	}
	wd, err := ws.Getwd()
	return err == nil && (ws.NamedStore() == "" || fileutil.IsInside(wd, location))
}

// Read runs f on a consistent view of the store. f must not call the store.
func (ws *Workspace) Read[T any](ctx context.Context, f func(record.View) (T, error)) (out T, err error) {
	st, err := ws.Store()
	if err != nil {
		return out, err
	}
	err = st.Read(ctx, func(v record.View) (err error) {
		out, err = f(v)
		return err
	})
	return out, err
}
