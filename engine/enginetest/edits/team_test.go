package edits

import (
	"context"
	"fmt"
	"path/filepath"

	"reclaim/engine/app"
	"reclaim/store"
	"reclaim/store/bucket"
)

// useTeamStore gives the world a store in a shared folder. Two machines take turns, so that each starts from an outdated copy.
func (w *world) useTeamStore() {
	w.team = true
	must(store.Init(context.Background(), w.teamPlace(), func(string, ...any) {}))
}

func (w *world) teamPlace() store.Place {
	shared := filepath.Join(w.dir, "shared")
	return store.Place{Dir: filepath.Join(w.dir, fmt.Sprint("copy", w.processes%2)),
		Team: &store.Team{URL: "file://" + shared, Bucket: bucket.Folder(shared)}}
}

// joinTeam makes a process use a team store.
func (p *process) joinTeam(place store.Place) {
	p.StorePath = place.Team.URL
	p.OpenStore = func(string, app.StoreOptions) (app.Store, error) {
		st, err := store.Open(place.Dir, store.Options{Team: place.Team})
		return mortalStore{st, p}, err
	}
}
