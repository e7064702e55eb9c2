package stackinfo

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// History lists the runs of a stack.
type History struct {
	Runs []record.Run    // newest first
	Lock *workspace.Lock // nil if the stack is not locked
	Name string          // see workspace.ShortName

	Reversals map[string]*release.Reversal // by the ID of a rollback
}

// Journal has the steps of one run, in order, and the decisions it applied.
type Journal struct {
	Steps     []record.Step
	Decisions []record.Decision
}

// History returns a stack's runs and its lock. It reads only the store.
func (si *Reader) History(ctx context.Context, id record.StackID) (History, error) {
	return si.Read(ctx, func(v record.View) (History, error) {
		runs, runErr := workspace.RunsOf(v, id)
		lock, lockErr := si.LockOf(v, id)
		reversals, reversalErr := release.ReadReversals(v, id)
		return History{runs, lock, workspace.ShortName(v, id), reversals}, cmp.Or(runErr, lockErr, reversalErr)
	})
}

func journalOf(v record.View, id record.StackID, run string) (j Journal, _ error) {
	stepErr := EachStep(v, id, func(step *record.Step) {
		if step.RunID == run {
			j.Steps = append(j.Steps, *step)
		}
	})
	decisions, err := v.Decisions(id)
	j.Decisions = slices.DeleteFunc(decisions, func(d record.Decision) bool { return d.RunID != run })
	return j, cmp.Or(stepErr, err)
}

// removedIDs returns the logical IDs that a stack once had and no longer has. It also includes each ID of which a
// rollback dropped a record, even if another generation remains.
func (si *Reader) removedIDs(ctx context.Context, id record.StackID) (map[string]bool, error) {
	return si.Read(ctx, func(v record.View) (map[string]bool, error) {
		ids := map[string]bool{}
		rolledBack := map[string]bool{} // an older generation of these may stay
		runs, runErr := v.Runs(id)
		stepErr := EachStep(v, id, func(step *record.Step) {
			ids[step.ID] = step.ID != ""
			isRollback := func(run record.Run) bool { return run.ID == step.RunID && run.Of != "" }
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
}

// stepsPerPage bounds the memory that reading a journal takes.
const stepsPerPage = 10_000

// EachStep visits a stack's journal in order. It reads one page at a time, because a journal can be large.
func EachStep(v record.View, id record.StackID, visit func(*record.Step)) error {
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
func (si *Reader) FindRun(ctx context.Context, run string) (record.StackID, error) {
	if run == "" {
		return record.StackID{}, words.EmptyRun.With(si.Line("history", "STACK"))
	}
	return si.Read(ctx, func(v record.View) (none record.StackID, _ error) {
		ids, err := v.Stacks()
		if err != nil {
			return none, err
		}
		for _, id := range ids {
			runs, err := v.Runs(id)
			if err != nil || slices.ContainsFunc(runs, func(other record.Run) bool { return other.ID == run }) {
				return id, err
			}
		}
		if slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Matches(run) }) {
			return none, words.StackIsNoRun.With(run, si.Line("history", run))
		}
		return none, words.NoSuchRun.With(run, si.Line("history", "STACK"))
	})
}

// Outputs are a stack's outputs as of its last deploy.
type Outputs struct {
	Run   *record.Run  // has the values
	Since []record.Run // later runs; they may have changed the stack
}

// Outputs returns a stack's last stored outputs, or an error that explains why there are none. It reads only the store.
func (si *Reader) Outputs(ctx context.Context, id record.StackID) (Outputs, error) {
	return si.Read(ctx, func(v record.View) (Outputs, error) {
		runs, runErr := v.Runs(id)
		stands, recordErr := record.Stands(v, id, runs)
		out := Outputs{Run: plan.LastWithOutputs(runs)}
		switch err := cmp.Or(runErr, recordErr); {
		case err != nil:
			return out, err
		case record.CustodyOf(runs).IsLeftToCloudFormation():
			describe := []string{"aws", "cloudformation", "describe-stacks", "--stack-name", id.Name, "--region", id.Scope.Region}
			return out, words.CFNExportNoOutputs.With(id, command.Shell(append(describe, command.Optional("--profile", si.Profile)...)...))
		case out.Run == nil:
			return out, words.NoOutputsYet.With(id, si.Line("status", workspace.ShortName(v, id)))
		case !stands:
			return out, words.NoOutputsLeft.With(id, si.Line("history", workspace.ShortName(v, id)))
		}
		out.Run = new(*out.Run) // The stored run is shared.
		out.Run.Outputs = record.LastOutputs(runs)
		out.Since = lists.Filter(runs, func(run record.Run) bool { return run.Began.After(out.Run.Began) })
		return out, nil
	})
}

// OutputsDiffer reports whether a deploy without changes must still run, to store new outputs or parameters.
func (si *Reader) OutputsDiffer(ctx context.Context, p *plan.Plan) (bool, error) {
	return si.Read(ctx, func(v record.View) (bool, error) {
		runs, err := v.Runs(p.Stack)
		if err != nil {
			return false, err
		}
		return p.OutputsDiffer(v, runs)
	})
}

// DecryptOutput returns an output of a stack with its plain value if it is encrypted, and otherwise as it is.
func (si *Reader) DecryptOutput(ctx context.Context, id record.StackID, o record.Output) (record.Output, error) {
	if !o.IsEncrypted() {
		return o, nil
	}
	st, err := si.Store()
	if err != nil {
		return o, err
	}
	sealer, err := st.SealerOf(ctx, id)
	if err != nil {
		return o, err
	}
	o = o.Decrypted(sealer)
	if o.IsEncrypted() {
		return o, words.OutputUndecrypted.With("output "+o.Name, id.Name)
	}
	return o, nil
}

// ChangesOnlyOutputs reports whether a plan changes an output or its export, and no resource.
func ChangesOnlyOutputs(p *plan.Plan, runs []record.Run) bool {
	return len(p.Selected) == 0 && p.OnlyOutputsChange(runs) // a deploy with --only cannot resolve every output
}
