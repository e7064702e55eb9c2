package assembly

import (
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Watched says which files of an app's folder are its sources. It follows "watch" in cdk.json as the CDK's own command does:
// include defaults to everything, and the output, hidden files and node_modules are always left out.
type Watched struct{ include, exclude globs }

type globs []string

// neverSources also has what running an app writes: the answers to its lookups, and Python's bytecode.
var neverSources = globs{"**/.*", "**/node_modules", "**/__pycache__", contextFile}

func (s *Settings) takeWatch(v value.Value) error {
	include, includeOK := texts(v.Get("include"))
	exclude, excludeOK := texts(v.Get("exclude"))
	if v.Kind() != value.Object || !includeOK || !excludeOK {
		return words.SettingWants.With("an object with patterns under include and exclude")
	}
	s.watch = Watched{include: include, exclude: exclude}
	return nil
}

// Watched returns the sources of the app in a folder. They are usable beside an error too, so that the repair is noticed.
func (s *Settings) Watched(dir string) (_ Watched, err error) {
	for _, pattern := range slices.Concat(s.watch.include, s.watch.exclude) {
		if !doublestar.ValidatePattern(pattern) {
			err = errors.Join(err, fmt.Errorf("%s: %q under \"watch\" is not a valid pattern", s.From("watch"), pattern))
		}
	}
	exclude := slices.Concat(s.watch.exclude, neverSources)
	for _, written := range []string{s.output, s.OutputsFile} {
		if inner, relErr := filepath.Rel(dir, written); relErr == nil {
			exclude = append(exclude, filepath.ToSlash(inner))
		}
	}
	return Watched{include: s.watch.include, exclude: exclude}, err
}

// Skips reports whether a path, relative to the app's folder, is no source and has none in it. cdk.json itself always is one,
// although the CDK's project templates exclude it.
func (w Watched) Skips(file string, isFolder bool) bool {
	switch {
	case file == projectFile:
		return false
	case w.exclude.cover(file):
		return true
	}
	return !isFolder && len(w.include) > 0 && !w.include.cover(file)
}

// cover reports whether a pattern fits a path, or a folder that it lies in.
func (g globs) cover(file string) bool {
	for ; file != "."; file = path.Dir(file) {
		fits := func(pattern string) bool {
			pattern = path.Clean(strings.TrimPrefix(pattern, "./"))
			return pattern == "." || doublestar.MatchUnvalidated(pattern, file)
		}
		if slices.ContainsFunc(g, fits) {
			return true
		}
	}
	return false
}
