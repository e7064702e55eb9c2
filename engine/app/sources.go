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
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/filewatch"
	"reclaim/engine/words"
)

// "reclaim watch" deploys whenever a source changes. Nobody lists the sources: planning names each one just before it reads it.
// So they are known also if the template is broken, and no edit falls between the read and the start of the watching.

// ErrNoSources refuses to watch what no edit can change.
var ErrNoSources = sentinel(words.WatchNeedsSources)

// reads names a file or folder that a plan is about to read.
func (a *App) reads(path string) {
	if a.Reading != nil && path != "" {
		a.Reading(filewatch.Source{Path: fileutil.Absolute(path)})
	}
}

// readsTemplate names a template and the files with its settings. The templates of a CDK app are its output, and no sources.
func (a *App) readsTemplate(t *target) {
	if a.Reading == nil || t.cdk != nil {
		return
	}
	listed, _ := a.listed(t.name) // planning reports its problems
	_, err := os.Stat(t.file)
	if err != nil && listed.Template != fileutil.Absolute(t.file) { // a mistyped argument is not worth waiting for
		return
	}
	a.reads(t.file)
	a.reads(samconfig.Beside(fileutil.Absolute(t.file)))
	a.readsSettings(t.params.Given)
	if t.sam != nil {
		for _, path := range t.sam.Files {
			a.reads(path)
		}
	}
}

// readsContents names the files whose content a resource takes, such as the folder that a local archive packs.
func (a *App) readsContents(g *template.Graph) {
	if a.Reading == nil {
		return
	}
	for _, r := range g.Resources {
		for _, param := range r.Schema.Params {
			if param.LocalPath && param.WriteOnly { // any other local path is where the resource is written
				a.reads(r.Sketch(nil).Text(param.Name))
			}
		}
	}
}

// readsApp names the sources of a CDK app.
func (a *App) readsApp(dir string, settings *assembly.Settings, parameters []string) error {
	if a.Reading == nil {
		return nil
	}
	watched, err := settings.Watched(fileutil.Absolute(dir))
	a.Reading(filewatch.Source{Path: fileutil.Absolute(dir), Skip: watched.Skips})
	a.readsSettings(parameters)
	return err
}

func (a *App) readsSettings(parameters []string) {
	file, _ := a.Project() // planning reports its problems
	a.reads(file.Path)
	for _, arg := range parameters {
		stack, path, isFile := strings.Cut(arg, params.FilePrefix) // in an app, STACK: may come first
		if isFile && !strings.Contains(stack, "=") {
			a.reads(path)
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
