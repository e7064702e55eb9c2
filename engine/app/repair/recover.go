package repair

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file implements "reclaim recover". For example, a deploy dies while it creates a table, so no response is
// recorded and the table is uncertain. Findings searches AWS, and returns a finding such as "yours", with the user's
// options. Decision records the option that the user chose, and Recover applies it.
//
// Package recovery weighs the evidence, and package deploy sends the calls.

// Findings examines a stack's uncertain resources. With check it asks AWS; without, it reads only the store.
func (rp *Repair) Findings(ctx context.Context, id record.StackID, check bool) ([]recovery.Finding, error) {
	open := rp.OpenOffline
	if check {
		open = rp.Connect
	}
	w, err := open(ctx, id)
	if err != nil {
		return nil, err
	}
	rp.stackInfo.WarnBeforeRecovery(ctx, id)
	findings, err := rp.Gatherer(w).Survey(ctx, id, check)
	if err != nil {
		return nil, fmt.Errorf("check %s: %w", id, err)
	}
	if len(findings) == 0 {
		return findings, nil
	}
	stored, err := rp.Records(ctx, id)
	if err != nil {
		return nil, err
	}
	created := map[string][]int{} // the generations of each logical ID
	for _, r := range lists.Where(stored.Records, func(r *record.Record) bool { return !r.Uncertain() }) {
		created[r.ID] = append(created[r.ID], r.Gen)
	}
	table := rp.stackInfo.Names(ctx, id)
	for i := range findings {
		f := &findings[i]
		f.Naming = recovery.NamingOf(table, f.ID)
		f.HasNamesake = len(lists.Without(created[f.ID], f.Gen)) > 0
	}
	return findings, nil
}

// Identify examines an uncertain resource again, with a physical ID that the user typed (S15). It changes nothing.
func (rp *Repair) Identify(ctx context.Context, f *recovery.Finding, physical string) (recovery.Finding, error) {
	w, err := rp.Connect(ctx, f.Stack)
	if err != nil {
		return recovery.Finding{}, err
	}
	r, err := rp.Read(ctx, func(v record.View) (record.Record, error) {
		r, ok, err := v.Record(f.Stack, f.ID, f.Gen)
		if err == nil && !ok {
			err = words.NoLongerInStore.With(f.ID)
		}
		return r, err
	})
	if err != nil {
		return recovery.Finding{}, err
	}
	evidence, err := rp.Gatherer(w).Enter(ctx, r, physical)
	if err != nil {
		return recovery.Finding{}, fmt.Errorf("check %s for %s: %w", physical, f.ID, err)
	}
	judged := recovery.Judge(evidence)
	judged.Naming = f.Naming
	judged.HasNamesake = f.HasNamesake
	return judged, nil
}

// Decision builds the decision for one of a finding's options, with a hash of the evidence that the user saw. Recover
// refuses the decision if that evidence changes.
func (rp *Repair) Decision(f *recovery.Finding, o recovery.Option) record.Decision {
	return record.Decision{Stack: f.Stack, ID: f.ID, Gen: f.Gen, Rev: f.Rev, InputHash: f.InputHash, Verdict: f.Verdict,
		Choice: o.Choice, Physical: o.Physical, Entered: f.Entered, Who: rp.Who(), At: rp.Now().UTC(), Looks: f.Looks}
}

