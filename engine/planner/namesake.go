package planner

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// namesakeGrace is how long a finished plan waits for CloudFormation, which a private network may not reach.
// One lost packet costs a second, and must not switch the check off.
const namesakeGrace = 5 * time.Second

// mayHaveNamesake reports whether to ask CloudFormation before a stack gets resources. Records alone do not show that the stack is
// Reclaim's: one that was left to CloudFormation gets a record when the delete of an orphan stops half way.
func (m *maker) mayHaveNamesake(s *state.Stack) bool {
	asks := m.opts.InCloudFormation != nil && !m.stack.Scope.IsLocal()
	return asks && (s.Empty() || s.LeftToCloudFormation)
}

// checkMovesIntoNamesakes refuses to move a resource to a stack that only CloudFormation manages. With that record, the stack would
// pass for Reclaim's, and could not be imported.
func (m *maker) checkMovesIntoNamesakes(ctx context.Context, p *plan.Plan) error {
	checked := map[string]bool{m.stack.Name: true}
	for _, move := range m.moves.Moves {
		to := record.StackID{Name: move.To.Stack, Scope: m.stack.Scope}
		if checked[to.Name] {
			continue
		}
		checked[to.Name] = true
		target, err := state.Read(ctx, m.env.Store, to, m.env.Now())
		if err != nil {
			return err
		}
		if !m.mayHaveNamesake(target) {
			continue
		}
		asking, cancel := context.WithTimeout(ctx, namesakeGrace)
		found, err := m.opts.InCloudFormation(asking, to.Name)
		cancel()
		switch {
		case err != nil && target.LeftToCloudFormation:
			return words.LeftUnchecked.With(to.Name, err).AsRefusal()
		case err != nil:
			p.Note(words.NamesakeUnchecked.With(to.Name))
		case found:
			return words.MoveIntoNamesake.With(move.From, to.Name, decide.ImportCommand(m.env.Flags, to)).AsRefusal()
		}
	}
	return nil
}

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
	err = <-done
	if err := m.judgeNamesake(found, err); err != nil {
		return nil, err
	}
	return m.assemble(ctx, items)
}

// judgeNamesake turns CloudFormation's answer about the stack's name into a refusal, or into a note.
func (m *maker) judgeNamesake(found bool, err error) error {
	switch {
	case err != nil && m.state.LeftToCloudFormation: // What the store knows holds until CloudFormation says otherwise.
		return words.LeftUnchecked.With(m.stack.Name, err).AsRefusal()
	case err != nil:
		m.opts.Notes = append(m.opts.Notes, words.NamesakeUnchecked.With(m.stack.Name))
	case found:
		return words.ImportFirst.With(m.stack.Name, m.firstImportCommand()).AsRefusal()
	}
	return nil
}

// RecheckCloudFormation refuses a saved plan if CloudFormation has its stack, or one of its unrecorded resources, by now (S5).
// o has the ways to ask. The notes say what could not be checked.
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
	m := &maker{env: env, stack: p.Stack, state: records, opts: o, unmoved: env.Store}
	if m.mayHaveNamesake(records) {
		asking, cancel := context.WithTimeout(ctx, namesakeGrace)
		defer cancel()
		err = m.judgeNamesake(o.InCloudFormation(asking, p.Stack.Name))
		return m.opts.Notes, err
	}
	if err := m.checkTrialRecords(ctx); err != nil {
		return nil, err
	}
	getsRecordByMove := func(id string) bool {
		return slices.ContainsFunc(p.Moves, func(move record.Move) bool { return move.To.Stack == p.Stack.Name && move.To.ID == id })
	}
	err = m.checkGainedOnTrial(ctx, slices.DeleteFunc(idsOf(g), getsRecordByMove), p.Items)
	return m.opts.Notes, err
}

// firstImportCommand names the stack's CDK app if it has one, since the stacks of an app mostly cannot leave CloudFormation one by one.
func (m *maker) firstImportCommand() string {
	app := m.opts.Template.App
	if app == nil {
		return decide.ImportCommand(m.env.Flags, m.stack) + " --dry-run"
	}
	return m.env.Flags.Line(slices.Concat(record.ImportArgs(app.Dir), command.Each("--context", app.Context), []string{"--dry-run"})...)
}
