package app

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// Findings examines a stack's uncertain resources. With check it asks AWS; without, it reads only the store.
func (a *App) Findings(ctx context.Context, id record.StackID, check bool) ([]recovery.Finding, error) {
	open := a.openOffline
	if check {
		open = a.connect
	}
	w, err := open(ctx, id)
	if err != nil {
		return nil, err
	}
	a.warnBeforeRecovery(ctx, id)
	findings, err := a.gatherer(w).Survey(ctx, id, check)
	if err != nil {
		return nil, fmt.Errorf("check %s: %w", id, err)
	}
	if len(findings) > 0 {
		table := a.Names(ctx, id)
		for i := range findings {
			findings[i].Naming = recovery.NamingOf(table, findings[i].ID)
		}
	}
	return findings, nil
}

// Identify examines an uncertain resource again, with a physical ID that the user typed (S15). It changes nothing.
func (a *App) Identify(ctx context.Context, f *recovery.Finding, physical string) (recovery.Finding, error) {
	w, err := a.connect(ctx, f.Stack)
	if err != nil {
		return recovery.Finding{}, err
	}
	r, err := read(ctx, a, func(v record.View) (record.Record, error) {
		r, ok, err := v.Record(f.Stack, f.ID, f.Gen)
		if err == nil && !ok {
			err = words.NoLongerInStore.With(f.ID)
		}
		return r, err
	})
	if err != nil {
		return recovery.Finding{}, err
	}
	evidence, err := a.gatherer(w).Enter(ctx, r, physical)
	if err != nil {
		return recovery.Finding{}, fmt.Errorf("check %s for %s: %w", physical, f.ID, err)
	}
	judged := recovery.Judge(evidence)
	judged.Naming = f.Naming
	return judged, nil
}

// Decision binds one of a finding's options to the facts that the user saw. Recover refuses it if they change.
func (a *App) Decision(f *recovery.Finding, o recovery.Option) record.Decision {
	return record.Decision{Stack: f.Stack, ID: f.ID, Gen: f.Gen, Rev: f.Rev, Facts: f.Facts, Verdict: f.Verdict,
		Choice: o.Choice, Physical: o.Physical, Entered: f.Entered, Who: a.Who(), At: a.Now().UTC(), Looks: f.Looks}
}

// Recover saves the request's decisions and applies them. It sets r.Parallel itself.
func (a *App) Recover(ctx context.Context, r deploy.RecoverRequest, ctl Control) (Result, error) {
	w, err := a.connect(ctx, r.Stack)
	if err != nil {
		return Result{}, err
	}
	if err := a.limitOlderCopy(ctx, w, &r); err != nil {
		return Result{}, err
	}
	for _, d := range r.Decide {
		if err := a.checkMayDecide(ctx, d); err != nil {
			return Result{}, err
		}
	}
	a.cleanUpMacros(ctx, w)
	r.Parallel = a.Parallel
	for _, d := range r.Decide {
		if err := w.store.SaveDecision(ctx, d); err != nil {
			return Result{}, fmt.Errorf("save the decision on %s: %w", d.ID, err)
		}
	}
	if slices.ContainsFunc(r.Decide, func(d record.Decision) bool { return d.Choice == action.Delete || d.Choice == action.Replace }) {
		if err := a.backUp(ctx, w, "recover"); err != nil {
			return Result{}, err
		}
	}
	result, err := execute(ctx, a, w, ctl, deploy.Recover, r)
	if err == nil && ctx.Err() == nil {
		result.Outcome = a.reportOvertaken(result.Outcome, r)
	}
	return result, err
}

// limitOlderCopy allows no retry or delete of a create that a missing run may have finished (S35). Taking the lock stays possible.
func (a *App) limitOlderCopy(ctx context.Context, w *workspace, r *deploy.RecoverRequest) error {
	outdated, err := missingRuns(ctx, w.store, w.stack)
	if outdated == nil {
		return err
	}
	for _, d := range r.Decide {
		if d.Choice == action.Retry || d.Choice == action.Delete || d.Choice == action.Replace {
			return WithExit(deploy.ExitBlocked, *outdated)
		}
	}
	if r.Auto {
		r.Auto = false
		a.notify(words.NotRecovered.With(outdated))
	}
	return nil
}

// reportOvertaken marks a decision as stale if another run resolved its resource first.
func (a *App) reportOvertaken(o deploy.Outcome, r deploy.RecoverRequest) deploy.Outcome {
	for _, d := range r.Decide {
		if !slices.ContainsFunc(o.Items, func(it deploy.ItemResult) bool { return it.ID == d.ID }) {
			why := words.AnswerOvertaken.With(a.Line("history", r.Stack.String())).String()
			o = deploy.Join(o, notStarted(&recovery.Orphan{ID: d.ID, Gen: d.Gen}, event.Stale, deploy.ExitBlocked, why))
			o.Summary += "; " + d.ID + ": " + why
		}
	}
	return o
}

// notStarted is the outcome of an answer that no run was begun for.
func notStarted(o *recovery.Orphan, r event.Result, exit int, why string) deploy.Outcome {
	return deploy.Outcome{Exit: exit, Exits: []int{exit},
		Items: []deploy.ItemResult{{ID: o.ID, Gen: o.Gen, Type: o.Type, Action: "resolve", Result: r, Reason: why}}}
}

// RecoverEach recovers stacks one after another. One that fails does not stop the others. Logical IDs repeat across stacks, so with
// several the result of each resource goes only to ctl.Sink.
func (a *App) RecoverEach(ctx context.Context, requests []deploy.RecoverRequest, ctl Control) (all Result, failures error) {
	if len(requests) == 1 {
		return a.Recover(ctx, requests[0], ctl)
	}
	for _, request := range requests {
		if ctl.isInterrupted(ctx) {
			all.Outcome = deploy.Join(all.Outcome, deploy.Outcome{Exits: []int{deploy.ExitInterrupted}})
			break
		}
		own, err := a.Recover(ctx, request, ctl)
		if err != nil {
			failures = errors.Join(failures, fmt.Errorf("%s: %w", request.Stack.Name, err))
		}
		all.Outcome = deploy.Join(all.Outcome, own.Outcome)
	}
	all.Items = nil
	return all, failures
}
