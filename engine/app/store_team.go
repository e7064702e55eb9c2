package app

import (
	"context"
	"time"

	"reclaim/engine/model/access"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// StoreAdmin works on whole stores. A location is a folder or a URL.
type StoreAdmin interface {
	// Template returns a CloudFormation template with the bucket and who may use it.
	Template(location string) ([]byte, error)
	// Permissions returns what IAM must allow for plans or deploys that use the store.
	Permissions(location string, planOnly bool) ([]access.Statement, error)
	Init(ctx context.Context, location string) (created bool, err error)
	Upgrade(ctx context.Context, location string, despiteLocks bool) (upgraded bool, err error)
	Move(ctx context.Context, from, to string) (record.Transfer, error)
	Restore(ctx context.Context, from, to string, until time.Time) (record.Transfer, error)
}

var errOfflineWrite = sentinel(words.OfflineOnlyReads)

// Admin returns the operations on whole stores.
func (a *App) Admin() (StoreAdmin, error) {
	if a.Offline {
		return nil, errOfflineWrite
	}
	return a.NewStoreAdmin(a.storeOptions(StoreOptions{})), nil
}

// teamStore returns the open store if it is a team store. It never waits, so it is safe inside a read.
func (a *App) teamStore() Store {
	st, _ := a.team.Load().(Store)
	return st
}

// StoreCopy says how old this machine's copy of a team store is. It is nil for a local store, and before the first read.
func (a *App) StoreCopy() *record.Copy {
	if st := a.teamStore(); st != nil {
		return st.Copy()
	}
	return nil
}

// refreshCopy brings the copy of a team store up to date before it is compared with AWS, unless opening it just did.
func (a *App) refreshCopy(ctx context.Context) error {
	if a.teamStore() == nil || a.reliesOnOpening() {
		return nil
	}
	return a.teamStore().Refresh(ctx)
}

// catchUpCopy follows a long wait, after which a copy is no longer as fresh as refreshCopy takes it to be.
func (a *App) catchUpCopy(ctx context.Context) error {
	if a.teamStore() == nil || !a.reliesOnOpening() {
		return nil
	}
	return a.teamStore().Refresh(ctx)
}

// reliesOnOpening reports whether this is a command that has refreshed the copy of its team store by opening it.
func (a *App) reliesOnOpening() bool { return !a.StaysOpen && a.StoreCopy().Problem == "" }

// alive reports whether a run's process still exists. CI runners share host names, so in a team another boot proves nothing.
func (a *App) alive(o record.Owner) resource.Tri {
	if a.teamStore() != nil && o.BootID != a.Owner().BootID {
		return resource.Perhaps
	}
	return a.Alive(o)
}
