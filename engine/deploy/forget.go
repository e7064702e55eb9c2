package deploy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/words"
)

// ForgetRequest drops one record (Rev), one unusable record (Unusable) or Tombstones.
// It makes no cloud call, so it works when nothing else does (S18).
type ForgetRequest struct {
	Stack record.StackID
	ID    string
	Gen   int

	Rev        uint64
	Unusable   string
	Tombstones []record.Tombstone

	Who, Why string // kept in the journal
}

// Forget runs a ForgetRequest under the lock. It returns an error only if the run did not start.
func Forget(ctx context.Context, env Env, r ForgetRequest) (Outcome, error) {
	item := event.Item{ID: r.ID, Gen: r.Gen, Action: "forget"}
	return runStoreChange(ctx, env, r.Stack, "forget", item, func(ctx context.Context, s *shared) (ending, event.Item) {
		err := s.env.Store.Write(ctx, s.journal.fence, func(tx record.Tx) (err error) {
			item, err = r.forget(tx, s.step)
			return err
		})
		if err != nil {
			return s.writeFailed(err), item
		}
		return ends(event.Done, words.RunForgotten.With()), item
	})
}

// forget drops what the request names, unless it has changed since.
func (r *ForgetRequest) forget(tx record.Tx, step func(name, detail string) record.Step) (event.Item, error) {
	item := event.Item{ID: r.ID, Gen: r.Gen, Action: "forget"}
	say := func(what string) record.Step {
		s := step(record.StepForget(r.ID, r.Gen), words.RunForgottenBy.With(what, r.Who, r.Why).String())
		s.ID, s.Gen = r.ID, r.Gen
		return s
	}
	switch {
	case r.Unusable != "":
		return item, tx.DropUnusable(r.Unusable, say(words.RunUnusableRecord.With(r.Unusable).String()))
	case len(r.Tombstones) > 0:
		for _, t := range r.Tombstones {
			item.Type = t.Type
			if err := tx.DropTombstone(t, say(words.RunForgottenNote.With(describeLost(t.Key, t.Identity.UniqueID, t.Nonces)).String())); err != nil {
				return item, err
			}
		}
		return item, nil
	}
	rec, found, err := tx.Record(r.Stack, r.ID, r.Gen)
	switch {
	case err != nil:
		return item, err
	case !found || rec.Rev != r.Rev:
		return item, fmt.Errorf("forget %s version %d: %w", r.ID, r.Gen, record.ErrConflict)
	}
	item.Type, item.Physical = rec.Type, rec.Physical
	return item, tx.DropRecord(&rec, nil, say(words.RunForgottenRecord.With(string(rec.Status), describeLost(rec.Key, rec.Identity.UniqueID, rec.Nonces())).String()))
}

// describeLost describes a forgotten object, so that a user can still search for it.
func describeLost(key map[string]string, unique string, nonces []string) string {
	var parts []string
	for k, v := range key {
		parts = append(parts, k+"="+v)
	}
	slices.Sort(parts)
	if unique != "" {
		parts = append(parts, words.RunUniqueID.With(unique).String())
	}
	for _, n := range nonces {
		parts = append(parts, words.RunOneTimeTag.With(n).String())
	}
	if len(parts) == 0 {
		return words.RunNoTrail.With().String()
	}
	return strings.Join(parts, ", ")
}

// runStoreChange is runStoreChanges for one item, which do may refine.
func runStoreChange(ctx context.Context, env Env, stack record.StackID, verb string, item event.Item,
	do func(context.Context, *shared) (ending, event.Item)) (Outcome, error) {
	items := []event.Item{item}
	return runStoreChanges(ctx, env, stack, verb, items, func(ctx context.Context, s *shared) (end ending) {
		end, items[0] = do(ctx, s)
		return end
	})
}

// runStoreChanges changes the store under the lock; all items end alike. It ignores unusable records, because it may be dropping one.
func runStoreChanges(ctx context.Context, env Env, stack record.StackID, verb string, items []event.Item,
	do func(context.Context, *shared) ending) (Outcome, error) {
	hold, err := env.Store.Acquire(ctx, record.Hold{Stack: stack, Execution: NewExecution(), Verb: verb, Owner: env.Owner, Since: env.Clock.Now().UTC()})
	if err != nil {
		return Outcome{}, err
	}
	state, err := plan.ReadState(ctx, env.Store, stack)
	if err != nil {
		return Outcome{}, release(ctx, env, hold, err)
	}
	s := newShared(env, hold, state, 1)
	s.out.emit(event.Began{Stack: stack, Verb: verb, Owner: hold.Owner, Epoch: hold.Epoch, Items: slices.Clone(items)})
	end := do(ctx, s)
	counts := map[event.Result]int{end.result: len(items)}
	o := Outcome{Execution: hold.Execution, Summary: summary(counts, s.halt.draining()), Exits: s.exits(counts, nil)}
	for _, it := range items {
		s.out.emit(event.Settled{ID: it.ID, Gen: it.Gen, Action: it.Action, Result: end.result, Physical: it.Physical, Reason: end.reason})
		o.Items = append(o.Items, ItemResult{ID: it.ID, Gen: it.Gen, Type: it.Type, Action: it.Action,
			Result: end.result, Physical: it.Physical, Reason: end.reason})
	}
	return s.conclude(ctx, o, counts), nil
}

// step returns a journal step of this run.
func (s *shared) step(name, detail string) record.Step {
	return record.Step{At: s.env.Clock.Now().UTC(), Stack: s.stack, Name: name, Detail: detail}
}

// writeFailed turns a failed transaction into an ending.
func (s *shared) writeFailed(err error) ending {
	s.halt.onWrite(err)
	switch {
	case errors.Is(err, record.ErrConflict):
		return ends(event.Stale, words.RunChangedMeanwhile.With(err))
	default:
		if c, ok := errors.AsType[*record.ClaimedError](err); ok {
			return ending{event.Blocked, c.Error()}
		}
		return failed(err)
	}
}
