package cli

import (
	"context"
	"fmt"
	"maps"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/ui/tui/screen"
)

// Counts counts what is blocked and orphaned in a stack, from the store alone.
func (b *backend) Counts(ctx context.Context, id record.StackID) (screen.Counts, error) {
	return read(ctx, b.st, func(v record.View) (screen.Counts, error) {
		var c screen.Counts
		last, err := lastPlanOf(v, id)
		if err != nil {
			last = nil // a plan that cannot be read is for state check to tell
		}
		if err := blockedIn(v, id, last, &c); err != nil {
			return c, err
		}
		named := b.namedBy(last)
		if c.Missing, err = missing(v, id, named); err != nil {
			return c, err
		}
		list, err := recovery.Orphans(v, id, named, b.Alive)
		for i := range list {
			if list[i].Kind != recovery.OrphanUnfinished {
				c.Orphans++
			}
		}
		return c, err
	})
}

// missing counts the resources that a template names and that were not created.
func missing(v record.View, id record.StackID, named *recovery.Named) (int, error) {
	if named == nil {
		return 0, nil
	}
	records, _, err := v.Records(id)
	left := maps.Clone(named.IDs)
	for i := range records {
		if !records[i].Uncertain() {
			delete(left, records[i].ID)
		}
	}
	return len(left), err
}

// blockedIn counts what is blocked in the last plan, or in the last run where that is newer.
func blockedIn(v record.View, id record.StackID, last *plan.Plan, c *screen.Counts) error {
	runs, err := executionsOf(v, id)
	if err != nil {
		return err
	}
	if last != nil {
		c.BlockedIn, c.BlockedAt = "the plan made", last.MadeAt
		for i := range last.Items {
			if last.Items[i].Action == plan.Blocked {
				c.Blocked++
			}
		}
	}
	if len(runs) > 0 && runs[0].Ended.After(c.BlockedAt) {
		c.Blocked, c.BlockedIn, c.BlockedAt = runs[0].Counts[string(event.Blocked)], "the "+runs[0].Verb+" that ended", runs[0].Ended
	}
	return nil
}

// Watch gives sink the events of the execution that holds a stack in another process until it is over; see session.watch.
func (b *backend) Watch(ctx context.Context, h record.Hold, sink event.Sink) (deploy.Outcome, error) {
	return b.watch(ctx, b.st, h, sink)
}

// History is what ran in a stack.
func (b *backend) History(ctx context.Context, id record.StackID) (screen.History, error) {
	return read(ctx, b.st, func(v record.View) (screen.History, error) {
		out := screen.History{Word: stackArg(v, id)}
		h, err := holdIn(v, id)
		if err != nil {
			return out, err
		}
		if h != nil {
			out.Hold = b.holdOf(*h)
		}
		out.Runs, err = executionsOf(v, id)
		return out, err
	})
}

// Journal is what is written of one execution.
func (b *backend) Journal(ctx context.Context, id record.StackID, execution string) (screen.Journal, error) {
	return read(ctx, b.st, func(v record.View) (screen.Journal, error) {
		steps, decisions, err := journalOf(v, id, execution)
		return screen.Journal{Steps: steps, Decisions: decisions}, err
	})
}

// Recorded are the events that an execution left, none where they are not kept any more.
func (b *backend) Recorded(_ context.Context, execution string) ([]event.Envelope, error) {
	var out []event.Envelope
	err := b.spooled(b.st.Dir(), execution, func(e event.Envelope) { out = append(out, e) })
	return out, err
}

// Rollback looks at the cloud and plans to take back what an execution made. The plan is kept unless it is empty.
func (b *backend) Rollback(ctx context.Context, id record.StackID, execution string) (*plan.Plan, error) {
	h, err := heldBy(ctx, b.st, id)
	if err != nil {
		return nil, err
	}
	if h != nil {
		return nil, fmt.Errorf("%w. Next: recover the stack first", &record.HeldError{Hold: *h})
	}
	w, err := b.workOf(ctx, id, true)
	if err != nil {
		return nil, err
	}
	return b.planRollback(ctx, w, execution, plan.DefaultParallel)
}

// Types are the registered types, by name.
func (b *backend) Types() []*resource.Schema { return b.schemas(b.App.Types.Names()) }
