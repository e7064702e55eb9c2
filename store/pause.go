package store

import (
	"context"
	"os"
	"path/filepath"
	"syscall"
	"time"

	smithytime "github.com/aws/smithy-go/time"
	"golang.org/x/sys/unix"
)

// A writer pauses so that a reader can copy the file, or another writer can lock it.
const (
	firstPause   = 50 * time.Millisecond
	longestPause = 16 * firstPause
	workPerPause = 4 // times as long as the pause, so that many readers cannot stop a writer
	readerWaits  = 6 // times LockWait: a writer that keeps committing is busy, not stuck
)

// pace says when a writer pauses next, and for how long at most.
type pace struct {
	next  time.Time
	extra time.Duration
}

func (p pace) length() time.Duration { return firstPause + p.extra }

// after is the pace after a pause that ended now. One that was too short, as on a busy machine, is doubled.
func (p pace) after(now time.Time, enough bool) pace {
	next := now.Add(workPerPause * p.length())
	switch {
	case enough:
		return pace{next: next}
	case p.length() < longestPause:
		return pace{next, p.extra + p.length()}
	default:
		return pace{next, p.extra}
	}
}

// awaitTurn lets one process at a time read a large store that is being written. Many at once would take the writer's CPU.
// The turn lasts until endTurn. It returns nil when the writer is idle, and after wait, in case a reader is suspended.
func awaitTurn(ctx context.Context, dir string, wait time.Duration) *os.File {
	f, err := os.Open(dir)
	if err != nil {
		return nil
	}
	for end := time.Now().Add(wait); unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB) == unix.EWOULDBLOCK; {
		if time.Now().After(end) || !largeAndBusy(dir) || smithytime.SleepWithContext(ctx, firstPause) != nil {
			f.Close()
			return nil
		}
	}
	return f
}

// endTurn ends a turn, which may be nil. Closing would not be enough while a child process, such as git, is starting,
// because the child shares the file until then.
func endTurn(turn *os.File) {
	if turn != nil {
		_ = unix.Flock(int(turn.Fd()), unix.LOCK_UN) // this fails only for a closed file
		turn.Close()
	}
}

const (
	largeStore = 1 << 20 // bytes on disk; the file is sparse
	writerIdle = 3 * time.Second
)

func largeAndBusy(dir string) bool {
	info, err := os.Lstat(filepath.Join(dir, fileName))
	return err == nil && info.Sys().(*syscall.Stat_t).Blocks*512 > largeStore && time.Since(info.ModTime()) < writerIdle
}

// requestPause asks writers to pause until the returned file is closed. It returns nil if it cannot lock store.wait.
func requestPause(dir string) *os.File {
	f, err := os.OpenFile(filepath.Join(dir, waitName), os.O_RDONLY|unix.O_NONBLOCK|unix.O_NOFOLLOW, 0)
	if err != nil {
		return nil
	}
	if unix.Flock(int(f.Fd()), unix.LOCK_SH|unix.LOCK_NB) != nil {
		f.Close() // a writer is testing the lock; retry at the next poll
		return nil
	}
	return f
}

// pause lets waiting processes in before the file is locked again, for as long as the pace allows.
func (s *session) pause() {
	if time.Now().Before(s.pace.next) {
		return
	}
	// NFS needs write access for an exclusive lock.
	f, err := os.OpenFile(filepath.Join(s.dir, waitName), os.O_RDWR|os.O_CREATE|unix.O_NONBLOCK|unix.O_NOFOLLOW, 0o600)
	if err != nil {
		return
	}
	defer f.Close()
	// A child process shares the file until it has started, so closing alone could leave the lock to look like a request.
	defer func() { _ = unix.Flock(int(f.Fd()), unix.LOCK_UN) }() // this fails only for a closed file
	asked := func() bool { return unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB) == unix.EWOULDBLOCK }
	if !asked() {
		s.pace = pace{}
		return
	}
	for end := time.Now().Add(s.pace.length()); asked() && time.Now().Before(end); {
		time.Sleep(poll)
	}
	s.pace = s.pace.after(time.Now(), !asked())
}
