package cli

import (
	"context"
	"fmt"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

const deployedAppHelp = `

For all stacks of an app, pass its folder, cdk.out or reclaim.yaml. In the app's
folder, you can omit that argument.`

// readsStack is a command that reads one recorded stack.
type readsStack = func(*session, context.Context, record.StackID) error

// findDeployedApp selects stacks for a command that needs no template. It returns nil if the arguments fit one recorded stack,
// and runs the app only if the store does not know them. maxArgs is how many arguments the command takes with one stack.
func (s *session) findDeployedApp(ctx context.Context, maxArgs int) (*selection, error) {
	stored := s.storedStacks(ctx)
	namesOne := len(stored) > 0 && len(s.args) <= maxArgs && stored[0].Matches(s.arg(0))
	if len(stored) > 0 && !namesOne {
		return newSelection(prepare.RecordedSelection(stored)), nil
	}
	_, notOne := s.app.StackInfo.InferStack(ctx, s.arg(0))
	fitsOne := notOne == nil && len(s.args) <= maxArgs
	if fitsOne || !s.app.Selector.NamesApp(s.invocation(command.Plan)) {
		return nil, nil
	}
	return s.selectStacks(ctx, command.Plan, prepare.Use{Alone: true, NamesOnly: true})
}

// storedStacks returns the stacks that the arguments mean in the store, or nil unless it knows them all.
func (s *session) storedStacks(ctx context.Context) (stacks []record.StackID) {
	if len(s.opt.Context) > 0 { // Only the app knows which stacks it has in that context.
		return nil
	}
	for _, typed := range s.args {
		ids, err := s.app.FindStacks(ctx, typed)
		if err != nil {
			return nil
		}
		stacks = append(stacks, ids...)
	}
	return lists.Unique(stacks)
}

// onStackOrApp is onInferredStack for a command that also takes an app. It then reads each stack that is deployed.
func onStackOrApp(maxArgs int, read readsStack) body {
	return func(s *session, ctx context.Context) error {
		sel, err := s.findDeployedApp(ctx, maxArgs)
		if err != nil {
			return err
		}
		if sel != nil {
			return s.readEach(ctx, sel, read)
		}
		if err := s.checkArgs(s.cmd); err != nil {
			return err
		}
		return onInferredStack(read)(s, ctx)
	}
}

func (s *session) readEach(ctx context.Context, sel *selection, read readsStack) error {
	if err := s.app.Selector.KeepDeployed(ctx, sel.Selection); err != nil {
		return err
	}
	if len(sel.Members) == 0 {
		return fmt.Errorf("none of these stacks is deployed. Next: %s", s.app.Line("status"))
	}
	s.args = nil // they have named the app
	return s.eachStack(sel, func(m *prepare.Member) error {
		s.rep.stack = m.ID.String()
		return read(s, ctx, m.ID)
	})
}
