package project

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"reclaim/engine/support/optional"
)

// A Checkout is the copy of a project that a template is in.
type Checkout struct {
	// Names are those of the repository at its remotes, origin first. A folder's name is never one, since each clone has its own.
	Names []string
	// Path leads to the template from the top of the git work tree or, without one, from the project's Root.
	Path string

	top string // "" without git
}

// CheckoutOf finds the checkout around a template. What git cannot tell stays empty.
func CheckoutOf(ctx context.Context, template string) Checkout {
	dir := resolved(filepath.Dir(template))
	c := Checkout{top: workTree(dir)}
	from := c.top
	if c.top == "" {
		from = resolved(Root(dir))
	} else {
		c.Names = repositoryNames(ctx, c.top, maxLocalClones)
	}
	path := optional.Value(filepath.Rel(from, filepath.Join(dir, filepath.Base(template)))) // it is empty on another volume
	c.Path = filepath.ToSlash(path)
	return c
}

// HasCommit reports whether the checkout's repository has a commit.
func (c Checkout) HasCommit(ctx context.Context, commit string) bool {
	if c.top == "" || commit == "" {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, GitTimeout)
	defer cancel()
	_, err := gitIn(ctx, c.top)("cat-file", "-e", "--end-of-options", commit)
	return err == nil
}

// resolved follows the links in a path, if it exists.
func resolved(path string) string {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}

// maxLocalClones ends the search where two clones on one machine are each other's remote.
const maxLocalClones = 3

// repositoryNames returns the names that the remotes of a repository give it. A clone of a local folder has those of that folder's remotes.
func repositoryNames(ctx context.Context, dir string, clonesLeft int) (names []string) {
	for _, address := range remotes(ctx, dir) {
		folder, local := localFolder(dir, address)
		var inherited []string
		if local && clonesLeft > 0 {
			inherited = repositoryNames(ctx, folder, clonesLeft-1)
		}
		onlyFolder := local && (filepath.Ext(folder) != ".git" || filepath.Base(folder) == ".git")
		if name := nameInAddress(address); len(inherited) == 0 && !onlyFolder && name != "" {
			names = append(names, name)
		}
		names = append(names, inherited...)
	}
	return names
}

// remotes returns the addresses of a repository's remotes, origin first. They may hold credentials.
func remotes(ctx context.Context, dir string) (addresses []string) {
	gitDir := filepath.Join(dir, ".git")
	if _, err := os.Stat(gitDir); err != nil { // it is bare
		gitDir = dir
	}
	ctx, cancel := context.WithTimeout(ctx, GitTimeout)
	defer cancel()
	args := []string{"--git-dir", gitDir, "config", "--local", "--null", "--get-regexp", `^remote\..*\.url$`}
	out := optional.Value(askOnce(ctx, args, func() (string, error) { // without git or without a remote, the name is not known
		printed, err := exec.CommandContext(ctx, "git", args...).Output()
		return string(printed), err
	}))
	for entry := range strings.SplitSeq(out, "\x00") {
		switch key, address, found := strings.Cut(entry, "\n"); {
		case key == "remote.origin.url":
			addresses = slices.Insert(addresses, 0, address)
		case found:
			addresses = append(addresses, address)
		}
	}
	return addresses
}

// localFolder returns the folder that a remote of the repository in dir stands for, if it is on this machine.
func localFolder(dir, address string) (folder string, local bool) {
	folder = strings.TrimPrefix(address, "file://")
	if filepath.IsAbs(folder) {
		return filepath.Clean(folder), true
	}
	return filepath.Join(dir, folder), !strings.Contains(folder, ":")
}

// nameInAddress returns the last part of the path in a remote's address, which is the same over HTTPS and SSH, and in a fork.
// A credential stands before the host or after the path. Where those parts cannot be told apart, it returns "".
func nameInAddress(address string) string {
	const endsPath = "?#; \t"
	scheme, rest, isURL := strings.Cut(address, "://")
	if !isURL {
		rest = address
	}
	at := strings.LastIndex(rest, "@")
	isCommand := strings.HasPrefix(address, "ext::")
	if isCommand || strings.ContainsAny(rest[:at+1], endsPath) {
		return ""
	}
	rest = rest[at+1:]
	if end := strings.IndexAny(rest, endsPath); end >= 0 {
		rest = rest[:end]
	}
	var path string
	switch {
	case isURL && strings.HasPrefix(scheme, "codecommit"): // codecommit://PROFILE@NAME has no host
		path = rest
	case isURL:
		_, path, _ = strings.Cut(rest, "/")
	case filepath.IsAbs(rest) || !strings.Contains(address, ":"):
		path = filepath.ToSlash(rest)
	default:
		_, path, _ = strings.Cut(rest, ":")
	}
	path = strings.TrimRight(strings.TrimSuffix(strings.TrimRight(path, "/"), ".git"), "/")
	name := path[strings.LastIndex(path, "/")+1:]
	foreign := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("._-%", r)
	}
	if strings.ContainsFunc(name, foreign) {
		return ""
	}
	return strings.ToLower(name)
}
