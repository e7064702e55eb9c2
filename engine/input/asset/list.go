package asset

import (
	"errors"
	"os"
	"path"
	"path/filepath"
	"syscall"

	"reclaim/engine/words"
)

// maxFiles is far above what a function's 250 MB hold. Links can make a folder of a hundred entries stand for billions.
const maxFiles = 250_000

// entry is one file of a source.
type entry struct {
	name, path string
	mode       os.FileMode
}

// A linkPolicy says what to do about a symbolic link whose target does not exist, or lies outside the source.
type linkPolicy int

const (
	refuseDangling linkPolicy = iota
	skipDangling
	refuseOutside // and skip dangling links
)

// links skips dangling links in a CDK asset, where bundling leaves them behind and the user cannot remove them.
func (a Asset) links() linkPolicy {
	switch {
	case a.KeepsLinksInside:
		return refuseOutside
	case a.Hash == "":
		return skipDangling
	}
	return refuseDangling
}

func isDangling(path string, file os.DirEntry) bool {
	if file.Type()&os.ModeSymlink == 0 {
		return false
	}
	_, err := os.Stat(path)
	return errors.Is(err, os.ErrNotExist)
}

// list returns the files of a source in a fixed order. It follows links, as package managers fill folders with them.
func list(source string, links linkPolicy) ([]entry, error) {
	l := lister{source: source, links: links, folders: map[folderID]*listing{}}
	if err := l.walk(source, ""); err != nil {
		return nil, err
	}
	return l.found, nil
}

// A lister reads each folder once, however many links lead to it.
type lister struct {
	source  string
	links   linkPolicy
	found   []entry
	folders map[folderID]*listing
}

type folderID struct{ device, inode uint64 }

// A listing is what a folder added to lister.found.
type listing struct {
	name     string
	from, to int
	done     bool
}

// walk adds the file or folder at a path, which has this name within the source. A folder that is met again before it is done is a loop.
func (l *lister) walk(at, name string) error {
	info, err := os.Stat(at)
	switch {
	case err != nil:
		return err
	case info.Mode().IsRegular():
		return l.add(newEntry(at, name, info))
	case !info.IsDir():
		return words.AssetNotAFile.With(at)
	}
	stat := info.Sys().(*syscall.Stat_t)
	id := folderID{uint64(stat.Dev), stat.Ino} //nolint:unconvert // Dev is an int32 on macOS
	switch earlier := l.folders[id]; {
	case earlier == nil:
		return l.readFolder(at, name, id)
	case earlier.done:
		return l.repeat(earlier, name)
	}
	return words.AssetLinkLoop.With(at)
}

func (l *lister) readFolder(at, name string, id folderID) error {
	own := &listing{name: name, from: len(l.found)}
	l.folders[id] = own
	children, err := os.ReadDir(at)
	if err != nil {
		return err
	}
	for _, child := range children {
		inner := filepath.Join(at, child.Name())
		if isState(inner) || (l.links != refuseDangling && isDangling(inner, child)) {
			continue
		}
		if err := l.checkInside(inner, child); err != nil {
			return err
		}
		if err := l.walk(inner, path.Join(name, child.Name())); err != nil {
			return err
		}
	}
	own.to = len(l.found)
	own.done = true
	return nil
}

// checkInside refuses a link out of the source if the policy says so. A bundling step may have left one to a private file.
func (l *lister) checkInside(at string, file os.DirEntry) error {
	if l.links != refuseOutside || file.Type()&os.ModeSymlink == 0 {
		return nil
	}
	root, err := filepath.EvalSymlinks(l.source)
	if err != nil {
		return err
	}
	target, err := filepath.EvalSymlinks(at)
	if err != nil {
		return err
	}
	relative, err := filepath.Rel(root, target)
	if err != nil || !filepath.IsLocal(relative) {
		return words.AssetLinkOutside.With(at, target)
	}
	return nil
}

// repeat adds a folder's files again under another name.
func (l *lister) repeat(earlier *listing, name string) error {
	for _, e := range l.found[earlier.from:earlier.to] {
		e.name = name + e.name[len(earlier.name):]
		if err := l.add(e); err != nil {
			return err
		}
	}
	return nil
}

func (l *lister) add(e entry) error {
	if len(l.found) == maxFiles {
		return words.AssetTooManyFiles.With(l.source, words.Count(maxFiles, "file"))
	}
	l.found = append(l.found, e)
	return nil
}

// newEntry makes the file readable by all, whatever the umask was: Lambda runs code as another user.
func newEntry(at, name string, info os.FileInfo) entry {
	e := entry{name: name, path: at, mode: 0o644}
	if name == "" {
		e.name = filepath.Base(at)
	}
	if info.Mode()&0o111 != 0 {
		e.mode = 0o755
	}
	return e
}
