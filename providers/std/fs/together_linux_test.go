package fs

import (
	"os"
	"path/filepath"
	"testing"
)

// Unknown file systems and closed files fall back to one sync per file.
func TestOnlyAKnownFileSystemIsSyncedAsAWhole(t *testing.T) {
	unknown, err := os.Open("/proc/self/stat")
	if err != nil {
		t.Fatal(err)
	}
	defer unknown.Close()
	closed, err := os.Create(filepath.Join(t.TempDir(), "f"))
	if err != nil {
		t.Fatal(err)
	}
	closed.Close()
	for name, f := range map[string]*os.File{"unknown": unknown, "closed": closed} {
		if syncTogether([]*entryChange{{file: f}}) {
			t.Errorf("%s: it was synced as a whole", name)
		}
	}
}

func TestWhatWaitsToBeWrittenIsReadFromTheSystem(t *testing.T) {
	if n := dirtyBytes(); n < 0 || n > 1<<50 {
		t.Errorf("%d bytes wait to be written", n)
	}
}
