package prepare

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// inputs are the files from which a stack's plan is made, as absolute paths. The sources of a generated template are
// not known, so for a CDK app or a build they are the whole folder, as for "reclaim watch".
type inputs struct {
	files    []string // templates and code, which may be folders
	settings []string // they count only if git tracks them, because anyone may have their own

	folder      string                     // of the app, the build or the project
	skips       func(relative string) bool // reports whether a file in folder is no source
	isGenerated bool
}

func inputsOf(t *Target, g *template.Graph) inputs {
	file := fileutil.Absolute(t.File)
	in := inputs{settings: t.settingsFiles(), skips: skipsByName, isGenerated: true}
	switch {
	case t.CDK != nil:
		in.folder = cmp.Or(t.CDK.Assembly.AppDir, filepath.Dir(t.CDK.Assembly.Dir))
		if t.CDKSettings != nil {
			watched := optional.Value(t.CDKSettings.Watched(in.folder)) // Only "reclaim watch" refuses an invalid pattern.
			in.skips = func(relative string) bool { return watched.Skips(relative, false) }
		}
		return in
	case t.project.BuildOf(t.Name) != "":
		in.folder = filepath.Dir(t.project.Path)
	case t.Package() != nil:
		in.folder = t.Package().ServiceDir()
	case t.built.isOfSAM():
		in.folder = t.built.samDir
	default:
		in.folder = project.RootAround(filepath.Dir(file))
		in.isGenerated = false
	}
	in.files = slices.Concat([]string{file}, g.LocalFiles(), lists.Map(g.Assets, func(a asset.Asset) string { return a.Path }),
		lists.Map(g.InputPaths(), fileutil.Absolute))
	if t.built.isOfSAM() {
		source := t.built.source()
		in.files = slices.Concat(in.files, source.Files(), lists.Map(source.Code(), func(code template.DraftCode) string { return code.Path }))
	}
	in.files = lists.Filter(lists.Unique(in.files), func(path string) bool {
		isCovered := in.isGenerated && fileutil.IsInside(in.folder, path)
		return path != "" && !isCovered
	})
	return in
}

// settingsFiles returns reclaim.yaml, samconfig.toml and the parameter files of a target.
func (t *Target) settingsFiles() []string {
	files := lists.Map(t.parameterFiles, func(f params.File) string { return f.Path })
	files = append(files, t.project.Path)
	if t.sam != nil {
		files = slices.Concat(files, []string{t.sam.Path}, t.sam.Files)
	}
	return lists.Map(lists.Without(files, ""), fileutil.Absolute)
}

// listedInputs are inputs as git sees them. All paths but settings are relative to the work tree.
type listedInputs struct {
	top       string
	paths     []string // all inputs are at or below these
	named     []string // those of paths below which every file is an input
	folder    string   // the rest of paths, or ""
	skips     func(relative string) bool
	untracked []string
	settings  []string // those of inputs.settings that git tracks
}

// list asks git for the inputs. If git ignores a template or some code, as it does dist/, a tool has generated that,
// and so the project's folder counts too.
func (in inputs) list(ctx context.Context, clone *project.Clone) (listedInputs, error) {
	l := listedInputs{top: clone.Top, named: pathsIn(clone, in.files), skips: in.skips}
	l.paths = slices.Concat(l.named, pathsIn(clone, in.settings))
	if in.isGenerated {
		l.folder = cmp.Or(pathsIn(clone, []string{in.folder})...)
		l.paths = lists.Without(append(l.paths, l.folder), "")
	}
	tracked, untracked, err := clone.List(ctx, l.paths)
	if err != nil {
		return l, err
	}
	isIgnored := func(path string) bool {
		isAtPath := func(file string) bool { return project.IsAtOrBelow(path, file) }
		return !slices.ContainsFunc(tracked, isAtPath) && !slices.ContainsFunc(untracked, isAtPath)
	}
	if !in.isGenerated && slices.ContainsFunc(l.named, isIgnored) {
		in.isGenerated = true
		return in.list(ctx, clone)
	}
	for _, file := range in.settings {
		if path, ok := clone.PathOf(file); ok && slices.Contains(tracked, path) {
			l.settings = append(l.settings, file)
			l.named = append(l.named, path)
		}
	}
	own := pathsIn(clone, in.settings)
	l.untracked = lists.Filter(untracked, func(path string) bool { return !slices.Contains(own, path) })
	return l, nil
}

// pathsIn returns the paths of those files that are in a clone.
func pathsIn(clone *project.Clone, files []string) (paths []string) {
	for _, file := range files {
		if path, ok := clone.PathOf(file); ok {
			paths = append(paths, path)
		}
	}
	return paths
}

func (l listedInputs) has(path string) bool {
	isNamed := slices.ContainsFunc(l.named, func(named string) bool { return project.IsAtOrBelow(named, path) })
	isInFolder := l.folder != "" && project.IsAtOrBelow(l.folder, path) && !l.skips(strings.TrimPrefix(path, l.folder+"/"))
	return isNamed || isInFolder
}

// among returns the changes of inputs.
func (l listedInputs) among(changes []project.BlobChange) []project.BlobChange {
	return lists.Filter(changes, func(c project.BlobChange) bool { return l.has(c.Path) })
}

// uncommitted returns the inputs that differ from HEAD. edits includes those that git tracks.
func (l listedInputs) uncommitted(ctx context.Context, clone *project.Clone, edits []project.BlobChange) ([]project.BlobChange, error) {
	var added []project.BlobChange
	for _, path := range l.untracked {
		if l.has(path) && !l.isOutput(path) {
			added = append(added, project.BlobChange{Path: path})
		}
	}
	added, err := clone.WithNewBlobs(ctx, added)
	return append(l.among(edits), added...), err
}

// isOutput reports whether IsNoSource holds for a file, or for a folder that it is in.
func (l listedInputs) isOutput(path string) bool {
	for ; path != "."; path = filepath.Dir(path) {
		if IsNoSource(filepath.Join(l.top, path)) {
			return true
		}
	}
	return false
}
