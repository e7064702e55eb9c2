package app

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/asset"
	"reclaim/engine/input/params"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/support/filewatch"
	"reclaim/engine/words"
)

// "reclaim watch" deploys whenever a source changes. Nobody lists the sources: planning names each one just before it reads it.
// So they are known also if the template is broken, and no edit falls between the read and the start of the watching.

// ErrNoSources refuses to watch what no edit can change.
var ErrNoSources = sentinel(words.WatchNeedsSources)

// sourceLog tells App.Reading of the files and folders that a plan reads.
type sourceLog struct{ app *App }

func (a *App) sourceLog() sourceLog { return sourceLog{a} }

// reads names a file or folder that a plan is about to read.
func (sl sourceLog) reads(path string) {
	if sl.app.Reading != nil && path != "" {
		sl.app.Reading(filewatch.Source{Path: absolute(path)})
	}
}

// readsTemplate names a template and the files with its settings. The templates of a CDK app are its output, and no sources.
func (sl sourceLog) readsTemplate(t *target) {
	if sl.app.Reading == nil || t.cdk != nil {
		return
	}
	listed, _ := sl.app.listed(t.name) // planning reports its problems
	_, err := os.Stat(t.file)
	if err != nil && listed.Template != absolute(t.file) { // a mistyped argument is not worth waiting for
		return
	}
	sl.reads(t.file)
	sl.reads(samconfig.Beside(absolute(t.file)))
	sl.readsSettings(t.params.Given)
}

// readsContents names the files whose content a resource takes, such as the folder that a local archive packs.
func (sl sourceLog) readsContents(g *template.Graph) {
	if sl.app.Reading == nil {
		return
	}
	for _, r := range g.Resources {
		for _, param := range r.Schema.Params {
			if param.LocalPath && param.WriteOnly { // any other local path is where the resource is written
				sl.reads(r.Sketch(nil).Text(param.Name))
			}
		}
	}
}

// readsApp names the sources of a CDK app.
func (sl sourceLog) readsApp(dir string, parameters []string) error {
	if sl.app.Reading == nil {
		return nil
	}
	watched, err := assembly.WatchedIn(absolute(dir))
	sl.app.Reading(filewatch.Source{Path: absolute(dir), Skip: watched.Skips})
	sl.readsSettings(parameters)
	return err
}

func (sl sourceLog) readsSettings(parameters []string) {
	file, _ := sl.app.Project() // planning reports its problems
	sl.reads(file.Path)
	for _, arg := range parameters {
		stack, path, isFile := strings.Cut(arg, params.FilePrefix) // in an app, STACK: may come first
		if isFile && !strings.Contains(stack, "=") {
			sl.reads(path)
		}
	}
}

// editorFiles are the patterns of what editors keep beside an open file.
var editorFiles = []string{".*.sw?", "*~", ".#*", "#*#", ".DS_Store"}

// IsNoSource reports whether something inside a source is written by Reclaim, a CDK app, git, Python or an editor.
func IsNoSource(path string) bool {
	name := filepath.Base(path)
	fits := func(pattern string) bool {
		matched, _ := filepath.Match(pattern, name) // the patterns are valid
		return matched
	}
	isOutput := name == "cdk.out" || name == "__pycache__"
	return isOutput || slices.ContainsFunc(editorFiles, fits) || asset.IsNoCode(path)
}
