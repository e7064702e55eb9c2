package app

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/ui/text"
)

// Resolution is the user's answer for one orphan.
type Resolution struct {
	Orphan recovery.Orphan
	Seen   recovery.Sighting
	// To is ToReclaim, ToAbandon or ToForget. ToDelete only turns a note back into a record, ready for PlanRemoval.
	To recovery.Resolution
	At time.Time
}

// ResolveOrphans applies answers for the orphans of one stack. It checks each one again first.
func (a *App) ResolveOrphans(ctx context.Context, id record.StackID, answers []Resolution, ctl Control) (Result, error) {
	w, err := a.connect(ctx, id)
	if err == nil {
		err = a.CheckUnlocked(ctx, id)
	}
	if err != nil {
		return Result{}, err
	}
	outcomes, err := a.resolveCreates(ctx, id, answers, ctl)
	if err != nil {
		return Result{}, err
	}
	copied := &backup{store: w.store}
	for _, group := range groupNotes(answers) {
		first := &group[0].Orphan
		if ctx.Err() != nil || ctl.stopped() {
			outcomes = append(outcomes, notStarted(first, event.Skipped, deploy.ExitInterrupted, "stopped before its turn"))
			continue
		}
		r, err := a.resolveNotes(ctx, group, copied, ctl)
		if err != nil {
			r.Outcome = notStarted(first, resultOf(err), ExitCode(err), err.Error())
		}
		outcomes = append(outcomes, r.Outcome)
	}
	return Result{deploy.Join(outcomes...), copied.path}, nil
}

// resolveCreates handles all unfinished creates in one recovery.
func (a *App) resolveCreates(ctx context.Context, id record.StackID, answers []Resolution, ctl Control) ([]deploy.Outcome, error) {
	var decisions []record.Decision
	for _, answer := range answers {
		if answer.Orphan.Tombstone != nil {
			continue
		}
		d, ok := answer.Orphan.Decision(answer.To, &answer.Seen)
		if !ok {
			return nil, fmt.Errorf("that answer is not offered for %s. Nothing was changed", answer.Orphan.ID)
		}
		d.Who, d.At = a.Who(), answer.At.UTC()
		decisions = append(decisions, d)
	}
	if len(decisions) == 0 {
		return nil, nil
	}
	r, err := a.Recover(ctx, deploy.RecoverRequest{Stack: id, Decide: decisions}, ctl)
	return []deploy.Outcome{r.Outcome}, err
}

// groupNotes groups the answers for notes by resource and version.
func groupNotes(answers []Resolution) (groups [][]Resolution) {
	for _, r := range answers {
		if r.Orphan.Tombstone == nil {
			continue
		}
		i := slices.IndexFunc(groups, func(g []Resolution) bool { return g[0].Orphan.ID == r.Orphan.ID && g[0].Orphan.Gen == r.Orphan.Gen })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], r)
	}
	return groups
}

func resultOf(err error) event.Result {
	switch code := ExitCode(err); {
	case code == deploy.ExitError, code == deploy.ExitStore:
		return event.Failed
	case errors.Is(err, record.ErrConflict):
		return event.Stale
	default:
		return event.Blocked
	}
}

func (a *App) resolveNotes(ctx context.Context, group []Resolution, copied *backup, ctl Control) (Result, error) {
	notes, err := a.currentNotes(ctx, group)
	if err != nil {
		return Result{}, err
	}
	c, err := a.CheckNotes(ctx, notes)
	sawStranger := slices.ContainsFunc(group, func(r Resolution) bool { return r.Seen.State == recovery.SightAnother })
	switch to := group[0].To; {
	case err != nil:
		return Result{}, err
	case to == recovery.ToForget && c.Droppable && (sawStranger || !c.Stranger):
		return a.forget(ctx, c.Drop(), copied, ctl)
	case to == recovery.ToForget || c.Found == nil || c.Found.Tombstone.Seq != group[0].Orphan.Tombstone.Seq:
		return Result{}, c.Refuse(to)
	case to == recovery.ToReclaim:
		if err := a.CheckKeepable(ctx, c.Found); err != nil {
			return Result{}, err
		}
	}
	return a.Restore(ctx, c.Found, ctl)
}

// currentNotes reads a group's notes again, and fails if they are not the ones that the user answered for (S17).
func (a *App) currentNotes(ctx context.Context, group []Resolution) (notes []text.Orphan, _ error) {
	first := &group[0].Orphan
	all, err := a.orphansOf(ctx, nil, first.Stack)
	if err != nil {
		return nil, err
	}
	answered := 0
	for _, o := range all {
		if o.Tombstone == nil || o.ID != first.ID || o.Gen != first.Gen {
			continue
		}
		notes = append(notes, text.Orphan{Orphan: o})
		if slices.ContainsFunc(group, func(r Resolution) bool { return r.Orphan.Tombstone.Seq == o.Tombstone.Seq }) {
			answered++
		}
	}
	if answered == 0 || group[0].To == recovery.ToForget && (answered != len(notes) || answered != len(group)) {
		return nil, fmt.Errorf("the notes of %s changed after you answered: %w. Nothing was changed", first.ID, record.ErrConflict)
	}
	return notes, nil
}
