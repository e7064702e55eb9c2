package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// ImportRequest names the CloudFormation stacks to import.
type ImportRequest struct {
	// Targets are names or IDs of stacks. Alternatively, the first target is a CDK app or a reclaim.yaml, and the
	// others select stacks from that app.
	Targets []string
	Context []string // of a CDK app
	Folder  string   // for the template files
	ImportFlags
	DryRun    bool
	KeepStack bool
	// IgnoreCloudFormation allows importing stacks that a CDK pipeline deploys.
	IgnoreCloudFormation bool
}

// ImportFlags are the flags that name a stack's parameters or resources. With several stacks, a value may have a STACK:
// prefix.
type ImportFlags struct {
	Parameters []string // the NoEcho ones: NAME=VALUE or file://FILE
	Attributes []string // of custom resources: ID.NAME=VALUE
	AllowDrift []string
	// AllowUnguarded has the names and patterns of resources whose cfn-init may stop working. The stack's own name
	// approves the loss of a stack policy that cannot be read.
	AllowUnguarded []string
}

// An ImportSet is the stacks that one command imports. A single stack is a set of one.
type ImportSet struct {
	Stacks    []*Import // each stack comes after the stacks whose outputs it uses
	Selection *prepare.Selection

	request  ImportRequest
	namesApp bool
	isWhole  bool // CloudFormation has or had every selected stack
}

// PlanImport reads the CloudFormation stacks and their resources, and saves their templates as files. It changes
// nothing in AWS. An error in one stack is stored in that stack's Import.Err, and the other stacks are still reviewed.
func (ho *Handover) PlanImport(ctx context.Context, r ImportRequest) (*ImportSet, error) {
	set, err := ho.selectImports(ctx, r)
	if err != nil {
		return nil, err
	}
	if r.DryRun {
		err = ho.OpenStoreOrScratch()
	} else {
		_, err = ho.CreateStore(false)
	}
	if err != nil {
		return nil, err
	}
	selected := set.Selection.Members // Ordering the set drops the stacks that CloudFormation does not have.
	if err := ho.openImports(set.Selection.Sharing(ctx), set); err != nil {
		return nil, err
	}
	set.order()
	for _, im := range set.readable() {
		im.Err = ho.checkPipelineOfImport(ctx, set, im)
	}
	for _, im := range set.readable() {
		if im.survey != nil {
			im.Files, im.Err = ho.saveTemplates(ctx, set, im)
		}
	}
	if err := ho.distributeImportFlags(ctx, set); err != nil {
		return nil, err
	}
	for _, im := range set.readable() {
		im.Err = ho.reviewImport(ctx, set, im)
	}
	ho.checkSources(set.Selection.Sharing(ctx), set, selected)
	set.order() // Sort again, because the reviews have found the uses of Fn::GetStackOutput.
	for _, im := range set.Stacks {
		if im.Err != nil && len(set.Stacks) > 1 {
			im.Err = fmt.Errorf("%s: %w", im.Path, im.Err)
		}
	}
	return set, ctx.Err()
}

// selectImports resolves the request's targets to stacks. A target that could be a stack name is treated as one, even if
// a folder has that name, and then no app is run.
func (ho *Handover) selectImports(ctx context.Context, r ImportRequest) (_ *ImportSet, err error) {
	inv := command.Invocation{Verb: command.Plan, Targets: r.Targets, Inputs: command.Inputs{Context: r.Context}}
	namesStack := !strings.ContainsAny(r.Targets[0], "./*") || strings.HasPrefix(r.Targets[0], "arn:")
	set := &ImportSet{request: r, namesApp: !namesStack && ho.selector.NamesApp(inv), isWhole: true}
	if set.namesApp {
		set.Selection, err = ho.selector.Select(ctx, inv, prepare.Use{Alone: true, NamesOnly: true})
		return set, err
	}
	if len(r.Context) > 0 {
		return nil, words.FlagsOfCDK.With()
	}
	set.Selection = &prepare.Selection{OfApp: len(r.Targets) > 1, Asked: inv, Clouds: workspace.NewSharedClouds()}
	for _, typed := range r.Targets {
		name := cfn.NameOf(typed)
		set.Selection.Members = append(set.Selection.Members, &prepare.Member{Path: name, Name: name, Request: prepare.Request{Target: typed}})
	}
	return set, nil
}

