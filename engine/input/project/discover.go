package project

import (
	"bytes"
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/serverless"
	"reclaim/engine/input/template"
	"reclaim/engine/support/optional"
)

// Template is a template that can be planned.
type Template struct {
	Path      string // relative to the current folder
	Stack     string // its stack in reclaim.yaml, the CDK app or the Serverless package, or ""
	Stage     string // of a CDK stack, or ""
	Resources int
	Local     bool // it needs no AWS account
}

// IsApp reports whether it stands for a CDK app that has never run, so that its stacks are not known.
func (t Template) IsApp() bool { return t.Path == CDKFile && t.Stack == "" }

// App is a source of several stacks: a reclaim.yaml, a cdk.json or an assembly.
type App struct{ Path string }

// App returns the app that the template is of, if it names a stack.
func (t Template) App() App {
	if t.Path == CDKFile || t.Path == CDKOutput {
		return App{t.Path}
	}
	return App{FileName}
}

// Apps returns the apps that some templates of one folder belong to, unless they have only one stack.
func Apps(templates []Template) (apps []App) {
	stacks := map[App]int{}
	for _, t := range templates {
		app := t.App()
		if t.Stack != "" {
			stacks[app]++
		}
		// An app is added once, when its second stack is seen.
		if t.IsApp() || (t.Stack != "" && stacks[app] == 2) {
			apps = append(apps, app)
		}
	}
	return apps
}

// The paths of the CDK apps that are found in a folder: one that must be run, and one that has been.
const (
	CDKFile   = "cdk.json"
	CDKOutput = "cdk.out"
)

// maxScanned is the size of the largest file that Templates reads.
const maxScanned = 8 << 20

// Templates lists the file's stacks, then those of the CDK app in dir, then the other templates in dir.
// A template that sam build has written, or that the build command will write, stands for its source. The Serverless
// package in dir is listed only if there is nothing else.
// local reports whether resources of these types need no AWS account.
func (f File) Templates(ctx context.Context, dir string, local func(types []string) bool) (found []Template, _ error) {
	seen := map[string]bool{}
	add := func(path, stack string) {
		if t := summarize(serverless.StateIn(path), local); t.Resources > 0 {
			rel, err := filepath.Rel(dir, path)
			if err != nil { // The template is on another volume.
				rel = path
			}
			found = append(found, Template{Path: rel, Stack: cmp.Or(stack, t.Stack), Resources: t.Resources, Local: t.Local})
			seen[path] = true
		}
	}
	for _, name := range f.Names() {
		add(f.Stacks[name].Template, name)
	}
	found = append(found, cdkTemplates(dir)...)
	built := samconfig.BuiltByDefault(dir)
	if source := samconfig.Unbuilt(dir); built != "" && !seen[source] {
		seen[source] = true
		if !seen[built] {
			add(built, "")
		}
	}
	if source := samconfig.Unbuilt(dir); f.awaitsSAMBuild(dir) && !seen[source] {
		seen[source] = true
		t := summarize(source, local)
		t.Path = samconfig.BuildPath("")
		found = append(found, t)
	}
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		if ctx.Err() == nil && !seen[path] && hasSourceName(path) {
			add(path, "")
		}
	}
	if len(found) == 0 {
		add(filepath.Join(dir, serverless.DefaultFolder), "")
	}
	return found, cmp.Or(err, ctx.Err())
}

// summarize describes a template, or a package and the stack that it is for. The result has no Path.
func summarize(path string, local func(types []string) bool) Template {
	if !serverless.IsState(path) {
		types := resourceTypes(path)
		return Template{Resources: len(types), Local: len(types) > 0 && local(types)}
	}
	t := optional.Value(template.ParseFile(path))
	if t == nil {
		return Template{}
	}
	return Template{Stack: t.Package().Stack, Resources: t.Size()}
}

func hasSourceName(path string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json", ".template"}, filepath.Ext(path))
}

// IsSource reports whether a file exists and may be a template, parameters or settings that somebody wrote.
func IsSource(path string) bool {
	info, err := os.Stat(path)
	if err != nil || info.Size() == 0 {
		return false
	}
	return hasSourceName(path) || resourceTypes(path) != nil
}

// cdkTemplates lists the stacks of a folder's app as of its last run, or else the app itself.
func cdkTemplates(dir string) []Template {
	out := filepath.Join(dir, CDKOutput)
	if !assembly.IsApp(dir) {
		return assemblyStacks(out, CDKOutput)
	}
	if found := assemblyStacks(out, CDKFile); found != nil {
		return found
	}
	return []Template{{Path: CDKFile}}
}

func assemblyStacks(dir, source string) (found []Template) {
	all, err := assembly.Read(dir)
	if err != nil {
		return nil
	}
	for _, s := range all.Stacks {
		name := s.Name // as the store lists it
		if sameName, err := all.Select([]string{name}); err == nil && len(sameName) > 1 {
			name = s.Path
		}
		found = append(found, Template{Path: source, Stack: name, Stage: s.Stage(), Resources: len(resourceTypes(s.Template))})
	}
	return found
}

// resourceTypes returns the type of each resource in a file, or nil if it is no template.
func resourceTypes(path string) (types []string) {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || info.Size() > maxScanned {
		return nil
	}
	src, err := os.ReadFile(path)
	src = template.AsUTF8(src)
	var file struct {
		Resources yaml.Node `yaml:"Resources"`
	}
	if err != nil || !bytes.Contains(src, []byte("Resources")) || yaml.Unmarshal(src, &file) != nil {
		return nil
	}
	for _, node := range file.Resources.Content {
		var r struct {
			Type string `yaml:"Type"`
		}
		if node.Kind == yaml.MappingNode && node.Decode(&r) == nil && r.Type != "" {
			types = append(types, r.Type)
		}
	}
	return types
}

// FindCDK splits command line arguments into a CDK folder and stack patterns. ok is false if they mean a plain template.
func (f File) FindCDK(args []string) (dir string, stacks []string, ok bool) {
	if len(args) == 0 {
		return ".", nil, len(f.Stacks) == 0 && assembly.IsApp(".")
	}
	first := args[0]
	switch {
	case f.Stacks[first].Name != "", serverless.IsState(serverless.StateIn(first)):
		return "", nil, false
	case filepath.Base(first) == CDKFile:
		return filepath.Dir(first), args[1:], true
	case assembly.IsApp(first) || isFile(filepath.Join(first, "manifest.json")):
		return first, args[1:], true
	case !isFile(first) && filepath.Ext(first) == "" && assembly.IsApp("."):
		return ".", args, true
	}
	info, err := os.Stat(first)
	return first, args[1:], len(args) > 1 && err == nil && info.IsDir() // an assembly without its manifest: reading it says so
}

// Root returns the nearest folder with a reclaim.yaml or a repository, or else the current one.
func Root(dir string) string {
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		for _, marker := range []string{FileName, ".git"} {
			if _, err := os.Lstat(filepath.Join(dir, marker)); err == nil {
				return dir
			}
		}
	}
	wd, err := os.Getwd()
	if err != nil {
		return "" // The empty path means the current folder too.
	}
	return wd
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir()
}
