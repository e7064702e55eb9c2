package app

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"reclaim/engine/project"
	"reclaim/engine/record"
	"reclaim/engine/value"
	"reclaim/engine/watch"
)

// Store is the engine's store plus maintenance.
type Store interface {
	record.Store
	watch.Files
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
}

// Store returns the store, and opens it on first use. If there is none, the error is record.ErrNoStore.
func (a *App) Store() (Store, error) { return a.openStore(StoreOptions{}) }

// openStore is the only place that opens a store.
func (a *App) openStore(o StoreOptions) (Store, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.store != nil {
		return a.store, nil
	}
	location, found, err := a.StoreLocation()
	if err != nil {
		return nil, err
	}
	if !o.Create && !found {
		return nil, a.noStore(location)
	}
	if err := a.refuseSecondStore(location); err != nil {
		return nil, err
	}
	if o = a.storeOptions(o); project.IsURL(location) {
		return a.openTeamStore(location, o)
	}
	st, err := a.OpenStore(location, o)
	switch {
	case errors.Is(err, record.ErrNoStore):
		return nil, a.noStore(location)
	case errors.Is(err, record.ErrDamaged), errors.Is(err, record.ErrNewer):
		return nil, err // these name the file
	case err != nil:
		return nil, fmt.Errorf("open store %s: %w", location, err)
	}
	a.store = st
	return st, nil
}

func (a *App) storeOptions(o StoreOptions) StoreOptions {
	o.ReadOnly, o.Offline, o.Background, o.Region, o.Profile = a.ReadOnly, a.Offline, a.StaysOpen, a.Region, a.Profile
	o.Note = func(m string) { a.notify("%s", m) }
	return o
}

// openTeamStore reports a missing store as a plain error, because no plan creates one.
func (a *App) openTeamStore(url string, o StoreOptions) (Store, error) {
	switch {
	case a.Offline && !a.ReadOnly && !a.StaysOpen:
		return nil, errOfflineWrite
	case a.teamErr != nil && !a.StaysOpen: // a command waits for the bucket only once
		return nil, a.teamErr
	}
	st, err := a.OpenStore(url, o)
	switch {
	case errors.Is(err, record.ErrNoStore):
		a.teamErr = errors.New(err.Error())
	case err != nil:
		a.teamErr = fmt.Errorf("open store %s: %w", StoreName(url), err)
	default:
		a.store, a.teamErr = st, nil
		a.team.Store(st)
	}
	return a.store, a.teamErr
}

// Close closes the store if it is open.
func (a *App) Close() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	st := a.store
	if st == nil {
		return nil
	}
	a.store = nil
	return st.Close()
}

type noStoreError struct{ error }

func (noStoreError) Unwrap() error { return record.ErrNoStore }

func (a *App) noStore(location string) error {
	return noStoreError{fmt.Errorf("no store at %s or in a folder above. Name one with --store or RECLAIM_STORE, or create one: %s",
		location, a.Line("plan", "FILE"))}
}

// prefetch reads a stack in the background, and returns a function that waits for it.
// It does not migrate, because the template may still turn out to be invalid. Errors come up again on first use.
func (a *App) prefetch(ctx context.Context, stack string) (wait func()) {
	var wg sync.WaitGroup
	wg.Go(func() {
		if st, err := a.openStore(StoreOptions{AsItIs: true}); err == nil {
			_ = st.ReadAhead(ctx, stack)
		}
	})
	return wg.Wait
}

// createStore opens the store or creates it (S35). It warns about one that would vanish with the CI runner.
func (a *App) createStore(evenIfLost bool) (Store, error) {
	location, _, err := a.StoreLocation()
	wd, wdErr := a.Getwd()
	if a.Getenv("CI") != "" && err == nil && wdErr == nil && !project.IsURL(location) && (a.namedStore() == "" || isInside(wd, location)) {
		a.notify("warning: CI is set and the store %s is inside the workspace. If the runner dies, you lose the only record of "+
			"what it was creating. Move the store with --store or RECLAIM_STORE, or to S3 with reclaim store move", location)
	}
	return a.openStore(StoreOptions{Create: true, Import: evenIfLost})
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
