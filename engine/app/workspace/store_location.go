package workspace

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

// StoreLocation returns where the store is, or would be created: a folder or a URL. found is true if --store,
// RECLAIM_STORE or reclaim.yaml specifies the location, or if a store exists in the current folder or above it.
func (ws *Workspace) StoreLocation() (location string, found bool, err error) {
	named := ws.NamedStore()
	if project.IsURL(named) {
		return named, true, nil
	}
	if named != "" {
		location, err = filepath.Abs(named)
		return location, true, err
	}
	file, err := ws.Project()
	if err != nil && file.MayNameStore() {
		return "", true, err
	}
	if file.Store != "" {
		return file.Store, true, nil
	}
	return ws.nearestStore()
}

var urlExtras = lazy.Regexp(`^(\w+://)(?:[^?]*:[^?]*@)?([^?]*).*`)

// StoreName returns a store's location for display, without a URL's query or any password that the URL contains.
func StoreName(location string) string { return urlExtras().ReplaceAllString(location, "$1$2") }

// NamedStore returns the location that --store or RECLAIM_STORE specifies, or "".
func (ws *Workspace) NamedStore() string {
	return cmp.Or(ws.StorePath, ws.Getenv("RECLAIM_STORE"))
}

func (ws *Workspace) nearestStore() (dir string, found bool, err error) {
	wd, err := ws.Getwd()
	if err != nil {
		return "", false, err
	}
	if dir, ok := ws.Discover(wd); ok {
		return dir, true, nil
	}
	projectFile, err := project.Nearest(wd)
	if projectFile != "" { // A store in a subfolder would not be found from the project's other folders.
		wd = filepath.Dir(projectFile)
	}
	return filepath.Join(wd, storeFolder), false, err
}

// refuseSecondStore fails if reclaim.yaml names a store while a different local store is still in use. A deploy would
// otherwise create the local store's stacks again.
func (ws *Workspace) refuseSecondStore(location string) error {
	if ws.NamedStore() != "" {
		return nil
	}
	dir, found, err := ws.nearestStore()
	if err != nil || !found || dir == location {
		return err
	}
	st, err := ws.OpenStore(dir, StoreOptions{ReadOnly: true, Note: func(string) {}})
	switch {
	case errors.Is(err, record.ErrMoved), errors.Is(err, record.ErrNoStore):
		return nil
	case err == nil:
		st.Close()
	}
	return words.TwoStores.With(project.FileName, location, dir, ws.Line("store", "move", location, "--store", dir))
}
