package store

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"

	bolt "go.etcd.io/bbolt"
	"golang.org/x/sys/unix"

	"reclaim/engine/record"
)

// snapshot is a private copy of the file at one transaction.
type snapshot struct {
	db    *bolt.DB
	of    os.FileInfo // of the file it was copied from
	txid  uint64
	ahead *ahead
	refs  int  // reads that are running on it
	old   bool // to be closed by the last of them
}

// readCopy runs f on a private, up-to-date copy of the file.
func (s *Store) readCopy(ctx context.Context, f func(*view) error) error {
	// A writer never queues, and no process queues behind itself.
	if largeAndBusy(s.dir) && s.live.met() == 0 && s.queued.CompareAndSwap(false, true) {
		defer s.queued.Store(false)
		defer awaitTurn(ctx, s.dir, readerWaits*s.opts.LockWait).Close()
	}
	snap, err := s.newestCopy(ctx)
	if err != nil {
		return err
	}
	defer s.letGo(snap)
	return viewOf(snap.db, s.path, func(v *view) error {
		v.ahead = snap.ahead
		return f(v)
	})
}

// readLive runs f on the locked file itself. Use it for small reads that are not worth a copy.
func (s *Store) readLive(f func(*view) error) error {
	db, err := s.live.enter()
	if err != nil {
		return fmt.Errorf("read store: %w", err)
	}
	defer s.live.leave()
	return viewOf(db, s.path, f)
}

// viewOf runs f in a read transaction of db.
func viewOf(db *bolt.DB, path string, f func(*view) error) error {
	defer panicOnFault()()
	tx, err := begin(db, false, path)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	return f(&view{tx: tx, path: path})
}

// newestCopy returns a copy that the caller must letGo.
func (s *Store) newestCopy(ctx context.Context) (*snapshot, error) {
	s.copying.Lock()
	defer s.copying.Unlock()
	s.mu.Lock()
	cached := s.snap
	if cached != nil {
		cached.refs++
	}
	s.mu.Unlock()
	snap, err := copyStore(ctx, s.dir, s.path, s.opts.LockWait, cached)
	if snap == cached && err == nil {
		return snap, nil
	}
	if cached != nil {
		s.letGo(cached)
	}
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.dropCopy()
	snap.refs = 1
	if snap.old = s.closed; !snap.old {
		s.snap = snap
	}
	return snap, nil
}

// dropCopy forgets the cached copy; s.mu is held.
func (s *Store) dropCopy() {
	if s.snap == nil {
		return
	}
	s.snap.old = true
	if s.snap.refs == 0 {
		s.snap.db.Close()
	}
	s.snap = nil
}

func (s *Store) letGo(snap *snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if snap.refs--; snap.refs == 0 && snap.old {
		snap.db.Close()
	}
}

// errMoved means that the file changed while it was copied.
var errMoved = errors.New("the store changes too fast to be copied")

// copyStore returns cached if it is current, or else a new copy. It does not lock the file.
func copyStore(ctx context.Context, dir, path string, wait time.Duration, cached *snapshot) (*snapshot, error) {
	var asked *os.File
	defer func() { asked.Close() }()
	deadline := time.Now().Add(readerWaits * wait)
	for try := time.Duration(0); ; try++ {
		began := time.Now()
		snap, err := tryCopy(path, cached)
		if !errors.Is(err, errMoved) {
			return snap, err
		}
		if time.Now().After(deadline) {
			return nil, lockedError("read store", path, err)
		}
		if asked == nil {
			asked = ring(dir)
		}
		// Copies are slow on a crowded machine, so this backs off most where retries do most harm.
		if err := sleep(ctx, poll+min(try*time.Since(began), wait)); err != nil {
			return nil, err
		}
	}
}

