package deploy

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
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
	item := event.Item{ID: r.ID, Gen: r.Gen, Action: action.Forget}
	return runStoreChange(ctx, env, r.Stack, record.VerbForget, item, func(ctx context.Context, s *activeRun) (ending, event.Item) {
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

// forget drops the record or tombstones that the request specifies. It fails if the record has changed since the
// request was made.
func (r *ForgetRequest) forget(tx record.Tx, step func(name, detail string) record.Step) (event.Item, error) {
	item := event.Item{ID: r.ID, Gen: r.Gen, Action: action.Forget}
	stepFor := func(what string) record.Step {
		s := step(record.StepForget(r.ID, r.Gen), words.RunForgottenBy.With(what, r.Who, r.Why).String())
		s.ID = r.ID
		s.Gen = r.Gen
		return s
	}
	switch {
	case r.Unusable != "":
		return item, tx.DropUnusable(r.Unusable, stepFor(words.RunUnusableRecord.With(r.Unusable).String()))
	case len(r.Tombstones) > 0:
		for _, t := range r.Tombstones {
			item.Type = t.Type
			if err := dropTombstone(tx, t, stepFor(words.RunForgottenTombstone.With(describeLost(t.Key, t.Identity.UniqueID, t.Nonces)).String())); err != nil {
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
		return item, fmt.Errorf("forget %s generation %d: %w", r.ID, r.Gen, record.ErrConflict)
	}
	item.Type = rec.Type
	item.Physical = rec.Physical
	what := words.RunForgottenRecord.With(string(rec.Status), describeLost(rec.Key, rec.Identity.UniqueID, rec.Nonces()))
	return item, tx.DropRecord(&rec, nil, stepFor(what.String()))
}

// dropTombstone drops a tombstone. For the tombstone of a late request, it removes that request from its record instead.
func dropTombstone(tx record.Tx, t record.Tombstone, step record.Step) error {
	if t.Why != record.WhyLate {
		return tx.DropTombstone(t, step)
	}
	records, _, err := tx.Records(t.Stack)
	i := slices.IndexFunc(records, func(r record.Record) bool { return r.ID == t.ID && r.Seq == t.Seq })
	if err != nil || i < 0 {
		return cmp.Or(err, fmt.Errorf("forget a request of %s: %w", t.ID, record.ErrConflict))
	}
	rec := &records[i]
	rest := slices.DeleteFunc(rec.Intents(), func(in record.Intent) bool { return slices.Contains(t.Nonces, in.Nonce) })
	rec.Intent = nil
	rec.Former = nil
	if len(rest) > 0 {
		rec.Intent = &rest[len(rest)-1]
		rec.Former = rest[:len(rest)-1]
	}
	return tx.PutRecord(rec, step)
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
