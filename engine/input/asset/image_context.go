package asset

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/support/optional"
)

// This file keeps the store out of container images. For example, a CDK app has ContainerImage.fromAsset('.'), and its
// Dockerfile has "COPY . /app". Docker does not read the store's .gitignore, so the image would contain the store and its
// key. Reclaim builds such an image from a copy of the context without its own files, and never edits the source.

// OwnFilesUnder returns the stores and Reclaim's other files in a folder, as relative paths.
func OwnFilesUnder(dir string) (stores, files []string) {
	visit := func(name string, entry fs.DirEntry, err error) error {
		at := filepath.Join(dir, name)
		switch {
		case err != nil, name == ".": // Docker reports what it cannot read.
		case entry.IsDir() && (entry.Name() == "node_modules" || entry.Name() == ".git"): // Reading those would take seconds.
			return fs.SkipDir
		case entry.IsDir() && isStore(at):
			stores = append(stores, name)
			return fs.SkipDir
		case entry.Type().IsRegular() && isOwnOutput(at):
			files = append(files, name)
		}
		return nil
	}
	_ = fs.WalkDir(os.DirFS(dir), ".", visit) //nolint:errcheck // visit returns no error
	return stores, files
}

// UnignoredStore returns the path of a store in an image's build context that .dockerignore does not mention, or "".
func (a Asset) UnignoredStore() string {
	stores, _ := OwnFilesUnder(a.Path)
	ignored := string(optional.Value(os.ReadFile(filepath.Join(a.Path, ".dockerignore"))))
	i := slices.IndexFunc(stores, func(store string) bool { return !strings.Contains(ignored, filepath.Base(store)) })
	if i < 0 {
		return ""
	}
	return stores[i]
}

// contextCopies are the temporary folders of one build.
type contextCopies []string

func (c *contextCopies) remove() {
	for _, dir := range *c {
		os.RemoveAll(dir)
	}
}

// withoutOwnFiles returns the image with a copy in place of each local build context that has files of Reclaim's.
func (c *contextCopies) withoutOwnFiles(a Asset) (_ Asset, err error) {
	image := *a.Image
	image.DockerBuildContexts = maps.Clone(image.DockerBuildContexts)
	for name, source := range image.DockerBuildContexts {
		dir := a.contextPath(source)
		cleaned, err := c.clean(dir)
		if err != nil {
			return a, err
		}
		if cleaned != dir { // An image's name or a URL has no files.
			image.DockerBuildContexts[name] = cleaned
		}
	}
	a.Image = &image
	a.Path, err = c.clean(a.Path)
	return a, err
}

// clean returns a copy of a folder without Reclaim's files, or the folder itself if it has none. The copy lies beside the
// folder if possible, so that its files can be hard links, and relative paths such as ../secrets keep their meaning.
func (c *contextCopies) clean(dir string) (string, error) {
	own := slices.Concat(OwnFilesUnder(dir))
	if len(own) == 0 {
		return dir, nil
	}
	const pattern = "reclaim-context-"
	copied, err := os.MkdirTemp(filepath.Dir(dir), pattern)
	if err != nil {
		copied, err = os.MkdirTemp("", pattern)
	}
	if err == nil {
		*c = append(*c, copied)
		err = linkTree(dir, copied, own)
	}
	if err != nil {
		return "", fmt.Errorf("copy %s without %s: %w", dir, own[0], err)
	}
	return copied, nil
}

// linkTree fills a folder with the contents of another, except for some relative paths.
func linkTree(from, to string, except []string) error {
	return fs.WalkDir(os.DirFS(from), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		source := filepath.Join(from, name)
		target := filepath.Join(to, name)
		isLeftOut := slices.Contains(except, name)
		info, err := entry.Info()
		switch {
		case isLeftOut && entry.IsDir():
			return fs.SkipDir
		case isLeftOut, err != nil:
			return err
		case entry.IsDir():
			const forOwner = 0o700 // The copy must be filled, and removed later.
			return errors.Join(os.MkdirAll(target, forOwner), os.Chmod(target, info.Mode()|forOwner))
		case entry.Type() == fs.ModeSymlink:
			link, err := os.Readlink(source)
			if err != nil {
				return err
			}
			return os.Symlink(link, target)
		case entry.Type().IsRegular():
			return linkOrCopy(source, target, info.Mode())
		}
		return nil // An image has no use for a socket or a pipe.
	})
}

// linkOrCopy copies a file that cannot be linked, as on another file system.
func linkOrCopy(source, target string, mode fs.FileMode) error {
	if err := os.Link(source, target); err == nil {
		return nil
	}
	f, err := os.OpenFile(target, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	return errors.Join(copyFile(f, source), f.Chmod(mode), f.Close())
}
