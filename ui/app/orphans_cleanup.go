package app

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
)

// CleanUp is an answer for an orphan that may also delete it.
type CleanUp struct {
	Resolution
	// Consent is the removal that the user saw. A delete runs only on that resource, and with no more than those grants.
	Consent *plan.Item
}

// CleanUp applies answers for orphans, one stack after another. A stack that fails does not stop the others.
// Logical IDs repeat across stacks, so the result of each orphan goes to ctl.Sink, which must be set.
func (a *App) CleanUp(ctx context.Context, answers []CleanUp, ctl Control) (Result, error) {
	var outcomes []deploy.Outcome
	var failures []error
	for len(answers) > 0 {
		id := answers[0].Orphan.Stack
		own := slices.DeleteFunc(slices.Clone(answers), func(c CleanUp) bool { return c.Orphan.Stack != id })
		answers = slices.DeleteFunc(slices.Clone(answers), func(c CleanUp) bool { return c.Orphan.Stack == id })
		began := event.Began{Stack: id}
		for _, c := range own {
			if c.To != recovery.ToDelete || c.Orphan.Tombstone == nil { // a deleted note is reported under its new version
				began.Items = append(began.Items, event.Item{ID: c.Orphan.ID, Gen: c.Orphan.Gen, Type: c.Orphan.Type})
			}
		}
		ctl.Sink.Emit(event.Envelope{At: a.Now(), Event: began})
		o, err := a.cleanUpStack(ctx, id, own, ctl)
		if err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", id.Name, err))
		}
		for _, it := range o.Items {
			ctl.Sink.Emit(event.Envelope{At: a.Now(), Event: event.Settled{ID: it.ID, Gen: it.Gen, Result: it.Result, Reason: it.Reason}})
		}
		outcomes = append(outcomes, o)
	}
	all := deploy.Join(outcomes...)
	all.Items = nil
	return Result{Outcome: all}, errors.Join(failures...)
}

func (a *App) cleanUpStack(ctx context.Context, id record.StackID, answers []CleanUp, ctl Control) (deploy.Outcome, error) {
	var others []Resolution
	var refs []record.Ref
	var outcomes []deploy.Outcome
	consents := map[record.Ref]*plan.Item{}
	still, err := a.orphansOf(ctx, nil, id)
	if err != nil {
		return deploy.Outcome{}, err
	}
	for _, c := range answers {
		ref := record.Ref{ID: c.Orphan.ID, Gen: c.Orphan.Gen}
		switch {
		case ctl.stopped():
			outcomes = append(outcomes, notStarted(&c.Orphan, event.Skipped, deploy.ExitInterrupted, "stopped before its turn"))
			continue
		case c.To != recovery.ToDelete:
			others = append(others, c.Resolution)
			continue
		case c.Orphan.Tombstone != nil: // a note becomes a record first, perhaps under a new version
			r, err := a.ResolveOrphans(ctx, id, []Resolution{c.Resolution}, Control{Stop: ctl.Stop})
			if err != nil {
				return deploy.Join(outcomes...), err
			}
			if r.Exit != deploy.ExitDone || len(r.Items) != 1 {
				outcomes = append(outcomes, r.Outcome)
				continue
			}
			ref.Gen = r.Items[0].Gen
		case !slices.ContainsFunc(still, func(o recovery.Orphan) bool { return o.Record != nil && o.Record.Ref() == ref }):
			outcomes = append(outcomes, notStarted(&c.Orphan, event.Stale, deploy.ExitBlocked, "it is no longer an orphan"))
			continue
		}
		refs, consents[ref] = append(refs, ref), c.Consent
	}
	resolved, err := a.ResolveOrphans(ctx, id, others, ctl)
	outcomes = append(outcomes, resolved.Outcome)
	if err != nil || len(refs) == 0 {
		return deploy.Join(outcomes...), err
	}
	removed, err := a.removeAsConsented(ctx, id, refs, consents, ctl)
	return deploy.Join(append(outcomes, removed.Outcome)...), err
}

func (a *App) removeAsConsented(ctx context.Context, id record.StackID, refs []record.Ref, consents map[record.Ref]*plan.Item,
	ctl Control) (Result, error) {
	c, err := a.PlanRemoval(ctx, id, refs...)
	if err != nil {
		return Result{}, err
	}
	var r ApplyRequest
	for _, it := range c.Plan.Items {
		// A newer revision means that a deploy has used the record since (S17). A note had none.
		if saw := consents[record.Ref{ID: it.ID, Gen: it.Gen}]; saw != nil && saw.Physical == it.Physical && (saw.Rev == 0 || saw.Rev == it.Rev) {
			r.Approvals = append(r.Approvals, deploy.Approval{ID: it.ID, Gen: it.Gen, Grants: saw.Needs})
		}
	}
	return a.Apply(ctx, c, r, ctl)
}
