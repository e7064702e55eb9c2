package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/cfnexport"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/inspect"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// An Import is the planned import of one stack from CloudFormation.
type Import struct {
	Path  string         `json:"-"` // the stack's name in flags and headings
	Stack record.StackID `json:"-"`
	// Plan is what a deploy would do afterwards. It is nil if the resources are recorded already.
	Plan  *plan.Plan `json:"plan,omitempty"`
	Files []string   `json:"files,omitempty"` // the saved templates, the root stack's first
	// Err says why the resources cannot be recorded. If Plan is set, the plan shows the cause.
	Err error `json:"-"`
	// Finished says that an earlier import has left nothing to do.
	Finished bool `json:"finished,omitempty"`
	// Gone is set if CloudFormation no longer has the stack, although the import is unfinished. The resources may have
	// been deleted with the stack.
	Gone bool `json:"gone,omitempty"`
	// LastStepObstacles lists the reasons why the CloudFormation stack cannot be deleted, although its resources can be recorded.
	// Stays has the same reasons for JSON output.
	LastStepObstacles words.Messages   `json:"-"`
	Stays             []inspect.Remark `json:"stays,omitempty"`
	// InvalidSources are the LastStepObstacles that come from validating the app. They also make a dry run fail.
	InvalidSources words.Messages `json:"-"`
	// ExportObstacles lists the obstacles to exporting the stack to CloudFormation later. It is non-nil only for a dry run that
	// has a Plan.
	ExportObstacles []cfnexport.Obstacle `json:"wayBack,omitzero"`
	// Guards are the CloudFormation stack's termination protection, stack policy and rollback triggers. GuardLines
	// formats them for reclaim.yaml, and GuardNotes explains how they behave differently in Reclaim.
	Guards     record.Guards `json:"guards,omitempty"`
	GuardLines []string      `json:"guardLines,omitempty"`
	GuardNotes []string      `json:"guardNotes,omitempty"`
	// LosesProtection is set if the CloudFormation stack has termination protection that is not stored as a guard, and
	// that the rest of the import will not store.
	LosesProtection bool `json:"-"`
	// Advice is set only if the command imports a single stack.
	command.Advice
	// FlagPrefix is the prefix that flags need before this stack's resource and parameter names.
	FlagPrefix string `json:"-"`

	member  *prepare.Member
	flags   ImportFlags     // the flag values that apply to this stack
	target  *prepare.Target // set by bindImport
	opened  *workspace.Stack
	service cfn.Service
	stacks  []*cfn.Stack        // parents first; none if an earlier import has deleted them
	answers []resource.Answered // what CloudFormation's template looks up; set by the review
	survey  *planner.Import     // nil if the resources are recorded already

	consent      []string // the values of --allow-unguarded that deleting CloudFormation's stack needs
	consentLoses string   // the protection that those approvals give up
	importers    []string // other CloudFormation stacks that must be imported first, in order
}

// qualify adds the stack's flag prefix to the name of a resource or parameter.
func (im *Import) qualify(name string) string { return im.FlagPrefix + name }

// openImport connects to a stack's account, and reads the stack from CloudFormation. typed is the stack's name or ID,
// and out is the folder for the saved templates.
func (ho *Handover) openImport(ctx context.Context, im *Import, typed, out string) (err error) {
	name := im.member.Name
	if !project.ValidStackName(name) {
		return words.BadCloudFormationName.With(strconv.Quote(name))
	}
	if err := ho.routeAsOnTrial(ctx, name); err != nil {
		return err
	}
	w, err := ho.OpenNamed(ctx, name, im.member.Region(), ho.Types.AnyCloudType())
	if err != nil {
		return err
	}
	im.opened = w
	im.Stack = w.ID
	unmangling := inspect.Unmangling{Service: w.Cloud.CloudFormation(), Cloud: w.Cloud, Scope: w.ID.Scope, Schemas: ho.Types.Lookup}
	im.service = cfn.Remembering{Service: unmangling, Originals: ho.originalsOf(ctx, im, out)}
	if err := cmp.Or(im.member.CheckScope(w.ID.Scope), ho.CheckUnlocked(ctx, w.ID)); err != nil {
		return err
	}
	records, err := state.Read(ctx, w.Store, w.ID, ho.Now())
	if err != nil {
		return err
	}
	if err := planner.CheckNotExporting(ho.Flags(), records); err != nil {
		return err
	}
	recorded, err := ho.alreadyImported(ctx, im, typed)
	if err != nil {
		return err
	}
	if recorded { // The stack may be changing, or gone.
		im.stacks, err = cfn.ReadRemaining(ctx, im.service, typed)
		if err == nil && len(im.stacks) == 0 {
			im.Gone, err = ho.stackInfo.HalfImported(ctx, im.Stack)
			im.Finished = err == nil && !im.Gone
		}
		return err
	}
	im.stacks, err = cfn.Read(ctx, im.service, typed)
	im.survey = &planner.Import{Stacks: im.stacks, FlagPrefix: im.FlagPrefix}
	return err
}

// routeAsOnTrial selects the AWS profile of the stack's CDK app, if the stack is on trial. The user can then finish the
// import by stack name alone, and still reach the same account.
func (ho *Handover) routeAsOnTrial(ctx context.Context, name string) error {
	ids, err := ho.StacksNamed(ctx, name)
	if err != nil || len(ids) != 1 || ho.Profile != "" {
		return err
	}
	if onTrial, err := ho.stackInfo.HalfImported(ctx, ids[0]); !onTrial || err != nil {
		return err
	}
	listed, err := ho.Listed(name)
	if err != nil {
		return err
	}
	profile, err := ho.ProfileOfRecorded(ctx, ids[0], listed)
	if profile != "" && !ho.HasRoute(name) {
		ho.SetRoute(name, workspace.RouteChoice{Route: workspace.Route{Profile: profile, Region: ids[0].Scope.Region}})
	}
	return err
}

