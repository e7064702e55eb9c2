package ci

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/input/project"
	"reclaim/engine/pipeline"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// InitRequest holds the arguments of "reclaim init", except for the flags that the workspace has. An argument that is
// empty keeps its value from an existing setup template.
type InitRequest struct {
	System      pipeline.System
	Environment string
	After       string
	Repository  string
	Stacks      []string
}

// An initializer holds the state of one "reclaim init".
type initializer struct {
	ci      *CI
	request InitRequest
	origin  project.Origin
	dir     string   // the app's folder, where init runs
	root    *os.Root // the repository; no symbolic link can lead a write out of it
	project project.File

	former     pipeline.Setup   // this environment's existing setup template
	others     []pipeline.Setup // the setup templates of the other environments
	spec       pipeline.Spec
	setup      pipeline.Setup // the new setup template
	app        pipeline.App
	targets    []*prepare.Target // the selected stacks, with their templates loaded
	localStore string            // the folder of a local store that must move to the team store, or ""
	result     pipeline.Result
}

// InitPipeline writes the workflows and the setup template of one environment, and extends reclaim.yaml. It checks all
// input before it writes the first file. It must be the workspace's first use of a store.
func (ci *CI) InitPipeline(ctx context.Context, r InitRequest) (*pipeline.Result, error) {
	in, err := ci.newInitializer(ctx, r)
	if err != nil {
		return nil, err
	}
	defer in.root.Close()
	for _, step := range []func() error{
		in.readSetups,
		in.applyArguments,
		in.refuseOtherPipeline,
		in.findSource,
		in.chooseFolder,
		func() error { return in.chooseRepository(ctx) },
		in.chooseStore,
		in.checkSpec,
		in.checkAccounts,
		in.checkOrder,
		func() error { return in.openStore(ctx) },
		func() error { return in.readApp(ctx) },
		in.checkStacksDiffer,
		in.findBuild,
		in.warnOfVariables,
		in.generateSetup,
		in.generateWorkflows,
		in.chooseSettings,
		in.write,
	} {
		err = step()
		if err != nil {
			return nil, err
		}
	}
	return &in.result, nil
}

func (ci *CI) newInitializer(ctx context.Context, r InitRequest) (*initializer, error) {
	if err := pipeline.CheckEnvironment(r.Environment); err != nil {
		return nil, err
	}
	dir, err := ci.Getwd()
	if err != nil {
		return nil, err
	}
	in := &initializer{ci: ci, request: r, dir: dir, origin: project.OriginOf(ctx, dir)}
	in.project, err = ci.Project()
	hasSettingsElsewhere := in.project.Path != "" && filepath.Dir(in.project.Path) != dir
	switch {
	case err != nil:
		return nil, err
	case in.origin.Root == "":
		return nil, words.InitNoRepository.With()
	case hasSettingsElsewhere && !fileutil.IsInside(in.origin.Root, in.project.Path):
		return nil, words.InitSettingsOutside.With(in.project.Path)
	case hasSettingsElsewhere && len(in.project.Stacks) > 0:
		return nil, words.InitBelowStacks.With(in.project.Path)
	}
	in.root, err = os.OpenRoot(in.origin.Root)
	return in, err
}

func (in *initializer) warn(warnings ...words.Message) {
	in.result.Warnings = append(in.result.Warnings, warnings...)
}

func (in *initializer) generateSetup() error {
	ci := in.ci
	needed, err := ci.rolePolicies(in.spec.Usage, in.spec.Store)
	if err != nil {
		return err
	}
	storeTemplate, err := ci.storeAdmin().Template(in.spec.Store)
	if err != nil {
		return err
	}
	setup, err := pipeline.NewSetup(in.spec, needed, storeTemplate, in.former)
	if err != nil {
		return err
	}
	in.setup = setup
	in.warn(setup.Warnings(in.former)...)
	if excess := in.former.PlannerExcess(ci.Types.PlannerMay); len(excess) > 0 {
		in.warn(words.InitPlannerExcess.With(strings.Join(excess, ", ")))
	}
	in.result.SetupStack = setup.Name
	in.result.Store = setup.Store
	in.result.Folder = setup.Folder
	in.result.RepositorySteps = slices.Concat(setup.RenameSteps(in.former), setup.RepositorySteps(), setup.BuildSteps(in.app))
	in.result.AccountSteps = setup.AccountSteps(in.app, in.localStore)
	if in.localStore == "" {
		in.result.UpdateSteps = setup.UpdateSteps(in.former)
	}
	if in.former.Exists() {
		in.result.Added = setup.Granted().Beyond(in.former.Granted())
		in.result.Removed = in.former.Granted().Beyond(setup.Granted())
	}
	_, _, err = in.addFile(pipeline.File{Path: setup.SetupPath(), Content: setup.Text}, in.former.Text)
	return err
}

