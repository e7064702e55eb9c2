// Package fileutil writes private files safely, limits the size of input files, and works out paths.
package fileutil

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
)

// Replace writes a file atomically, with mode 0600.
func Replace(path string, b []byte) error { return writeBeside(path, writing(b), os.Rename) }

// Create writes a new file with mode 0600. It fails if the file exists.
func Create(path string, b []byte) error { return CreateWith(path, writing(b)) }

// CreateWith is like Create, for content that write produces in parts. If write fails, no file is left. Not even a kill
// leaves a part of the content at path.
func CreateWith(path string, write func(io.Writer) error) error {
	return writeBeside(path, write, renameToNew)
}

// writeBeside writes a hidden file beside path, and lets rename move it there once it is complete.
func writeBeside(path string, write func(io.Writer) error, rename func(from, to string) error) error {
	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+".*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	if err := errors.Join(write(f), f.Sync(), f.Close()); err != nil {
		return err
	}
	return rename(f.Name(), path)
}

// renameToNew is a rename that fails if the new name exists. It reserves the name with an empty file, because some file
// systems, such as a USB stick's, have no hard links.
func renameToNew(from, to string) error {
	reserved, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	if err := errors.Join(reserved.Close(), os.Rename(from, to)); err != nil {
		return errors.Join(err, os.Remove(to))
	}
	return nil
}

func writing(b []byte) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := w.Write(b)
		return err
	}
}

// ReadAtMost reads a file, unless it is larger than limit, which is a whole number of MiB. A regular file that is too large is
// refused without reading it.
func ReadAtMost(path string, limit int64) ([]byte, error) {
	return ReadStoppably(path, func() ([]byte, error) { return readAtMost(os.Open, path, limit) })
}

// ReadInRoot is like ReadAtMost, for a file inside root.
func ReadInRoot(root *os.Root, path string, limit int64) ([]byte, error) {
	return readAtMost(root.Open, path, limit)
}

func readAtMost(open func(string) (*os.File, error), path string, limit int64) ([]byte, error) {
	f, err := open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	tooLarge := fmt.Errorf("%s is larger than the limit of %d MiB. Check that it is the right file", path, limit>>20)
	if info.Size() > limit {
		return nil, tooLarge
	}
	content := bytes.NewBuffer(make([]byte, 0, info.Size()+bytes.MinRead))
	size, err := content.ReadFrom(io.LimitReader(f, limit+1)) // A pipe does not report its size.
	if err != nil {
		return nil, err
	}
	if size > limit {
		return nil, tooLarge
	}
	return content.Bytes(), nil
}

// Stem is a file's name without its folder and extension.
func Stem(file string) string { return strings.TrimSuffix(filepath.Base(file), filepath.Ext(file)) }

// Absolute returns the path as it is if the current folder cannot be told.
func Absolute(file string) string {
	if abs, err := filepath.Abs(file); err == nil {
		return abs
	}
	return file
}

// WorkingDir returns the absolute path of the current folder, or "." if that cannot be told.
func WorkingDir() string { return Absolute(".") }

// Relative shortens a path below the current folder.
func Relative(path string) string {
	if rel, err := filepath.Rel(WorkingDir(), path); err == nil && filepath.IsLocal(rel) {
		return rel
	}
	return path
}

// IsInside reports whether a path is dir or lies below it, by their spelling alone.
func IsInside(dir, path string) bool {
	rel, err := filepath.Rel(dir, path)
	return err == nil && filepath.IsLocal(rel)
}

// Digest returns the SHA-256 of a file's content, in hex.
func Digest(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }
