package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/inspect"
	"reclaim/engine/leave"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// An Import is the take-over of one stack, ready for review.
type Import struct {
	Path  string         `json:"-"` // names it in flags and headings
	Stack record.StackID `json:"-"`
	// Plan is what a deploy would do afterwards. It is nil if the resources are recorded already.
	Plan  *plan.Plan `json:"plan,omitempty"`
	Files []string   `json:"files,omitempty"` // the templates, the top one first
	// Err says why the resources cannot be recorded. If there is a Plan, that is the cause.
	Err error `json:"-"`
	// Finished says that an earlier import has left nothing to do.
	Finished bool `json:"finished,omitempty"`
	// Gone says that CloudFormation no longer has the stack, although the import is unfinished. Its resources may have gone with it.
	Gone bool `json:"gone,omitempty"`
	// Stranded says why CloudFormation's stack must stay although the resources can be recorded. Stays is the same for JSON.
	Stranded words.Facts      `json:"-"`
	Stays    []inspect.Remark `json:"stays,omitempty"`
	// WayBack has what would keep the stack from being exported later. Only a dry run with a Plan sets it, and then it is not nil.
	WayBack []leave.Obstacle `json:"wayBack,omitzero"`
	// Guards are those of CloudFormation's stack. GuardLines has them for reclaim.yaml, and GuardNotes says how they differ there.
	Guards     record.Guards `json:"guards,omitempty"`
	GuardLines []string      `json:"guardLines,omitempty"`
	GuardNotes []string      `json:"guardNotes,omitempty"`
	// LosesProtection says that CloudFormation's stack has termination protection, and no run of the import will store that.
	LosesProtection bool `json:"-"`
	// Advice is set only if the stack is not one of several.
	command.Advice
	// FlagPrefix stands before its resources and parameters in flags.
	FlagPrefix string `json:"-"`

	member    *Member
	flags     ImportFlags // its share
	target    *target     // set by bindImport
	workspace *workspace
	service   cfn.Service
	stacks    []*cfn.Stack        // parents first; none if an earlier import has deleted them
	answers   []resource.Answered // what CloudFormation's template looks up; set by the review
	survey    *planner.Import     // nil if the resources are recorded already

	consent      []string // the values of --allow-unguarded that deleting CloudFormation's stack needs
	consentLoses string   // what that consent gives up
	importers    []string // CloudFormation's stacks outside this import that must go first, in that order
}

// qualify names a resource or a parameter as the flags of the import's command do.
func (im *Import) qualify(name string) string { return im.FlagPrefix + name }

// openImport connects to a stack's account, and reads the stack. typed is its name or ID, and out the folder for its templates.
func (a *App) openImport(ctx context.Context, im *Import, typed, out string) (err error) {
	name := im.member.Name
	if !project.ValidStackName(name) {
		return words.BadCloudFormationName.With(strconv.Quote(name))
	}
	a.routeAsOnTrial(ctx, name)
	w, err := a.openNamed(ctx, name, im.member.region(), a.Types.anyCloudType())
	if err != nil {
		return err
	}
	im.workspace = w
	im.Stack = w.stack
	unmangling := inspect.Unmangling{Service: w.cloud.CloudFormation(), Cloud: w.cloud, Scope: w.stack.Scope, Schemas: a.Types.Lookup}
	im.service = cfn.Remembering{Service: unmangling, Originals: a.originalsOf(ctx, im, out)}
	if err := cmp.Or(im.member.checkScope(w.stack.Scope), a.CheckUnlocked(ctx, w.stack)); err != nil {
		return err
	}
	records, err := state.Read(ctx, w.store, w.stack, a.Now())
	if err != nil {
		return err
	}
	if err := planner.CheckNotLeaving(a.flags(), records); err != nil {
		return err
	}
	recorded, err := a.alreadyImported(ctx, im, typed)
	if err != nil {
		return err
	}
	if recorded { // The stack may be changing, or gone.
		im.stacks, err = cfn.ReadRemaining(ctx, im.service, typed)
		if err == nil && len(im.stacks) == 0 {
			im.Gone = a.halfImported(ctx, im.Stack)
			im.Finished = !im.Gone
		}
		return err
	}
	im.stacks, err = cfn.Read(ctx, im.service, typed)
	im.survey = &planner.Import{Stacks: im.stacks, FlagPrefix: im.FlagPrefix}
	return err
}

// routeAsOnTrial lets a stack's name alone lead where the profile of its app has led the import that is to be finished.
func (a *App) routeAsOnTrial(ctx context.Context, name string) {
	ids := a.named(ctx, name)
	if len(ids) != 1 || a.Profile != "" || !a.halfImported(ctx, ids[0]) {
		return
	}
	listed, _ := a.listed(name) // Opening the stack reports its problems.
	profile := a.profileOfRecorded(ctx, ids[0], listed)
	if profile != "" && !a.hasRoute(name) {
		a.setRoute(name, choice{route: route{profile: profile, region: ids[0].Scope.Region}})
	}
}

