package app

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/record"
	"reclaim/engine/template"
)

const storeFolder = ".reclaim"

// StoreLocation returns where the store is, or would be created: a folder or a URL. found is true if it was named or discovered.
func (a *App) StoreLocation() (location string, found bool, err error) {
	if named := a.namedStore(); isURL(named) {
		return named, true, nil
	} else if named != "" {
		location, err = filepath.Abs(named)
		return location, true, err
	}
	if location, err = a.configuredStore(); location != "" || err != nil {
		return location, true, err
	}
	return a.nearestStore()
}

var urlExtras = regexp.MustCompile(`^(\w+://)(?:[^?]*:[^?]*@)?([^?]*).*`)

// StoreName returns a location without its options, and without a password that was put in by mistake.
func StoreName(location string) string { return urlExtras.ReplaceAllString(location, "$1$2") }

func isURL(location string) bool {
	return strings.Contains(location, "://") || strings.HasPrefix(location, "s3:")
}

func (a *App) namedStore() string { return cmp.Or(a.StorePath, a.Getenv("RECLAIM_STORE")) }

func (a *App) nearestStore() (dir string, found bool, err error) {
	wd, err := a.Getwd()
	if err != nil {
		return "", false, err
	}
	if dir, ok := a.Discover(wd); ok {
		return dir, true, nil
	}
	return filepath.Join(wd, storeFolder), false, nil
}

var storeLine = regexp.MustCompile(`(?i)\bstore["']?\s*:|(s3|file)://`)

// configuredStore returns the store that reclaim.yaml names, or "".
func (a *App) configuredStore() (string, error) {
	f, err := a.findConfig()
	if problems, ok := errors.AsType[template.Problems](err); ok {
		if text, readErr := os.ReadFile(problems[0].File); readErr == nil && !storeLine.Match(text) {
			return "", nil // a typo elsewhere must not stop status
		}
	}
	if f == nil {
		return "", err
	}
	return f.store, nil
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
	return fmt.Errorf("there are two stores: %s names %s, and %s is a local one. Choose one with --store, remove that store: line, or merge them: %s",
		configName, location, dir, a.Line("store", "move", location, "--store", dir))
}

// store reads a folder, a URL, or a map of a URL and its options.
func (r *configReader) store(n *yaml.Node) string {
	var location string
	options := url.Values{}
	if n.Kind != yaml.MappingNode {
		location = r.text(n, "store")
	} else {
		r.members(n, "store", []string{"url", "region", "profile", "owner", "endpoint"}, func(key string, _, v *yaml.Node) {
			options.Set(key, r.text(v, "store."+key))
		})
		location = options.Get("url")
		options.Del("url")
	}
	switch {
	case location == "":
		r.fail(n, "store", "Write store: s3://BUCKET/PREFIX", "the store has no URL")
	case len(options) > 0 && (!strings.HasPrefix(location, "s3://") || strings.Contains(location, "?")):
		r.fail(n, "store", "Write url: s3://BUCKET/PREFIX", "these options need a plain s3:// URL")
	case len(options) > 0:
		return location + "?" + options.Encode()
	case !isURL(location) && !filepath.IsAbs(location):
		return filepath.Join(filepath.Dir(r.path), location)
	}
	return location
}
