package app

import (
	"cmp"
	"errors"
	"path/filepath"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

const storeFolder = ".reclaim"

// StoreLocation returns where the store is, or would be created: a folder or a URL. found is true if it was named or discovered.
func (a *App) StoreLocation() (location string, found bool, err error) {
	named := a.namedStore()
	if project.IsURL(named) {
		return named, true, nil
	}
	if named != "" {
		location, err = filepath.Abs(named)
		return location, true, err
	}
	wd, err := a.Getwd()
	if err == nil {
		location, err = project.FindStore(wd)
	}
	if location != "" || err != nil {
		return location, true, err
	}
	return a.nearestStore()
}

var urlExtras = lazy.Regexp(`^(\w+://)(?:[^?]*:[^?]*@)?([^?]*).*`)

// StoreName returns a location without its options, and without a password that was put in by mistake.
func StoreName(location string) string { return urlExtras().ReplaceAllString(location, "$1$2") }

func (a *App) namedStore() string {
	return cmp.Or(a.StorePath, a.Getenv("RECLAIM_STORE"))
}

func (a *App) nearestStore() (dir string, found bool, err error) {
	wd, err := a.Getwd()
	if err != nil {
		return "", false, err
	}
	if dir, ok := a.Discover(wd); ok {
		return dir, true, nil
	}
	file, _ := project.Find(wd) // whoever needs its content reports a broken one
	if file.Path != "" {        // A store in a subfolder would not be found from the project's other folders.
		wd = filepath.Dir(file.Path)
	}
	return filepath.Join(wd, storeFolder), false, nil
}

// refuseSecondStore fails if reclaim.yaml hides a local store that is still in use. Its stacks would be created again.
func (a *App) refuseSecondStore(location string) error {
	if a.namedStore() != "" {
		return nil
	}
	dir, found, err := a.nearestStore()
	if err != nil || !found || dir == location {
		return err
	}
	st, err := a.OpenStore(dir, StoreOptions{ReadOnly: true, Note: func(string) {}})
	switch {
	case errors.Is(err, record.ErrMoved), errors.Is(err, record.ErrNoStore):
		return nil
	case err == nil:
		st.Close()
	}
	return words.TwoStores.With(project.FileName, location, dir, a.Line("store", "move", location, "--store", dir))
}
