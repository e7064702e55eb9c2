package serverless

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"hash/crc32"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// artifacts returns the paths of the archives that the user has built. The framework does not copy those into the
// package's folder. For the whole service, only the initial configuration has more than the file's name.
func (r *reader) artifacts() (paths []string) {
	for _, owner := range []string{"service.initialServerlessConfig", "service.functions.*", "service.layers.*"} {
		for _, text := range r.state(owner + ".package.artifact") {
			var artifact string
			err := json.Unmarshal(text, &artifact)
			r.require(owner+".package.artifact", err == nil)
			paths = append(paths, strings.ReplaceAll(artifact, `\`, "/")) // Windows may have packaged the service.
		}
	}
	return paths
}

// IsUpload reports whether a key in S3 is among the uploads of the package's stage. The framework gives an unchanged
// layer the key from an earlier deploy, so the time in the key may differ.
func (p *Package) IsUpload(key string) bool { return strings.HasPrefix(key, path.Dir(p.uploads)+"/") }

// MentionsUpload reports whether a text names an upload, as the URL of a split stack does. A policy's pattern names none.
func (p *Package) MentionsUpload(text string) bool {
	return (p.IsUpload(text) || strings.Contains(text, p.uploads)) && !strings.Contains(text, "*")
}

// Archive returns the path of the file that the framework would upload under a key, relative to the package's folder.
// The error is a words.Message.
func (p *Package) Archive(key string) (string, error) {
	name := path.Base(key)
	if !slices.Contains([]string{".zip", ".jar"}, path.Ext(name)) { // Any other local code would be zipped again.
		return "", words.ArchiveExtension.With(name)
	}
	found := p.findArchives(name)
	switch {
	case len(found) == 0:
		return "", words.ArchiveMissing.With(name)
	case len(found) > 1:
		return "", words.ArchiveAmbiguous.With(name, strings.Join(lists.Map(found, fileutil.Relative), ", "))
	}
	relative, err := filepath.Rel(p.dir, found[0])
	if err != nil {
		return "", words.ArchiveUnreadable.With(found[0], err)
	}
	p.archives = append(p.archives, found[0])
	return relative, nil
}

// findArchives returns the different files with a name, from the first kind of place that has any. An absolute path
// comes last, because it is a path on the machine that packaged, and may lead to another checkout.
func (p *Package) findArchives(name string) []string {
	nearby := []string{filepath.Join(p.dir, name)}
	bundled := []string{filepath.Join(p.dir, "build", name)} // where the bundler of version 4 writes
	var absolute []string
	for _, artifact := range p.artifacts {
		switch {
		case path.Base(artifact) != name:
		case filepath.IsAbs(artifact):
			absolute = append(absolute, artifact)
		default:
			nearby = append(nearby, filepath.Join(p.serviceDir, artifact))
		}
	}
	for _, candidates := range [][]string{nearby, bundled, absolute} {
		if found := distinctFiles(candidates); len(found) > 0 {
			return found
		}
	}
	return nil
}

// distinctFiles returns the paths that lead to regular files. Of several paths to one file, it keeps the first.
func distinctFiles(paths []string) (files []string) {
	seen := map[string]bool{}
	for _, file := range lists.Filter(paths, isRegular) {
		target := optional.Value(filepath.EvalSymlinks(file))
		if !seen[target] {
			files = append(files, file)
		}
		seen[target] = true
	}
	return files
}

// CheckArchives refuses an archive that contains a store, a saved plan or a run's log. The framework packs the whole
// service's folder by default, and Reclaim cannot remove files, because a function's version has the archive's hash.
func (p *Package) CheckArchives() error {
	for _, path := range lists.Unique(p.archives) {
		archive, err := openArchive(path)
		if err != nil {
			return words.ArchiveUnreadable.With(fileutil.Relative(path), err)
		}
		own := asset.OwnFilesIn(&archive.Reader)
		archive.Close()
		if len(own) > 0 {
			patterns := lists.Map(own, func(pattern string) string { return "'!" + pattern + "'" })
			return words.ArchiveHasOwnFiles.With(fileutil.Relative(path), words.Some(patterns, 10))
		}
	}
	return nil
}

// openArchive accepts entries with any names, because nothing is extracted.
func openArchive(path string) (*zip.ReadCloser, error) {
	archive, err := zip.OpenReader(path)
	if errors.Is(err, zip.ErrInsecurePath) {
		return archive, nil
	}
	return archive, err
}

// Config returns the path of the service's serverless.yml.
func (p *Package) Config() string { return p.config }

// ServiceDir returns the folder from which the package was built.
func (p *Package) ServiceDir() string { return p.serviceDir }

// A Source is a file of the service that an archive contains.
type Source struct {
	Path string // where the file would be; a bundler's output is not there
	Name string // in the archive

	checksum uint32
}

// IsUnchanged reports whether the file has the content of its copy in the archive.
func (s Source) IsUnchanged() bool {
	f, err := os.Open(s.Path)
	if err != nil {
		return false
	}
	defer f.Close()
	sum := crc32.NewIEEE()
	_, err = io.Copy(sum, f)
	return err == nil && sum.Sum32() == s.checksum
}

// Sources returns the files in the package's archives, without the dependencies. Other files of the service do not
// count, because a job may write its logs there.
func (p *Package) Sources() (sources []Source) {
	for _, path := range lists.Unique(p.archives) {
		archive := optional.Value(openArchive(path))
		if archive == nil {
			continue
		}
		folder := filepath.Join(p.serviceDir, p.layers[fileutil.Stem(path)].Path)
		for _, f := range archive.File {
			if filepath.IsLocal(f.Name) && !strings.Contains(f.Name, "node_modules/") {
				sources = append(sources, Source{Path: filepath.Join(folder, f.Name), Name: f.Name, checksum: f.CRC32})
			}
		}
		archive.Close()
	}
	return sources
}
