package deploy

import (
	"context"
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/state"
)

// runStoreChange is runStoreChanges for one item. do may return the item with more details.
func runStoreChange(ctx context.Context, env Env, stack record.StackID, verb string, item event.Item,
	do func(context.Context, *activeRun) (ending, event.Item)) (Outcome, error) {
	items := []event.Item{item}
	return runStoreChanges(ctx, env, env.newLock(stack, verb), items, nil, func(ctx context.Context, s *activeRun) (end ending) {
		end, items[0] = do(ctx, s)
		return end
	})
}

// runStoreChanges takes the lock and calls do to change the store. All items get the same result. It ignores unusable
// records, because it may be dropping one.
func runStoreChanges(ctx context.Context, env Env, lock record.Lock, items []event.Item, outputs []plan.Output,
	do func(context.Context, *activeRun) ending) (Outcome, error) {
	lock, err := env.Store.Acquire(ctx, lock)
	if err != nil {
		return Outcome{}, err
	}
	records, err := state.Read(ctx, env.Store, lock.Stack, env.Clock.Now())
	if err == nil {
		err = planner.CheckNotExporting(env.Flags, records)
	}
	if err != nil {
		return Outcome{}, abort(ctx, env, lock, err)
	}
	return runLocked(ctx, env, lock, records, items, outputs, do), nil
}

// runLocked announces the items, calls do, gives every item the result, and ends the run. The caller must hold the
// lock.
func runLocked(ctx context.Context, env Env, lock record.Lock, records *state.Stack, items []event.Item, outputs []plan.Output,
	do func(context.Context, *activeRun) ending) Outcome {
	s := newActiveRun(env, lock, records, plan.DefaultParallel)
	s.announce(event.Began{Stack: lock.Stack, Verb: lock.Verb, Owner: lock.Owner, Epoch: lock.Epoch, Items: slices.Clone(items)},
		record.Names(records.Records()))
	end := do(ctx, s)
	counts := map[event.Result]int{end.result: len(items)}
	o := Outcome{RunID: lock.RunID, Summary: summary(counts, s.halt.draining()), Exits: s.exits(counts, nil, 0)}
	o.Caveats = s.listCaveats
	o.NeededGap = s.neededGap
	if end.result == event.Done {
		o.Outputs = outputs
	}
	for _, it := range items {
		r := ItemResult{ID: it.ID, Gen: it.Gen, Type: it.Type, Action: it.Action, Result: end.result, Physical: it.Physical, Reason: end.reason()}
		o.Items = append(o.Items, s.settle(r, false))
	}
	return s.conclude(ctx, o, counts)
}
