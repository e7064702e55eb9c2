package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/ui/text"
	"reclaim/ui/tui/screen/orphans"
)

// Orphans lists what nobody looks after, over all stacks, from the store alone. What a stack's file names is what its last
// plan says.
func (b *backend) Orphans(ctx context.Context) ([]text.Orphan, error) {
	ids, err := read(ctx, b.st, func(v record.View) ([]record.StackID, error) { return v.Stacks() })
	if err != nil {
		return nil, err
	}
	list, _, err := b.orphansOf(ctx, b.st, ids, &orphanOptions{})
	out := make([]text.Orphan, len(list))
	for i := range list {
		out[i].Orphan = list[i]
	}
	return out, err
}

// Sight asks the cloud about some orphans.
func (b *backend) Sight(ctx context.Context, list []recovery.Orphan) ([]text.Orphan, error) {
	out := make([]text.Orphan, len(list))
	for i := range list {
		out[i].Orphan = list[i]
	}
	err := b.lookAll(ctx, b.st, b.sealer, out, plan.DefaultParallel, func(int) {})
	for i := range out {
		out[i].Next = b.afterSight(&out[i], &orphanOptions{})
	}
	return out, err
}

// Removal makes the plan that removes recorded generations of a stack and nothing else. It is kept nowhere: a removal is
// planned when it is wanted.
func (b *backend) Removal(ctx context.Context, id record.StackID, refs []record.Ref) (*plan.Plan, error) {
	w, err := b.workOf(ctx, id, true)
	if err != nil {
		return nil, err
	}
	p, err := plan.MakeRemoval(ctx, b.planning(w, 0), id, refs...)
	if err != nil {
		return nil, fmt.Errorf("plan to remove %s: %w", refs[0].ID, err)
	}
	return p, nil
}

// Resolve carries decisions on orphans of one stack out: on unfinished creates in one recovery, on tombstones one generation
// after another. The end of ctx lets what is under way end and begins nothing more.
func (b *backend) Resolve(ctx context.Context, id record.StackID, list []orphans.Resolve, sink event.Sink) (deploy.Outcome, error) {
	w, err := b.workOf(ctx, id, true)
	if err != nil {
		return deploy.Outcome{}, err
	}
	if h, err := heldBy(ctx, b.st, id); h != nil || err != nil {
		if err == nil {
			err = &record.HeldError{Hold: *h}
		}
		return deploy.Outcome{}, err
	}
	var done []deploy.Outcome
	var creates []orphans.Resolve
	for _, r := range list {
		if r.Orphan.Tombstone == nil {
			creates = append(creates, r)
		}
	}
	if len(creates) > 0 {
		o, err := b.resolveCreates(ctx, w, creates, sink)
		if err != nil {
			return deploy.Outcome{}, err
		}
		done = append(done, o)
	}
	backup := sync.OnceValues(func() (string, error) { return w.backUp(ctx, "forget") })
	for _, group := range generations(list) {
		one := &group[0].Orphan
		o := notBegun(one, event.Skipped, deploy.ExitInterrupted, "stopped before it was begun")
		if ctx.Err() == nil {
			if o, err = b.resolveTombstones(ctx, w, group, backup, sink); err != nil {
				o = notBegun(one, refusalOf(err), exitOf(err, 0), err.Error())
			}
		}
		done = append(done, o)
	}
	return deploy.Join(done...), nil
}

// generations are the decisions on tombstones, those of one generation together.
func generations(list []orphans.Resolve) [][]orphans.Resolve {
	var out [][]orphans.Resolve
	for _, r := range list {
		if r.Orphan.Tombstone == nil {
			continue
		}
		i := slices.IndexFunc(out, func(g []orphans.Resolve) bool {
			return g[0].Orphan.ID == r.Orphan.ID && g[0].Orphan.Gen == r.Orphan.Gen
		})
		if i < 0 {
			i, out = len(out), append(out, nil)
		}
		out[i] = append(out[i], r)
	}
	return out
}

// notBegun is the outcome of what was left as it is.
func notBegun(o *recovery.Orphan, r event.Result, exit int, why string) deploy.Outcome {
	return deploy.Outcome{Exit: exit, Exits: []int{exit}, Items: []deploy.ItemResult{{ID: o.ID, Gen: o.Gen, Type: o.Type, Action: "resolve", Result: r, Reason: why}}}
}

// refusalOf is what an error makes of an item that was left as it is.
func refusalOf(err error) event.Result {
	switch exitOf(err, 0) {
	case deploy.ExitError, deploy.ExitStore:
		return event.Failed
	}
	if errors.Is(err, record.ErrConflict) {
		return event.Stale
	}
	return event.Blocked
}

