package e2e

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// S36: the run stops and writes its emergency file elsewhere. Recovery reads it, and creates nothing twice.
func TestADiskThatIsFullInTheMiddleOfADeploy(t *testing.T) {
	t.Parallel()
	w := newSlowWorld(t)
	disk := w.path(".reclaim")
	must(t, os.Mkdir(disk, 0o700))
	if err := syscall.Mount("tmpfs", disk, "tmpfs", 0, "size=2m"); err != nil {
		t.Skipf("skipped: needs the right to mount a small disk: %v", err)
	}
	t.Cleanup(func() { must(t, syscall.Unmount(disk, syscall.MNT_DETACH)) })
	p, release := w.waiting()
	filler := filepath.Join(disk, "filler")
	must(t, fill(filler))
	release()
	r := p.result()
	if r.code != 6 || w.sent("CreateRole") != 1 || w.sent("PutRolePolicy") != 0 {
		t.Fatalf("exit %d, CreateRole sent %d times, PutRolePolicy %d\n%s%s",
			r.code, w.sent("CreateRole"), w.sent("PutRolePolicy"), r.stdout, r.stderr)
	}
	path := w.emergency(r, "text")
	if filepath.Dir(path) != w.path("tmp") || !exists(path) {
		t.Errorf("the emergency file is %q, want one in the folder for temporary files", path)
	}
	wants(t, "the run", r.stdout+r.stderr, "no space left on device")
	out := w.exits(0, "status") // a full disk can still be read
	wants(t, "status", out.stderr, filepath.Base(path))
	must(t, os.Remove(filler))
	left := w.status()
	w.wantsOurs()
	w.exits(0, "recover", "checkout", "--take-lock", left.Lock.RunID, "--yes", "--scope", scope)
	w.exits(0, "deploy", "checkout.yaml", "--yes", "--scope", scope)
	if !exists(path+".imported") || w.sent("CreateRole") != 1 || w.sent("CreateApi") != 1 {
		t.Errorf("imported: %v; CreateRole was sent %d times, CreateApi %d", exists(path+".imported"), w.sent("CreateRole"), w.sent("CreateApi"))
	}
	w.exits(0, "state", "check")
}

// fill writes to a file until the disk is full.
func fill(path string) error {
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	defer f.Close()
	for size := 64 << 10; size > 0; {
		if _, err := f.Write(make([]byte, size)); errors.Is(err, syscall.ENOSPC) {
			size /= 2
		} else if err != nil {
			return err
		}
	}
	return nil
}
