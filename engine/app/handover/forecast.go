package handover

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/forecast"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// A ReviewRequest describes the CloudFormation deploy to forecast: either the invocation's templates, or a change set of
// one stack.
type ReviewRequest struct {
	command.Invocation
	ChangeSet   string
	RevertDrift bool
}

// A Review holds the forecast for each selected stack, in the order of the selection.
type Review struct {
	Selection *prepare.Selection
	Steps     []ReviewStep
	Compared  bool // the forecasts use the live resources as well as the templates

	handover *Handover
}

// A ReviewStep has a stack's forecast, or why there is none.
type ReviewStep struct {
	Path string
	Plan *plan.Plan
	Err  error

	stack  *forecast.Stack
	target *prepare.Target // nil for a change set
}

// stacksAtOnce is how many stacks are reviewed concurrently. It is low because CloudFormation throttles reads early.
const stacksAtOnce = 4

// Review forecasts from the templates alone, which is quick. It sends nothing but reads, and needs no store.
func (ho *Handover) Review(ctx context.Context, r ReviewRequest) (*Review, error) {
	sel := &prepare.Selection{Members: []*prepare.Member{{}}}
	if r.ChangeSet == "" {
		var err error
		sel, err = ho.selector.Select(ctx, r.As(command.Plan), prepare.Use{Forecast: true})
		if err != nil {
			return nil, err
		}
	}
	v := &Review{Selection: sel, Steps: make([]ReviewStep, len(sel.Members)), handover: ho}
	schedule.Each(ctx, len(v.Steps), stacksAtOnce, func(i int) {
		step := &v.Steps[i]
		step.Path = sel.Members[i].Path
		step.Err = ho.openReview(ctx, step, sel.Members[i], r)
	})
	v.forecast(ctx)
	return v, ctx.Err()
}

func (ho *Handover) openReview(ctx context.Context, step *ReviewStep, m *prepare.Member, r ReviewRequest) (err error) {
	request := forecast.Request{Stack: r.Stack, ChangeSet: r.ChangeSet, RevertDrift: r.RevertDrift}
	t := &prepare.Target{Name: r.Stack}
	if r.ChangeSet == "" {
		t, err = ho.reviewedTarget(ctx, m)
		if err != nil {
			return err
		}
		step.target = t
		request.Stack = t.Name
		request.NameIsTyped = r.Stack != ""
		request.Template = t.Template
		request.Origins = t.Origins()
		if t.CDK != nil {
			request.Protected = &t.CDK.Protected
			request.StartsAgain = true
		}
		offline := ho.selector.Binder.OfflineBinding(t)
		request.Given = template.Binding{Parameters: t.Params.Values, Tags: t.Tags(), Assets: offline.Assets,
			MayBeEmpty: offline.MayBeEmpty, Synthesized: offline.Synthesized}
	}
	listed, err := ho.Listed(t.Name)
	if err != nil {
		return err
	}
	cloud, err := ho.OpenCloudOf(ctx, t.Name, listed, t.FallbackRegion(), ho.Types.AnyCloudType())
	if err != nil {
		return err
	}
	if t.CDK != nil && ho.Role+listed.Role == "" {
		cloud, err = ho.throughLookupRole(ctx, cloud, t, listed)
		if err != nil {
			return err
		}
	}
	step.stack, err = forecast.Open(ctx, ho.InspectorOf(cloud), request)
	if err != nil {
		return err
	}
	step.Path = cmp.Or(step.Path, step.stack.Name())
	if err := ho.consultStore(ctx, r, step); err != nil {
		return err
	}
	return cmp.Or(listed.CheckScope(step.stack.Scope()), m.CheckScope(step.stack.Scope()))
}

// consultStore adds the orphans of ended trials to a forecast, and refuses a stack that only Reclaim has. A review needs
// no store, and its role may have no access to one, so consultStore does nothing if the store cannot be opened.
func (ho *Handover) consultStore(ctx context.Context, r ReviewRequest, step *ReviewStep) (err error) {
	if optional.Value(ho.Store()) == nil {
		return nil
	}
	step.stack.LeftByTrial, err = ho.leftByTrial(ctx, record.StackID{Name: step.stack.Name(), Scope: step.stack.Scope()})
	if err != nil || step.stack.Exists() || r.ChangeSet != "" {
		return err
	}
	own, err := ho.StacksNamed(ctx, step.target.Name)
	if len(own) > 0 {
		return words.ReviewOwnStack.With(step.target.Name, ho.planInsteadOfReview(ctx, r, step))
	}
	return err
}