// openImports reads each selected stack from CloudFormation. It skips an app's stacks that CloudFormation does not have,
// and fails if none remains.
func (ho *Handover) openImports(ctx context.Context, set *ImportSet) error {
	var absent []*Import
	for _, m := range set.Selection.Members {
		if slices.ContainsFunc(set.Stacks, func(im *Import) bool { return im.Path == m.Path }) {
			continue
		}
		im := &Import{Path: m.Path, member: m, FlagPrefix: set.Selection.FlagPrefix(m)}
		im.Err = ho.openImport(ctx, im, cmp.Or(m.Request.Target, m.Name), set.request.Folder)
		isAbsent := cfn.IsNoStack(im.Err)
		if isAbsent && set.namesApp {
			absent = append(absent, im)
			continue
		}
		if isAbsent && assembly.IsApp(m.Name) {
			im.Err = words.ImportMeansFolder.With(im.Err, m.Name)
		}
		set.Stacks = append(set.Stacks, im)
	}
	if len(set.Stacks) == 0 {
		return words.ImportNoStack.With(workspace.ShortList(prepare.Paths(set.Selection.Members)))
	}
	for _, im := range absent {
		ho.Tell(words.ImportPassedOver.With(im.Stack.Name, im.Stack.Scope))
	}
	set.isWhole = len(absent) == 0
	return nil
}

// order sorts the stacks so that each follows the stacks whose outputs it uses. The dependencies come from
// CloudFormation, because the app may have changed since its last deploy.
func (set *ImportSet) order() {
	set.Stacks = lists.Postorder(set.Stacks, func(im *Import) []*Import {
		return lists.Filter(set.Stacks, func(other *Import) bool {
			return other.isImportedBy(im) || readsOutputOf(im.answers, im.Stack, other.Stack)
		})
	})
	set.Selection.Members = lists.Map(set.Stacks, func(im *Import) *prepare.Member { return im.member })
}

// isImportedBy reports whether other imports an exported output of this stack in CloudFormation. Nested stacks are
// included on both sides.
func (im *Import) isImportedBy(other *Import) bool {
	for _, s := range im.stacks {
		for _, names := range s.Importers {
			if slices.ContainsFunc(names, func(name string) bool { return other.has(name, im.Stack.Scope) }) {
				return true
			}
		}
	}
	return false
}

// has reports whether the named CloudFormation stack is the imported stack or one of its nested stacks.
func (im *Import) has(name string, scope resource.Scope) bool {
	isTop := im.Stack.Name == name // This also matches a stack that was refused before it was read.
	isNested := slices.ContainsFunc(im.stacks, func(s *cfn.Stack) bool { return s.Name == name })
	return im.Stack.Scope == scope && (isTop || isNested)
}

// readable returns the stacks that have met no error so far.
func (set *ImportSet) readable() []*Import {
	return lists.Filter(set.Stacks, func(im *Import) bool { return im.Err == nil })
}

// saveTemplates writes a stack's templates to files and returns the paths. Stacks that share a name, in different
// accounts or Regions, each get their own folder.
func (ho *Handover) saveTemplates(ctx context.Context, set *ImportSet, im *Import) ([]string, error) {
	folder := set.request.Folder
	if slices.ContainsFunc(set.Stacks, func(other *Import) bool { return other != im && other.Stack.Name == im.Stack.Name }) {
		folder = im.folderOfScope(folder)
	}
	files, written, err := cfn.SaveTemplates(folder, im.stacks)
	inTheWay, isTaken := errors.AsType[cfn.FileTakenError](err)
	// Use another folder instead of overwriting the file, which the user may have written or edited.
	goesAside := isTaken && set.request.Folder == ""
	for n := firstAside; goesAside && isTaken; n++ {
		files, written, err = cfn.SaveTemplates(im.folderAside(folder, n), im.stacks)
		_, isTaken = errors.AsType[cfn.FileTakenError](err)
	}
	if goesAside && err == nil {
		ho.Tell(words.ImportSavedAside.With(inTheWay.File, filepath.Dir(files[0])))
	}
	for _, file := range written {
		if ho.HideFromGit(ctx, file) {
			ho.Tell(words.ImportSavedOutsideGit.With(file, command.Shell("git", "add", "--force", file)))
		}
	}
	return files, err
}

