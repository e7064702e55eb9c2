package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"golang.org/x/sys/unix"
)

// tempInfix marks unfinished files.
const tempInfix = ".making-"

// createAtomically writes a temporary file and links it to path, so that it is never seen unfinished. It returns false if path exists.
func createAtomically(path string, write func(tmp string) error) (bool, error) {
	if _, err := os.Lstat(path); err == nil {
		return false, nil
	}
	tmp := path + tempInfix + randomID()
	defer os.Remove(tmp)
	if err := write(tmp); err != nil {
		return false, err
	}
	err := os.Link(tmp, path)
	if errors.Is(err, fs.ErrExist) {
		return false, nil
	}
	return err == nil, err
}

func writeIfMissing(path string, b []byte) error {
	_, err := createAtomically(path, func(tmp string) error { return writeSynced(tmp, b) })
	return err
}

// writeSynced creates and syncs a private file. It removes the file on failure.
func writeSynced(path string, b []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(b)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}

func syncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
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
