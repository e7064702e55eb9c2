package asset

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/moby/patternmatcher"
	"github.com/moby/patternmatcher/ignorefile"

	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
)

// This file binds a plan to all that decides an image's content. For example, a Dockerfile has "COPY --from=common . /app",
// and the app passes buildContexts: {common: '../common'}. The CDK neither stages nor hashes that folder, so the image's
// tag stays the same when a file in it is edited.

// withBuildInputs adds an image's options and named contexts to the hash of its folder. Caches, secrets and the
// network only say how a machine builds the image, so they may differ between a plan and its deploy.
func (a Asset) withBuildInputs(folderHash string) string {
	contexts := map[string]string{}
	for name, source := range a.Image.DockerBuildContexts {
		contexts[name] = source // An image's name or a URL has no files.
		hash, err := hashOfContext(a.contextPath(source))
		if err == nil {
			contexts[name] = hash
		}
	}
	content := Image{
		DockerFile: a.Image.DockerFile, DockerBuildTarget: a.Image.DockerBuildTarget, Platform: a.Image.Platform,
		DockerBuildArgs: a.Image.DockerBuildArgs, DockerBuildContexts: contexts,
	}
	options := lists.Without(lists.Without(content.buildArgs(""), "build"), ".")
	if len(options) == 0 {
		return folderHash
	}
	return fileutil.Digest(fmt.Appendf(nil, "%s %q", folderHash, options))
}

// contextPath returns where docker looks for the folder of a named context.
func (a Asset) contextPath(source string) string {
	if filepath.IsAbs(source) {
		return source
	}
	return filepath.Join(a.Path, source)
}

// hashOfContext reads a folder as docker does: it follows no links, and leaves out what .dockerignore matches.
func hashOfContext(dir string) (string, error) {
	ignored, err := readDockerignore(dir)
	if err != nil {
		return "", err
	}
	all := sha256.New()
	err = fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		at := filepath.Join(dir, name)
		isIgnored, err := ignored.MatchesOrParentMatches(name)
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (isState(at) || (isIgnored && !ignored.Exclusions())):
			return fs.SkipDir
		case entry.IsDir(), isIgnored, IsNoCode(at):
			return nil
		}
		return describeFile(all, at, name)
	})
	return fmt.Sprintf("%x", all.Sum(nil)), err
}

func readDockerignore(dir string) (*patternmatcher.PatternMatcher, error) {
	f, err := os.Open(filepath.Join(dir, ".dockerignore"))
	if errors.Is(err, fs.ErrNotExist) {
		return patternmatcher.New(nil)
	}
	if err != nil {
		return nil, err
	}
	defer f.Close()
	patterns, err := ignorefile.ReadAll(f)
	if err != nil {
		return nil, err
	}
	return patternmatcher.New(patterns)
}

// describeFile writes a line with a file's name, mode and hash, or with a link's name and target.
func describeFile(w io.Writer, at, name string) error {
	info, err := os.Lstat(at)
	if err != nil {
		return err
	}
	switch {
	case info.Mode().Type() == fs.ModeSymlink:
		target, err := os.Readlink(at)
		fmt.Fprintf(w, "%q to %q\n", name, target)
		return err
	case info.Mode().IsRegular():
		content := sha256.New()
		err = copyFile(content, at)
		fmt.Fprintf(w, "%q %o %x\n", name, newEntry(at, name, info).mode, content.Sum(nil))
	}
	return err
}
