package app

import (
	"context"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/record"
)

// A stack is throwaway if every deploy since it was created said so. Its owner has then given up its data in advance (S25).

// throwawayRuns returns a stack's deploys since it was last destroyed. ok is false if it is an ordinary stack.
func (a *App) throwawayRuns(ctx context.Context, id record.StackID) (runs map[string]bool, ok bool, err error) {
	h, err := a.History(ctx, id)
	runs, ok = map[string]bool{}, err == nil
	for _, run := range h.Runs {
		if run.Verb == string(plan.VerbDestroy) && run.Exit == deploy.ExitDone && !run.Ended.IsZero() && len(run.Only) == 0 {
			break
		}
		if run.Verb == string(plan.VerbDeploy) && !run.Basis.Throwaway {
			return nil, false, nil
		}
		// The oldest run decides: a stack that began with an import or a rebuild has data from before.
		runs[run.ID], ok = run.Basis.Throwaway, run.Basis.Throwaway
	}
	return runs, ok, err
}

func (a *App) checkMayBeThrowaway(ctx context.Context, id record.StackID) error {
	if _, ok, err := a.throwawayRuns(ctx, id); ok || err != nil {
		return err
	}
	return Blocked("%s was deployed without --throwaway, and cannot become a throwaway stack. Leave the flag out", id)
}

// ThrowawayLosses returns the resources of a throwaway stack whose data may go without being named: those it created itself.
func (a *App) ThrowawayLosses(ctx context.Context, id record.StackID) (ids []string, _ error) {
	runs, ok, err := a.throwawayRuns(ctx, id)
	if err != nil {
		return nil, err
	}
	if !ok {
		return nil, Blocked("%s is not a throwaway stack: it was deployed without --throwaway. Nothing was changed. Next: %s",
			id, a.Line("destroy", id.String()))
	}
	state, err := a.State(ctx, id)
	excluded := map[string]bool{}
	for _, r := range state.Records {
		if r.Origin != record.ByCreate || !runs[r.CreatedBy] || a.Types.Data(r.Type) == "" {
			excluded[r.ID] = true // a grant covers all versions of an ID
		}
		ids = append(ids, r.ID)
	}
	return slices.DeleteFunc(ids, func(id string) bool { return excluded[id] }), err
}
