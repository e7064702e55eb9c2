package prepare

import (
	"context"
	"path/filepath"

	"reclaim/engine/input/serverless"
	"reclaim/engine/input/template"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A user fixes a function, forgets sam build, and deploys. AWS would keep the old code, and the deploy would succeed.
// So a plan stops unless its template is a whole, fresh build (S52). The template must not be:
//
//	old       a source was edited after the build (build_edits.go)
//	partial   after "sam build Orders", the other functions point at their sources, which lack their dependencies
//	a source  sam build would add something to its code (build_unbuilt.go)
//	a part    it is the template of a Serverless package, without the package's code and settings
//
// These checks come before the template's own errors, which a new build may fix. Start at checkBuild.

// checkBuild returns a refusal unless a resolved target's template is a whole, fresh build, or needs none.
func (sl *Selector) checkBuild(ctx context.Context, c buildCheck) error {
	if c.target.CDK != nil {
		return nil
	}
	sl.readsTemplate(c.target)
	folder := filepath.Dir(c.file)
	if filepath.Base(c.file) == serverless.TemplateFile && serverless.IsPackage(folder) {
		return words.PackagePassedOver.With(fileutil.Relative(c.file), fileutil.Relative(folder)).AsRefusal()
	}
	if err := sl.checkFresh(ctx, c); err != nil || serverless.IsState(c.file) {
		return err
	}
	if c.isOfSAM() {
		return sl.checkWhole(c)
	}
	return sl.checkNotSource(c)
}

// checkFresh skips a pipeline, which has just built or downloaded its build. Its own files, such as a test report,
// would look like edits of a function with "CodeUri: ./".
func (sl *Selector) checkFresh(ctx context.Context, c buildCheck) error {
	if c.output.wrote(c.file) || sl.Getenv("CI") != "" {
		return nil
	}
	edited := sl.editedSinceBuild(ctx, c)
	file := fileutil.Relative(c.file)
	switch {
	case edited == "":
		return nil
	case c.output == nil && c.isOfSAM():
		return sl.offeringBuild(c, func(hint words.Message) words.Message { return words.BuildOutdated.With(file, edited, hint) })
	case c.output == nil:
		return words.PackageOutdated.With(filepath.Dir(file), edited, file).AsRefusal()
	}
	isItsBuild := func(written string) bool {
		return c.isOfSAM() && sharesID(template.ReadDraft(written), c.planned())
	}
	if written := lists.Filter(c.writtenTemplates(), isItsBuild); len(written) > 0 {
		return words.BuildElsewhere.With(file, edited, fileutil.Relative(written[0]), sl.switchTo(c, written[0])).AsRefusal()
	}
	return words.BuildNotWritten.With(file, edited).AsRefusal()
}

func (sl *Selector) checkWhole(c buildCheck) error {
	unbuilt := lists.Filter(c.planned().Code(), func(code template.DraftCode) bool { return code.NeedsBuild() && !c.contains(code) })
	if len(unbuilt) == 0 {
		return nil
	}
	ids := words.Some(lists.Map(unbuilt, func(code template.DraftCode) string { return code.ID }), 3)
	return sl.offeringBuild(c, func(hint words.Message) words.Message {
		return words.BuildPartial.With(fileutil.Relative(c.file), ids, hint)
	})
}

// switchTo returns the sentence that tells how to make the target's stack use a built template.
func (sl *Selector) switchTo(c buildCheck, built string) words.Message {
	t := c.target
	switch {
	case c.project.Entry(t.Name).Template != "":
		return words.BuildSwitchInFile.With(fileutil.Relative(built), fileutil.Relative(c.project.Path))
	case t.sam != nil && t.sam.Template == c.file:
		return words.BuildSwitchInFile.With(fileutil.Relative(built), fileutil.Relative(t.sam.Path))
	}
	switching := sl.stackInfo.Repeated(command.Plan)
	switching.Targets = []string{fileutil.Relative(built)}
	switching.Stack = t.Name
	switching.ConfigEnv = t.typedConfigEnv()
	if !t.recorded.IsZero() {
		switching.Region = sl.RegionToName(t.recorded.Scope)
	}
	return words.BuildSwitchByCommand.With(sl.Command(switching))
}

// WarnOfOldBuild warns if a target is older than one of its sources. It is for commands that never build.
func (sl *Selector) WarnOfOldBuild(ctx context.Context, t *Target) {
	c := sl.newBuildCheck(t, nil)
	if edited := sl.editedSinceBuild(ctx, c); edited != "" {
		sl.TellOnce(words.BuildOld.With(fileutil.Relative(c.file), edited))
	}
}

// OldSAMBuild returns the warning if the target is the output of sam build, and a source file has changed since. The
// warning's arguments are those two files.
func (sl *Selector) OldSAMBuild(ctx context.Context, t *Target, warning words.Code) words.Messages {
	c := sl.newBuildCheck(t, nil)
	edited := sl.editedSinceBuild(ctx, c)
	if edited == "" || !c.isOfSAM() {
		return nil
	}
	return words.Messages{warning.With(fileutil.Relative(c.file), edited)}
}