// throughLookupRole assumes the CDK lookup role if a CDK stack is in another account, as "cdk diff" does. Otherwise it
// returns cloud unchanged.
func (ho *Handover) throughLookupRole(ctx context.Context, cloud workspace.Cloud, t *prepare.Target, listed project.Stack) (workspace.Cloud, error) {
	if t.CDK.Account == "" || t.CDK.LookupRole == "" {
		return cloud, nil
	}
	own, err := workspace.Verify(ctx, cloud)
	if err != nil || own.Account == t.CDK.Account {
		return cloud, err
	}
	listed.Role = t.CDK.LookupRoleFrom(own)
	assumed, err := ho.OpenCloudOf(ctx, t.Name, listed, t.FallbackRegion(), ho.Types.AnyCloudType())
	if err == nil {
		_, err = assumed.Verify(ctx)
	}
	if err != nil {
		return nil, fmt.Errorf("%w. %w", t.CDK.CheckScope(own), words.ReviewLookupRole.With(listed.Role, err))
	}
	return assumed, nil
}

// planInsteadOfReview returns the plan command to suggest for a stack that Reclaim manages. The command selects only that
// stack, because CloudFormation may manage the app's other stacks.
func (ho *Handover) planInsteadOfReview(ctx context.Context, r ReviewRequest, step *ReviewStep) string {
	if s := step.target.CDK; s != nil {
		file := optional.Value(ho.Project())
		dir, _, _ := file.FindCDK(r.Targets)
		alone := command.Invocation{Inputs: command.Inputs{Parameters: step.target.GivenParameterArgs(), Tags: step.target.TagArgs}}
		isParameter := func(text string) bool {
			return slices.Contains(slices.Collect(maps.Values(step.target.Params.Values)), text)
		}
		ref := plan.AppRef{Stack: s.Path, HasNeeds: len(s.Needs) > 0, Context: stackinfo.PrintableContext(r.Context, isParameter)}
		stackinfo.NameStackOfApp(&alone, &ref, dir)
		return ho.Command(alone.As(command.Plan))
	}
	listed := optional.Value(ho.Listed(step.target.Name))
	status, err := ho.stackInfo.Status(ctx, record.StackID{Name: step.target.Name, Scope: step.stack.Scope()})
	if listed.Template != "" && err == nil && status.Replan != nil {
		return ho.Command(*cmp.Or(status.PresentPlan, status.Replan))
	}
	r.Parameters = step.target.GivenParameterArgs()
	return ho.Command(r.As(command.Plan))
}

func (ho *Handover) reviewedTarget(ctx context.Context, m *prepare.Member) (*prepare.Target, error) {
	t, err := ho.selector.ResolveTarget(ctx, m.Request)
	if err != nil {
		return nil, err
	}
	if err := ho.selector.Binder.LoadTemplate(t); err != nil {
		return nil, t.Relabel(err)
	}
	ho.selector.WarnOfOldBuild(ctx, t)
	return t, ho.selector.Binder.RouteTarget(ctx, t)
}

// Compare reads the live resources, and returns a new Review whose forecasts take them into account. It does not change
// the plans of v.
func (v *Review) Compare(ctx context.Context) (*Review, error) {
	compared := &Review{Selection: v.Selection, Steps: slices.Clone(v.Steps), Compared: true, handover: v.handover}
	schedule.Each(ctx, len(v.Steps), stacksAtOnce, func(i int) {
		if step := &compared.Steps[i]; step.Err == nil {
			step.Err = step.stack.Compare(ctx)
		}
	})
	compared.forecast(ctx)
	for _, forecast := range compared.Forecasts() {
		v.handover.adviser.TellOfExport(ctx, forecast.Plan.Stack, func(note words.Message) { forecast.Plan.Note(note) })
		v.handover.noteTrialUpdates(ctx, forecast.Plan)
	}
	return compared, ctx.Err()
}

// forecast forecasts the stacks in order, so that each sees the exported outputs of earlier stacks. A stack with an
// unresolved value is forecast a second time, because reclaim.yaml may list stacks in any order.
func (v *Review) forecast(ctx context.Context) {
	for i := range v.Steps {
		v.Steps[i].Plan = nil
	}
	for i := range v.Steps {
		v.forecastStep(ctx, i)
	}
	for i := range v.Steps {
		if step := &v.Steps[i]; step.Err == nil && len(v.Steps) > 1 && step.Plan.Forecast.LacksValue {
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
	var before []*forecast.Stack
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
		step.Err = step.target.Relabel(step.Err)
	}
}

// Forecasts returns the plans of the stacks that were forecast without an error.
func (v *Review) Forecasts() plan.Bundle {
	made := lists.Filter(v.Steps, func(s ReviewStep) bool { return s.Err == nil })
	return lists.Map(made, func(s ReviewStep) plan.Entry { return plan.Entry{Path: s.Path, Plan: s.Plan} })
}
