package app

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"reclaim/engine/deploy"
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
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// ImportRequest names a CloudFormation stack to take over.
type ImportRequest struct {
	Stack      string            // its name or ID
	Folder     string            // for its template files
	Parameters []string          // the NoEcho ones: NAME=VALUE or file://FILE
	Attributes map[string]string // of custom resources, by ID.NAME
	AllowDrift []string
	// AllowUnguarded has the names and patterns of resources whose cfn-init may stop working. The stack's own name
	// consents to the loss of a stack policy that cannot be read.
	AllowUnguarded []string
}

// An Import is a take-over that is ready for review.
type Import struct {
	Stack record.StackID `json:"-"`
	// Plan is what a deploy would do afterwards. It is nil if the resources are recorded already and only letting go is left.
	Plan    *plan.Plan `json:"plan,omitempty"`
	Files   []string   `json:"files,omitempty"` // the templates, the top one first
	Refusal error      `json:"-"`               // why Plan forbids the import
	// Stranded says why CloudFormation's stack must stay although the resources can be recorded. It is nil if the stack may go.
	Stranded error `json:"-"`
	// Guards are those of CloudFormation's stack. GuardLines has them for reclaim.yaml, and GuardNotes says how they differ there.
	Guards     record.Guards `json:"guards,omitempty"`
	GuardLines []string      `json:"guardLines,omitempty"`
	GuardNotes []string      `json:"guardNotes,omitempty"`

	consentFlags []string // the consent that deleting that stack needs, if any
	consentLoses string   // what that consent gives up
	unprotect    string   // the command that turns that stack's termination protection off, if it has any
	workspace    *workspace
	service      cfn.Service
	survey       *planner.Import
}

// PlanImport reads a CloudFormation stack and its resources, and saves its templates as files. It changes nothing in AWS.
func (a *App) PlanImport(ctx context.Context, r ImportRequest) (*Import, error) {
	im, err := a.openImport(ctx, cfn.NameOf(r.Stack))
	if err != nil {
		return nil, err
	}
	recorded, err := a.alreadyImported(ctx, im, r.Stack)
	if err != nil {
		return im, err
	}
	if recorded {
		return im, a.checkLastStepOfRecorded(ctx, im, r)
	}
	stacks, err := cfn.Read(ctx, im.service, r.Stack)
	if err != nil {
		return nil, err
	}
	im.Files, err = cfn.SaveTemplates(r.Folder, stacks)
	if err != nil {
		return nil, err
	}
	a.carryGuards(ctx, im, stacks)
	im.survey = &planner.Import{Stacks: stacks}
	if err := a.bindImport(ctx, im, r.Parameters); err != nil {
		return nil, err
	}
	im.survey.Attributes, err = attributesByID(im.survey.Graph, r.Attributes)
	if err != nil {
		return nil, err
	}
	if err := im.survey.Make(ctx, a.planEnv(im.workspace), im.Stack); err != nil {
		return nil, askForAttributes(err)
	}
	im.Plan = im.survey.Plan
	table := im.Plan.Names()
	for _, name := range r.AllowDrift {
		id, err := table.Resolve(name, nil)
		if err != nil {
			return nil, fmt.Errorf("--allow-drift %w", err)
		}
		if im.Plan.Item(id, 0) == nil {
			return nil, im.Plan.NoSuchItem("--allow-drift", name)
		}
		im.survey.AllowDrift = append(im.survey.AllowDrift, id)
	}
	im.Refusal = im.survey.Check(im.Plan)
	return im, a.checkLastStep(im, stacks, r.AllowUnguarded)
}

