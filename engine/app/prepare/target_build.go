package prepare

import (
	"cmp"
	"path/filepath"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// After sam build, a project has a source template and a built template, and only the built template's code includes
// its dependencies. If the user names neither, a new stack uses the built template, as with sam. An existing stack
// keeps the template that it was deployed from, so that creating or deleting a build never changes its code
// unexpectedly.

// builtInstead returns the built SAM template if the stack should use it instead of its recorded source template, or
// "". That applies only to a stack without resources, for example after a refused deploy or a destroy.
func builtInstead(stack stackinfo.Status) string {
	here := fileutil.WorkingDir()
	if len(stack.Counts) > 0 || stack.Template != samconfig.Unbuilt(here) {
		return ""
	}
	return samconfig.BuiltByDefault(here)
}

// builtAlike returns the template to suggest for a stack that was deployed from another checkout. That is this folder's
// only template, in its built or source form to match what the stack used.
func builtAlike(only string, stack stackinfo.Status) string {
	here := fileutil.WorkingDir()
	unbuilt := samconfig.Unbuilt(here)
	switch {
	case fileutil.Absolute(only) == unbuilt && samconfig.IsBuilt(stack.Template):
		return fileutil.Relative(samconfig.BuildPath(here))
	case samconfig.IsBuilt(fileutil.Absolute(only)) && !samconfig.IsBuilt(stack.Template) && unbuilt != "":
		return fileutil.Relative(unbuilt)
	}
	return only
}

// keptTemplate returns the source or built template that a samconfig environment's stack was deployed from, or "". name
// is the value of --stack. If stacks in several accounts match, it prefers the built template, which includes the
// code's dependencies.
func (sl *Selector) keptTemplate(stacks []stackinfo.Status, c *samconfig.Config, name string) string {
	if c.Template != "" { // samconfig.toml specifies the template.
		return ""
	}
	dir := filepath.Dir(c.Path)
	name = cmp.Or(name, c.Stack, fileutil.Stem(samconfig.BuildPath(dir)))
	stacks = lists.Filter(stacks, func(s stackinfo.Status) bool {
		isInRegion := s.ID.Scope.Region == cmp.Or(sl.Region, c.Region, s.ID.Scope.Region)
		return s.ID.Name == name && isInRegion && len(s.Counts) > 0
	})
	templates := lists.Map(stacks, func(s stackinfo.Status) string { return s.Template })
	switch {
	case slices.ContainsFunc(templates, samconfig.IsBuilt):
		return samconfig.BuildPath(dir)
	case slices.Contains(templates, samconfig.Unbuilt(dir)):
		return samconfig.Unbuilt(dir)
	}
	return ""
}

// checkBuildExists returns an error if the target is a sam build output that does not exist yet, as in a fresh
// checkout.
func (t *Target) checkBuildExists() error {
	file := fileutil.Absolute(t.File)
	if samconfig.IsBuilt(file) && samconfig.Built(samconfig.ProjectOf(file)) == "" {
		return words.BuildMissing.With(t.File)
	}
	return nil
}
