package planner

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/custody"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// planFirstDeploy is like planDeploy, but refuses a stack that CloudFormation has deployed (S5). It queries
// CloudFormation in parallel with the plan's other reads.
func (m *maker) planFirstDeploy(ctx context.Context) (*plan.Plan, error) {
	asking, cancel := context.WithCancel(ctx)
	defer cancel()
	var found bool
	done := make(chan error, 1)
	go func() {
		var err error
		found, err = m.Request.InCloudFormation(asking, m.Stack.Name)
		done <- err
	}()
	m.AwaitNamesake = func() (bool, error) {
		defer time.AfterFunc(custody.NameConflictGrace, cancel).Stop()
		err := <-done
		return found, err
	}
	return m.planTemplate(ctx)
}

// RecheckCloudFormation refuses a saved plan if CloudFormation has since deployed its stack or one of its unrecorded
// resources (S5). o supplies the CloudFormation clients. The returned notes say what could not be checked.
func RecheckCloudFormation(ctx context.Context, env decide.Env, g *template.Graph, p *plan.Plan, o Options,
) (notes []words.Message, err error) {
	if !p.AsksCloudFormation {
		return nil, nil
	}
	records, err := state.Read(ctx, env.Store, p.Stack, env.Now())
	if err != nil {
		return nil, err
	}
	o.Template = p.Template
	d := &pass.Draft{Env: env, Unmoved: env.Store, Stack: p.Stack, State: records, Request: o.Request}
	if custody.MayHaveNameConflict(d, records) {
		asking, cancel := context.WithTimeout(ctx, custody.NameConflictGrace)
		defer cancel()
		found, askErr := o.InCloudFormation(asking, p.Stack.Name)
		err = custody.CheckNameConflict(d, found, askErr)
		return d.Request.Notes, err
	}
	if err := custody.CheckTrialRecords(ctx, d); err != nil {
		return nil, err
	}
	getsRecordByMove := func(id string) bool {
		return slices.ContainsFunc(p.Moves, func(move record.Move) bool { return move.To.Stack == p.Stack.Name && move.To.ID == id })
	}
	err = custody.CheckGainedOnTrial(ctx, d, slices.DeleteFunc(pass.IDsOf(g), getsRecordByMove), p.Items)
	return d.Request.Notes, err
}
