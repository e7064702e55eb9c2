//go:build crash && powercut

package fs

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"reclaim/engine/model/resource"
)

// Acknowledged changes are durable: a copy of the disk taken right after the last call has them all.
func TestWhatIsAcknowledgedSurvivesAPowerCut(t *testing.T) {
	if os.Getuid() != 0 {
		t.Skip("skipped: needs root, to mount a disk")
	}
	for _, journal := range []string{"has_journal", "^has_journal"} {
		for name, alone := range map[string]bool{"together": false, "each by itself": true} {
			t.Run(journal+", synced "+name, func(t *testing.T) {
				disk := filepath.Join(t.TempDir(), "disk")
				command(t, "truncate", "-s", "256M", disk)
				command(t, "mkfs.ext4", "-q", "-O", journal, disk)
				root := mounted(t, disk)
				p := files()
				p.disk.folders.separately.Store(alone)
				want := map[string]string{}
				for i := range 1000 {
					want[fmt.Sprint("d/", i)] = fmt.Sprint("first ", i)
				}
				each(t, want, func(name, text string) error {
					path := filepath.Join(root, name)
					_, err := p.Create(t.Context(), resource.Create{Key: keyOf(path), Params: textParams(path, text)})
					return err
				})
				afterACut(t, disk, want)

				gone := map[string]string{}
				for i := range 1000 {
					name := fmt.Sprint("d/", i)
					if i%2 == 0 {
						gone[name] = want[name]
						delete(want, name)
					} else {
						want[name] = fmt.Sprint("second ", i)
					}
				}
				each(t, gone, func(name, text string) error {
					path := filepath.Join(root, name)
					return p.Delete(t.Context(), resource.Delete{Key: keyOf(path), Recorded: textParams(path, text)})
				})
				each(t, want, func(name, text string) error {
					path := filepath.Join(root, name)
					return calls(t, p, change(t, path, textParams(path, text), "Content"))[0].Run(t.Context())
				})
				afterACut(t, disk, want)
			})
		}
	}
}

// each calls do for all files at the same time.
func each(t *testing.T, files map[string]string, do func(name, text string) error) {
	t.Helper()
	var wg sync.WaitGroup
	for name, text := range files {
		wg.Go(func() {
			if err := do(name, text); err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
}

// afterACut expects exactly these files on an unsynced copy of the disk.
func afterACut(t *testing.T, disk string, want map[string]string) {
	t.Helper()
	copied := filepath.Join(t.TempDir(), "copy")
	command(t, "cp", "--sparse=always", disk, copied)
	root := mounted(t, copied)
	wrong := 0
	for name, text := range want {
		if b, err := os.ReadFile(filepath.Join(root, name)); err != nil || string(b) != text {
			wrong++
		}
	}
	there, err := os.ReadDir(filepath.Join(root, "d"))
	if err != nil {
		t.Fatal(err)
	}
	if wrong > 0 || len(there) != len(want) {
		t.Errorf("of %d files, %d are lost or not whole; there are %d", len(want), wrong, len(there))
	}
}

// mounted mounts a disk until the test ends.
func mounted(t *testing.T, disk string) (root string) {
	t.Helper()
	root = t.TempDir()
	command(t, "mount", "-o", "loop", disk, root)
	t.Cleanup(func() { command(t, "umount", root) })
	return root
}

func command(t *testing.T, name string, args ...string) {
	t.Helper()
	if out, err := exec.Command(name, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s %s: %v: %s", name, strings.Join(args, " "), err, out)
	}
}
