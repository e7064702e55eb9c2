package asset

import (
	"archive/zip"
	"bufio"
	"path"
	"slices"
	"strings"
)

// OwnFilesIn returns the stores, their copies and keys, saved plans, event logs and traces in an archive that another
// tool has packed. A store is listed as FOLDER/**.
func OwnFilesIn(archive *zip.Reader) (patterns []string) {
	byName := map[string]*zip.File{}
	for _, f := range archive.File {
		byName[f.Name] = f
	}
	isOwn := func(f *zip.File) bool {
		return entryHasContent(f, isOwnContent) || entryHasContent(byName[copyBehindKey(f.Name)], isStoreCopy)
	}
	storeOf := func(name string) string {
		for dir := path.Dir(name); dir != path.Dir(dir); dir = path.Dir(dir) {
			// --store can give a store's folder any name, so its files tell.
			if path.Base(dir) == ".reclaim" || (byName[dir+"/hash.key"] != nil && byName[dir+"/store.db"] != nil) {
				return dir
			}
		}
		return ""
	}
	for _, f := range archive.File {
		isDependency := strings.Contains(f.Name, "node_modules/") // Reading those would take seconds.
		if store := storeOf(f.Name); store != "" {
			patterns = append(patterns, store+"/**")
		} else if !isDependency && isOwn(f) {
			patterns = append(patterns, f.Name)
		}
	}
	slices.Sort(patterns)
	return slices.Compact(patterns)
}

// entryHasContent is hasContent for a file in an archive. f may be nil.
func entryHasContent(f *zip.File, matches func(*bufio.Reader) bool) bool {
	if f == nil {
		return false
	}
	content, err := f.Open()
	if err != nil {
		return false
	}
	defer content.Close()
	return matches(bufio.NewReader(content))
}
