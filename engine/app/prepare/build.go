package prepare

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/serverless"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/shell"
	"reclaim/engine/words"
)

// A user saves the code of an AWS::Serverless::Function, and plans. The planned template is
// .aws-sam/build/template.yaml, which has the old code until sam build runs, so the plan would find nothing to change.
// With "build: sam build" in reclaim.yaml, a plan of the user's files therefore runs that command first.
//
// The build is never skipped, because file times miss shared code, deleted files and another stage's build. It runs
// before the template is chosen, because a fresh checkout has no built template yet. Start at buildSelection.
// build_lock.go keeps other builds out of the folder, and build_old.go checks that the result is what gets planned.

// configEnvVariable tells a build which samconfig.toml environment it is for.
const configEnvVariable = "RECLAIM_CONFIG_ENV"

// A build is a command of reclaim.yaml with its samconfig.toml environment. The zero value means that a stack has none.
type build struct{ command, env string }

// newBuild returns a stack's build. env is the value of --config-env, or "". runs are the stack's runs.
func newBuild(file project.File, stack, env string, runs []record.Run) build {
	line := file.BuildOf(stack)
	if line == "" {
		return build{}
	}
	return build{command: line, env: cmp.Or(env, lastConfigEnv(runs), samconfig.DefaultEnv)}
}

// lastConfigEnv returns the samconfig.toml environment of the last deploy that had one, or "".
func lastConfigEnv(runs []record.Run) string {
	return cmp.Or(lastWithConfigEnv(runs), &command.Invocation{}).ConfigEnv
}

// lastWithConfigEnv returns the request of the last deploy that had a samconfig.toml environment, or nil.
func lastWithConfigEnv(runs []record.Run) *command.Invocation {
	for _, run := range slices.Backward(runs) {
		if run.Request != nil && run.Request.ConfigEnv != "" && !run.Refused {
			return run.Request
		}
	}
	return nil
}

// A stackBuild is the build that one stack needs.
type stackBuild struct {
	build
	stack    string // "" if only the build's output can tell
	template string // absolute; "" if the arguments do not name it
	// packaged is the stack that a Serverless package was for before the build, if only that package names the stack.
	packaged string
}

// buildSelection runs the builds of the selected stacks, except for those whose output is still in the folder. If any
// stack has a build, it takes the folder's lock, which the caller releases.
func (sl *Selector) buildSelection(ctx context.Context, s *Selection, lock *folderLock) error {
	if !s.use.Build || s.Asked.AsOf != "" || s.Asked.Finish != "" {
		return nil
	}
	file, err := sl.Project()
	if err != nil {
		return err
	}
	var needed []stackBuild
	for _, m := range s.Members {
		b, err := sl.expectedBuild(ctx, file, m.Request, s.use.only)
		if err != nil {
			return err
		}
		m.Request.built = &b.build
		needed = append(needed, b)
	}
	hasBuild := slices.ContainsFunc(needed, func(b stackBuild) bool { return b.command != "" })
	if !hasBuild {
		sl.builds.setFolder(buildFolder{})
		return nil
	}
	sl.readsBuildFolder(ctx, file)
	if err := checkSharedTemplates(needed); err != nil {
		return err
	}
	if err := sl.lockFolder(ctx, lock, filepath.Dir(file.Path)); err != nil {
		return err
	}
	if ctx.Value(answerKey{}) != nil && s.built == nil {
		s.built = sl.builds.latestIfUnedited()
	}
	s.built, err = sl.runBuilds(ctx, file, needed, s.built)
	for _, m := range s.Members {
		if m.Request.built.command != "" {
			m.Request.output = s.built
		}
	}
	return err
}

