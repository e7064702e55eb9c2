package store

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
)

const (
	ignoreName   = ".gitignore"
	ignoreHeader = "# Reclaim's store. It has a secret key, and git cannot merge it."
	ignoreAll    = "*"
)

// ownFiles are .gitignore patterns for everything that Reclaim writes to a store's folder. They are narrow because the folder
// may also contain the user's files, such as the events/ folder of a SAM project.
var ownFiles = []string{
	"/" + fileName + "*",
	"/" + keyName + "*",
	"/" + waitName,
	"/" + spoolDir + "/*" + spoolExt,
	"/" + emergencyPrefix + "*",
	// Package app writes these.
	"/app-plan",
	"/ticks",
	"/macros/cache",
	"/macros/reclaim-expand-*",
}

// hideFromGit makes git ignore Reclaim's files, so that "git add -A" does not publish the key, the records or parameter values.
// It ignores the whole folder if nothing else is there. It only appends to an existing .gitignore.
func hideFromGit(dir string) error {
	file := filepath.Join(dir, ignoreName)
	content, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	existing := lists.Map(strings.Split(string(content), "\n"), strings.TrimSpace)
	if slices.Contains(existing, ignoreAll) {
		return nil
	}
	wanted := append([]string{ignoreHeader}, ownFiles...)
	if isOurs := len(content) == 0 || existing[0] == ignoreHeader; isOurs {
		wanted = append(wanted, "/"+ignoreName)
		if hasOnlyOwnFiles(dir) {
			wanted = []string{ignoreHeader, ignoreAll}
		}
	}
	missing := lists.Filter(wanted, func(line string) bool { return !slices.Contains(existing, line) })
	if len(missing) == 0 {
		return nil
	}
	text := strings.Join(missing, "\n") + "\n"
	if endsMidLine := existing[len(existing)-1] != ""; endsMidLine {
		text = "\n" + text
	}
	return appendSynced(file, text)
}

// repairGitignore completes the .gitignore of a store that an earlier release created. It runs when a plan is saved and not
// when the store is opened, because reading must leave the folder unchanged.
func (s *Store) repairGitignore() {
	if s.team != nil || s.opts.ReadOnly {
		return
	}
	if err := hideFromGit(s.dir); err != nil {
		s.opts.Log("warning: could not make git ignore the store's files: %v", err)
	}
}

// hasOnlyOwnFiles reports whether a folder contains nothing but Reclaim's files. It is false if the folder cannot be read.
func hasOnlyOwnFiles(dir string) bool {
	errOtherFile := errors.New("not Reclaim's file")
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		isOwn := slices.ContainsFunc(ownFiles, func(pattern string) bool {
			matches, err := path.Match(pattern, "/"+name)
			return matches && err == nil
		})
		isParentOfOwn := slices.ContainsFunc(ownFiles, func(pattern string) bool { return path.Dir(pattern) == "/"+name })
		switch {
		case err != nil:
			return err
		case isOwn && entry.IsDir():
			return fs.SkipDir
		case isOwn, isParentOfOwn, name == ".", name == ignoreName:
			return nil
		}
		return errOtherFile
	})
	return err == nil
}

func appendSynced(file, text string) error {
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	return errors.Join(err, f.Sync(), f.Close())
}
