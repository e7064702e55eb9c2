package tui

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/rig"
	"reclaim/store"
	"reclaim/store/bucket"
)

// A heldBucket lists nothing until released is closed.
type heldBucket struct {
	bucket.Bucket
	released chan struct{}
}

func (b heldBucket) List(ctx context.Context, folder string) ([]string, error) {
	select {
	case <-b.released:
		return b.Bucket.List(ctx, folder)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func TestTheHeaderSaysHowCurrentTheCopyOfATeamStoreIs(t *testing.T) {
	inWorld(t, func(w *world) {
		dir := w.TempDir()
		w.must(rig.InitTeamStore(dir))
		shared, cache := filepath.Join(dir, "shared"), w.TempDir()
		join := func(folder string, b bucket.Bucket) *store.Store {
			team := &store.Team{URL: "file://" + shared, Bucket: b, Background: true}
			handle, err := store.Open(folder, store.Options{Team: team})
			w.must(err)
			w.team = func(a *app.App, _ string) {
				a.StorePath = team.URL
				a.OpenStore = func(string, workspace.StoreOptions) (workspace.Store, error) { return handle, nil }
			}
			return handle
		}
		deployFrom := func(folder, file, group string) {
			handle := join(folder, bucket.Folder(shared))
			w.deploy(file, logs(group, 7))
			w.must(handle.Close())
		}
		deployFrom(cache, "shop.yaml", "PayLogs")
		deployFrom(w.TempDir(), "audit.yaml", "AuditLogs")

		held := heldBucket{bucket.Folder(shared), make(chan struct{})}
		handle := join(cache, held)
		w.Cleanup(func() { w.must(handle.Close()) })
		u := w.open("").sees("1 stack ", "cached copy, reading the team store").seesNo("team store, read")
		close(held.released)
		u.wait(3*time.Second).sees("2 stacks", "team store, read <1m ago").seesNo("cached copy")

		// The header admits that the list may lack a colleague's deploy, and r fetches it.
		colleague := join(w.TempDir(), bucket.Folder(shared))
		w.write("search.yaml", logs("SearchLogs", 7))
		w.begin(w.Context(), "ops", "search.yaml")()
		w.must(colleague.Close())
		u.wait(3*time.Second).sees("2 stacks", "team store, read <1m ago")
		u.press("r").wait(time.Second).sees("3 stacks")
	})
}
