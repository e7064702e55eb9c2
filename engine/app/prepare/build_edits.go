package prepare

import (
	"cmp"
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/input/asset"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/serverless"
	"reclaim/engine/input/template"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// After "git stash" and "git stash pop", src/app.py is newer than the build, and the build is still current. So a source
// counts as edited only if it is newer than the build, and differs from its copy there.
//
// A source without a copy, such as main.go or serverless.yml, has only its time. That time means nothing if every other
// source is newer than the build too, as in a fresh checkout beside a cached build.

// editedSinceBuild returns a source that was edited after the target was built or packaged, or "".
func (sl *Selector) editedSinceBuild(ctx context.Context, c buildCheck) string {
	info, err := os.Stat(c.file)
	if err != nil { // Loading the template reports that.
		return ""
	}
	s := &editSearch{builtAt: info.ModTime().UnixNano()}
	switch {
	case c.isOfSAM():
		sl.searchSAMSources(ctx, c, s)
	case serverless.IsState(c.file):
		s.searchPackage(optional.Value(template.ParseFile(c.file)))
	}
	return fileutil.Relative(s.edited())
}

// An editSearch collects what the sources of one build say about its age.
type editSearch struct {
	builtAt int64

	differing string // the first newer source that differs from its copy
	uncopied  string // the first newer source without a copy
	hasSame   bool   // a newer source equals its copy
	hasOlder  bool   // a source is not newer
}

func (s *editSearch) edited() string {
	isFreshCheckout := s.hasSame && !s.hasOlder
	if isFreshCheckout {
		return s.differing
	}
	return cmp.Or(s.differing, s.uncopied)
}

// isNewer reports whether a source was modified after the build, and notes if it was not.
func (s *editSearch) isNewer(file string) bool {
	info, err := os.Stat(file)
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	isNewer := info.ModTime().UnixNano() > s.builtAt
	s.hasOlder = s.hasOlder || !isNewer
	return isNewer
}

// addCopied notes a newer source that has a copy.
func (s *editSearch) addCopied(file string, isSame bool) {
	if isSame {
		s.hasSame = true
	} else {
		s.differing = cmp.Or(s.differing, file)
	}
}

func (s *editSearch) searchPackage(t *template.Template) {
	if t == nil {
		return
	}
	if config := t.Package().Config(); s.isNewer(config) {
		s.uncopied = config
	}
	for _, source := range t.Package().Sources() {
		isSkipped := isNoBuildSource(source.Path) || skipsByName(source.Name)
		if s.isNewer(source.Path) && !isSkipped {
			s.addCopied(source.Path, source.IsUnchanged())
		}
	}
}

// searchSAMSources also tells the watcher about the sources, so that "reclaim watch" notices their edits.
func (sl *Selector) searchSAMSources(ctx context.Context, c buildCheck, s *editSearch) {
	folders := map[string]string{}
	var templates []string
	if c.knowsSource() {
		folders = foldersByID(c.source().Code())
		templates = lists.Or(c.source().Files(), []string{c.sourceFile})
	}
	for _, file := range templates {
		sl.noteReading(file)
	}
	s.searchTemplates(c, templates)
	lastRead := samconfig.BuiltCode(c.samDir, c.file)
	for _, built := range lists.Filter(c.planned().Code(), c.contains) {
		if folder := cmp.Or(lastRead[built.ID], folders[built.ID]); folder != "" {
			sl.noteReading(folder)
			s.searchFolder(ctx, folder, built, append(templates, filepath.Dir(c.file)))
		}
	}
}

func (s *editSearch) searchTemplates(c buildCheck, templates []string) {
	newer := lists.Filter(templates, s.isNewer)
	if len(templates) == 0 {
		return
	}
	if c.source() == nil {
		s.differing = cmp.Or(newer...)
		return
	}
	differing := c.source().Differing(c.planned())
	if !c.explainsBuiltCode() { // A function has another CodeUri, which the built template does not show.
		differing = append(differing, templates...)
	}
	for _, file := range lists.Unique(append(newer, lists.Filter(differing, s.isNewer)...)) {
		s.addCopied(file, !slices.Contains(differing, file))
	}
}

// searchFolder compares the source folder of a function or layer with its build. It leaves out the paths in except.
func (s *editSearch) searchFolder(ctx context.Context, folder string, built template.DraftCode, except []string) {
	sources := sync.OnceValue(func() buildFolder { return readBuildFolder(ctx, folder) })
	lastOutput := sync.OnceValue(func() int64 { return newestIn(built.Path) })
	walkSources(folder, except, func(file, name string) {
		if !s.isNewer(file) || isNoBuildSource(file) || s.differing != "" {
			return
		}
		switch copied := copyOf(name, built); {
		case copied != "" && asset.HasSameContent(file, copied):
			s.addCopied(file, true)
		case sources().skips(name):
		case copied != "":
			s.addCopied(file, false)
		case filepath.Ext(file) != ".md" && stampOf(file).modified > lastOutput(): // make may have compiled only this.
			s.uncopied = cmp.Or(s.uncopied, file)
		}
	})
}

// walkSources visits the files in a folder, each with its relative name, apart from those that no watcher counts.
func walkSources(folder string, except []string, visit func(file, name string)) {
	optional.Step(fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return nil
		}
		file := filepath.Join(folder, name)
		isSkipped := skipsByName(name) || slices.Contains(except, file)
		switch {
		case entry.IsDir() && (isSkipped || IsNoSource(file)):
			return fs.SkipDir
		case !entry.IsDir() && !isSkipped:
			visit(file, name)
		}
		return nil
	}))
}

func newestIn(folder string) (modified int64) {
	walkSources(folder, nil, func(file, _ string) { modified = max(modified, stampOf(file).modified) })
	return modified
}

// copyOf returns the path of a source's copy in its build, or "". A layer's files are in a folder for their runtime.
func copyOf(name string, built template.DraftCode) string {
	if built.BuildMethod == "esbuild" { // Its app.js is a bundle, and no copy of the source app.js.
		return ""
	}
	for _, prefix := range []string{"", "python", "nodejs", "ruby/lib"} {
		file := filepath.Join(built.Path, prefix, name)
		mayBeThere := prefix == "" || built.IsLayer
		if mayBeThere && stampOf(file) != (stamp{}) {
			return file
		}
	}
	return ""
}

// isNoBuildSource adds to IsNoSource the READMEs, and the settings that Reclaim and sam deploy --guided write after a build.
func isNoBuildSource(path string) bool {
	isReadme := strings.EqualFold(fileutil.Stem(path), "readme")
	return isReadme || isProjectFile(path) || path == samconfig.In(filepath.Dir(path)) || IsNoSource(path)
}
