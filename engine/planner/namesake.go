package planner

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// namesakeGrace is how long a finished plan waits for CloudFormation, which a private network may not reach.
// One lost packet costs a second, and must not switch the check off.
const namesakeGrace = 5 * time.Second

// planFirstDeploy is planDeploy, but refuses a stack that CloudFormation has deployed (S5). It asks beside the plan's other reads.
func (m *maker) planFirstDeploy(ctx context.Context) (*plan.Plan, error) {
	asking, cancel := context.WithCancel(ctx)
	defer cancel()
	var found bool
	done := make(chan error, 1)
	go func() {
		var err error
		found, err = m.opts.InCloudFormation(asking, m.stack.Name)
		done <- err
	}()
	items, err := m.deployItems(ctx)
	if err != nil {
		return nil, err
	}
	defer time.AfterFunc(namesakeGrace, cancel).Stop()
	if err := <-done; err != nil {
		m.opts.Notes = append(m.opts.Notes, words.NamesakeUnchecked.With(m.stack.Name).String())
	} else if found {
		return nil, words.ImportFirst.With(m.stack.Name, m.firstImportCommand()).AsRefusal()
	}
	return m.assemble(ctx, items)
}

// firstImportCommand names the stack's CDK app if it has one, since the stacks of an app mostly cannot leave CloudFormation one by one.
func (m *maker) firstImportCommand() string {
	app := m.opts.Template.App
	if app == nil {
		return decide.ImportCommand(m.env.Flags, m.stack)
	}
	return m.env.Flags.Line(slices.Concat(record.ImportArgs(app.Dir), command.Each("--context", app.Context), []string{"--dry-run"})...)
}
