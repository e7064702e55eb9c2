package project

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/input/samconfig"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// BuildOf returns the shell command that builds a stack's template, or "".
func (f File) BuildOf(stack string) string { return cmp.Or(f.Entry(stack).build, f.build) }

// HasBuild reports whether the file has a build command for any stack.
func (f File) HasBuild() bool {
	hasOwn := func(stack string) bool { return f.Entry(stack).build != "" }
	return f.build != "" || slices.ContainsFunc(slices.Concat(f.Names(), lists.SortedKeys(f.AppStacks)), hasOwn)
}

var templateOption = lazy.Regexp(`\bsam build\b[^;&|\n]* (?:-t|--template|--template-file)[ =]["']?([^\s"']+)`)

// SourceOf is samconfig.SourceOf, but also knows the template that a build command passes to sam build.
func (f File) SourceOf(built, env string) string {
	command := f.build
	for _, name := range f.Names() {
		if f.Stacks[name].Template == built {
			command = f.BuildOf(name)
		}
	}
	dir := samconfig.ProjectOfBuild(built)
	if match := templateOption().FindStringSubmatch(command); match != nil && dir != "" {
		named := filepath.Join(dir, match[1])
		if _, err := os.Stat(named); err == nil {
			return named
		}
	}
	return samconfig.SourceOf(built, env)
}

// awaitsSAMBuild reports whether the first plan in a fresh checkout of a SAM project will write the built template.
func (f File) awaitsSAMBuild(dir string) bool {
	isFresh := samconfig.Unbuilt(dir) != "" && samconfig.Built(dir) == ""
	return isFresh && len(f.Stacks) == 0 && dir == filepath.Dir(f.Path) && strings.Contains(f.build, "sam build")
}

const exampleBuild = "build: sam build"

// command reads a shell command. It refuses "build: true", which would succeed without building anything.
func (r *reader) command(n *yaml.Node, where, example string) string {
	command := strings.TrimSpace(n.Value)
	if n.Kind != yaml.ScalarNode || n.Tag != "!!str" || command == "" {
		r.fail(n, where, "Write one string, such as "+example, "expected a shell command, found %s", describe(n))
	}
	return command
}

var runtimeProperty = lazy.Regexp(`(?m)^[^#\n]*\bRuntime"?: *["']?([a-z][a-z0-9.]+)`)

// SAMRuntime returns the first Lambda runtime that the SAM template in a folder spells out, or "". The result is only
// a default for the image of a build job.
func SAMRuntime(dir string) string {
	source := optional.Value(fileutil.ReadAtMost(samconfig.Unbuilt(dir), maxScanned))
	if match := runtimeProperty().FindSubmatch(source); match != nil {
		return string(match[1])
	}
	return ""
}
