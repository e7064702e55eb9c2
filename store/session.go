package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"

	bolt "go.etcd.io/bbolt"
	"golang.org/x/sys/unix"

	"reclaim/engine/model/record"
)

// Times that decide how processes share the file.
const (
	poll      = time.Millisecond      // between tries of a busy lock; bbolt's own 50 ms is too slow
	maxLocked = 20 * time.Millisecond // how long the file stays locked while more jobs are queued
)

// reserved is the address space mapped for the file. It costs no memory and avoids remapping, which waits for readers.
const reserved = 1 << 28

// growBy is how much the file grows at a time, in bytes; each growth costs a sync.
const growBy = 4 << 20

// session is this process's handle on the file. It stays open, but is locked only while in use.
type session struct {
	dir, path string
	wait      time.Duration

	mu     slowLock
	idle   sync.Cond // signalled when the last user leaves
	users  int
	since  time.Time // when the first one entered
	db     *bolt.DB
	file   *os.File // db's; the lock is on it
	txid   uint64   // of the file when it was unlocked
	newest uint64   // highest txid that this process has seen
	filled int64    // bytes that the file system has allocated
	broken bool     // a commit failed: do not use db again
	stuck  bool     // bbolt panicked, perhaps with its own locks held: do not even close db

	pace pace
}

// slowLock is a mutex whose owner may sleep. A simulated clock stands still while a goroutine waits for a sync.Mutex.
type slowLock chan struct{}

func (l slowLock) Lock()   { l <- struct{}{} }
func (l slowLock) Unlock() { <-l }

func newSession(dir string, wait time.Duration) *session {
	s := &session{dir: dir, path: filepath.Join(dir, fileName), wait: wait, mu: make(slowLock, 1)}
	s.idle.L = s.mu
	return s
}

// enter locks the file, or shares the current lock unless its time is up. Call leave afterwards.
func (s *session) enter() (*bolt.DB, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.users > 0 && s.expired() {
		s.idle.Wait()
	}
	if s.users == 0 {
		if err := s.lock(); err != nil {
			return nil, err
		}
		s.since = time.Now()
	}
	s.users++
	return s.db, nil
}

// leave unlocks the file after the last user.
func (s *session) leave() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.users--
	if s.users > 0 {
		return
	}
	if m, err := newestMeta(s.file); err != nil || s.broken {
		_ = s.discard() // every commit is on disk, and the next use opens the file anew
	} else {
		s.txid = m.txid
		s.newest = max(m.txid, s.newest)
		_ = unix.Flock(int(s.file.Fd()), unix.LOCK_UN) // this fails only for a closed file
	}
	s.idle.Broadcast()
}

// markBroken makes leave close the handle, because bbolt's memory is unreliable after a failed commit. stuck means that it panicked.
func (s *session) markBroken(stuck bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.broken = true
	s.stuck = stuck
}

// mustLeave reports whether the current users must unlock the file before they continue.
func (s *session) mustLeave() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.expired()
}

func (s *session) expired() bool { return time.Since(s.since) > maxLocked || !s.inPlace(s.file) }

// zeros is only read, so it takes no memory.
var zeros [1 << 20]byte

// preallocate writes zeros to the unused end of the locked file, because syncing allocated blocks is faster. A failure only costs time.
func (s *session) preallocate() {
	info, err := s.file.Stat()
	if err != nil || info.Size() <= max(s.filled, 2*growBy) {
		return
	}
	m, err := newestMeta(s.file)
	if err != nil {
		return
	}
	for at := max(s.filled, int64(m.high)*pageSize); at < info.Size(); at += int64(len(zeros)) {
		if _, err := s.file.WriteAt(zeros[:min(int64(len(zeros)), info.Size()-at)], at); err != nil {
			return
		}
	}
	s.filled = info.Size()
}

