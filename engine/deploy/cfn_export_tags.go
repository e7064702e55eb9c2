package deploy

import (
	"context"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// removeTags removes the ownership tags from all objects. A rebuild would otherwise claim the objects, and another
// store's import would refuse them.
func (x *exporter) removeTags(ctx context.Context) error {
	return x.retag(ctx, words.CFNExportTagsStay, disown)
}

func disown(_ *record.Record, has resource.Tags) (c resource.Change) {
	c.Disown = lists.Filter(lists.SortedKeys(has), func(name string) bool { return strings.HasPrefix(name, "reclaim:") })
	return c
}

// untagAfterTrial removes the ownership tags from an object that stays in CloudFormation after a trial. A failure is
// only a warning, because a trial must always be able to end.
func (t *task) untagAfterTrial(ctx context.Context, r *record.Record) {
	h := newHandover(t.activeRun, nil)
	if err := h.retagOne(ctx, r, disown); err != nil {
		h.warn(words.CFNExportTagsStay.With(r.ID+" ("+r.Physical+")", err))
	}
}

// putTagsBack undoes removeTags.
func (x *exporter) putTagsBack(ctx context.Context) error {
	return x.retag(ctx, words.CFNExportTagsLack, func(r *record.Record, has resource.Tags) (c resource.Change) {
		if has[resource.TagStore] == "" {
			c.Own = recovery.Marks(x.stores[0], x.stack, r.ID, r.Nonce)
		}
		return c
	})
}

// retag changes the ownership tags of all objects. A failure is only a warning with the code problem, because records
// and tombstones work without tags.
func (x *exporter) retag(ctx context.Context, problem words.Code, changeOf func(*record.Record, resource.Tags) resource.Change) error {
	records := x.records.Records()
	schedule.Each(ctx, len(records), plan.DefaultParallel, func(i int) {
		r := &records[i]
		if x.halt.draining() != "" || x.halt.stopped() != nil {
			return
		}
		own := newHandover(x.activeRun, x.service) // A task serves one goroutine.
		if err := own.retagOne(crash.With(trace.WithResource(ctx, r.ID), r.ID), r, changeOf); err != nil {
			own.warn(problem.With(x.names.Of(r.ID)+" ("+r.Physical+")", err))
		}
	})
	if x.halt.draining() != "" || ctx.Err() != nil {
		return errLetGoStopped
	}
	return x.halt.stopped()
}

func (h *handover) retagOne(ctx context.Context, r *record.Record, changeOf func(*record.Record, resource.Tags) resource.Change) error {
	p, supported := h.env.Cloud.Provider(r.Type)
	if !supported || !p.Schema().HasTags() {
		return nil
	}
	look := decide.At(ctx, h.env.Cloud, p, h.stack.Scope, r.Key)
	if look.Obs == nil || r.Identity.Differs(look.Obs.Identity) {
		return look.Err
	}
	c := changeOf(r, look.Obs.Owner)
	if len(c.Own)+len(c.Disown) == 0 {
		return nil
	}
	c.Key = r.Key
	c.Desired = look.Obs.Params
	c.Observed = look.Obs
	calls, err := p.Sync(c)
	if err != nil {
		return err
	}
	if len(calls) == 0 {
		return words.CFNExportTagsFixed.With()
	}
	return h.callAll(ctx, r.ID, calls)
}
