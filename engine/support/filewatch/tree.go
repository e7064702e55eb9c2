package filewatch

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"reclaim/engine/support/optional"
)

// A tree is a source with its last listing.
type tree struct {
	Source
	files   map[string]*file // by absolute path
	touched bool             // an event has come since that listing
	failed  bool             // Options.Failed has been told
}

type file struct {
	info fs.FileInfo
	hash string // of its content; "" until it has changed once
}

// concerns reports whether an event at a path may mean a change: one of the source, inside it, or of a folder above it.
func (t *tree) concerns(path string) bool {
	if _, above := inside(path, t.Path); above {
		return true
	}
	relative, ok := inside(t.Path, path)
	if !ok || t.Skip == nil {
		return ok
	}
	return !t.Skip(relative, false) || !t.Skip(relative, true) // the event does not say which it is
}

// inside returns a path relative to a folder, if it is that folder or lies in it.
func inside(folder, path string) (relative string, ok bool) {
	relative, err := filepath.Rel(folder, path)
	return filepath.ToSlash(relative), err == nil && filepath.IsLocal(relative)
}

// list returns a tree's files, and watches its folders. Each is watched before it is read, so that no new file is missed.
func (w *Watcher) list(t *tree) map[string]*file {
	w.watchAbove(t)
	files := map[string]*file{}
	// What cannot be read is left out: it may just have been deleted, and whoever needs it reports the error.
	optional.Step(filepath.WalkDir(t.Path, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return nil
		}
		relative, _ := inside(t.Path, path)
		isRoot := path == t.Path
		skipped := !isRoot && t.Skip != nil && t.Skip(relative, entry.IsDir())
		ignoredFolder := !isRoot && entry.IsDir() && w.options.Ignore(path)
		switch {
		case entry.IsDir() && (skipped || ignoredFolder):
			return filepath.SkipDir
		case entry.IsDir():
			w.watch(t, path)
		case !skipped:
			w.listFile(t, path, entry, files)
		}
		return nil
	}))
	return files
}

func (w *Watcher) listFile(t *tree, path string, entry fs.DirEntry, files map[string]*file) {
	info, err := entry.Info()
	if err != nil {
		return
	}
	files[path] = &file{info: info}
	if entry.Type()&fs.ModeSymlink == 0 {
		return
	}
	target, err := filepath.EvalSymlinks(path)
	switch {
	case err != nil || w.trees[target] != nil:
	case path == t.Path:
		w.add(Source{Path: target, Skip: t.Skip})
	default:
		w.add(Source{Path: target})
	}
}

// watchAbove watches the two nearest folders above a source that exist. The first sees it replaced or created,
// and the second sees the same happen to the first, as when a build deletes its whole output.
func (w *Watcher) watchAbove(t *tree) {
	path := t.Path
	for found := 0; found < 2 && path != filepath.Dir(path); {
		path = filepath.Dir(path)
		err := w.system.Add(path)
		if !errors.Is(err, fs.ErrNotExist) {
			found++
		}
		if found == 1 { // the user may not be allowed to read the second
			w.report(t, path, err)
		}
	}
}

func (w *Watcher) watch(t *tree, folder string) { w.report(t, folder, w.system.Add(folder)) }

func (w *Watcher) report(t *tree, folder string, err error) {
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !t.failed {
		t.failed = true
		w.options.Failed(fmt.Errorf("%s: %w", folder, err))
	}
}

// update takes a new listing. It returns the files that differ from the last, each with whether its content is known to be the same.
func (t *tree) update(now map[string]*file, ignore func(path string) bool) map[string]bool {
	changed := map[string]bool{}
	for path, f := range now {
		before := t.files[path]
		switch {
		case before != nil && untouched(before.info, f.info):
			f.hash = before.hash
		case ignore(path):
			delete(now, path)
			delete(t.files, path)
		default:
			f.hash = hashOf(path, f.info)
			changed[path] = before != nil && before.hash == f.hash
		}
	}
	for path := range t.files {
		if now[path] == nil && !ignore(path) {
			changed[path] = false
		}
	}
	t.files = now
	return changed
}

func untouched(before, now fs.FileInfo) bool {
	sameFile := os.SameFile(before, now) && before.Mode() == now.Mode()
	return sameFile && before.Size() == now.Size() && before.ModTime().Equal(now.ModTime())
}

// hashOf is never "". It covers as much of the content as can be read.
func hashOf(path string, info fs.FileInfo) string {
	h := sha256.New()
	fmt.Fprintln(h, info.Mode())
	if !info.Mode().IsRegular() { // opening a pipe would block
		return string(h.Sum(nil))
	}
	f, err := os.Open(path)
	if err == nil {
		defer f.Close()
		_, err = io.Copy(h, f)
	}
	fmt.Fprintln(h, err)
	return string(h.Sum(nil))
}
