package workspace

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
	// Template returns a CloudFormation template for the store's bucket and its access permissions.
	Template(location string) ([]byte, error)
	// Permissions returns what IAM must allow for plans or deploys that use the store.
	Permissions(location string, planOnly bool) ([]access.Statement, error)
	Init(ctx context.Context, location string) (created bool, err error)
	Upgrade(ctx context.Context, location string, despiteLocks bool) (upgraded bool, err error)
	Move(ctx context.Context, from, to string) (record.Transfer, error)
	Restore(ctx context.Context, from, to string, until time.Time) (record.Transfer, error)
}

var errOfflineWrite = Sentinel(words.OfflineOnlyReads)

// Admin returns the operations on whole stores.
func (ws *Workspace) Admin() (StoreAdmin, error) {
	if ws.Offline {
		return nil, errOfflineWrite
	}
	return ws.NewStoreAdmin(ws.StoreOptions(StoreOptions{BucketTags: ws.bucketTags()})), nil
}

// TeamStore returns the store if a team store has been opened, or nil. It takes no lock, so it is safe inside Read.
func (ws *Workspace) TeamStore() Store {
	st, _ := ws.team.Load().(Store)
	return st
}

// StoreCopy says how old this machine's copy of a team store is. It is nil for a local store, and before the first read.
func (ws *Workspace) StoreCopy() *record.Copy {
	if st := ws.TeamStore(); st != nil {
		return st.Copy()
	}
	return nil
}

// refreshCopy updates the local copy of a team store before the records are compared with AWS. It does nothing if this
// command has already refreshed the copy by opening the store.
func (ws *Workspace) refreshCopy(ctx context.Context) error {
	if ws.TeamStore() == nil || ws.reliesOnOpening() {
		return nil
	}
	return ws.TeamStore().Refresh(ctx)
}

// CatchUpCopy refreshes the local copy of a team store after a long wait. It is needed because refreshCopy assumes that a
// command's copy is still fresh from opening the store.
func (ws *Workspace) CatchUpCopy(ctx context.Context) error {
	if ws.TeamStore() == nil || !ws.reliesOnOpening() {
		return nil
	}
	return ws.TeamStore().Refresh(ctx)
}

// reliesOnOpening reports whether the local copy of the team store is treated as fresh because opening the store
// refreshed the copy. That is never so for a UI that stays open.
func (ws *Workspace) reliesOnOpening() bool { return !ws.StaysOpen && ws.StoreCopy().Problem == "" }

// IsAlive reports whether a run's process still exists. CI runners share host names, so with a team store a different
// boot ID does not prove that the process has ended.
func (ws *Workspace) IsAlive(o record.Owner) resource.Tri {
	if ws.TeamStore() != nil && o.BootID != ws.Owner().BootID {
		return resource.Perhaps
	}
	return ws.Alive(o)
}
