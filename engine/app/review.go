package app

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/review"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// A ReviewRequest names a deploy of CloudFormation's: by the templates of an invocation, or by a change set of its only target.
type ReviewRequest struct {
	command.Invocation
	ChangeSet   string
	RevertDrift bool
}

// A Review has the forecast for each stack of a deploy, in their order.
type Review struct {
	Selection *Selection
	Steps     []ReviewStep
	Compared  bool // the resources are read, and not only the templates

	app *App
}

// A ReviewStep has a stack's forecast, or why there is none.
type ReviewStep struct {
	Path string
	Plan *plan.Plan
	Err  error

	stack  *review.Stack
	target *target // nil for a change set
}

// stacksAtOnce is low because CloudFormation throttles its reads early.
const stacksAtOnce = 4

// Review forecasts from the templates alone, which is quick. It sends nothing but reads, and needs no store.
func (a *App) Review(ctx context.Context, r ReviewRequest) (*Review, error) {
	sel := &Selection{Members: []*Member{{}}}
	if r.ChangeSet == "" {
		var err error
		sel, err = a.Select(ctx, r.As(command.Plan), Use{Forecast: true})
		if err != nil {
			return nil, err
		}
	}
	v := &Review{Selection: sel, Steps: make([]ReviewStep, len(sel.Members)), app: a}
	schedule.Each(ctx, len(v.Steps), stacksAtOnce, func(i int) {
		step := &v.Steps[i]
		step.Path = sel.Members[i].Path
		step.Err = a.openReview(ctx, step, sel.Members[i], r)
	})
	v.forecast(ctx)
	return v, ctx.Err()
}

func (a *App) openReview(ctx context.Context, step *ReviewStep, m *Member, r ReviewRequest) (err error) {
	request := review.Request{Stack: r.Stack, ChangeSet: r.ChangeSet, RevertDrift: r.RevertDrift}
	t := &target{name: r.Stack}
	if r.ChangeSet == "" {
		t, err = a.reviewedTarget(ctx, m)
		if err != nil {
			return err
		}
		step.target = t
		request.Stack = t.name
		request.NameIsTyped = r.Stack != ""
		request.Template = t.template
		request.Origins = t.origins()
		if t.cdk != nil {
			request.Protected = &t.cdk.Protected
			request.StartsAgain = true
		}
		offline := a.offlineBinding(t)
		request.Given = template.Binding{Parameters: t.params.Values, Tags: t.tags(), Assets: offline.Assets, MayBeEmpty: offline.MayBeEmpty}
	}
	listed, err := a.listed(t.name)
	if err != nil {
		return err
	}
	cloud, err := a.openCloudOf(ctx, t.name, listed, t.fallbackRegion(), a.Types.anyCloudType())
	if err != nil {
		return err
	}
	if t.cdk != nil && a.Role+listed.Role == "" {
		cloud, err = a.throughLookupRole(ctx, cloud, t, listed)
		if err != nil {
			return err
		}
	}
	step.stack, err = review.Open(ctx, a.inspectorOf(cloud), request)
	if err != nil {
		return err
	}
	step.Path = cmp.Or(step.Path, step.stack.Name())
	step.stack.LeftByTrial = a.leftByTrial(ctx, record.StackID{Name: step.stack.Name(), Scope: step.stack.Scope()})
	if !step.stack.Exists() && r.ChangeSet == "" && len(a.named(ctx, t.name)) > 0 {
		return words.ReviewOwnStack.With(t.name, a.planInsteadOfReview(ctx, r, step))
	}
	return cmp.Or(listed.CheckScope(step.stack.Scope()), m.checkScope(step.stack.Scope()))
}

// throughLookupRole reaches a CDK stack in another account as cdk diff does. For any other it returns the cloud as it is.
func (a *App) throughLookupRole(ctx context.Context, cloud Cloud, t *target, listed project.Stack) (Cloud, error) {
	if t.cdk.Account == "" || t.cdk.LookupRole == "" {
		return cloud, nil
	}
	own, err := verify(ctx, cloud)
	if err != nil || own.Account == t.cdk.Account {
		return cloud, err
	}
	listed.Role = t.cdk.LookupRoleFrom(own)
	assumed, err := a.openCloudOf(ctx, t.name, listed, t.fallbackRegion(), a.Types.anyCloudType())
	if err == nil {
		_, err = assumed.Verify(ctx)
	}
	if err != nil {
		return nil, fmt.Errorf("%w. %w", t.cdk.CheckScope(own), words.ReviewLookupRole.With(listed.Role, err))
	}
	return assumed, nil
}