// tryCopy is one try of copyStore.
func tryCopy(path string, cached *snapshot) (*snapshot, error) {
	f, info, err := openRegular(path, os.O_RDONLY)
	if err != nil {
		if errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("read store: %w at %s", record.ErrNoStore, path)
		}
		return nil, fmt.Errorf("read store: %w", err)
	}
	defer f.Close()
	before, err := settledMeta(f)
	if err != nil {
		return nil, damaged(path, err)
	}
	if cached != nil && cached.txid == before.txid && os.SameFile(cached.of, info) {
		return cached, nil
	}
	copied, data, err := copyPages(f, before)
	if err != nil {
		return nil, damaged(path, err)
	}
	after, err := settledMeta(f)
	moved := err != nil || after.txid != before.txid
	if !moved {
		err = checkPages(data, before)
	}
	unix.Munmap(data) // before bbolt maps it again: it would count twice
	if moved || err != nil {
		copied.Close()
		if moved {
			return nil, errMoved
		}
		return nil, damaged(path, err)
	}
	db, err := bolt.Open(path, 0o600, &bolt.Options{ReadOnly: true, PageSize: pageSize, NoStatistics: true,
		OpenFile: func(string, int, os.FileMode) (*os.File, error) { return copied, nil }})
	if err != nil {
		return nil, damaged(path, err)
	}
	return &snapshot{db: db, of: info, txid: before.txid, ahead: &ahead{of: map[record.StackID]decoded{}}}, nil
}

// settledMeta retries newestMeta, because a page may be caught half written.
func settledMeta(f io.ReaderAt) (m meta, err error) {
	for range 3 {
		if m, err = newestMeta(f); err == nil {
			return m, nil
		}
		time.Sleep(poll)
	}
	return m, err
}

// copyPages copies the state m of f into a nameless file and returns it with its memory. The other meta page is left
// empty: it may belong to a transaction whose pages are not in the copy.
func copyPages(f *os.File, m meta) (copied *os.File, data []byte, err error) {
	info, err := f.Stat()
	if err != nil {
		return nil, nil, err
	}
	size := int64(m.high) * pageSize
	if m.high < 2 || m.high > uint64(info.Size())/pageSize {
		return nil, nil, fmt.Errorf("it is %d bytes long and should be %d: it is truncated", info.Size(), size)
	}
	if copied, err = nameless(); err != nil {
		return nil, nil, fmt.Errorf("allocate a copy: %w", err)
	}
	fail := func(err error) (*os.File, []byte, error) { copied.Close(); return nil, nil, err }
	if err := copied.Truncate(size); err != nil {
		return fail(err)
	}
	data, err = unix.Mmap(int(copied.Fd()), 0, int(size), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED|populate)
	if err != nil {
		return fail(err)
	}
	if _, err := f.ReadAt(data[2*pageSize:], 2*pageSize); err != nil {
		unix.Munmap(data)
		return fail(err)
	}
	copy(data[m.txid%2*pageSize:], m.page)
	return copied, data, nil
}

// openRegular opens an existing file without following a link or blocking on a pipe. Anything but a regular file is damage.
func openRegular(path string, flag int) (*os.File, os.FileInfo, error) {
	f, err := os.OpenFile(path, flag|unix.O_NOFOLLOW|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		if info, statErr := os.Lstat(path); statErr == nil && !info.Mode().IsRegular() {
			return nil, nil, notRegular(path, info)
		}
		return nil, nil, err
	}
	info, err := f.Stat()
	if err == nil && !info.Mode().IsRegular() {
		err = notRegular(path, info)
	}
	if err != nil {
		f.Close()
		return nil, nil, err
	}
	return f, info, nil
}

func notRegular(path string, info os.FileInfo) error {
	return damaged(path, fmt.Errorf("it is not a regular file (%s)", info.Mode().Type()))
}

// damaged wraps record.ErrDamaged and adds the next step.
func damaged(path string, why error) error {
	if errors.Is(why, record.ErrDamaged) {
		return why
	}
	return fmt.Errorf("%w: %s: %v. Nothing was changed. Keep a copy of the file and restore a backup%s",
		record.ErrDamaged, path, why, newestBackup(path))
}

// sleep waits for d or for the end of ctx.
func sleep(ctx context.Context, d time.Duration) error {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-t.C:
		return nil
	}
}
