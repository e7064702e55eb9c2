package asset

import (
	"archive/zip"
	"io"
	"path"
	"slices"
	"strings"

	"reclaim/engine/support/optional"
)

// OwnFilesIn returns the stores, saved plans, event logs and traces in an archive that another tool has packed.
// A store is listed as FOLDER/**.
func OwnFilesIn(archive *zip.Reader) (patterns []string) {
	has := map[string]bool{}
	for _, f := range archive.File {
		has[f.Name] = true
	}
	storeOf := func(name string) string {
		for dir := path.Dir(name); dir != path.Dir(dir); dir = path.Dir(dir) {
			// --store can give a store's folder any name, so its files tell.
			if path.Base(dir) == ".reclaim" || (has[dir+"/hash.key"] && has[dir+"/store.db"]) {
				return dir
			}
		}
		return ""
	}
	for _, f := range archive.File {
		isDependency := strings.Contains(f.Name, "node_modules/") // Reading those would take seconds.
		if store := storeOf(f.Name); store != "" {
			patterns = append(patterns, store+"/**")
		} else if !isDependency && isOwnEntry(f) {
			patterns = append(patterns, f.Name)
		}
	}
	slices.Sort(patterns)
	return slices.Compact(patterns)
}

// headerBytes is more than any header of Reclaim's files needs.
const headerBytes = 512

// isOwnEntry is isOwnOutput for a file in an archive.
func isOwnEntry(f *zip.File) bool {
	content, err := f.Open()
	if err != nil {
		return false
	}
	defer content.Close()
	header := optional.Value(io.ReadAll(io.LimitReader(content, headerBytes)))
	return planHeader().Match(header) || eventHeader().Match(header) || traceHeader().Match(header)
}
