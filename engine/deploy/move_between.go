package deploy

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file moves a record to another stack, as --move Api:Jobs=Data:Jobs does for a queue. AWS gets no call until the
// run updates the queue's tags. A kill must neither lose the record, nor leave it in both stacks.
//
// No transaction spans two stacks, because each stack has its own log in a team store. A move between stacks therefore
// takes both locks and makes four commits. At every moment, a record or a tombstone holds the resource's full state. A
// stack cannot be planned while it has such a tombstone.
//
//  1. The destination writes a tombstone for each incoming resource.
//  2. The source turns its records into tombstones. This decides the move.
//  3. The destination turns its tombstones into records.
//  4. The source drops its tombstones.
//
// A recovery repeats steps 3 and 4. That undoes a move which was interrupted before step 2, and finishes any other.

// moveBetweenStacks applies a plan's moves to and from other stacks. It runs before the plan's own stack is locked.
func moveBetweenStacks(ctx context.Context, env Env, r *Request, moves []record.Move) error {
	route := func(m record.Move) [2]string { return [2]string{m.From.Stack, m.To.Stack} }
	for _, together := range lists.GroupBy(lists.Filter(moves, record.Move.BetweenStacks), route) {
		pending, err := pendingMoves(record.LatestOfAll(ctx), env, r.Plan.Stack.Scope, together)
		if err == nil && len(pending) > 0 {
			err = moveUnderLocks(ctx, env, r, pending)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func pendingMoves(ctx context.Context, env Env, scope resource.Scope, moves []record.Move) (pending []record.Move, err error) {
	err = env.Store.Read(ctx, func(v record.View) (err error) {
		pending, err = move.Pending(v, scope, moves)
		return err
	})
	return pending, err
}

// moveUnderLocks locks both stacks and transfers the records. It locks them in the order of their names, so that one of
// two concurrent moves gets both locks.
func moveUnderLocks(ctx context.Context, env Env, r *Request, moves []record.Move) (err error) {
	locks := map[string]record.Lock{}
	for _, stack := range move.Stacks(r.Plan.Stack.Scope, moves) {
		wanted := env.newLock(stack, record.VerbMove)
		wanted.Request = r.Asked // After a kill, nothing else says which deploy is to go on.
		wanted.Release = r.Release
		lock, lockErr := env.Store.Acquire(ctx, wanted)
		if lockErr != nil {
			return lockErr
		}
		locks[stack.Name] = lock
		defer func() {
			err = endMoveRun(ctx, env, lock, words.RunMoves.With(words.Some(lists.Map(moves, record.Move.String), 5)), err)
		}()
	}
	t := transfer{env: env, from: locks[moves[0].From.Stack], to: locks[moves[0].To.Stack]}
	return t.run(context.WithoutCancel(ctx), moves) // An interrupt would only leave work for a recovery.
}

// endMoveRun releases the lock of a move. It returns failure, joined with any error from the release.
func endMoveRun(ctx context.Context, env Env, lock record.Lock, result words.Message, failure error) error {
	if failure != nil {
		return abort(ctx, env, lock, failure)
	}
	run := lock.Begun()
	run.Ended = env.Clock.Now().UTC()
	run.Result = result.String()
	return env.Store.Release(context.WithoutCancel(ctx), lock.Fence(), run)
}

// reportDeparture reports the result of a resource that moves to another stack. The move happened before the run began,
// unless it had to wait.
func (d *deployment) reportDeparture(it *plan.Item) {
	t := &task{activeRun: d.activeRun, planned: it, gen: it.Gen, approvals: d.approvalsOf(it)}
	end := ends(event.Done, words.RunMoved.With(it.ID, it.MovesTo))
	if here := d.records.Generation(it.Ref()); here != nil && here.Physical == it.Physical {
		end = d.whyNotStart(t)
	}
	if !end.ended() {
		end = ends(event.Skipped, words.RunWaitsFor.With(it.MovesTo))
	}
	d.addResult(it, t.end(end))
}

// transfer moves records from one locked stack to another.
type transfer struct {
	env      Env
	from, to record.Lock
}

// run performs a transfer in four commits: announce, depart, and the two of finish.
func (t transfer) run(ctx context.Context, moves []record.Move) error {
	for _, lock := range []record.Lock{t.from, t.to} {
		records, err := readUsable(ctx, t.env, lock.Stack)
		if err != nil {
			return err
		}
		if err := planner.CheckNotExporting(t.env.Flags, records); err != nil {
			return err
		}
	}
	moves, err := pendingMoves(ctx, t.env, t.from.Stack.Scope, moves)
	if err != nil || len(moves) == 0 {
		return err
	}
	if err := t.announce(ctx, moves); err != nil {
		return err
	}
	if err := t.depart(ctx, moves); err != nil {
		return err // It may have been committed all the same, and only a recovery can tell.
	}
	_, err = t.finish(ctx)
	return err
}

// announce writes a tombstone for each move in the destination stack. It is the first commit of a transfer.
func (t transfer) announce(ctx context.Context, moves []record.Move) error {
	return t.env.Store.Write(ctx, t.to.Fence(), func(tx record.Tx) error {
		for _, m := range moves {
			leaving, _, err := tx.Record(t.from.Stack, m.From.ID, m.Gen)
			if err != nil {
				return err
			}
			tombstone := t.tombstone(t.to.Stack, m.To.ID, &leaving, &record.Transit{Move: m})
			if err := tx.PutTombstone(tombstone, t.step(t.to, tombstone.ID, words.RunMoveBegun.With(m.From, m.To))); err != nil {
				return err
			}
		}
		return nil
	})
}

// depart replaces the moving records in the source stack with tombstones that contain them, which frees their claims.
// It is the second commit of a transfer.
func (t transfer) depart(ctx context.Context, moves []record.Move) error {
	return t.env.Store.Write(ctx, t.from.Fence(), func(tx record.Tx) error {
		left, err := newRewrite(t.env, t.from, tx, moves).run()
		if err != nil {
			return err
		}
		for i := range left {
			r := &left[i]
			m := moves[slices.IndexFunc(moves, func(m record.Move) bool { return m.To == r.Address() })]
			tombstone := t.tombstone(t.from.Stack, m.From.ID, r, &record.Transit{Move: m, Record: r})
			if err := tx.PutTombstone(tombstone, t.step(t.from, tombstone.ID, words.RunMoveBegun.With(m.From, m.To))); err != nil {
				return err
			}
		}
		return nil
	})
}

// finish writes the records in the destination stack and drops both stacks' tombstones, which are the last two commits
// of a transfer. It returns the result of each move.
func (t transfer) finish(ctx context.Context) ([]ItemResult, error) {
	var announced, departed []record.Tombstone
	err := t.env.Store.Read(ctx, func(v record.View) (err error) {
		announced, err = t.tombstonesOf(v, t.to.Stack)
		if err != nil {
			return err
		}
		departed, err = t.tombstonesOf(v, t.from.Stack)
		return err
	})
	if err == nil && len(announced) > 0 {
		err = t.env.Store.Write(ctx, t.to.Fence(), func(tx record.Tx) error { return t.arrive(tx, announced, departed) })
	}
	if err == nil && len(departed) > 0 {
		err = t.env.Store.Write(ctx, t.from.Fence(), func(tx record.Tx) error { return t.dropTombstones(tx, t.from, departed, departed) })
	}
	if err != nil {
		return nil, fmt.Errorf("move from %s to %s: %w", t.from.Stack.Name, t.to.Stack.Name, err)
	}
	var results []ItemResult
	byMove := func(tombstone record.Tombstone) record.Move { return tombstone.Transit.Move }
	for _, tombstones := range lists.GroupBy(slices.Concat(announced, departed), byMove) {
		m := tombstones[0].Transit.Move
		results = append(results, ItemResult{ID: m.To.ID, Gen: m.Gen, Type: tombstones[0].Type, Action: record.VerbMove, Result: event.Done,
			Physical: m.Physical, Reason: moveResult(m, departed).String()})
	}
	return results, nil
}

// arrive writes the departed records in the destination stack, and drops the announcements. It is the third commit of a
// transfer. A record whose announcement is gone is skipped, because it arrived earlier and may have been deleted since.
func (t transfer) arrive(tx record.Tx, announced, departed []record.Tombstone) error {
	for _, tombstone := range departed {
		m := tombstone.Transit.Move
		if !hasMove(announced, m) {
			continue
		}
		r := tombstone.Transit.Record.Clone()
		r.UpdatedAt = t.env.Clock.Now().UTC()
		if err := tx.PutRecord(r, t.step(t.to, r.ID, moveResult(m, departed))); err != nil {
			return err
		}
	}
	return t.dropTombstones(tx, t.to, announced, departed)
}

func (t transfer) dropTombstones(tx record.Tx, lock record.Lock, tombstones, departed []record.Tombstone) error {
	for _, tombstone := range tombstones {
		if err := tx.DropTombstone(tombstone, t.step(lock, tombstone.ID, moveResult(tombstone.Transit.Move, departed))); err != nil {
			return err
		}
	}
	return nil
}

// moveResult returns the message that a move was applied or undone. The second commit of the transfer decides which.
func moveResult(m record.Move, departed []record.Tombstone) words.Message {
	if hasMove(departed, m) {
		return words.RunMoved.With(m.From, m.To)
	}
	return words.RunMoveUndone.With(m.From, m.To)
}

func hasMove(tombstones []record.Tombstone, m record.Move) bool {
	return slices.ContainsFunc(tombstones, func(tombstone record.Tombstone) bool { return tombstone.Transit.Move == m })
}

// tombstonesOf returns this transfer's tombstones in one of its two stacks.
func (t transfer) tombstonesOf(v record.View, stack record.StackID) ([]record.Tombstone, error) {
	tombstones, err := v.Tombstones(stack)
	return lists.Filter(tombstones, func(tombstone record.Tombstone) bool {
		return tombstone.Transit != nil && tombstone.Transit.Move.From.Stack == t.from.Stack.Name && tombstone.Transit.Move.To.Stack == t.to.Stack.Name
	}), err
}

func (t transfer) tombstone(stack record.StackID, id string, r *record.Record, transit *record.Transit) record.Tombstone {
	return record.Tombstone{Stack: stack, ID: id, Type: r.Type, Gen: r.Gen, Nonces: r.Nonces(), Key: r.Key, Identity: r.Identity,
		Nonce: r.Nonce, Why: record.WhyMoving, Who: t.env.Owner.User, At: t.env.Clock.Now().UTC(), Transit: transit}
}

func (t transfer) step(lock record.Lock, id string, detail words.Message) record.Step {
	return record.Step{At: t.env.Clock.Now().UTC(), Stack: lock.Stack, Name: record.StepMove(id), Detail: detail.String()}
}

// recoverMoves finishes or undoes the interrupted moves of the stack that a recovery has locked.
func recoverMoves(ctx context.Context, env Env, lock record.Lock) (results []ItemResult, _ error) {
	partners, err := movePartners(ctx, env, lock)
	if err != nil {
		return nil, fmt.Errorf("read the moves of %s: %w", lock.Stack, err)
	}
	for _, stack := range partners {
		partner, err := lockPartner(ctx, env, lock, stack)
		if err != nil {
			return nil, err
		}
		outgoing, err := transfer{env: env, from: lock, to: partner}.finish(ctx)
		var incoming []ItemResult
		if err == nil {
			incoming, err = transfer{env: env, from: partner, to: lock}.finish(ctx)
		}
		if err := endMoveRun(ctx, env, partner, words.RunMoveRecovered.With(lock.Stack.Name), err); err != nil {
			return nil, err
		}
		results = slices.Concat(results, outgoing, incoming)
	}
	return results, nil
}

// movePartners returns the other stacks of a stack's interrupted moves. It checks locks as well as tombstones, because
// only the locks show a move before its first commit and after its last.
func movePartners(ctx context.Context, env Env, lock record.Lock) (partners []record.StackID, err error) {
	diedMoving := lock.Taken != nil && lock.Taken.Verb == record.VerbMove
	if diedMoving {
		ctx = record.LatestOfAll(ctx)
	}
	err = env.Store.Read(ctx, func(v record.View) error {
		tombstones, err := v.Tombstones(lock.Stack)
		partners = move.Stacks(lock.Stack.Scope, record.Moving(tombstones))
		if err != nil || !diedMoving {
			return err
		}
		all, err := v.Stacks()
		for _, stack := range all {
			other, locked, err := v.Lock(stack)
			if err := record.SkipDamaged(err); err != nil { // A damaged lock blocks only its own stack.
				return err
			}
			ofSameMove := locked && other.Verb == record.VerbMove && other.Owner == lock.Taken.Owner
			if ofSameMove && !slices.Contains(partners, stack) {
				partners = append(partners, stack)
			}
		}
		return err
	})
	return slices.DeleteFunc(partners, func(stack record.StackID) bool { return stack == lock.Stack }), err
}

// lockPartner locks the other stack of a move. It takes over an existing lock only from the process that the user has
// declared dead.
func lockPartner(ctx context.Context, env Env, own record.Lock, stack record.StackID) (record.Lock, error) {
	wanted := env.newLock(stack, record.VerbMove)
	lock, err := env.Store.Acquire(ctx, wanted)
	locked, ok := errors.AsType[*record.LockedError](err)
	if ok && own.Taken != nil && locked.Lock.Owner == own.Taken.Owner {
		return env.Store.Take(ctx, locked.Lock.RunID, wanted)
	}
	return lock, err
}
