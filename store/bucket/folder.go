package bucket

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sys/unix"
)

// Folder is a Bucket in a shared folder. Its file system must have hard links and locks, and must not cache missing names.
// The umask decides who else may use it.
type Folder string

func (f Folder) path(key string) string { return filepath.Join(string(f), key) }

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
	if err := os.MkdirAll(filepath.Dir(f.path(key)), 0o770); err != nil {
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
		return Object{}, classify(err)
	}
	info, err := os.Stat(f.path(key))
	if err != nil {
		return Object{}, classify(err)
	}
	return Object{Body: body, Tag: fmt.Sprintf("%x", sha256.Sum256(body)), Modified: info.ModTime(), Age: max(0, time.Since(info.ModTime()))}, nil
}

// List implements Bucket.
func (f Folder) List(_ context.Context, folder string) (names []string, err error) {
	entries, err := os.ReadDir(f.path(folder))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		if e.IsDir() {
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
