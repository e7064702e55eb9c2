package samconfig

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/optional"
)

const (
	// WorkFolder has all that sam writes in a project.
	WorkFolder = ".aws-sam"
	// builtTemplate is where sam build writes its template. The code that it names has the dependencies.
	builtTemplate = WorkFolder + "/build/" + BuiltName
	// BuiltName is the name of that template in any folder.
	BuiltName = "template.yaml"
)

// BuildPath returns where sam build writes the template of a project, whether or not it has.
func BuildPath(dir string) string { return filepath.Join(dir, builtTemplate) }

// BuildPaths is BuildPath, followed by the templates in the build_dir of each environment.
func BuildPaths(dir string) []string {
	paths := []string{BuildPath(dir)}
	c := &Config{Path: In(dir)}
	file := optional.Value(decode(c.Path)) // Whoever uses the file reports its problems.
	for _, env := range environments(file) {
		for _, table := range buildTables(file, env) {
			if folder := c.path(table.Text("build_dir")); folder != "" {
				paths = append(paths, filepath.Join(folder, BuiltName))
			}
		}
	}
	return paths
}

// buildTables returns an environment's settings for sam build, those that win first.
func buildTables(file value.Value, env string) []value.Map {
	return []value.Map{file.Get(env).Get("build").Get("parameters").Fields(), file.Get(env).Get("global").Get("parameters").Fields()}
}

// ProjectOfBuild returns the folder in which sam build writes the template at an absolute path, or "" if there is none.
func ProjectOfBuild(file string) string {
	if IsBuilt(file) {
		return ProjectOf(file)
	}
	if filepath.Base(file) != BuiltName {
		return ""
	}
	for dir := filepath.Dir(file); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if above := filepath.Dir(dir); slices.Contains(BuildPaths(above), file) {
			return above
		}
	}
	return ""
}

// manifests are the patterns of the files from which sam build installs or compiles something.
var manifests = []string{"requirements.txt", "package.json", "Gemfile", "go.mod", "pom.xml", "build.gradle*", "*.csproj", "*.fsproj",
	"Cargo.toml", "Makefile"}

// HasManifest reports whether a folder of code has such a file, and that file is not empty.
func HasManifest(folder string) bool {
	files := os.DirFS(folder)
	for _, pattern := range manifests {
		for _, name := range invariant.Must(fs.Glob(files, pattern)) {
			if info, err := fs.Stat(files, name); err == nil && info.Size() > 0 {
				return true
			}
		}
	}
	return false
}

// Built returns the template that sam build has written for a project, or "".
func Built(dir string) string { return firstFile(dir, builtTemplate) }

// Unbuilt returns the template that sam build reads in a project, or "".
func Unbuilt(dir string) string {
	return firstFile(dir, "template.yaml", "template.yml", "template.json")
}

// IsBuilt reports whether an absolute path is that of a built template. The file may be gone, or on another machine.
func IsBuilt(path string) bool { return strings.HasSuffix(path, "/"+builtTemplate) }

// ProjectOf returns the folder in which sam is run for a template.
func ProjectOf(templateFile string) string {
	dir := filepath.Dir(templateFile)
	if above := filepath.Join(dir, "..", ".."); filepath.Dir(BuildPath(above)) == dir {
		return above
	}
	return dir
}

// DefaultTemplate returns the template that sam would deploy without an argument, or "".
func (c *Config) DefaultTemplate() string {
	dir := filepath.Dir(c.Path)
	return cmp.Or(c.Template, Built(dir), Unbuilt(dir))
}

// BuiltByDefault returns the built template of a project if sam deploy would take that without any flag, or else "".
func BuiltByDefault(dir string) string {
	built := Built(dir)
	if built == "" || In(dir) == "" {
		return built
	}
	c, err := Read(In(dir), DefaultEnv)
	if err == nil && c.DefaultTemplate() != built { // Whoever uses the file reports its problems.
		return ""
	}
	return built
}

// SourceOf returns the template from which sam build has made a built template, or "" if that is not known. env is the
// environment in use, or "". An environment without a template of its own was probably built without --config-env.
func SourceOf(built, env string) string {
	dir := ProjectOfBuild(built)
	if dir == "" {
		return ""
	}
	c := &Config{Path: In(dir)}
	file := optional.Value(decode(c.Path)) // Whoever uses the file reports its problems.
	for _, name := range []string{env, DefaultEnv} {
		for _, table := range buildTables(file, name) {
			source := c.path(cmp.Or(table.Text("template_file"), table.Text("template")))
			if source != "" && source != built {
				return source
			}
		}
	}
	return Unbuilt(dir)
}

// BuildsByEnv reports whether an environment other than the default has its own settings for sam build.
func BuildsByEnv(dir string) bool {
	file := optional.Value(decode(In(dir)))
	return slices.ContainsFunc(environments(file), func(env string) bool {
		return env != DefaultEnv && file.Get(env).Get("build").Kind() == value.Object
	})
}

// BuiltCode returns the source folder of each function and layer of a project's built template, by logical ID. It leaves
// out those outside the project, because the paths are absolute, and so belong to the original if the project is a copy.
func BuiltCode(dir, built string) map[string]string {
	folders := map[string]string{}
	graph := optional.Value(decode(filepath.Join(filepath.Dir(built), "..", "build.toml")))
	for section, member := range map[string]string{"function_build_definitions": "functions", "layer_build_definitions": "layer"} {
		for _, definition := range graph.Get(section).Fields() {
			path := definition.Fields().Text("codeuri")
			if !filepath.IsAbs(path) || !fileutil.IsInside(dir, path) {
				continue
			}
			for _, id := range definition.Get(member).AsList() {
				folders[id.Reveal()] = filepath.Clean(path)
			}
		}
	}
	return folders
}