// generateWorkflows replaces a workflow only if it is exactly what the former arguments give, so no edit is lost.
func (in *initializer) generateWorkflows() error {
	workflows, err := in.setup.Workflows(in.app)
	if err != nil {
		return err
	}
	unedited, err := in.formerWorkflows()
	if err != nil {
		return err
	}
	for _, workflow := range workflows {
		status, existing, err := in.addFile(workflow, unedited[workflow.Path]...)
		mustStartWaiting := workflow.RunsApp && in.spec.After != in.former.After
		switch {
		case err != nil:
			return err
		case status == pipeline.Kept && mustStartWaiting && !in.spec.WaitsIn(string(existing)):
			return words.InitKeptWait.With(workflow.Path, in.spec.After)
		case status == pipeline.Kept:
			in.warn(in.setup.KeptWorkflowWarnings(in.former, in.app, workflow, string(existing))...)
		case workflow.RunsApp && in.app.Build == pipeline.CustomBuild:
			in.warn(words.InitEditBuild.With(workflow.Path))
		}
	}
	if in.spec.System == pipeline.GitLab {
		return in.includeInGitLab(workflows[0])
	}
	return nil
}

// formerWorkflows returns the texts that the former arguments give, by their paths. The user may have added or removed
// verify since, so each path has a text for both cases.
func (in *initializer) formerWorkflows() (map[string][]string, error) {
	texts := map[string][]string{}
	if !in.former.Exists() {
		return texts, nil
	}
	for _, hasTest := range []bool{false, true} {
		app := in.app
		app.HasTest = hasTest
		files, err := in.former.Workflows(app)
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			texts[file.Path] = append(texts[file.Path], file.Content)
		}
	}
	return texts, nil
}

// chooseSettings finds the keys that reclaim.yaml lacks.
func (in *initializer) chooseSettings() error {
	add := func(line string, effect words.Code) {
		if !in.project.HasKeyOf(line) {
			in.result.Settings = append(in.result.Settings, pipeline.NewStep(effect.With(), line))
		}
	}
	isListed := pipeline.SameStore(in.spec.Store, in.project.Store)
	servesTeam := in.spec.Environment == pipeline.Production || len(in.neighbours()) > 0 || isListed
	isTeamsOnlyStore := servesTeam && !slices.ContainsFunc(in.others, func(other pipeline.Setup) bool {
		return other.Environment != pipeline.Preview && other.Account != in.spec.Account
	})
	switch {
	case in.spec.Environment == pipeline.Preview:
	case in.project.Store != "" && (!isTeamsOnlyStore || !isListed):
		in.warn(words.InitRemoveStore.With())
	case isTeamsOnlyStore:
		add(in.spec.StoreSetting(), words.InitSetsStore)
	}
	if in.spec.Usage.Macros {
		add(project.TransformLine, words.InitSetsTransform)
	}
	return in.project.CheckAppend(in.settingLines()...)
}

func (in *initializer) settingLines() (lines []string) {
	for _, setting := range in.result.Settings {
		lines = append(lines, setting.Lines...)
	}
	return lines
}

// hasSeveralStages reports whether any environment, such as staging, is neither production nor preview.
func (in *initializer) hasSeveralStages() bool {
	isStage := func(name string) bool { return name != pipeline.Production && name != pipeline.Preview }
	return isStage(in.spec.Environment) ||
		slices.ContainsFunc(in.others, func(other pipeline.Setup) bool { return isStage(other.Environment) })
}
