package fs

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	smithytime "github.com/aws/smithy-go/time"
	"golang.org/x/sys/unix"

	"reclaim/engine/model/resource"
)

// tempPrefix starts each temporary name. The rest derives from the target, so a killed process's leftover is found by name alone.
const tempPrefix = ".reclaim-tmp-"

func tempName(target string) string {
	sum := sha256.Sum256([]byte(filepath.Base(target)))
	return filepath.Join(filepath.Dir(target), tempPrefix+hex.EncodeToString(sum[:12]))
}

// content writes the wanted bytes.
type content func(ctx context.Context, w io.Writer) error

// temp is a file in the target's folder that is not at the target yet.
type temp struct {
	f    *os.File
	name string // "" while it has no name at all
}

// writeTemp writes an unsynced temporary file. It is unnamed if the system allows that and no rename needs a name.
func (d *disk) writeTemp(ctx context.Context, op, target string, named bool, w spec) (*temp, written, error) {
	t, err := d.openTemp(ctx, op, target, named, w.mode)
	if err != nil {
		return nil, written{}, failed(op, resource.No, err)
	}
	done, err := t.fill(ctx, w)
	if err == nil && w.want != "" && done.sha != w.want {
		err = refuse(op, "the source of %s changed since it was last read; plan again", target)
	}
	if err != nil {
		t.discard()
		return nil, written{}, failed(op, resource.No, err)
	}
	return t, done, nil
}

// written says what went into a file.
type written struct {
	sha  string // base64
	size int64
}

// fill writes the file's bytes and mode, and hashes the bytes on their way.
func (t *temp) fill(ctx context.Context, w spec) (written, error) {
	m := &meter{ctx: ctx, f: t.f, h: sha256.New()}
	if err := w.write(ctx, m); err != nil {
		return written{}, err
	}
	if err := t.setMode(w.mode); err != nil {
		return written{}, err
	}
	return written{encode(m.h.Sum(nil)), m.n}, nil
}

// setMode applies the exact mode, regardless of the umask.
func (t *temp) setMode(mode os.FileMode) error {
	info, err := t.f.Stat()
	if err != nil || info.Mode() == mode {
		return err
	}
	return t.f.Chmod(mode)
}

// link puts the file at the target. It fails if the path exists.
func (t *temp) link(target string) error {
	if t.name == "" {
		return linkUnnamed(t.f, target)
	}
	return os.Link(t.name, target)
}

// discard removes the file. It unlocks last, so that a file in use is never taken for a leftover.
func (t *temp) discard() {
	if t.name != "" {
		os.Remove(t.name)
	}
	t.f.Close()
}

// openTemp opens a temporary file beside the target, and creates the folder first if it is missing.
func (d *disk) openTemp(ctx context.Context, op, target string, named bool, mode os.FileMode) (*temp, error) {
	dir := filepath.Dir(target)
	t, err := d.tryTemp(ctx, op, target, named, mode)
	if !errors.Is(err, fs.ErrNotExist) {
		return t, err
	}
	if err := d.folders.make(dir); err != nil {
		return nil, err
	}
	return d.tryTemp(ctx, op, target, named, mode)
}

func (d *disk) tryTemp(ctx context.Context, op, target string, named bool, mode os.FileMode) (*temp, error) {
	defer d.folders.awaitFolders()()
	if !named {
		f, err := openUnnamed(filepath.Dir(target), mode)
		if err == nil {
			if !d.folders.created[filepath.Dir(target)] { // a folder that this process has created has no leftovers
				sweep(op, target)
			}
			return &temp{f: f}, nil
		}
		if !errors.Is(err, errors.ErrUnsupported) {
			return nil, err
		}
	}
	return openNamed(ctx, op, target)
}

// openNamed creates and locks the target's temporary file, waiting for any process that has it locked.
// A lock ends with its process, so an existing file that can be locked is a leftover.
func openNamed(ctx context.Context, op, target string) (*temp, error) {
	name := tempName(target)
	for {
		f, err := os.OpenFile(name, os.O_CREATE|os.O_EXCL|os.O_RDWR|unix.O_NOFOLLOW, 0o600)
		if err == nil {
			own, err := lock(f)
			if own {
				return &temp{f: f, name: name}, nil
			}
			f.Close()
			if err != nil {
				os.Remove(name)
				return nil, err
			}
			continue // somebody swept it before it was locked
		}
		if !errors.Is(err, fs.ErrExist) {
			return nil, err
		}
		busy, err := sweepNamed(op, name)
		if err != nil {
			return nil, err
		}
		if busy && !pause(ctx) {
			return nil, &resource.Error{
				Kind: resource.Busy, Op: op, Executed: resource.No,
				Err: fmt.Errorf("another process is writing %s: %w", target, ctx.Err()),
			}
		}
	}
}

// lock reports whether f is locked and still the file that its name leads to.
func lock(f *os.File) (own bool, err error) {
	if err := unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB); err != nil {
		if errors.Is(err, unix.EWOULDBLOCK) {
			return false, nil
		}
		return false, &fs.PathError{Op: "lock", Path: f.Name(), Err: err}
	}
	mine, err := f.Stat()
	if err != nil {
		return false, err
	}
	there, err := os.Lstat(f.Name())
	return err == nil && os.SameFile(mine, there), nil
}

// sweep removes a killed process's temporary file. Failure is harmless, because the next call tries again.
func sweep(op, target string) { _, _ = sweepNamed(op, tempName(target)) }

// sweepNamed removes a leftover. busy reports that the file belongs to a live process instead.
func sweepNamed(op, name string) (busy bool, err error) {
	info, err := os.Lstat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if st, ok := info.Sys().(*syscall.Stat_t); !info.Mode().IsRegular() || !ok || int(st.Uid) != os.Geteuid() {
		return false, refuse(op, "%s has the name of Reclaim's temporary file, but Reclaim did not write it; move it away", name)
	}
	f, err := openPlain(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	defer f.Close()
	own, err := lock(f)
	if err != nil || !own {
		return !own, err
	}
	if err := os.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	return false, nil
}

// pause waits a moment. It returns false if the context ends first.
func pause(ctx context.Context) bool {
	return smithytime.SleepWithContext(ctx, 2*time.Millisecond) == nil
}

// meter writes to a file, counts and hashes, and ends with its context.
type meter struct {
	ctx context.Context
	f   *os.File
	h   hash.Hash
	n   int64
}

func (m *meter) Write(b []byte) (int, error) {
	if err := m.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := m.f.Write(b)
	m.h.Write(b[:n])
	m.n += int64(n)
	return n, err
}
