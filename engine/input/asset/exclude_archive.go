package asset

import (
	"archive/zip"
	"bufio"
	"bytes"
	"io"
	"maps"
	"path"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
)

// This file finds Reclaim's files in an archive that another tool has packed. For example, a CDK app bundles its folder
// with "zip -r /asset-output/code.zip .", so from the second deploy on, the bundle has the store and its key.

// Limits for the archives inside an archive, which are read into memory.
const (
	maxInnerDepth = 3
	maxInnerBytes = 256 << 20
)

// codeExtensions belong to files that are not worth reading. An archive can have tens of thousands of them.
var codeExtensions = []string{".class", ".jar", ".js", ".py", ".pyc"}

// OwnFilesIn returns the stores, their copies and keys, saved plans, event logs and traces in an archive, and the inner
// archives that have any of those. A store is listed as FOLDER/**.
func OwnFilesIn(archive *zip.Reader) (patterns []string) {
	s := newSurvey(0)
	s.addZip(archive)
	return s.patterns()
}

// A survey collects what the entries of one archive are.
type survey struct {
	depth              int
	names, own, copies map[string]bool
}

func newSurvey(depth int) *survey {
	return &survey{depth: depth, names: map[string]bool{}, own: map[string]bool{}, copies: map[string]bool{}}
}

// add notes an entry. One that cannot be read is judged by its name alone.
func (s *survey) add(name string, open func() (io.ReadCloser, error)) {
	name = cleanName(name)
	s.names[name] = true
	if strings.Contains(name, "node_modules/") || slices.Contains(codeExtensions, path.Ext(name)) {
		return
	}
	entry, err := open()
	if err != nil {
		return
	}
	defer entry.Close()
	content := bufio.NewReader(entry)
	switch format := formatOf(name); {
	case format != nil:
		s.own[name] = s.innerHasOwnFiles(format, content)
	case isStoreCopy(content):
		s.own[name] = true
		s.copies[name] = true
	default:
		s.own[name] = isOwnContent(content)
	}
}

// innerHasOwnFiles looks into an archive inside the archive, such as an earlier bundle in cdk.out.
func (s *survey) innerHasOwnFiles(format archiveFormat, content io.Reader) bool {
	if s.depth == maxInnerDepth {
		return false
	}
	packed, err := io.ReadAll(io.LimitReader(content, maxInnerBytes))
	if err != nil {
		return false
	}
	inner := newSurvey(s.depth + 1)
	format.survey(io.NewSectionReader(bytes.NewReader(packed), 0, int64(len(packed))), inner)
	return len(inner.patterns()) > 0
}

// patternOf returns the pattern under which an entry is left out, or "".
func (s *survey) patternOf(name string) string {
	name = cleanName(name)
	for dir := name; dir != "."; dir = path.Dir(dir) {
		// --store can give a store's folder any name, so its files tell.
		if path.Base(dir) == ".reclaim" || (s.names[dir+"/hash.key"] && s.names[dir+"/store.db"]) {
			return dir + "/**"
		}
	}
	if s.own[name] || s.copies[copyBehindKey(name)] {
		return name
	}
	return ""
}

func (s *survey) keeps(name string) bool { return s.patternOf(name) == "" }

func (s *survey) patterns() []string {
	patterns := lists.Without(lists.Map(slices.Collect(maps.Keys(s.names)), s.patternOf), "")
	slices.Sort(patterns)
	return slices.Compact(patterns)
}

// cleanName returns an entry's name as a relative path with slashes. Some tools for Windows write backslashes.
func cleanName(name string) string {
	return path.Join(".", path.Clean("/"+strings.ReplaceAll(name, `\`, "/")))
}
