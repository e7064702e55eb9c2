package deploy

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// withPatience returns the context for an item's task, with what the request says about waiting.
func (d *deployment) withPatience(ctx context.Context, it *plan.Item) context.Context {
	if d.req.FullWait {
		return resource.WithPatience(ctx, resource.Patience{Full: true})
	}
	if d.req.NoWait == nil || !d.req.NoWait(it.Type) || d.neededReady(it) {
		return ctx
	}
	attributes, exported := d.outputsUse(it.ID)
	if exported {
		return ctx
	}
	schema := d.req.Graph.Resource(it.ID).Schema
	return resource.WithPatience(ctx, resource.Patience{Enough: func(output value.Map) bool {
		return !slices.ContainsFunc(attributes, func(a string) bool { return schema.HasOutput(a) && !output[a].IsSet() })
	}})
}

// neededReady reports whether anything counts on an item having finished: a dependent, a delete after it (S22), or its own record.
func (d *deployment) neededReady(it *plan.Item) bool {
	if it.Action != action.Create && it.Action != action.Update || it.MayBeReplaced() || len(d.users[it.ID]) > 0 {
		return true
	}
	schema := d.req.Graph.Resource(it.ID).Schema
	for _, f := range it.Fields {
		// Of a value that no read returns, only the end of the request shows that it was applied.
		if !schema.Settles && (f.Verdict == diff.Changed || f.Verdict == diff.Removed || f.Verdict == diff.Unknown) {
			return true
		}
	}
	used, _ := d.outputsUse(it.ID)
	for _, o := range schema.Outputs {
		matters := !o.Unstable || slices.Contains(used, o.Name) // an unused state or version is not kept up to date
		if matters && decide.Moves(it, schema, o) {
			return true
		}
	}
	return slices.ContainsFunc(d.req.Plan.Items, func(other plan.Item) bool {
		replaced := other.Action == action.Replace || other.MayBeReplaced()
		deletes := other.Action == action.Replace || (other.Action == action.Delete && len(other.Calls) > 0)
		if it.Action == action.Create && deletes { // it may be the successor, and deletes come last
			return true
		}
		return (other.Removal && slices.Contains(other.DependsOn, it.ID)) || (replaced && slices.Contains(it.DependsOn, other.ID))
	})
}

// outputsUse returns the attributes of a resource that the stack's outputs need, and whether an export has one.
func (d *deployment) outputsUse(id string) (attributes []string, exported bool) {
	outputs, err := d.req.Graph.ResolveOutputs(nil)
	for _, o := range outputs {
		for _, source := range o.Value.Waits() {
			if of, attribute, _ := strings.Cut(source, "."); of == id {
				attributes, exported = append(attributes, cmp.Or(attribute, d.req.Graph.Resource(id).Schema.Ref)), exported || o.Export != ""
			}
		}
	}
	return attributes, exported || err != nil
}

// impatient reports whether the task ends without waiting until the object is ready.
func impatient(ctx context.Context, obs *resource.Observation) bool {
	enough := resource.PatienceOf(ctx).Enough
	return enough != nil && !obs.Failed && enough(obs.Output)
}

// finishRunning waits for a create that an earlier run left running, and records how it ended.
func (t *task) finishRunning(ctx context.Context) ending {
	rec := t.record()
	if rec == nil || rec.Running == "" {
		return proceed
	}
	r, err := t.reader().Request(ctx, rec.Running)
	if r.State == resource.RequestRunning {
		if len(t.planned.Calls) == 0 && impatient(ctx, &resource.Observation{Output: rec.Output}) {
			t.publish(plan.Readable(rec.Params), plan.Readable(rec.Output))
			return ends(event.Done, words.NotAwaited.With())
		}
		if end := t.awaitRequest(ctx, rec.Running); end.ended() {
			return end
		}
		r, err = t.reader().Request(ctx, rec.Running)
	}
	if err != nil {
		return failed(err)
	}
	if rec.Running = ""; r.State == resource.RequestFailed {
		if value.OfMap(state.SentParams(rec)).HasSecret() { // the service may quote one (S32)
			r.Err = resource.Unquoted(r.Err)
		}
		rec.Incomplete = r.Err.Error()
	}
	if err := t.journal.put(ctx, rec, record.StepPersist(rec.ID), rec.Incomplete); err != nil {
		return t.commitFailed(err)
	}
	if rec.Incomplete != "" && t.planned.Action == action.Update {
		return t.leaveHalfMade(ctx, rec, rec.Incomplete)
	}
	return proceed
}

// awaitVisible ends a full wait: it waits out the visibility delay of all that changed, so that this run confirms its own deletes too.
func (d *deployment) awaitVisible(ctx context.Context) {
	now, err := state.Read(ctx, d.env.Store, d.stack, d.now())
	if err != nil {
		d.out.emit(event.Warning{Text: err.Error()})
		return
	}
	changed := slices.Clone(now.Records())
	for _, tomb := range now.Unconfirmed {
		changed = append(changed, record.Record{Type: tomb.Type, TouchedAt: tomb.At})
	}
	until := d.now()
	for _, r := range changed {
		if p, ok := d.env.Cloud.Provider(r.Type); ok {
			until = later(until, windowEnd(&r, p.Schema()))
		}
	}
	if remaining := until.Sub(d.now()); remaining > 0 && d.halt.draining() == "" {
		d.out.emit(event.Warning{Text: words.AwaitsVisible.With(words.Span(remaining)).String()})
	}
	for d.now().Before(until) && d.halt.draining() == "" && ctx.Err() == nil {
		_ = d.env.Clock.Sleep(ctx, min(firstPause, until.Sub(d.now()))) // in steps, so that Ctrl-C ends it
	}
	d.atStart.Unconfirmed = now.Unconfirmed
}
