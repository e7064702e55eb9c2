package asset

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"reclaim/engine/words"
)

// doubling returns the first of some folders, of which each has two links to the next. The last has the files.
func doubling(t *testing.T, levels int, files ...string) string {
	dir := t.TempDir()
	last := filepath.Join(dir, strconv.Itoa(levels))
	must(t, os.Mkdir(last, 0o755))
	for _, name := range files {
		write(t, last, name, "", 0o644)
	}
	for level := range levels {
		folder, next := filepath.Join(dir, strconv.Itoa(level)), "../"+strconv.Itoa(level+1)
		must(t, os.Mkdir(folder, 0o755), os.Symlink(next, filepath.Join(folder, "a")), os.Symlink(next, filepath.Join(folder, "b")))
	}
	return filepath.Join(dir, "0")
}

func TestLinksThatMultiplyAFolderAreFollowedUpToALimit(t *testing.T) {
	entries, err := list(doubling(t, 2, "x"), refuseDangling)
	var names []string
	for _, e := range entries {
		names = append(names, e.name)
	}
	if want := []string{"a/a/x", "a/b/x", "b/a/x", "b/b/x"}; err != nil || !slices.Equal(names, want) {
		t.Errorf("got %q, %v; want %q", names, err, want)
	}
	_, err = list(doubling(t, 30, "x"), refuseDangling)
	wantCode(t, err, words.AssetTooManyFiles)
	if entries, err := list(doubling(t, 30), refuseDangling); err != nil || len(entries) > 0 {
		t.Errorf("a billion empty folders gave %d files and %v", len(entries), err)
	}
}
