package rig

import (
	"cmp"
	"context"
	"errors"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

// These take one stack along the road of the commands, for tests that are about its plan or its run.

// Request names a template, or an earlier run in AsOf, with some flags of plan.
type Request struct {
	Target, Stack, AsOf               string
	Parameters, TakeOver, Moves, Only []string
	KeepDrift, UndoDrift              []string
}

// Plan plans a deploy.
func Plan(ctx context.Context, a *app.App, r Request) (*prepare.Change, error) {
	inv := command.PlanOf(r.Target, r.Stack)
	inv.AsOf = r.AsOf
	inv.Parameters = r.Parameters
	inv.Once = command.Once{TakeOver: r.TakeOver, Moves: r.Moves, Only: r.Only}
	inv.DriftFlags = command.DriftFlags{KeepDrift: r.KeepDrift, UndoDrift: r.UndoDrift}
	return planOne(ctx, a, inv)
}

// PlanDestroy plans to delete a stack's resources.
func PlanDestroy(ctx context.Context, a *app.App, stack record.StackID) (*prepare.Change, error) {
	return planOne(ctx, a, command.Invocation{Verb: command.Destroy, Targets: []string{stack.String()}})
}

// PlanRollback plans to roll a run back. secrets are NAME=VALUE.
func PlanRollback(ctx context.Context, a *app.App, run string, undoUpdates bool, secrets ...string) (*prepare.Change, error) {
	inv := command.Invocation{Verb: command.Rollback, Targets: []string{run}}
	inv.UndoUpdates = &undoUpdates
	inv.Parameters = secrets
	return planOne(ctx, a, inv)
}

// Reopen checks a saved plan as its deploy does. secrets are NAME=VALUE.
func Reopen(ctx context.Context, a *app.App, saved *plan.Plan, secrets ...string) (*prepare.Change, error) {
	inv := command.Invocation{Verb: command.Deploy}
	inv.Parameters = secrets
	a.ReloadProject()
	stacks := prepare.Alone(&prepare.Change{Plan: saved}, inv).Selection
	stacks.Members[0].Saved = saved
	return only(a.Planner.Plan(ctx, stacks))
}

func planOne(ctx context.Context, a *app.App, inv command.Invocation) (*prepare.Change, error) {
	a.ReloadProject()
	stacks, err := a.Selector.Select(ctx, inv, prepare.Use{OneTemplate: true})
	if err != nil {
		return nil, err
	}
	return only(a.Planner.Plan(ctx, stacks))
}

func only(r *prepare.PlanSet, err error) (*prepare.Change, error) {
	if r == nil {
		return nil, err
	}
	return r.Steps[0].Change, r.Steps[0].Err
}

// Consent says which part of a change may run, and how.
type Consent struct {
	Approvals           []plan.ApprovedItem
	Only, AllowDataLoss []string
	command.Run
}

// Approved gives each approval that a plan asks for, and no other.
func Approved(c *prepare.Change) Consent {
	approvals := plan.Approvals{}
	for _, item := range c.Plan.Items {
		approvals.Give(item.ID, item.Needs...)
	}
	return Consent{Approvals: approvals.Items(c.Plan)}
}

// Apply runs the approved part of a change. The result is that of a blocked run if no part is.
func Apply(ctx context.Context, a *app.App, c *prepare.Change, consent Consent, ctl prepare.Control) (result runner.Result, _ error) {
	inv := command.Invocation{Verb: string(c.Plan.Verb), Once: command.Once{Only: consent.Only}, Run: consent.Run}
	p, err := a.Runner.Propose(ctx, prepare.Alone(c, inv))
	if err != nil {
		return result, err
	}
	p.Given = plan.ApprovalsOf(consent.Approvals)
	p.Parts[0].AllowDataLoss = consent.AllowDataLoss
	run := &runner.StackRun{Err: context.Canceled}
	_, err = a.Runner.Run(ctx, p, runner.Hooks{
		Began: func(*prepare.Step) event.Sink { return ctl.Sink },
		Ended: func(ended *runner.StackRun) { run = ended },
		Stop:  ctl.Stop,
	})
	if errors.Is(err, runner.ErrNotApproved) {
		result.Exit = deploy.ExitBlocked
		return result, nil
	}
	return *cmp.Or(run.Result, &result), cmp.Or(err, run.Err)
}