// alreadyImported reports whether an earlier import recorded the resources, and they need not be recorded again. They
// must be recorded again if the CloudFormation stacks have changed, or if takesCorrection says so.
func (ho *Handover) alreadyImported(ctx context.Context, im *Import, name string) (bool, error) {
	runs, err := ho.Runs(ctx, im.Stack)
	imported := record.Imported(runs)
	if err != nil || len(imported) == 0 {
		return false, err
	}
	top, err := im.service.Describe(ctx, name)
	if err != nil || top == nil { // the earlier import has deleted it
		return top == nil, err
	}
	sameStack := top.ID == imported[0].ID
	if !sameStack || !top.Stable() { // Assume that the unfinished import is what is changing the stack.
		return sameStack, nil
	}
	stacks, err := cfn.Read(ctx, im.service, top.ID)
	sameResources := slices.EqualFunc(stacks, imported, func(s *cfn.Stack, was record.ImportedStack) bool { return s.Digest() == was.Digest })
	return sameResources && !takesCorrection(ctx, im, runs, stacks), err
}

// surveyImport finds the stack's resources in AWS, and sets im.Plan to what a deploy would do once they are recorded.
func (ho *Handover) surveyImport(ctx context.Context, im *Import) error {
	attributes, err := workspace.Assignments("--attribute", im.flags.Attributes)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(im.flags.Attributes, command.IsSecret); i >= 0 {
		return words.ImportAttributePlaceholder.With(command.NameOf(im.flags.Attributes[i]), command.Placeholder)
	}
	if err := ho.bindImport(ctx, im); err != nil {
		return err
	}
	im.survey.Attributes, err = stackinfo.AttributesByID(im.survey.Graph, attributes)
	if err != nil {
		return err
	}
	if err := im.survey.Make(ctx, ho.PlanEnv(im.opened), im.Stack); err != nil {
		return im.askForAttributes(err)
	}
	p := im.survey.Plan
	if err := ho.noteOrphansBeside(ctx, p); err != nil {
		return err
	}
	table := p.Names()
	for _, name := range im.flags.AllowDrift {
		id, err := table.Resolve(name, nil)
		if err != nil {
			return fmt.Errorf("--allow-drift %w", err)
		}
		if p.Item(id, 0) == nil {
			return p.NoSuchItem("--allow-drift", name)
		}
		im.survey.AllowDrift = append(im.survey.AllowDrift, id)
	}
	im.Plan = p
	return im.survey.Check(p)
}

// findExportObstacles finds the obstacles to a later export to CloudFormation, using the records that the import would write.
func (ho *Handover) findExportObstacles(ctx context.Context, im *Import) {
	g := im.survey.Graph
	route := cfnexport.Survey(g, im.survey.Records, cfnexport.ReadTypes(ctx, im.service, g), cfnexport.Consent{})
	route.CheckParameters(im.target.Params.Values)
	if err := ho.checkSSMParameters(ctx, im.opened, im.target, route); err != nil {
		route.Block("", words.CFNExportUnchecked.With(err)) // It would stop an export, but must not stop the import.
	}
	route.Identify(ctx, ho.PlanEnv(im.opened), im.survey.Records)
	im.ExportObstacles = route.Obstacles
}

// bindImport binds the saved template with the stack's own parameters and IDs.
func (ho *Handover) bindImport(ctx context.Context, im *Import) (err error) {
	stacks := im.stacks
	w := im.opened
	t := &prepare.Target{File: im.Files[0], Name: im.Stack.Name, Basis: &record.Basis{StackID: stacks[0].ID}, KeptTags: stacks[0].Tags}
	im.target = t
	defer func() { err = t.Relabel(err) }()
	for _, s := range stacks[1:] {
		t.Basis.Answers = append(t.Basis.Answers, resource.Answered{Lookup: resource.Lookup{Kind: resource.LookupNestedID, Name: s.Path},
			Answer: resource.Answer{Value: value.Of(s.ID)}})
	}
	t.Template, err = template.ParseFile(fileutil.Absolute(t.File))
	if t.Template == nil { // binding reports the problems of a template that could be parsed
		return err
	}
	t.Params.Values, err = params.ParseDeclared(im.flags.Parameters, t.Template.ParameterNames())
	if err != nil {
		return err
	}
	if err := t.Params.Import(t.Template.Parameters(), stacks[0].Parameters, ho.Getenv, im.FlagPrefix); err != nil {
		return err
	}
	if _, err := ho.selector.Binder.CheckTemplate(ctx, t); err != nil {
		return err
	}
	// Record no repository for the stack, because the saved template is only a stand-in for the user's source.
	source := pass.Source{BesideStore: prepare.SourceOf(ctx, ho.Workspace, w, fileutil.Absolute(t.File)).BesideStore}
	im.survey.Files = im.Files
	im.survey.Options = planner.Options{Source: source, Set: slices.Collect(maps.Keys(t.Params.Values)), Tags: t.StoredTags()}
	runs, err := ho.Runs(ctx, w.ID)
	if err != nil {
		return err
	}
	im.survey.Graph, err = ho.selector.Binder.BindOnline(ctx, w, t, ho.selector.Binder.Binding(t, w.ID.Scope), runs)
	return err
}

// askForAttributes tells the user how to specify the attributes of custom resources, which CloudFormation does not
// reveal.
func (im *Import) askForAttributes(err error) error {
	problems, _ := errors.AsType[template.Problems](err)
	for i := range problems {
		if problems[i].Kind == template.MissingCustomAttribute {
			problems[i].Hint = words.ImportAttribute.With(im.qualify("ID")).String()
		}
	}
	return err
}
