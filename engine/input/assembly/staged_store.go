package assembly

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/optional"
)

// This file takes the store out of the folders that an app has staged. For example, Code.fromAsset('.') copies the store
// to cdk.out/asset.HASH, and hashes it with the code. Every deploy changes the store, so every plan would find new code.
// Reclaim gives such an asset the hash that the CDK computes without the store, as in a checkout that has none.

var stagedFolder = lazy.Regexp(`^asset\.([0-9a-f]{64})$`)

// storeMarks find the store in a copy of the project's folder, or of one of the two folders above it.
var storeMarks = []string{".reclaim", "*/.reclaim", "*/*/.reclaim", "*/hash.key"}

// readWithoutStore reads the assembly that an app has just written, after it has removed the store from its assets.
func readWithoutStore(dir string) (*Assembly, error) {
	a, err := Read(dir)
	if err != nil {
		return a, err
	}
	err = a.emptyStoresInImages()
	if err != nil {
		return nil, err
	}
	staged := a.foldersWithStore()
	if len(staged) == 0 {
		return a, nil
	}
	manifest := filepath.Join(dir, manifestName)
	hidden := filepath.Join(dir, "hidden-"+manifestName) // A kill must not leave a usable assembly with mixed hashes (S52).
	err = os.Rename(manifest, hidden)
	if err != nil {
		return nil, err
	}
	for _, name := range staged {
		err = restage(dir, name)
		if err != nil {
			return nil, fmt.Errorf("remove the store from %s: %w", filepath.Join(dir, name), err)
		}
	}
	err = os.Rename(hidden, manifest)
	if err != nil {
		return nil, err
	}
	return Read(dir)
}

// foldersWithStore returns the names of the staged folders of file assets that seem to have a store. An image's hash
// covers more than its files, so images keep theirs.
func (a *Assembly) foldersWithStore() (names []string) {
	seen := map[string]bool{}
	for _, s := range a.Stacks {
		for _, file := range s.Assets {
			name := filepath.Base(file.Path)
			if !file.Zip || !a.isStaged(file) || seen[name] {
				continue
			}
			seen[name] = true
			if mayHaveStore(file.Path) {
				names = append(names, name)
			}
		}
	}
	return names
}

// isStaged reports whether an asset is a copy that the app has made, and not the user's own folder.
func (a *Assembly) isStaged(file asset.Asset) bool {
	name := filepath.Base(file.Path)
	return stagedFolder().MatchString(name) && file.Path == filepath.Join(a.Dir, name)
}

// emptyStoresInImages removes Reclaim's files from the staged contexts of images, because cdk.out is often cached or
// uploaded. A store's folder stays, empty, so that a plan can still say why the image's hash keeps changing.
func (a *Assembly) emptyStoresInImages() error {
	for _, s := range a.Stacks {
		for _, image := range s.Assets {
			if !image.IsImage() || !a.isStaged(image) || !mayHaveStore(image.Path) {
				continue
			}
			stores, err := removeOwnFiles(image.Path)
			for _, store := range stores {
				err = errors.Join(err, os.MkdirAll(filepath.Join(image.Path, store), 0o755))
			}
			if err != nil {
				return fmt.Errorf("remove the store from %s: %w", image.Path, err)
			}
		}
	}
	return nil
}

// removeOwnFiles removes Reclaim's files from a folder that has a store, and returns the stores' relative paths.
func removeOwnFiles(folder string) (stores []string, err error) {
	stores, files := asset.OwnFilesUnder(folder)
	if len(stores) == 0 {
		return nil, nil
	}
	for _, own := range slices.Concat(stores, files) {
		err = errors.Join(err, os.RemoveAll(filepath.Join(folder, own)))
	}
	return stores, err
}

// mayHaveStore is false for a link, which could lead to the store itself.
func mayHaveStore(folder string) bool {
	info, err := os.Lstat(folder)
	matches := func(pattern string) bool { return len(optional.Value(fs.Glob(os.DirFS(folder), pattern))) > 0 }
	return err == nil && info.IsDir() && slices.ContainsFunc(storeMarks, matches)
}

// restage removes Reclaim's files from a staged folder, and replaces the folder's hash throughout the assembly.
func restage(dir, name string) error {
	folder := filepath.Join(dir, name)
	stores, err := removeOwnFiles(folder)
	if err != nil || len(stores) == 0 {
		return err
	}
	hash, err := fingerprint(folder)
	renamed := filepath.Join(dir, "asset."+hash)
	switch {
	case err != nil, renamed == folder:
		return err
	case exists(renamed):
		err = os.RemoveAll(folder)
	default:
		err = os.Rename(folder, renamed)
	}
	if err != nil {
		return err
	}
	return replaceInDocuments(dir, strings.TrimPrefix(name, "asset."), hash)
}

// fingerprint returns the hash that the CDK gives a folder with the default options. It follows core/lib/fs/fingerprint.js
// of aws-cdk-lib 2.278.0. With other options it differs from the CDK's, but still identifies the content.
func fingerprint(folder string) (string, error) {
	hash := sha256.New()
	addField := func(name, text string) { fmt.Fprintf(hash, "\x01%s\x02%s\x03", name, text) }
	addField("options.extra", "")
	addField("options.follow", "external")
	err := fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if entry.Type() == fs.ModeSymlink {
			target, err := os.Readlink(filepath.Join(folder, name))
			addField("link:"+name, target)
			return err
		}
		content, err := os.ReadFile(filepath.Join(folder, name))
		const sniffedBytes = 8 << 10
		if isText := !bytes.Contains(content[:min(len(content), sniffedBytes)], []byte{0}); isText {
			content = bytes.ReplaceAll(content, []byte("\r\n"), []byte("\n"))
		}
		addField("file:"+name, fmt.Sprintf("%d:%x", len(content), sha256.Sum256(content)))
		return err
	})
	return hex.EncodeToString(hash.Sum(nil)), err
}

// replaceInDocuments replaces a text in the templates and manifests of an assembly and its stages.
func replaceInDocuments(dir, old, replacement string) error {
	return fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil, name == ".":
			return err
		case entry.IsDir() && !strings.HasPrefix(entry.Name(), "assembly-"):
			return fs.SkipDir
		case !entry.Type().IsRegular() || filepath.Ext(name) != ".json" || strings.HasPrefix(name, "asset."):
			return nil
		}
		file := filepath.Join(dir, name)
		text, err := os.ReadFile(file)
		if err != nil || !bytes.Contains(text, []byte(old)) {
			return err
		}
		return os.WriteFile(file, bytes.ReplaceAll(text, []byte(old), []byte(replacement)), 0o644)
	})
}
