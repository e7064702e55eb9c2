package app

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// History lists the runs of a stack.
type History struct {
	Runs []record.Execution // newest first
	Lock *Lock              // nil if the stack is not locked
	Name string             // see ShortName
}

// Journal has the steps of one run, in order, and the decisions it applied.
type Journal struct {
	Steps     []record.Step
	Decisions []record.Decision
}

// History reads only the store.
func (a *App) History(ctx context.Context, id record.StackID) (History, error) {
	return read(ctx, a, func(v record.View) (History, error) {
		runs, runErr := runsOf(v, id)
		lock, lockErr := a.lockOf(v, id)
		return History{runs, lock, shortName(v, id)}, cmp.Or(runErr, lockErr)
	})
}

// runs returns the oldest run first.
func (a *App) runs(ctx context.Context, id record.StackID) ([]record.Execution, error) {
	return read(ctx, a, func(v record.View) ([]record.Execution, error) { return v.Executions(id) })
}

// runsOf returns the newest run first.
func runsOf(v record.View, id record.StackID) ([]record.Execution, error) {
	runs, err := v.Executions(id)
	slices.Reverse(runs)
	return runs, err
}

func journalOf(v record.View, id record.StackID, run string) (j Journal, _ error) {
	stepErr := eachStep(v, id, func(step *record.Step) {
		if step.Execution == run {
			j.Steps = append(j.Steps, *step)
		}
	})
	decisions, err := v.Decisions(id)
	j.Decisions = slices.DeleteFunc(decisions, func(d record.Decision) bool { return d.Execution != run })
	return j, cmp.Or(stepErr, err)
}

// lastDeploy returns an empty run for a stack that has none.
func (a *App) lastDeploy(ctx context.Context, id record.StackID) (record.Execution, error) {
	runs, err := a.runs(ctx, id)
	return *cmp.Or(record.LastDeploy(runs), &record.Execution{}), err
}

// RemovedIDs returns the logical IDs that a stack once had and no longer has. It is empty if the store cannot be read.
func (a *App) RemovedIDs(ctx context.Context, id record.StackID) map[string]bool {
	removed, _ := read(ctx, a, func(v record.View) (map[string]bool, error) {
		ids := map[string]bool{}
		rolledBack := map[string]bool{} // an older version of these may stay
		runs, runErr := v.Executions(id)
		stepErr := eachStep(v, id, func(step *record.Step) {
			ids[step.ID] = step.ID != ""
			isRollback := func(e record.Execution) bool { return e.ID == step.Execution && e.Of != "" }
			if step.Name == record.StepDropped(step.ID) && slices.ContainsFunc(runs, isRollback) {
				rolledBack[step.ID] = true
			}
		})
		records, _, err := v.Records(id)
		if err := cmp.Or(runErr, stepErr, err); err != nil {
			return nil, err
		}
		for i := range records {
			delete(ids, records[i].ID)
		}
		maps.Copy(ids, rolledBack)
		return ids, nil
	})
	return removed
}

// stepsPerPage bounds the memory that reading a journal takes.
const stepsPerPage = 10_000

func eachStep(v record.View, id record.StackID, visit func(*record.Step)) error {
	var from uint64
	for {
		page, err := v.Steps(id, from, stepsPerPage)
		for i := range page {
			visit(&page[i])
		}
		if err != nil || len(page) < stepsPerPage {
			return err
		}
		from = page[len(page)-1].Seq + 1
	}
}

// FindRun returns the stack that a run belongs to.
func (a *App) FindRun(ctx context.Context, run string) (record.StackID, error) {
	return read(ctx, a, func(v record.View) (none record.StackID, _ error) {
		ids, err := v.Stacks()
		if err != nil {
			return none, err
		}
		for _, id := range ids {
			runs, err := v.Executions(id)
			if err != nil || slices.ContainsFunc(runs, func(e record.Execution) bool { return e.ID == run }) {
				return id, err
			}
		}
		if slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Matches(run) }) {
			return none, words.StackIsNoRun.With(run, a.Line("history", run))
		}
		return none, words.NoSuchRun.With(run, a.Line("history", "STACK"))
	})
}

// Outputs are a stack's outputs as of its last deploy.
type Outputs struct {
	Run   *record.Execution  // has the values
	Since []record.Execution // later runs; they may have changed the stack
}

// Outputs reads only the store.
func (a *App) Outputs(ctx context.Context, id record.StackID) (Outputs, error) {
	return read(ctx, a, func(v record.View) (Outputs, error) {
		runs, runErr := v.Executions(id)
		stands, recordErr := record.Stands(v, id, runs)
		out := Outputs{Run: plan.LastWithOutputs(runs)}
		switch err := cmp.Or(runErr, recordErr); {
		case err != nil:
			return out, err
		case record.CustodyOf(runs).IsLeftToCloudFormation():
			describe := []string{"aws", "cloudformation", "describe-stacks", "--stack-name", id.Name, "--region", id.Scope.Region}
			return out, words.LeaveNoOutputs.With(id, command.Shell(append(describe, command.Optional("--profile", a.Profile)...)...))
		case out.Run == nil:
			return out, words.NoOutputsYet.With(id, a.Line("status", shortName(v, id)))
		case !stands:
			return out, words.NoOutputsLeft.With(id, a.Line("history", shortName(v, id)))
		}
		out.Run.Outputs = record.LastOutputs(runs)
		out.Since = lists.Filter(runs, func(run record.Execution) bool { return run.Began.After(out.Run.Began) })
		return out, nil
	})
}

// OutputsDiffer reports whether a deploy without changes must still run, to store new outputs or parameters.
func (a *App) OutputsDiffer(ctx context.Context, p *plan.Plan) (bool, error) {
	return read(ctx, a, p.OutputsDiffer)
}

func changesOnlyOutputs(p *plan.Plan, runs []record.Execution) bool {
	return len(p.Selected) == 0 && p.OnlyOutputsChange(runs) // a deploy with --only cannot resolve every output
}
