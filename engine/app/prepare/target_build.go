package prepare

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// After sam build, a project has two templates, and only the built one has code with its dependencies. A request that names neither
// gives a new stack the built one, as sam does. Any other stack keeps its own, so that a build which comes or goes changes no code unasked.

// builtInstead returns the built template if a stack is to begin with that in place of its recorded one, or else "".
// A deploy that was refused or destroyed has left nothing that could keep its template.
func builtInstead(stack stackinfo.Status) string {
	here := fileutil.Absolute(".")
	if len(stack.Counts) > 0 || stack.Template != samconfig.Unbuilt(here) {
		return ""
	}
	return samconfig.BuiltByDefault(here)
}

// builtAlike returns the template to suggest for a stack of another checkout: this folder's only one, built if the stack's was.
func builtAlike(only string, stack stackinfo.Status) string {
	here := fileutil.Absolute(".")
	unbuilt := samconfig.Unbuilt(here)
	switch {
	case fileutil.Absolute(only) == unbuilt && samconfig.IsBuilt(stack.Template):
		return fileutil.Relative(samconfig.BuildPath(here))
	case samconfig.IsBuilt(fileutil.Absolute(only)) && !samconfig.IsBuilt(stack.Template) && unbuilt != "":
		return fileutil.Relative(unbuilt)
	}
	return only
}

// keptTemplate returns whichever of a project's two templates an environment's stack was deployed from, or "".
// name is the value of --stack. If stacks of several accounts fit, the built one goes first, since it loses no dependencies.
func (sl *Selector) keptTemplate(stacks []stackinfo.Status, c *samconfig.Config, name string) string {
	if c.Template != "" { // The file names one.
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

// checkBuildExists names the way on if a target's template is one that sam build has yet to write, as in a fresh checkout.
func (t *Target) checkBuildExists() error {
	file := fileutil.Absolute(t.File)
	if samconfig.IsBuilt(file) && samconfig.Built(samconfig.ProjectOf(file)) == "" {
		return words.BuildMissing.With(t.File)
	}
	return nil
}

// warnOfBuild warns if a target passes over a build, or takes one that lacks the latest edits.
func (sl *Selector) warnOfBuild(w *workspace.Stack, t *Target) words.Messages {
	file := fileutil.Absolute(t.File)
	dir := samconfig.ProjectOf(file)
	built := samconfig.Built(dir)
	switch {
	case built == "":
		return nil
	case file == built:
		return sl.warnOfOldBuild(built)
	case file != samconfig.Unbuilt(dir):
		return nil
	}
	if t.project.Entry(t.Name).Template != "" {
		return words.Messages{words.BuildNotListed.With(fileutil.Relative(file), fileutil.Relative(built))}
	}
	switching := sl.stackInfo.Repeated(command.Plan)
	switching.Targets = []string{fileutil.Relative(built)}
	switching.Stack = t.Name
	switching.ConfigEnv = t.configEnv()
	switching.Region = sl.RegionToName(w.ID.Scope)
	return words.Messages{words.BuildPassedOver.With(fileutil.Relative(file), fileutil.Relative(built), sl.Command(switching))}
}

// warnOfOldBuild also has watch follow the build's sources. An edit of one then brings this warning, instead of silence.
func (sl *Selector) warnOfOldBuild(built string) words.Messages {
	info, err := os.Stat(built)
	if err != nil { // Another build has just begun.
		return nil
	}
	sources := template.LocalPaths(samconfig.Unbuilt(samconfig.ProjectOf(built)))
	for _, source := range sources {
		sl.noteReading(source)
	}
	for _, source := range sources {
		if edited := editedAfter(source, info.ModTime()); edited != "" {
			return words.Messages{words.BuildOutdated.With(fileutil.Relative(built), fileutil.Relative(edited))}
		}
	}
	return nil
}

// editedAfter returns a file of a source that is newer than a time, or "". It passes over what cannot be read.
func editedAfter(source string, then time.Time) (edited string) {
	visit := func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return nil
		case entry.IsDir() && (IsNoSource(path) || entry.Name() == samconfig.WorkFolder):
			return fs.SkipDir
		case entry.IsDir():
			return nil
		}
		info, err := entry.Info()
		isNewer := err == nil && info.ModTime().After(then)
		if isNewer && !IsNoSource(path) && path != samconfig.In(filepath.Dir(path)) { // sam deploy --guided writes that after the build.
			edited = path
			return fs.SkipAll
		}
		return nil
	}
	optional.Step(filepath.WalkDir(source, visit))
	return edited
}