// resolveCreates keeps the decisions and has recovery carry them out. One that cannot be kept stops it before anything is sent.
func (b *backend) resolveCreates(ctx context.Context, w *work, list []orphans.Resolve, sink event.Sink) (deploy.Outcome, error) {
	var decide []record.Decision
	for i := range list {
		d, ok := list[i].Orphan.Decision(list[i].To, &list[i].Seen)
		if !ok {
			return deploy.Outcome{}, fmt.Errorf("%s is not offered for %s; nothing was sent", list[i].To, list[i].Orphan.ID)
		}
		d.Who, d.At = b.Who(), list[i].At.UTC()
		if err := b.Decide(ctx, d); err != nil {
			return deploy.Outcome{}, fmt.Errorf("keep the decision on %s: %w; nothing was sent", d.ID, err)
		}
		decide = append(decide, d)
	}
	again, err := b.lastAgain(ctx, w)
	if err != nil {
		return deploy.Outcome{}, err
	}
	return b.runDrained(ctx, w, sink, func(ctx context.Context, env deploy.Env) (deploy.Outcome, error) {
		return recoverRun(ctx, env, deploy.RecoverRequest{Stack: w.stack, Decide: decide, Again: again})
	})
}

// resolveTombstones looks for the tombstones of one generation again, and does what was decided if it is still so.
func (b *backend) resolveTombstones(ctx context.Context, w *work, group []orphans.Resolve, backup func() (string, error), sink event.Sink) (deploy.Outcome, error) {
	one, to := &group[0].Orphan, group[0].To
	now, err := b.sameTombstones(ctx, w, group)
	if err != nil {
		return deploy.Outcome{}, err
	}
	g, err := b.lookForTombstones(ctx, w, now, &orphanOptions{})
	switch {
	case err != nil:
		return deploy.Outcome{}, err
	case to == recovery.ToForget && g.gone:
		return b.forgetGone(ctx, w, g, backup, sink)
	case to == recovery.ToForget || g.found == nil || g.found.Tombstone.Seq != one.Tombstone.Seq:
		return deploy.Outcome{}, g.refuses(to)
	case to == recovery.ToReclaim:
		if err := hasPlace(ctx, w, g.found); err != nil {
			return deploy.Outcome{}, err
		}
	}
	return b.runDrained(ctx, w, sink, func(ctx context.Context, env deploy.Env) (deploy.Outcome, error) {
		return deploy.Restore(ctx, env, b.restoring(g.found))
	})
}

// sameTombstones are the tombstones of the decided generation as the store has them now; an error when they are not those
// that were decided about (SAFETY S17).
func (b *backend) sameTombstones(ctx context.Context, w *work, group []orphans.Resolve) ([]recovery.Orphan, error) {
	one := &group[0].Orphan
	all, _, err := b.orphansOf(ctx, b.st, []record.StackID{w.stack}, &orphanOptions{})
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(o recovery.Orphan) bool { return o.Tombstone == nil || o.ID != one.ID || o.Gen != one.Gen })
	decided := func(o recovery.Orphan) bool {
		return slices.ContainsFunc(group, func(r orphans.Resolve) bool { return r.Orphan.Tombstone.Seq == o.Tombstone.Seq })
	}
	known := slices.ContainsFunc(all, decided)
	if group[0].To == recovery.ToForget { // of what was not decided about, nothing is forgotten
		known = len(all) == len(group) && !slices.ContainsFunc(all, func(o recovery.Orphan) bool { return !decided(o) })
	}
	if !known {
		return nil, fmt.Errorf("the tombstones of %s generation %d are not those decided about: %w; nothing was changed", one.ID, one.Gen, record.ErrConflict)
	}
	return all, nil
}

// forgetGone drops tombstones whose objects are gone, after the one backup there is of all that is forgotten together.
func (b *backend) forgetGone(ctx context.Context, w *work, g *givenUp, backup func() (string, error), sink event.Sink) (deploy.Outcome, error) {
	l, err := b.lostGone(w.stack, g)
	if err != nil {
		return deploy.Outcome{}, err
	}
	path, err := backup()
	if err != nil {
		return deploy.Outcome{}, err
	}
	o, err := b.runDrained(ctx, w, sink, func(ctx context.Context, env deploy.Env) (deploy.Outcome, error) {
		return deploy.Forget(ctx, env, l.req)
	})
	if err != nil || o.Exit != deploy.ExitDone {
		return o, err
	}
	for i := range o.Items {
		o.Items[i].Reason += "; backup " + path
	}
	return o, b.st.Read(ctx, func(v record.View) error { return l.stillThere(v) })
}
