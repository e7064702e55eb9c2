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

// This file refuses to deploy a stack that CloudFormation already manages (S5). For example, shop was deployed with
// "cdk deploy", and the user now runs "reclaim deploy". Reclaim has no records, so it would create every resource a
// second time. planFirstDeploy therefore asks CloudFormation for a stack named shop, and the refusal suggests an
// import.

// planFirstDeploy is like planDeploy, but refuses a stack that CloudFormation has deployed (S5). It queries
// CloudFormation in parallel with the plan's other reads.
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
	m.awaitNamesake = func() (bool, error) {
		defer time.AfterFunc(nameConflictGrace, cancel).Stop()
		err := <-done
		return found, err
	}
	m.departures = nil
	return m.planTemplate(ctx)
}

// checkCloudFormation refuses a plan that would create a second time what CloudFormation has.
func (m *maker) checkCloudFormation(ctx context.Context) error {
	if m.awaitNamesake != nil {
		return m.checkNameConflict(m.awaitNamesake())
	}
	return m.checkGainedOnTrial(ctx, idsOf(m.graph), m.plan.Items)
}

// nameConflictGrace is how long a plan waits for CloudFormation, which may be unreachable from a private network. It is
// long enough that a lost packet, which costs a second, does not skip the check.
const nameConflictGrace = 5 * time.Second

// mayHaveNameConflict reports whether to check for a CloudFormation stack of the same name before adding resources to s.
// Having records does not prove that Reclaim manages a stack: one that was returned to CloudFormation gains a record if
// the delete of an orphan is interrupted.
func (m *maker) mayHaveNameConflict(s *state.Stack) bool {
	asks := m.opts.InCloudFormation != nil && !m.stack.Scope.IsLocal()
	return asks && (s.Empty() || s.LeftToCloudFormation)
}

// checkMovesForNameConflicts refuses to move a resource into a stack that only CloudFormation manages. The new record
// would make that stack appear to be managed by Reclaim, and would prevent importing it.
func (m *maker) checkMovesForNameConflicts(ctx context.Context) error {
	checked := map[string]bool{}
	for _, move := range m.moves.Moves {
		to := record.StackID{Name: move.To.Stack, Scope: m.stack.Scope}
		if checked[to.Name] || move.From.Stack == to.Name {
			continue
		}
		checked[to.Name] = true
		target, err := state.Read(ctx, m.unmoved, to, m.env.Now())
		if err != nil {
			return err
		}
		if !m.mayHaveNameConflict(target) {
			continue
		}
		asking, cancel := context.WithTimeout(ctx, nameConflictGrace)
		found, err := m.opts.InCloudFormation(asking, to.Name)
		cancel()
		switch {
		case err != nil && target.LeftToCloudFormation:
			return words.LeftUnchecked.With(to.Name, err).AsRefusal()
		case err != nil:
			m.plan.Note(words.CFNNameUnchecked.With(to.Name))
		case found:
			return words.MoveIntoCFNStack.With(move.From, to.Name, decide.ImportCommand(m.env.Flags, to)).AsRefusal()
		}
	}
	return nil
}

// checkNameConflict refuses the plan if CloudFormation has a stack of the same name. A failed check normally only adds a
// plan note.
func (m *maker) checkNameConflict(found bool, err error) error {
	switch {
	case err != nil && m.state.LeftToCloudFormation: // Assume that CloudFormation still has the stack, as the store says.
		return words.LeftUnchecked.With(m.stack.Name, err).AsRefusal()
	case err != nil:
		m.opts.Notes = append(m.opts.Notes, words.CFNNameUnchecked.With(m.stack.Name))
	case found:
		return words.ImportFirst.With(m.stack.Name, m.firstImportCommand()).AsRefusal()
	}
	return nil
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
	m := &maker{env: env, stack: p.Stack, state: records, opts: o, unmoved: env.Store}
	if m.mayHaveNameConflict(records) {
		asking, cancel := context.WithTimeout(ctx, nameConflictGrace)
		defer cancel()
		err = m.checkNameConflict(o.InCloudFormation(asking, p.Stack.Name))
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

// firstImportCommand returns the import command to suggest. For a CDK stack it imports the whole app, because an app's
// stacks usually cannot be imported one at a time.
func (m *maker) firstImportCommand() string {
	app := m.opts.Template.App
	if app == nil {
		return decide.ImportCommand(m.env.Flags, m.stack) + " --dry-run"
	}
	return m.env.Flags.Line(slices.Concat(record.ImportArgs(app.Dir), command.Each("--context", app.Context), []string{"--dry-run"})...)
}
