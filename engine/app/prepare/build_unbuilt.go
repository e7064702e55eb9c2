package prepare

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// "reclaim deploy template.yaml" would upload src/ without the packages in src/requirements.txt, and the function would
// fail at its first import. But many templates need no build, even if somebody has run sam build to try them locally.
// So this file refuses a source template only if that asks for a build, or if its build has more than the source.

// checkNotSource is checkBuild for a template that is not known as the output of sam build.
func (sl *Selector) checkNotSource(c buildCheck) error {
	if !template.MayHaveCode(c.file) {
		return nil
	}
	sources := lists.Filter(c.planned().Code(), func(code template.DraftCode) bool { return code.NeedsBuild() && !code.IsFromSAM })
	if len(sources) == 0 {
		return nil
	}
	file := fileutil.Relative(c.file)
	for _, built := range c.buildsOfTemplate() {
		if id := c.firstThatGains(sources, built); id != "" {
			return words.BuildPassedOver.With(file, id, sl.switchTo(c, built.Path)).AsRefusal()
		}
	}
	for _, code := range sources {
		if code.BuildMethod != "" {
			building := command.Shell("sam", "build", "-t", file)
			return words.BuildNeeded.With(file, code.ID, building, sl.switchTo(c, samconfig.BuildPath(fileutil.WorkingDir()))).AsRefusal()
		}
	}
	return nil
}

// buildsOfTemplate returns what sam build has made of the target's template, the new builds first.
func (c buildCheck) buildsOfTemplate() (builds []*template.Draft) {
	candidates := c.writtenTemplates()
	for _, dir := range lists.Unique([]string{filepath.Dir(c.file), fileutil.WorkingDir(), c.projectDir()}) {
		candidates = append(candidates, samconfig.BuildPaths(dir)...)
	}
	for _, file := range lists.Unique(candidates) {
		built := template.ReadDraft(file)
		isDefault := c.project.SourceOf(file, c.target.configEnv()) == c.file
		hasSameIDs := slices.Equal(built.IDs(), c.planned().IDs())
		if hasSameIDs || (isDefault && sharesID(built, c.planned())) {
			builds = append(builds, built)
		}
	}
	return builds
}

// firstThatGains returns the ID of the first source that needs its build, or "".
func (c buildCheck) firstThatGains(sources []template.DraftCode, built *template.Draft) string {
	copies := foldersByID(built.Code())
	for _, code := range sources {
		// An earlier build also has the files that were deleted since. Without a manifest, it can have no others.
		mayGain := c.output.wrote(built.Path) || samconfig.HasManifest(code.Path)
		if code.BuildMethod != "" || (mayGain && hasMoreFiles(copies[code.ID], code.Path)) {
			return code.ID
		}
	}
	return ""
}

func foldersByID(all []template.DraftCode) map[string]string {
	folders := map[string]string{}
	for _, code := range all {
		folders[code.ID] = code.Path
	}
	return folders
}

// hasMoreFiles reports whether a built folder has a file that its source lacks. built may be "".
func hasMoreFiles(built, source string) (found bool) {
	optional.Step(fs.WalkDir(os.DirFS(built), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return nil
		}
		isLeftover := entry.Name()[0] == '.' || entry.Name() == pythonCache
		switch {
		case isLeftover && entry.IsDir():
			return fs.SkipDir
		case !isLeftover && !entry.IsDir() && stampOf(filepath.Join(source, name)) == stamp{}:
			found = true
			return fs.SkipAll
		}
		return nil
	}))
	return found
}