// planInsteadOfReview plans a stack of an app alone, since CloudFormation may have the others.
func (a *App) planInsteadOfReview(ctx context.Context, r ReviewRequest, step *ReviewStep) string {
	if s := step.target.cdk; s != nil {
		file, _ := a.Project() // The review has read the file.
		dir, _, _ := file.FindCDK(r.Targets)
		alone := command.Invocation{Inputs: command.Inputs{Parameters: step.target.givenParameterArgs(), Tags: step.target.tagArgs}}
		isParameter := func(text string) bool {
			return slices.Contains(slices.Collect(maps.Values(step.target.params.Values)), text)
		}
		ref := plan.AppRef{Stack: s.Path, HasNeeds: len(s.Needs) > 0, Context: printableContext(r.Context, isParameter)}
		nameStackOfApp(&alone, &ref, dir)
		return a.Command(alone.As(command.Plan))
	}
	listed, _ := a.listed(step.target.name)
	status, err := a.Status(ctx, record.StackID{Name: step.target.name, Scope: step.stack.Scope()})
	if listed.Template != "" && err == nil && status.Replan != nil {
		return a.Command(*cmp.Or(status.presentPlan, status.Replan))
	}
	r.Parameters = step.target.givenParameterArgs()
	return a.Command(r.As(command.Plan))
}

// givenParameterArgs repeats --parameters for a template that is not bound, without the values of the NoEcho ones.
func (t *target) givenParameterArgs() []string {
	secret := value.Map{}
	for _, p := range t.template.Parameters() {
		if p.NoEcho {
			secret[p.Name] = value.Of("").AsSensitive()
		}
	}
	return t.params.GivenArgs(secret, filepath.Clean)
}

func (a *App) reviewedTarget(ctx context.Context, m *Member) (*target, error) {
	t, err := a.resolveTarget(ctx, m.request)
	if err != nil {
		return nil, err
	}
	if err := a.loadTemplate(t); err != nil {
		return nil, t.relabel(err)
	}
	return t, a.routeTarget(ctx, t)
}

// Compare reads the resources, and returns the forecasts that have what those show. It leaves the plans of v as they are.
func (v *Review) Compare(ctx context.Context) (*Review, error) {
	compared := &Review{Selection: v.Selection, Steps: slices.Clone(v.Steps), Compared: true, app: v.app}
	schedule.Each(ctx, len(v.Steps), stacksAtOnce, func(i int) {
		if step := &compared.Steps[i]; step.Err == nil {
			step.Err = step.stack.Compare(ctx)
		}
	})
	compared.forecast(ctx)
	for _, forecast := range compared.Forecasts() {
		v.app.tellOfExport(ctx, forecast.Plan.Stack, forecast.Plan.Note)
		v.app.noteTrialUpdates(ctx, forecast.Plan)
	}
	return compared, ctx.Err()
}

// forecast goes through the stacks in their order, so that each gets the exports of those before it. A project file lists its stacks
// in any order, so one that lacks a value then gets a second turn.
func (v *Review) forecast(ctx context.Context) {
	for i := range v.Steps {
		v.Steps[i].Plan = nil
	}
	for i := range v.Steps {
		v.forecastStep(ctx, i)
	}
	for i := range v.Steps {
		if step := &v.Steps[i]; step.Err == nil && len(v.Steps) > 1 && review.LacksValue(step.Plan) {
			v.forecastStep(ctx, i)
		}
	}
}

func (v *Review) forecastStep(ctx context.Context, at int) {
	step := &v.Steps[at]
	if step.Err != nil {
		return
	}
	var others plan.Earlier
	var before []*review.Stack
	for i, other := range v.Steps {
		if other.Plan == nil || i == at {
			continue
		}
		others = append(others, other.Plan)
		if i < at {
			before = append(before, other.stack)
		}
	}
	step.Plan, step.Err = step.stack.Forecast(ctx, before, others)
	if step.Err == nil {
		return
	}
	step.Plan = nil
	if step.target != nil {
		step.Err = step.target.relabel(step.Err)
	}
}

// Forecasts returns the stacks that have one.
func (v *Review) Forecasts() plan.Bundle {
	made := lists.Filter(v.Steps, func(s ReviewStep) bool { return s.Err == nil })
	return lists.Map(made, func(s ReviewStep) plan.Entry { return plan.Entry{Path: s.Path, Plan: s.Plan} })
}