// Recover saves the request's decisions and applies them. It sets r.Parallel itself.
func (rp *Repair) Recover(ctx context.Context, r deploy.RecoverRequest, ctl prepare.Control) (runner.Result, error) {
	// Finishing a create writes properties, so fail if a broken reclaim.yaml may exclude some of them from writes.
	file, err := rp.Project()
	if err != nil && file.MayLimitWrites() {
		return runner.Result{}, err
	}
	w, err := rp.Connect(ctx, r.Stack)
	if err != nil {
		return runner.Result{}, err
	}
	if err := rp.limitOlderCopy(ctx, w, &r); err != nil {
		return runner.Result{}, err
	}
	for _, d := range r.Decide {
		if err := rp.checkMayDecide(ctx, d); err != nil {
			return runner.Result{}, err
		}
	}
	rp.selector.Binder.CleanUpMacros(ctx, w)
	r.Parallel = rp.Parallel
	for _, d := range r.Decide {
		if err := w.Store.SaveDecision(ctx, d); err != nil {
			return runner.Result{}, fmt.Errorf("save the decision on %s: %w", d.ID, err)
		}
	}
	if slices.ContainsFunc(r.Decide, func(d record.Decision) bool { return d.Choice == action.Delete || d.Choice == action.Replace }) {
		if err := rp.runner.BackUp(ctx, w, "recover"); err != nil {
			return runner.Result{}, err
		}
	}
	result, err := runner.Execute(ctx, rp.runner, w, ctl, deploy.Recover, r)
	if err == nil && ctx.Err() == nil {
		result.Outcome = rp.reportOvertaken(result.Outcome, r)
	}
	return result, err
}

// limitOlderCopy restricts recovery in a store that was restored from an old backup. It forbids retries, deletes and
// replacements, because a run that the backup lacks may have finished the create (S35). Taking the lock is still allowed.
func (rp *Repair) limitOlderCopy(ctx context.Context, w *workspace.Stack, r *deploy.RecoverRequest) error {
	outdated, err := workspace.MissingRuns(ctx, w.Store, w.ID)
	if outdated == nil {
		return err
	}
	for _, d := range r.Decide {
		if d.Choice == action.Retry || d.Choice == action.Delete || d.Choice == action.Replace {
			return workspace.WithExit(deploy.ExitBlocked, *outdated)
		}
	}
	r.OnlyDecided = true
	if r.Auto {
		r.Auto = false
		rp.Tell(words.NotRecovered.With(outdated))
	}
	return nil
}

// reportOvertaken marks a decision as stale if another run resolved its resource first.
func (rp *Repair) reportOvertaken(o deploy.Outcome, r deploy.RecoverRequest) deploy.Outcome {
	for _, d := range r.Decide {
		if !slices.ContainsFunc(o.Items, func(it deploy.ItemResult) bool { return it.ID == d.ID }) {
			why := words.AnswerOvertaken.With(rp.Line("history", r.Stack.String())).String()
			o = deploy.Join(o, notStarted(&recovery.Orphan{ID: d.ID, Gen: d.Gen}, event.Stale, deploy.ExitBlocked, why))
			o.Summary += "; " + d.ID + ": " + why
		}
	}
	return o
}

// notStarted returns the outcome for a user's answer that was rejected or skipped before a run began.
func notStarted(o *recovery.Orphan, r event.Result, exit int, why string) deploy.Outcome {
	return deploy.Outcome{Exit: exit, Exits: []int{exit},
		Items: []deploy.ItemResult{{ID: o.ID, Gen: o.Gen, Type: o.Type, Action: "resolve", Result: r, Reason: why}}}
}

// RecoverEach recovers stacks one after another, and continues after a stack fails. With several stacks, the results of
// individual resources go only to ctl.Sink, because logical IDs can repeat across stacks.
func (rp *Repair) RecoverEach(ctx context.Context, requests []deploy.RecoverRequest, ctl prepare.Control) (all runner.Result, failures error) {
	if len(requests) == 1 {
		return rp.Recover(ctx, requests[0], ctl)
	}
	for _, request := range requests {
		if ctl.IsInterrupted(ctx) {
			all.Outcome = deploy.Join(all.Outcome, deploy.Outcome{Exits: []int{deploy.ExitInterrupted}})
			break
		}
		own, err := rp.Recover(ctx, request, ctl)
		if err != nil {
			failures = errors.Join(failures, fmt.Errorf("%s: %w", request.Stack.Name, err))
		}
		all.Outcome = deploy.Join(all.Outcome, own.Outcome)
	}
	all.Items = nil
	return all, failures
}