// distributeImportFlags assigns each flag value to the stack that it applies to, based on CloudFormation's templates
// rather than the app's.
func (ho *Handover) distributeImportFlags(ctx context.Context, set *ImportSet) error {
	s := set.Selection
	unsaved := map[*prepare.Member]bool{}
	for _, im := range set.Stacks {
		var saved *template.Template
		if len(im.Files) > 0 {
			saved = optional.Value(template.ParseFile(fileutil.Absolute(im.Files[0])))
		}
		im.member.Template = func() *template.Template { return saved }
		unsaved[im.member] = saved == nil
	}
	// A stack that is already recorded accepts and ignores any parameter, so that the same command works again.
	ignores := func(m *prepare.Member, _ string) bool { return unsaved[m] }
	var storeErr error
	hasCustom := func(m *prepare.Member, v string) bool {
		id, _, _ := strings.Cut(v, ".")
		has, err := ho.selector.HasResource(ctx, m, id)
		storeErr = cmp.Or(storeErr, err)
		return has
	}
	flags := set.request.ImportFlags
	isStack := func(v string) bool {
		return slices.ContainsFunc(s.Members, func(m *prepare.Member) bool { return m.Name == v })
	}
	parameters, parameterErr := s.ShareParameters(flags.Parameters, ignores)
	attributes, attributeErr := s.ByStack("--attribute", flags.Attributes, false, hasCustom)
	drift, driftErr := ho.selector.ByResource(ctx, s, "--allow-drift", flags.AllowDrift)
	unguarded, unguardedErr := ho.selector.ByResource(ctx, s, plan.ApprovalUnguarded.Flag(), slices.DeleteFunc(slices.Clone(flags.AllowUnguarded), isStack))
	for _, im := range set.Stacks {
		m := im.member
		im.flags = ImportFlags{Parameters: parameters[m], Attributes: attributes[m], AllowDrift: drift[m], AllowUnguarded: unguarded[m]}
		if slices.Contains(flags.AllowUnguarded, m.Name) {
			im.flags.AllowUnguarded = append(im.flags.AllowUnguarded, m.Name)
		}
	}
	if len(set.readable()) < len(set.Stacks) { // A value may be meant for a stack that has its own error to report.
		return nil
	}
	return cmp.Or(storeErr, parameterErr, attributeErr, driftErr, unguardedErr)
}

// reviewImport checks whether a stack's resources can be recorded, and whether its CloudFormation stack can be deleted.
// The second check runs even if the first fails, so that one review lists every obstacle.
func (ho *Handover) reviewImport(ctx context.Context, set *ImportSet, im *Import) error {
	if len(im.stacks) == 0 {
		return nil
	}
	if err := ho.importGuards(ctx, im); err != nil {
		return err
	}
	var surveyErr error
	if im.survey != nil {
		surveyErr = ho.surveyImport(ctx, im)
	} else {
		ho.warnOfQuestionMarks(ctx, set, im)
	}
	if surveyErr != nil {
		ho.warnOfMangledLogic(im, surveyErr)
	}
	var err error
	im.answers, err = ho.answersInCloudFormation(ctx, im.Stack)
	if err != nil {
		return cmp.Or(surveyErr, err)
	}
	if im.Plan != nil {
		im.answers = im.Plan.Basis.Answers
	}
	if set.request.DryRun && im.Plan != nil {
		ho.findExportObstacles(ctx, im)
	}
	if set.request.DryRun && im.survey == nil { // An export would take what the trial has deployed, not CloudFormation's template.
		ho.Tell(words.TrialCheckExport.With(ho.Line("export", ho.ShortName(ctx, im.Stack), "--to-cloudformation", "--dry-run")))
	}
	return cmp.Or(surveyErr, ho.checkLastStep(ctx, set, im))
}

// Scopes returns the accounts and regions of the stacks that could be reached, each once.
func (set *ImportSet) Scopes() (scopes []resource.Scope) {
	for _, im := range set.Stacks {
		if im.Stack != (record.StackID{}) && !slices.Contains(scopes, im.Stack.Scope) {
			scopes = append(scopes, im.Stack.Scope)
		}
	}
	return scopes
}

// Open returns the stacks whose import is not finished.
func (set *ImportSet) Open() []*Import {
	return lists.Filter(set.Stacks, func(im *Import) bool { return !im.Finished })
}

// StaysOnTrial reports whether the stacks remain on trial after the import. Once a CloudFormation stack is gone, the
// import can only be finished.
func (set *ImportSet) StaysOnTrial() bool {
	return set.request.KeepStack && !slices.ContainsFunc(set.Stacks, func(im *Import) bool { return im.Gone })
}

// IsRefused reports whether the import must not start. Besides errors, an invalid app or an outside stack that uses an
// exported output refuses an import that would delete the CloudFormation stacks. Other obstacles to that delete still
// allow recording, which stores the guards before the user disables them.
func (set *ImportSet) IsRefused() bool {
	goesAllTheWay := !set.request.KeepStack && !set.request.DryRun
	return slices.ContainsFunc(set.Stacks, func(im *Import) bool {
		cannotFinish := len(im.importers) > 0 || len(im.InvalidSources) > 0
		return im.Err != nil || (goesAllTheWay && cannotFinish)
	})
}

// LetsGo reports whether the import will delete the CloudFormation stacks. If one must stay, all stay, because a partly
// imported app is harder to return to CloudFormation.
func (set *ImportSet) LetsGo() bool {
	mustStay := func(im *Import) bool { return im.Err != nil || len(im.LastStepObstacles) > 0 }
	return !set.request.KeepStack && len(set.Open()) > 0 && !slices.ContainsFunc(set.Stacks, mustStay)
}

// HasWork reports whether a run would record or delete anything.
func (set *ImportSet) HasWork() bool { return set.LetsGo() || (set.records() && !set.IsRefused()) }

func (set *ImportSet) records() bool {
	return slices.ContainsFunc(set.Stacks, func(im *Import) bool { return im.survey != nil })
}
