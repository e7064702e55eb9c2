package prepare

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/asset"
	"reclaim/engine/input/params"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/filewatch"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// "reclaim watch" deploys whenever a source file changes, and the terminal UI warns that its plan is outdated. Planning
// reports each source to Selector.Reading just before reading it. So the sources are known even if the template is
// invalid, and no edit is missed between the read and the start of watching.

// ErrNoSources means that "reclaim watch" has no source files to watch.
var ErrNoSources = workspace.Sentinel(words.WatchNeedsSources)

// A sourceReporter reports the sources of a Selector and of its Binder to one watcher.
type sourceReporter struct {
	ws     *workspace.Workspace
	builds *buildLog

	// Reading, if not nil, is called with each file or folder before a plan reads it. It may be called from any
	// goroutine.
	Reading func(filewatch.Source)
	// ReadingOnlyWarns is set if no deploy depends on Reading. An invalid "watch" pattern then does not fail a plan.
	ReadingOnlyWarns bool
}

// noteReading tells the watcher about a file or folder that a plan is about to read. The folder of a build is watched as
// a whole instead.
func (sr *sourceReporter) noteReading(path string) {
	if sr.Reading != nil && path != "" && !sr.builds.covers(fileutil.Absolute(path)) {
		sr.Reading(filewatch.Source{Path: fileutil.Absolute(path)})
	}
}

// noteSettings is noteReading for a file with settings or parameters, which counts even if git ignores it.
func (sr *sourceReporter) noteSettings(path string) {
	if sr.Reading != nil && path != "" {
		sr.builds.addSettings(fileutil.Absolute(path))
		sr.Reading(filewatch.Source{Path: fileutil.Absolute(path)})
	}
}

// readsTemplate tells the watcher about a template and its settings files. It skips a CDK app's templates, which are
// generated.
func (sr *sourceReporter) readsTemplate(t *Target) {
	if sr.Reading == nil || t.CDK != nil {
		return
	}
	listed := optional.Value(sr.ws.Listed(t.Name))
	_, err := os.Stat(t.File)
	if err != nil && listed.Template != fileutil.Absolute(t.File) { // a mistyped argument is not worth waiting for
		return
	}
	sr.noteReading(t.File)
	sr.builds.addTemplate(fileutil.Absolute(t.File))
	sr.noteSettings(samconfig.Beside(fileutil.Absolute(t.File)))
	sr.readsSettings(t.Params.Given)
	if t.sam != nil {
		sr.noteSettings(t.sam.Path)
		for _, path := range t.sam.Files {
			sr.noteSettings(path)
		}
	}
}

// readsContents tells the watcher about the local files that resources read, such as the folder that an archive packs.
func (sr *sourceReporter) readsContents(g *template.Graph) {
	if sr.Reading == nil {
		return
	}
	for _, path := range g.InputPaths() {
		sr.noteReading(path)
	}
}

// readsApp tells the watcher about a CDK app's source files and settings.
func (sr *sourceReporter) readsApp(dir string, settings *assembly.Settings, parameters []string) error {
	if sr.Reading == nil {
		return nil
	}
	watched, err := settings.Watched(fileutil.Absolute(dir))
	sr.Reading(filewatch.Source{Path: fileutil.Absolute(dir), Skip: watched.Skips})
	sr.readsSettings(parameters)
	if sr.ReadingOnlyWarns {
		return nil
	}
	return err
}

func (sr *sourceReporter) readsSettings(parameters []string) {
	file := optional.Value(sr.ws.Project())
	sr.noteSettings(file.Path)
	for _, arg := range parameters {
		stack, path, isFile := strings.Cut(arg, params.FilePrefix) // in an app, STACK: may come first
		if isFile && !strings.Contains(stack, "=") {
			sr.noteSettings(path)
		}
	}
}

// editorFiles are the name patterns of editors' swap, backup and lock files.
var editorFiles = []string{".*.sw?", "*~", ".#*", "#*#", ".DS_Store"}

const pythonCache = "__pycache__"

// IsNoSource reports whether a path inside a source folder should be ignored, because Reclaim, a CDK app, git, Python
// or an editor generates it.
func IsNoSource(path string) bool {
	name := filepath.Base(path)
	fits := func(pattern string) bool {
		return invariant.Must(filepath.Match(pattern, name))
	}
	isOutput := name == "cdk.out" || name == pythonCache
	return isOutput || slices.ContainsFunc(editorFiles, fits) || asset.IsNoCode(path)
}
