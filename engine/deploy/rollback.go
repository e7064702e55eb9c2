package deploy

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"

	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/words"
)

// restoreChange returns the change that makes the replaced generation current again in a rollback, if any.
func (t *task) restoreChange(s *plan.Subject) []change {
	if s.Undo == nil || s.Undo.Old == nil || s.Undo.Old.Status != record.Retired {
		return nil
	}
	old := *s.Undo.Old
	old.Status = record.Created
	if old.Pending != nil || old.InFlight != nil {
		old.Status = record.Updating // as it was when it was replaced
	}
	return []change{{rec: &old, step: record.StepPersist(old.ID), why: words.RunCurrentAgain.With(s.Record.Gen).String()}}
}

// restore makes the old generation current before the new one is deleted (S23).
func (t *task) restore(ctx context.Context, rec *record.Record, with []change) ending {
	//seed:restore-old
	if len(with) == 0 {
		return proceed
	}
	rec.RolledBack = true
	why := words.RunRolledBack.With(with[0].rec.Gen).String()
	if err := t.journal.commit(ctx, append(with, change{rec: rec, step: record.StepPersist(rec.ID), why: why})...); err != nil {
		return t.commitFailed(err)
	}
	t.acted = true
	return proceed
}

// createdAny reports whether this run created something that is still recorded.
func (j *journal) createdAny() bool {
	return len(j.find(func(r *record.Record) bool {
		in := r.Made()
		return in != nil && in.Maker() == j.fence.Execution
	})) > 0
}

// needsRollback reports whether a failed resource, and nothing else, ended a run that created something.
func (d *deployment) needsRollback(ctx context.Context, o *Outcome) bool {
	if !slices.ContainsFunc(o.Items, func(it ItemResult) bool { return it.Result == event.Failed }) || !d.journal.createdAny() {
		return false
	}
	if ctx.Err() != nil || d.halt.stopped() != nil || d.halt.draining() != whyFailed {
		o.Summary = words.RunNotRolledBack.With(o.Summary).String()
		return false
	}
	return true
}

// rollBack rolls a run back under a new lock. The run's approval covers the deletes, but not a loss of data (S25).
func rollBack(ctx context.Context, env Env, r Request, execution string) Outcome {
	penv := plan.Env{Store: env.Store, Cloud: env.Cloud, Sealer: env.Sealer, Now: env.Clock.Now, Parallel: r.Parallel, Flags: env.Flags}
	p, err := plan.MakeRollback(ctx, penv, r.Plan.Stack, execution)
	if err == nil {
		err = plan.Save(ctx, env.Store, p)
	}
	if err != nil {
		return rollbackFailed(env, execution, err)
	}
	req := Request{Plan: p, Parallel: r.Parallel, Strict: r.Strict}
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() && r.OnFailure.covers(it) {
			req.Approvals = append(req.Approvals, Approval{ID: it.ID, Gen: it.Gen, Grants: it.Needs})
		}
	}
	if before := r.OnFailure.Before; before != nil && len(req.Approvals) > 0 {
		if err := before(ctx); err != nil {
			return rollbackFailed(env, execution, err)
		}
	}
	o, err := Run(ctx, env, req)
	if err != nil {
		return rollbackFailed(env, execution, err)
	}
	return o
}

// covers reports whether an item of the rollback may run.
func (f *OnFailure) covers(it *plan.Item) bool {
	return !slices.ContainsFunc(it.Needs, func(g plan.Grant) bool {
		return g != plan.GrantChange && g != plan.GrantDelete && (g != plan.GrantDataLoss || !slices.Contains(f.AllowDataLoss, it.ID))
	})
}

func rollbackFailed(env Env, execution string, why error) Outcome {
	o := Outcome{Items: []ItemResult{}, Exit: ExitError, Summary: words.RunRollbackFailed.With(execution, why).String(), Next: []string{env.Flags.Line("rollback", execution)}}
	if _, held := errors.AsType[*record.HeldError](why); held {
		o.Exit = ExitHeld
	}
	o.Exits = []int{o.Exit}
	return o
}

// addRollback adds a rollback's outcome, and removes line, the suggestion to roll back.
func (o *Outcome) addRollback(r Outcome, line string) {
	o.Rollback = &r
	for _, c := range r.Exits {
		if !slices.Contains(o.Exits, c) {
			o.Exits = append(o.Exits, c)
		}
	}
	o.Exit = FirstExit(o.Exits)
	o.Emergency = cmp.Or(r.Emergency, o.Emergency)
	o.Next = slices.DeleteFunc(o.Next, func(n string) bool { return n == line })
	for _, n := range r.Next {
		if !slices.Contains(o.Next, n) {
			o.Next = append(o.Next, n)
		}
	}
}

// maxOutputs limits the stored outputs, in bytes of JSON. A run's summary must fit into 1 MiB.
const maxOutputs = 768 << 10

// keptOutputs returns the outputs to store, or nil if they are too large.
func (s *shared) keptOutputs(outputs []plan.Output) []plan.Output {
	b, err := json.Marshal(outputs)
	if err == nil && len(b) <= maxOutputs {
		return outputs
	}
	s.out.emit(event.Warning{Text: words.RunOutputsTooLarge.With(len(b), maxOutputs).String()})
	return nil
}
