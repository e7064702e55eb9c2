package bucket

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// Folder is a Bucket in a shared folder. Its file system must have hard links and locks, and must not cache missing names.
// The umask decides who else may use it.
type Folder string

func (f Folder) path(key string) string { return filepath.Join(string(f), key) }

// Provision creates the folder, with something in it: an empty one counts as unmounted.
func (f Folder) Provision(context.Context) (notes []string, err error) {
	return nil, classify(os.MkdirAll(f.path(probes), 0o770))
}

// checkMounted keeps an empty mount point from reading as a log with no news, and from taking writes that nobody else sees.
// Keys at the top are exempt, so that a caller can ask whether there is a store at all.
func (f Folder) checkMounted(key string) error {
	if strings.Contains(key, "/") && !hasEntry(string(f), func(string) bool { return true }) {
		return fmt.Errorf("%w: %s is missing or empty. Check that it is mounted", ErrRejected, f)
	}
	return nil
}

// ErrCase means that the disk takes two names for one.
var ErrCase = fmt.Errorf("%w: this disk ignores case", ErrRejected)

// checkCase refuses a key whose folder exists under another spelling. Two stacks would otherwise share one log.
func (f Folder) checkCase(key string) error {
	parent, name := filepath.Split(filepath.Dir(key))
	if parent == "" { // the names at the top are fixed
		return nil
	}
	entries, err := os.ReadDir(f.path(parent))
	for _, e := range entries {
		switch {
		case !e.IsDir():
		case e.Name() == name:
			return nil
		case strings.EqualFold(e.Name(), name):
			err = fmt.Errorf("%w, and already has %s%s. Spell the stack that way, or choose another name", ErrCase, parent, e.Name())
		}
	}
	return err
}

// hasEntry reports whether any name in a folder matches. It stops at the first, because a log can be long.
func hasEntry(path string, match func(name string) bool) bool {
	dir, err := os.Open(path)
	if err != nil {
		return !errors.Is(err, fs.ErrNotExist) // the next request reports any other error
	}
	defer dir.Close()
	for {
		if names, err := dir.Readdirnames(1); err != nil || match(names[0]) {
			return !errors.Is(err, io.EOF)
		}
	}
}

// Create implements Bucket.
func (f Folder) Create(_ context.Context, key string, body []byte) error {
	return classify(f.write(key, body, os.Link))
}

// Swap implements Bucket.
func (f Folder) Swap(ctx context.Context, key, tag string, body []byte) error {
	lock, err := os.OpenFile(f.path(key)+".lock", os.O_RDWR|os.O_CREATE, 0o660)
	if err != nil {
		return classify(err)
	}
	defer lock.Close()
	if err := unix.Flock(int(lock.Fd()), unix.LOCK_EX|unix.LOCK_NB); err != nil { // the caller retries, for a bounded time
		return fmt.Errorf("lock %s: %w", lock.Name(), err)
	}
	// Closing would not be enough: a child process that is just starting, such as git, shares the open file.
	defer func() { _ = unix.Flock(int(lock.Fd()), unix.LOCK_UN) }() // this fails only for a closed file
	old, err := f.Get(ctx, key)
	if err != nil {
		return err
	}
	if old.Tag != tag {
		return ErrTaken
	}
	return classify(f.write(key, body, os.Rename))
}

// write gives the file its name last, so that it is never seen unfinished.
func (f Folder) write(key string, body []byte, publish func(from, to string) error) error {
	if err := f.checkMounted(key); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(f.path(key)), 0o770); err != nil {
		return err
	}
	if err := f.checkCase(key); err != nil { // only now, so that the disk has decided between two writers
		return err
	}
	tmp, err := os.OpenFile(f.path(key)+"."+rand.Text(), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o660)
	if err != nil {
		return err
	}
	defer os.Remove(tmp.Name())
	_, err = tmp.Write(body)
	if err := errors.Join(err, tmp.Sync(), tmp.Close()); err != nil {
		return err
	}
	if err := publish(tmp.Name(), f.path(key)); err != nil {
		return err
	}
	return f.syncParents(key)
}

func (f Folder) syncParents(key string) error {
	for key != "." {
		key = filepath.Dir(key)
		dir, err := os.Open(f.path(key))
		if err != nil {
			return err
		}
		if err := errors.Join(dir.Sync(), dir.Close()); err != nil {
			return err
		}
	}
	return nil
}

// Get implements Bucket.
func (f Folder) Get(_ context.Context, key string) (Object, error) {
	body, err := os.ReadFile(f.path(key))
	if err != nil {
		return Object{}, cmp.Or(f.checkMounted(key), classify(err))
	}
	info, err := os.Stat(f.path(key))
	if err := cmp.Or(err, f.checkCase(key)); err != nil {
		return Object{}, classify(err)
	}
	tag := fmt.Sprintf("%x", sha256.Sum256(body))
	return Object{Body: body, Tag: tag, Modified: info.ModTime(), Age: max(0, time.Since(info.ModTime()))}, nil
}

// List implements Bucket.
func (f Folder) List(_ context.Context, folder string) (names []string, err error) {
	entries, err := os.ReadDir(f.path(folder))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	finished := func(name string) bool { return !strings.Contains(name, ".") }
	for _, e := range entries {
		if e.IsDir() && hasEntry(filepath.Join(f.path(folder), e.Name()), finished) {
			names = append(names, e.Name())
		}
	}
	return names, classify(err)
}

func classify(err error) error {
	switch {
	case errors.Is(err, fs.ErrExist):
		return ErrTaken
	case errors.Is(err, fs.ErrNotExist):
		return ErrNotFound
	case errors.Is(err, fs.ErrPermission):
		return fmt.Errorf("%w: %w", ErrDenied, err)
	case errors.Is(err, unix.ENOTDIR), errors.Is(err, unix.EROFS), errors.Is(err, unix.ENAMETOOLONG):
		return fmt.Errorf("%w: %w", ErrRejected, err)
	}
	return err
}
