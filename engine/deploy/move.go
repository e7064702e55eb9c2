package deploy

import (
	"context"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file applies moves within one stack. For example, the user renames the log group Audit to Trail in the template,
// and passes --move Audit=Trail. One transaction then renames the record, and the references to it in other records,
// tombstones and outputs. AWS gets no call until the run updates the group's tags. move_between.go handles moves to
// another stack.

// neededMoves returns the plan's moves that the selected and approved items need (S67).
func neededMoves(ctx context.Context, env Env, r *Request) (moves []record.Move, _ error) {
	if len(r.Plan.Moves) == 0 {
		return nil, nil
	}
	approvals := plan.ApprovalsOf(r.Approvals)
	starting := map[string]bool{}
	part := r.part()
	approved := func(it *plan.Item) bool { return it.CanRun() && mayStart(it, approvals[it.ID]) }
	held := part.Waiting(approved)
	for _, it := range lists.Where(part.Items, approved) {
		isWaiting := held[it] != "" && r.skips.why == nil // What an automatic rollback skips may still let its dependents run.
		starting[it.ID] = starting[it.ID] || !isWaiting
	}
	err := env.Store.Read(ctx, func(v record.View) error {
		records, _, err := v.Records(r.Plan.Stack)
		moves = move.Needed(r.Plan.Moves, r.Plan.Stack.Name, records, starting)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the records that move: %w", err)
	}
	return moves, nil
}

// moveWithinStack applies a plan's moves within its stack, in one transaction before the run reads its records. It
// reports whether any were still pending.
func moveWithinStack(ctx context.Context, env Env, lock record.Lock, moves []record.Move) (moved bool, _ error) {
	moves = lists.Filter(moves, func(m record.Move) bool { return !m.BetweenStacks() })
	if len(moves) == 0 {
		return false, nil
	}
	err := env.Store.Write(ctx, lock.Fence(), func(tx record.Tx) error {
		pending, err := move.Pending(tx, lock.Stack.Scope, moves)
		moved = len(pending) > 0
		if err != nil || !moved {
			return err
		}
		_, err = newRewrite(env, lock, tx, pending).run()
		return err
	})
	return moved, err
}

// rewrite is the part of a transaction that applies moves to one stack.
type rewrite struct {
	tx    record.Tx
	lock  record.Lock
	now   time.Time
	moves []record.Move
}

func newRewrite(env Env, lock record.Lock, tx record.Tx, moves []record.Move) *rewrite {
	return &rewrite{tx: tx, lock: lock, now: env.Clock.Now().UTC(), moves: moves}
}

// run rewrites records, tombstones and the sources of outputs. It returns the records that have left the stack.
func (w *rewrite) run() (left []record.Record, _ error) {
	left, err := w.records()
	if err == nil {
		err = w.moveTombstones()
	}
	if err == nil {
		err = w.outputSources()
	}
	if err != nil {
		return nil, fmt.Errorf("move %s: %w", w.moves[0], err)
	}
	return left, nil
}

// step returns the journal step of a move. The zero move means a change that another resource's move has caused.
func (w *rewrite) step(id string, by record.Move) record.Step {
	step := record.Step{At: w.now, Stack: w.lock.Stack, Name: record.StepMove(id), Detail: words.RunMoveFollowed.With().String()}
	if by != (record.Move{}) {
		step.Detail = words.RunMoved.With(by.From.In(w.lock.Stack.Name), by.To.In(w.lock.Stack.Name)).String()
	}
	return step
}

// records applies the moves to the stack's records, and returns those that leave the stack. It drops all moving records
// before it writes any, so that two resources can swap their IDs and claims.
func (w *rewrite) records() (left []record.Record, _ error) {
	records, _, err := w.tx.Records(w.lock.Stack)
	if err != nil {
		return nil, err
	}
	var writes []func() error
	for i := range records {
		after, by, changed := move.Record(&records[i], w.moves, w.lock.RunID)
		if after.Address() != records[i].Address() {
			if err := w.tx.DropRecord(&records[i], nil, w.step(records[i].ID, by)); err != nil {
				return nil, err
			}
		}
		switch {
		case after.Stack != w.lock.Stack:
			left = append(left, *after)
		case changed:
			after.UpdatedAt = w.now
			writes = append(writes, func() error { return w.tx.PutRecord(after, w.step(after.ID, by)) })
		}
	}
	for _, write := range writes {
		if err := write(); err != nil {
			return nil, err
		}
	}
	return left, nil
}

// moveTombstones applies the moves to the stack's tombstones.
func (w *rewrite) moveTombstones() error {
	tombstones, err := w.tx.Tombstones(w.lock.Stack)
	if err != nil {
		return err
	}
	for _, tombstone := range tombstones {
		after, changed := move.Tombstone(tombstone, tombstones, w.moves)
		if !changed {
			continue
		}
		if err := w.tx.DropTombstone(tombstone, w.step(tombstone.ID, record.Move{})); err != nil {
			return err
		}
		if err := w.tx.PutTombstone(after, w.step(after.ID, record.Move{})); err != nil {
			return err
		}
	}
	return nil
}

// outputSources applies the moves to the sources of the stored outputs, so that a later delete still withdraws those
// outputs first (S62).
func (w *rewrite) outputSources() error {
	runs, err := w.tx.Runs(w.lock.Stack)
	last := plan.LastWithOutputs(runs)
	if err != nil || last == nil {
		return err
	}
	changed := false
	for name, refs := range last.OutputSources {
		after := move.Refs(refs, w.lock.Stack.Name, w.lock.Stack.Name, w.moves)
		changed = changed || !slices.Equal(after, refs)
		last.OutputSources[name] = after
	}
	if !changed {
		return nil
	}
	return w.tx.PutRun(*last)
}
