package cli

import (
	"context"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/recovery"
)

// recoverRun is deploy.Recover, and reports as stale each decision whose record another run resolved first.
func recoverRun(ctx context.Context, env deploy.Env, r deploy.RecoverRequest) (deploy.Outcome, error) {
	o, err := deploy.Recover(ctx, env, r)
	if err != nil || ctx.Err() != nil {
		return o, err
	}
	for _, d := range r.Decide {
		if !slices.ContainsFunc(o.Items, func(it deploy.ItemResult) bool { return it.ID == d.ID }) {
			why := "another run resolved it first, so " + string(d.Choice) + " was not carried out. See: " + env.Flags.Line("history", r.Stack.String())
			o = deploy.Join(o, notBegun(&recovery.Orphan{ID: d.ID, Gen: d.Gen}, event.Stale, deploy.ExitBlocked, why))
			o.Summary += "; " + d.ID + ": " + why
		}
	}
	return o, nil
}
