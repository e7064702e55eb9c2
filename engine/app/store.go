package app

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"reclaim/engine/follow"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// Store is the engine's store plus maintenance.
type Store interface {
	record.Store
	follow.Files
	// Dir returns the store's folder on this machine.
	Dir() string
	// ReadAhead loads the records of the stacks with this name, so that a later Read is fast.
	ReadAhead(ctx context.Context, stack string) error
	// SealerOf hashes a stack's secrets. It has no key if the stack's key is missing.
	SealerOf(ctx context.Context, stack record.StackID) (value.Sealer, error)
	// ExportKeys returns the content of the key file, or nil.
	ExportKeys(ctx context.Context) ([]byte, error)
	// Copy describes this machine's copy of a team store.
	Copy() *record.Copy
	// Refresh brings all stacks in that copy up to date.
	Refresh(ctx context.Context) error
	// LastWrite returns when the run that has a stack's lock last wrote to a team store.
	LastWrite(stack record.StackID) time.Time
	// ImportLog stores the evidence that a run printed into its log.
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

// StoreOptions say how to open a store.
type StoreOptions struct {
	Create   bool // create it if it does not exist (S35)
	Import   bool // create it even where an earlier one was lost
	ReadOnly bool
	AsItIs   bool         // refuse an older format instead of migrating it
	Note     func(string) // receives remarks for the user

	// For a team store:
	Offline         bool   // read only this machine's copy
	Background      bool   // open the copy at once and refresh it behind
	Region, Profile string // unless its URL names them
	Tracer          *trace.Tracer
}

// Store returns the store, and opens it on first use. If there is none, the error is record.ErrNoStore.
func (a *App) Store() (Store, error) { return a.openStore(StoreOptions{}) }

// openStore is the only place that opens a store.
func (a *App) openStore(o StoreOptions) (Store, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.store != nil || a.teamErr != nil {
		return a.store, a.teamErr
	}
	location, found, err := a.StoreLocation()
	team := project.IsURL(location)
	mayWrite := !a.ReadOnly && !a.StaysOpen // a UI may be opened offline, and is refused only when it writes
	switch {
	case err != nil:
		return nil, err
	case !o.Create && !found:
		return nil, a.noStore(location)
	case team && a.Offline && mayWrite:
		return nil, errOfflineWrite
	}
	if err := a.refuseSecondStore(location); err != nil {
		return nil, err
	}
	o = a.storeOptions(o)
	st, err := a.OpenStore(location, o)
	if team && a.OnlyPlans && errors.Is(err, record.ErrOlder) {
		o.ReadOnly = true
		st, err = a.OpenStore(location, o)
		if err == nil {
			a.awaitsUpgrade.Store(true)
			a.notify(words.StoreAwaitsUpgrade.With(StoreName(location), a.Line("store", "upgrade")))
		}
	}
	if err != nil {
		err = a.explainOpen(location, err)
		if team && !a.StaysOpen { // a command waits for the bucket only once
			a.teamErr = err
		}
		return nil, err
	}
	a.store = st
	if team {
		a.team.Store(st)
	}
	return st, nil
}

// storeAwaitsUpgrade reports whether a team store was opened that takes no plans from this version yet.
func (a *App) storeAwaitsUpgrade() bool { return a.awaitsUpgrade.Load() }

func (a *App) explainOpen(location string, err error) error {
	team := project.IsURL(location)
	missing := errors.Is(err, record.ErrNoStore)
	switch {
	case missing && team: // a plain error, because no plan creates a team store
		return errors.New(err.Error())
	case missing:
		return a.noStore(location)
	case !team && (errors.Is(err, record.ErrDamaged) || errors.Is(err, record.ErrNewer)): // these name the file
		return err
	}
	return fmt.Errorf("open store %s: %w", StoreName(location), err)
}

func (a *App) storeOptions(o StoreOptions) StoreOptions {
	o.ReadOnly = a.ReadOnly
	o.Offline = a.Offline
	o.Background = a.StaysOpen
	o.Region = a.Region
	o.Profile = a.Profile
	o.Tracer = a.Tracer
	o.Note = a.passOn
	return o
}

// Close closes the store if it is open. The next use opens it again.
func (a *App) Close() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.teamErr = nil
	st := a.store
	if st == nil {
		return nil
	}
	a.store = nil
	return st.Close()
}

// noStoreError is record.ErrNoStore with a sentence that says what to do.
type noStoreError struct{ error }

func (noStoreError) Unwrap() error { return record.ErrNoStore }

func (a *App) noStore(location string) error {
	return noStoreError{words.NoStoreHere.With(location, a.Line("plan", "FILE"))}
}

// createStore opens the store or creates it (S35). It warns about one that would vanish with the CI runner.
func (a *App) createStore(evenIfLost bool) (Store, error) {
	location, _, err := a.StoreLocation()
	if err == nil && a.vanishesWithRunner(location) {
		a.warnedOfCI.Do(func() {
			a.notify(words.StoreInWorkspace.With(location))
		})
	}
	return a.openStore(StoreOptions{Create: true, Import: evenIfLost})
}

// openStoreOrScratch is for a command that plans, but must not create a store. If there is none, an empty one stands in until Close.
func (a *App) openStoreOrScratch() error {
	if _, err := a.Store(); !errors.Is(err, record.ErrNoStore) {
		return err
	}
	dir, err := os.MkdirTemp("", "reclaim-scratch-")
	if err != nil {
		return fmt.Errorf("make a temporary folder: %w", err)
	}
	st, err := a.OpenStore(filepath.Join(dir, storeFolder), StoreOptions{Create: true, Note: func(string) {}})
	if err != nil {
		return errors.Join(err, os.RemoveAll(dir))
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.store = scratchStore{st, dir}
	return nil
}

// A scratchStore lies in a temporary folder, which goes when it is closed.
type scratchStore struct {
	Store
	folder string
}

func (s scratchStore) Close() error { return errors.Join(s.Store.Close(), os.RemoveAll(s.folder)) }

// vanishesWithRunner reports whether this is a CI job whose store lies in its workspace.
func (a *App) vanishesWithRunner(location string) bool {
	if a.Getenv("CI") == "" || project.IsURL(location) {
		return false
	}
	wd, err := a.Getwd()
	return err == nil && (a.namedStore() == "" || fileutil.IsInside(wd, location))
}

// read runs f on a consistent view of the store. f must not call the store.
func read[T any](ctx context.Context, a *App, f func(record.View) (T, error)) (out T, err error) {
	st, err := a.Store()
	if err != nil {
		return out, err
	}
	err = st.Read(ctx, func(v record.View) (err error) {
		out, err = f(v)
		return err
	})
	return out, err
}
