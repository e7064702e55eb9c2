package assembly

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// hideManifest removes an assembly's manifest before its app runs. Call undo if the app fails.
// It restores the manifest if the app changed no file. Otherwise it leaves none, since old and new files are mixed (S52).
func hideManifest(dir string) (undo func() error, _ error) {
	file := filepath.Join(dir, manifestName)
	previous, readErr := os.ReadFile(file)
	if err := optional(os.Remove(file)); err != nil {
		return nil, err
	}
	before, listErr := fileStamps(dir)
	return func() error {
		if after, err := fileStamps(dir); cmp.Or(readErr, listErr, err) != nil || !slices.Equal(before, after) {
			return optional(os.Remove(file))
		}
		return os.WriteFile(file, previous, 0o644)
	}, nil
}

// fileStamps lists the name, size and time of an assembly's files.
func fileStamps(dir string) (stamps []string, _ error) {
	err := fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || path == "." {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		stamps = append(stamps, fmt.Sprintln(path, info.Size(), info.ModTime().UnixNano()))
		if entry.IsDir() && strings.HasPrefix(entry.Name(), "asset.") { // often huge, and new content gets a new name
			return fs.SkipDir
		}
		return nil
	})
	return stamps, err
}