func (a *App) openImport(ctx context.Context, name string) (*Import, error) {
	if !project.ValidStackName(name) {
		return nil, words.BadCloudFormationName.With(strconv.Quote(name))
	}
	if _, err := a.createStore(false); err != nil {
		return nil, err
	}
	w, err := a.openNamed(ctx, name, "", a.Types.anyCloudType())
	if err != nil {
		return nil, err
	}
	service := inspect.Unmangling{Service: w.cloud.CloudFormation(), Cloud: w.cloud, Scope: w.stack.Scope, Schemas: a.Types.Lookup}
	return &Import{Stack: w.stack, workspace: w, service: service}, a.CheckUnlocked(ctx, w.stack)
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
	return slices.EqualFunc(stacks, imported, func(s *cfn.Stack, was record.ImportedStack) bool { return s.Digest() == was.Digest }), err
}

// bindImport binds the saved template with the stack's own parameters and IDs.
func (a *App) bindImport(ctx context.Context, im *Import, given []string) (err error) {
	stacks := im.survey.Stacks
	w := im.workspace
	t := &target{file: im.Files[0], name: im.Stack.Name, basis: &record.Basis{StackID: stacks[0].ID}}
	defer func() { err = t.relabel(err) }()
	for _, s := range stacks[1:] {
		t.basis.Answers = append(t.basis.Answers, resource.Answered{Lookup: resource.Lookup{Kind: resource.LookupNestedID, Name: s.Path},
			Answer: resource.Answer{Value: value.Of(s.ID)}})
	}
	t.template, err = template.ParseFile(absolute(t.file))
	if t.template == nil { // binding reports the problems of a template that could be parsed
		return err
	}
	t.params.Values, err = params.Parse(given)
	if err != nil {
		return err
	}
	if err := t.params.Import(t.template.Parameters(), stacks[0].Parameters, a.Getenv); err != nil {
		return err
	}
	if _, err := a.checkTemplate(ctx, t); err != nil {
		return err
	}
	// The saved template is only a stand-in for the user's own, so the stack does not belong to its repository.
	source := planner.Source{BesideStore: a.sourceOf(ctx, w, absolute(t.file)).BesideStore}
	im.survey.Options = planner.Options{Source: source, Set: slices.Collect(maps.Keys(t.params.Values))}
	im.survey.Graph, err = planner.Bind(ctx, a.planEnv(w), t.template, a.binding(t, w.stack.Scope), w.stack, t.basis)
	return err
}

// askForAttributes tells the user how to give the attributes of custom resources, which CloudFormation does not reveal.
func askForAttributes(err error) error {
	problems, _ := errors.AsType[template.Problems](err)
	for i := range problems {
		if problems[i].Kind == template.MissingCustomAttribute {
			problems[i].Hint = words.ImportAttribute.With().String()
		}
	}
	return err
}

// Import records the resources, then deletes CloudFormation's stack without them, unless keepStack or im.Stranded is set.
func (a *App) Import(ctx context.Context, im *Import, keepStack bool, ctl Control) (Result, error) {
	keepStack = keepStack || im.Stranded != nil
	run := func(ctx context.Context, env deploy.Env, im *Import) (o deploy.Outcome, err error) {
		if im.survey != nil {
			o, err = deploy.Import(ctx, env, im.survey, a.Parallel)
			if err != nil || o.Exit != deploy.ExitDone {
				return o, err
			}
		}
		if keepStack {
			return deploy.Join(o), nil
		}
		second, err := deploy.LetGo(ctx, env, im.Stack, im.service, im.Guards)
		return deploy.Join(o, second), err
	}
	o, err := execute(ctx, a, im.workspace, ctl, run, im)
	switch {
	case keepStack || o.Exit != deploy.ExitDone:
		o.Advice = a.AdviseOnLettingGo(im)
	case len(im.Files) > 0 && im.Plan != nil:
		args := []string{"plan", im.Files[0]}
		bound := im.Plan.Template.Parameters
		for _, name := range bound.Keys() {
			if bound[name].HasSensitive() {
				args = append(args, "--parameters", command.Secret(name))
			}
		}
		o.Next = []string{a.Line(args...)}
	}
	return o, err
}
