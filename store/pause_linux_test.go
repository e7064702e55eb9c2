package store

import (
	"encoding/binary"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// NFS refuses an exclusive lock on a read-only file, so a writer would never notice a waiting reader there.
func TestTheWaitFileIsOpenedForWriting(t *testing.T) {
	dir := t.TempDir()
	watcher, err := unix.InotifyInit1(unix.IN_CLOEXEC | unix.IN_NONBLOCK)
	if err != nil {
		t.Fatal(err)
	}
	defer unix.Close(watcher)
	if _, err := unix.InotifyAddWatch(watcher, dir, unix.IN_CLOSE); err != nil {
		t.Fatal(err)
	}
	newSession(dir, time.Second).pause()
	event := make([]byte, 4096)
	if _, err := unix.Read(watcher, event); err != nil {
		t.Fatal(err)
	}
	if mask := binary.NativeEndian.Uint32(event[4:]); mask != unix.IN_CLOSE_WRITE {
		t.Errorf("%s was closed with event %#x, so it was not open for writing", waitName, mask)
	}
}