// runBuilds runs each distinct build, except for those that have made earlier, if that output is intact. earlier may be nil.
func (sl *Selector) runBuilds(ctx context.Context, file project.File, needed []stackBuild, earlier *buildOutput) (*buildOutput, error) {
	dir := filepath.Dir(file.Path)
	output := &buildOutput{}
	isMissing := func(b stackBuild) bool { return b.command != "" && !slices.Contains(output.builds, b.build) }
	if earlier.isIntact(dir) {
		output.builds = slices.Clone(earlier.builds)
		output.began = earlier.began
	}
	if !slices.ContainsFunc(needed, isMissing) {
		return earlier, nil
	}
	endTurn := sl.takeBuildTurn()
	defer endTurn()
	err := sl.builds.observe(ctx, dir, output, func() error {
		for _, next := range needed {
			if !isMissing(next) {
				continue
			}
			if err := sl.runBuildAmong(ctx, file, next, needed, output.builds); err != nil {
				return err
			}
			output.builds = append(output.builds, next.build)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return output, nil
}

// runBuildAmong runs one of the needed builds, and checks that it has not spoilt those that are done.
func (sl *Selector) runBuildAmong(ctx context.Context, file project.File, next stackBuild, needed []stackBuild, done []build) error {
	before := stampTemplates(needed)
	if err := sl.runBuild(ctx, file, next); err != nil {
		return err
	}
	for _, other := range needed { // "make all" for the environment prod also rewrites the template of dev.
		if slices.Contains(done, other.build) && stampOf(other.template) != before[other.template] {
			return words.BuildOverwrote.With(next.stack, fileutil.Relative(other.template), other.stack)
		}
	}
	return next.checkSameStage()
}

type answerKey struct{}

// Answering returns the context in which a UI repeats a plan that has failed for lack of a parameter or an approval. That
// plan's builds then run again only if the user has saved a source while the question was open.
func Answering(ctx context.Context) context.Context { return context.WithValue(ctx, answerKey{}, true) }

// checkSharedTemplates refuses stacks whose builds would overwrite each other's template before it is planned.
func checkSharedTemplates(needed []stackBuild) error {
	for i, b := range needed {
		for _, earlier := range needed[:i] {
			if earlier.template == b.template && earlier.build != b.build {
				return words.BuildsDiffer.With(earlier.stack, b.stack, fileutil.Relative(b.template))
			}
		}
	}
	return nil
}

func stampTemplates(needed []stackBuild) map[string]stamp {
	stamps := map[string]stamp{}
	for _, b := range needed {
		stamps[b.template] = stampOf(b.template)
	}
	return stamps
}

// checkSameStage refuses "serverless package --stage prod && reclaim deploy .serverless" if the build has then packaged
// the stage dev. The command would deploy a stack that the user did not mean.
func (b stackBuild) checkSameStage() error {
	if b.packaged == "" {
		return nil
	}
	if now := packagedStack(b.template); now != "" && now != b.packaged {
		return words.BuildOfOtherStage.With(fileutil.Relative(filepath.Dir(b.template)), b.packaged, now)
	}
	return nil
}

// packagedStack returns the stack of a Serverless package, or "" if the file is no readable package.
func packagedStack(file string) string {
	t := &Target{File: file}
	if !serverless.IsState(file) || t.nameByPackage() != nil {
		return ""
	}
	return t.Name
}

// runBuild runs one command, and passes what it prints on to the user interface.
func (sl *Selector) runBuild(ctx context.Context, file project.File, b stackBuild) error {
	title, _, hasMoreLines := strings.Cut(b.command, "\n")
	if hasMoreLines {
		title += " …"
	}
	printed := &samOutput{AppWatcher: sl.StartApp(words.BuildRunning.With(title))}
	output := newLineWriter(printed)
	line := shell.Command{Line: b.command, Dir: filepath.Dir(file.Path), Output: output, Detached: true,
		Env: map[string]string{configEnvVariable: b.env, "AWS_PROFILE": sl.Profile}}
	err := line.Run(ctx)
	output.end(err)
	if err == nil || ctx.Err() != nil {
		return err
	}
	if problems := problemsOfBuild(file, b, printed.errorLines); len(problems) > 0 {
		return problems
	}
	return words.BuildFailed.With(title, fileutil.Relative(file.Path), err)
}

// AwaitBuild returns once no build or CDK app is running. A UI calls it after cancelling its plans, so that it does not
// exit before their processes have been ended.
func (sl *Selector) AwaitBuild() {
	endTurn := sl.takeBuildTurn()
	endTurn()
}

func (sl *Selector) takeBuildTurn() (end func()) {
	sl.building <- struct{}{}
	return func() { <-sl.building }
}

// checkBuilt returns an error if an opened target's stack needs another build than the one that has run for its request.
// That happens if expectedBuild could not tell the stack, as when its name exists in two accounts.
func (t *Target) checkBuilt(r Request) error {
	if r.built == nil || t.CDK != nil || *r.built == newBuild(t.project, t.Name, r.ConfigEnv, t.runs) {
		return nil
	}
	return words.BuildOfOtherStack.With(t.Name)
}