// read runs f on the locked file itself. Use it for small reads that are not worth a snapshot.
func (s *session) read(f func(*view) error) error {
	db, err := s.enter()
	if err != nil {
		return fmt.Errorf("read store: %w", err)
	}
	defer s.leave()
	return viewOf(db, s.path, f)
}

// update runs f in a write transaction of its own. It commits if f wrote something, unless the writes were only captured.
func (s *session) update(f func(*tx) error) error {
	db, err := s.enter()
	if err != nil {
		return err
	}
	defer s.leave()
	defer panicOnFault()()
	btx, err := begin(db, true, s.path)
	if err != nil {
		return err
	}
	t := newTx(btx, s.path)
	if err := f(t); err != nil || !t.batch.dirty || t.batch.capture != nil {
		btx.Rollback()
		return err
	}
	err = commitTx(btx, s.path)
	if err != nil {
		s.markBroken(errors.Is(err, record.ErrDamaged))
	}
	return err
}

func (s *session) close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.users > 0 {
		s.idle.Wait()
	}
	return s.discard()
}

// discard closes the handle and unlocks the file. Closing a stuck db would wait for bbolt's locks, so only its file is closed.
// Its mapping stays and would keep the lock, hence the explicit unlock.
func (s *session) discard() (err error) {
	if s.db == nil {
		return nil
	}
	if s.stuck {
		err = errors.Join(unix.Flock(int(s.file.Fd()), unix.LOCK_UN), s.file.Close())
	} else {
		err = s.db.Close()
	}
	s.db = nil
	s.file = nil
	s.broken = false
	s.stuck = false
	return err
}

// lock locks the file. It reuses the open handle unless another process has replaced or written the file.
func (s *session) lock() error {
	s.pause()
	deadline := time.Now().Add(s.wait)
	for {
		if s.db == nil {
			if err := s.open(deadline); err != nil || s.db != nil {
				return err
			}
			continue // the file was replaced
		}
		if err := s.flock(s.file, deadline); err != nil {
			return err
		}
		if m, err := newestMeta(s.file); err == nil && m.txid == s.txid && s.inPlace(s.file) {
			return nil
		}
		_ = s.discard() // every commit is on disk, and the next use opens the file anew
	}
}

// highestTxID returns the highest txid that this process has seen.
func (s *session) highestTxID() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.newest
}

// inPlace reports whether the path still leads to f.
func (s *session) inPlace(f *os.File) bool {
	info, err := f.Stat()
	at, atErr := os.Lstat(s.path)
	return err == nil && atErr == nil && os.SameFile(info, at)
}

// open locks and opens the file for writing. It leaves s.db nil if the file was replaced while it waited.
func (s *session) open(deadline time.Time) error {
	f, _, err := openRegular(s.path, os.O_RDWR)
	switch {
	case errors.Is(err, record.ErrDamaged):
		return err
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("%w: %w: %s is gone; see the emergency file for what was created", record.ErrWrite,
			record.ErrNoStore, s.path)
	case err != nil:
		return fmt.Errorf("%w: %w", record.ErrWrite, err)
	}
	if err := s.flock(f, deadline); err != nil {
		f.Close()
		return err
	}
	if !s.inPlace(f) {
		f.Close()
		return nil
	}
	if err := checkFile(f); err != nil {
		f.Close()
		return damaged(s.path, err)
	}
	return s.bolt(f)
}

// bolt opens f, which is locked and checked.
func (s *session) bolt(f *os.File) (err error) {
	defer panicOnFault()()
	defer guard(s.path, &err)
	db, err := bolt.Open(s.path, 0o600, &bolt.Options{PageSize: pageSize, FreelistType: bolt.FreelistMapType,
		InitialMmapSize: reserved, NoStatistics: true, Timeout: poll,
		OpenFile: func(string, int, os.FileMode) (*os.File, error) { return f, nil }})
	if err != nil {
		f.Close()
		return damaged(s.path, err)
	}
	db.AllocSize = growBy
	s.db = db
	s.file = f
	return nil
}