// alreadyImported reports whether an earlier import recorded all that CloudFormation's stacks have now.
func (a *App) alreadyImported(ctx context.Context, im *Import, name string) (bool, error) {
	runs, err := a.runs(ctx, im.Stack)
	imported := record.Imported(runs)
	if err != nil || len(imported) == 0 {
		return false, err
	}
	top, err := im.service.Describe(ctx, name)
	if err != nil || top == nil { // the earlier import has deleted it
		return top == nil, err
	}
	sameStack := top.ID == imported[0].ID
	if !sameStack || !top.Stable() { // one that is changing is taken for that import's work, which is to be finished
		return sameStack, nil
	}
	stacks, err := cfn.Read(ctx, im.service, top.ID)
	sameResources := slices.EqualFunc(stacks, imported, func(s *cfn.Stack, was record.ImportedStack) bool { return s.Digest() == was.Digest })
	return sameResources && !takesCorrection(ctx, im, runs, stacks), err
}

// surveyImport finds the resources, and plans as if they were recorded.
func (a *App) surveyImport(ctx context.Context, im *Import) error {
	attributes, err := Assignments("--attribute", im.flags.Attributes)
	if err != nil {
		return err
	}
	if err := a.bindImport(ctx, im); err != nil {
		return err
	}
	im.survey.Attributes, err = attributesByID(im.survey.Graph, attributes)
	if err != nil {
		return err
	}
	if err := im.survey.Make(ctx, a.planEnv(im.workspace), im.Stack); err != nil {
		return im.askForAttributes(err)
	}
	p := im.survey.Plan
	a.noteOrphansBeside(ctx, p)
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

// surveyWayBack asks what an export would ask, of the records that the import would write.
func (a *App) surveyWayBack(ctx context.Context, im *Import) {
	g := im.survey.Graph
	route := leave.Survey(g, im.survey.Records, leave.ReadTypes(ctx, im.service, g), leave.Consent{})
	route.CheckParameters(im.target.params.Values)
	if err := a.checkSSMParameters(ctx, im.workspace, im.target, route); err != nil {
		route.Block("", words.LeaveUnchecked.With(err)) // It would stop an export, but must not stop the import.
	}
	route.Identify(ctx, a.planEnv(im.workspace), im.survey.Records)
	im.WayBack = route.Obstacles
}

// bindImport binds the saved template with the stack's own parameters and IDs.
func (a *App) bindImport(ctx context.Context, im *Import) (err error) {
	stacks := im.stacks
	w := im.workspace
	t := &target{file: im.Files[0], name: im.Stack.Name, basis: &record.Basis{StackID: stacks[0].ID}, keptTags: stacks[0].Tags}
	im.target = t
	defer func() { err = t.relabel(err) }()
	for _, s := range stacks[1:] {
		t.basis.Answers = append(t.basis.Answers, resource.Answered{Lookup: resource.Lookup{Kind: resource.LookupNestedID, Name: s.Path},
			Answer: resource.Answer{Value: value.Of(s.ID)}})
	}
	t.template, err = template.ParseFile(fileutil.Absolute(t.file))
	if t.template == nil { // binding reports the problems of a template that could be parsed
		return err
	}
	t.params.Values, err = params.Parse(im.flags.Parameters)
	if err != nil {
		return err
	}
	if err := t.params.Import(t.template.Parameters(), stacks[0].Parameters, a.Getenv, im.FlagPrefix); err != nil {
		return err
	}
	if _, err := a.checkTemplate(ctx, t); err != nil {
		return err
	}
	// The saved template is only a stand-in for the user's own, so the stack does not belong to its repository.
	source := planner.Source{BesideStore: a.sourceOf(ctx, w, fileutil.Absolute(t.file)).BesideStore}
	im.survey.Files = im.Files
	im.survey.Options = planner.Options{Source: source, Set: slices.Collect(maps.Keys(t.params.Values)), Tags: t.storedTags()}
	im.survey.Graph, err = planner.Bind(ctx, a.planEnv(w), t.template, a.binding(t, w.stack.Scope), w.stack, t.basis)
	return err
}

// askForAttributes tells the user how to give the attributes of custom resources, which CloudFormation does not reveal.
func (im *Import) askForAttributes(err error) error {
	problems, _ := errors.AsType[template.Problems](err)
	for i := range problems {
		if problems[i].Kind == template.MissingCustomAttribute {
			problems[i].Hint = words.ImportAttribute.With(im.qualify("ID")).String()
		}
	}
	return err
}
