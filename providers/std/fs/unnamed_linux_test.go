package fs

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

// The kernel and the user decide which method is used, so both must agree.
func TestAnUnnamedFileIsLinkedOnlyWhereNothingIs(t *testing.T) {
	for name, link := range map[string]func(*os.File, string) error{"by its descriptor": linkUnnamed, "by /proc": linkByProc} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			f, err := openUnnamed(dir, 0o600)
			if errors.Is(err, errors.ErrUnsupported) {
				t.Skipf("skipped: needs a file system with unnamed files in %s", dir)
			}
			if err != nil {
				t.Fatal(err)
			}
			defer f.Close()
			if _, err := f.WriteString("ours"); err != nil {
				t.Fatal(err)
			}
			theirs, leadsNowhere, free := filepath.Join(dir, "theirs"), filepath.Join(dir, "link"), filepath.Join(dir, "free")
			put(t, theirs, "theirs")
			if err := os.Symlink("nowhere", leadsNowhere); err != nil {
				t.Fatal(err)
			}
			for _, taken := range []string{theirs, leadsNowhere} {
				if err := link(f, taken); !errors.Is(err, unix.EEXIST) {
					t.Errorf("%s: %v, want that something is there", taken, err)
				}
			}
			if err := link(f, filepath.Join(dir, "none", "f")); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("no folder: %v, want that nothing is there", err)
			}
			if err := link(f, free); err != nil {
				t.Fatal(err)
			}
			wantOnDisk(t, free, "ours")
			wantOnDisk(t, theirs, "theirs")
		})
	}
}
