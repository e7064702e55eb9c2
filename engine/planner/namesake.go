package planner

import (
	"context"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/plan"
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
		return nil, words.ImportFirst.With(m.stack.Name, decide.ImportCommand(m.env.Flags, m.stack)).AsRefusal()
	}
	return m.assemble(ctx, items)
}
