package custody

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file refuses to deploy a stack that CloudFormation already manages (S5). For example, shop was deployed with
// "cdk deploy", and the user now runs "reclaim deploy". Reclaim has no records, so it would create every resource a
// second time. The planner therefore asks CloudFormation for a stack named shop, and the refusal suggests an
// import.

// CheckCloudFormation refuses a plan that would create a second time what CloudFormation has.
func CheckCloudFormation(ctx context.Context, d *pass.Draft) error {
	if d.AwaitNamesake != nil {
		found, err := d.AwaitNamesake()
		return CheckNameConflict(d, found, err)
	}
	return CheckGainedOnTrial(ctx, d, pass.IDsOf(d.Graph), d.Plan.Items)
}

// NameConflictGrace is how long a plan waits for CloudFormation, which may be unreachable from a private network. It is
// long enough that a lost packet, which costs a second, does not skip the check.
const NameConflictGrace = 5 * time.Second

// MayHaveNameConflict reports whether to check for a CloudFormation stack of the same name before adding resources to s.
// Having records does not prove that Reclaim manages a stack: one that was returned to CloudFormation gains a record if
// the delete of an orphan is interrupted.
func MayHaveNameConflict(d *pass.Draft, s *state.Stack) bool {
	asks := d.Request.InCloudFormation != nil && !d.Stack.Scope.IsLocal()
	return asks && (s.Empty() || s.LeftToCloudFormation)
}

// CheckMovesForNameConflicts refuses to move a resource into a stack that only CloudFormation manages. The new record
// would make that stack appear to be managed by Reclaim, and would prevent importing it.
func CheckMovesForNameConflicts(ctx context.Context, d *pass.Draft) error {
	checked := map[string]bool{}
	for _, move := range d.Moves.Moves {
		to := record.StackID{Name: move.To.Stack, Scope: d.Stack.Scope}
		if checked[to.Name] || move.From.Stack == to.Name {
			continue
		}
		checked[to.Name] = true
		target, err := state.Read(ctx, d.Unmoved, to, d.Env.Now())
		if err != nil {
			return err
		}
		if !MayHaveNameConflict(d, target) {
			continue
		}
		asking, cancel := context.WithTimeout(ctx, NameConflictGrace)
		found, err := d.Request.InCloudFormation(asking, to.Name)
		cancel()
		switch {
		case err != nil && target.LeftToCloudFormation:
			return words.LeftUnchecked.With(to.Name, err).AsRefusal()
		case err != nil:
			d.Plan.Note(words.CFNNameUnchecked.With(to.Name))
		case found:
			return words.MoveIntoCFNStack.With(move.From, to.Name, decide.ImportCommand(d.Env.Flags, to)).AsRefusal()
		}
	}
	return nil
}

// CheckNameConflict refuses the plan if CloudFormation has a stack of the same name. A failed check normally only adds a
// plan note.
func CheckNameConflict(d *pass.Draft, found bool, err error) error {
	switch {
	case err != nil && d.State.LeftToCloudFormation: // Assume that CloudFormation still has the stack, as the store says.
		return words.LeftUnchecked.With(d.Stack.Name, err).AsRefusal()
	case err != nil:
		d.Request.Notes = append(d.Request.Notes, words.CFNNameUnchecked.With(d.Stack.Name))
	case found:
		return words.ImportFirst.With(d.Stack.Name, firstImportCommand(d)).AsRefusal()
	}
	return nil
}

// firstImportCommand returns the import command to suggest. For a CDK stack it imports the whole app, because an app's
// stacks usually cannot be imported one at a time.
func firstImportCommand(d *pass.Draft) string {
	app := d.Request.Template.App
	if app == nil {
		return decide.ImportCommand(d.Env.Flags, d.Stack) + " --dry-run"
	}
	return d.Env.Flags.Line(slices.Concat(record.ImportArgs(app.Dir), command.Each("--context", app.Context), []string{"--dry-run"})...)
}
