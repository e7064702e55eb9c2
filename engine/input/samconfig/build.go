package samconfig

import (
	"cmp"
	"path/filepath"
	"strings"
)

const (
	// WorkFolder has all that sam writes in a project.
	WorkFolder = ".aws-sam"
	// builtTemplate is where sam build writes its template. The code that it names has the dependencies.
	builtTemplate = WorkFolder + "/build/template.yaml"
)

// BuildPath returns where sam build writes the template of a project, whether or not it has.
func BuildPath(dir string) string { return filepath.Join(dir, builtTemplate) }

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
