package rig

import (
	"context"
	"fmt"
	"path/filepath"

	"reclaim/engine/app"
	"reclaim/engine/app/workspace"
	"reclaim/store"
	"reclaim/store/bucket"
)

// InitTeamStore makes a team store in a shared folder below dir.
func InitTeamStore(dir string) error {
	_, err := store.Init(context.Background(), teamPlace(dir, 0), func(string, ...any) {})
	return err
}

// JoinTeam makes an application use the team store below dir, through the copy of one of the team's machines.
func JoinTeam(a *app.App, dir string, machine int) {
	place := teamPlace(dir, machine)
	a.StorePath = place.Team.URL
	a.OpenStore = func(string, workspace.StoreOptions) (workspace.Store, error) {
		return store.Open(place.Dir, store.Options{Team: place.Team})
	}
}

func teamPlace(dir string, machine int) store.Place {
	shared := filepath.Join(dir, "shared")
	return store.Place{
		Dir:  filepath.Join(dir, fmt.Sprint("copy", machine)),
		Team: &store.Team{URL: "file://" + shared, Bucket: bucket.Folder(shared)},
	}
}
