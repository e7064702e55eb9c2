package deploy

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file decides for each resource whether --no-wait applies, and adds the last wait of a full wait (awaitVisible).
// Start at withWaitOptions.
//
// For example, a CloudFront distribution takes minutes to deploy, but has its ID at once. If a new role's policy only
// mentions that ID, the run continues without waiting. The run still waits if a resource in use is switched to the
// distribution, if another stack may import one of its values, or if a delete must come after it.

// withWaitOptions returns the context for an item's task, with the request's options for how long to wait.
func (d *deployment) withWaitOptions(ctx context.Context, it *plan.Item) context.Context {
	if d.req.FullWait {
		return resource.WithWaitOptions(ctx, resource.WaitOptions{Full: true})
	}
	if d.usersNeedFullWait(it) {
		return resource.WithWaitOptions(ctx, resource.WaitOptions{ForUsers: true})
	}
	if d.req.NoWait == nil || !d.req.NoWait(it.Type) {
		return ctx
	}
	used := d.req.Graph.UsedAttributes(it.ID)
	if d.mustFinish(it, used) || d.othersCountOn(it) {
		return ctx
	}
	schema := d.req.Graph.Resource(it.ID).Schema
	return resource.WithWaitOptions(ctx, resource.WaitOptions{Enough: func(output value.Map) bool {
		return !slices.ContainsFunc(used, func(name string) bool { return schema.HasOutput(name) && isBlank(output[name]) })
	}})
}

// usersNeedFullWait reports whether a dependent may need more of an item than a deploy usually waits for. For example,
// Cognito refuses a custom domain until the DNS record of its parent domain resolves.
func (d *deployment) usersNeedFullWait(it *plan.Item) bool {
	return d.req.Waits != nil && d.req.Waits(it.Type).Full != "" && d.usersNeedReady(it)
}

// isBlank reports whether an output has no value yet. An address that is not assigned may be absent or empty.
func isBlank(v value.Value) bool {
	return !v.IsSet() || (v.Kind() == value.String && v.Reveal() == "")
}

// mustFinish reports whether an item must wait for its change to finish for the sake of its own record. used lists the
// attributes that the template uses.
func (d *deployment) mustFinish(it *plan.Item, used []string) bool {
	createsOrUpdates := it.Action == action.Create || it.Action == action.Update
	if !createsOrUpdates || it.MayBeReplaced() || len(it.Then) > 0 {
		return true
	}
	r := d.req.Graph.Resource(it.ID)
	if it.Action == action.Create && len(r.Policy(nil).Creation) > 0 { // The end of the create is all that stands in for its signals.
		return true
	}
	schema := r.Schema
	for _, f := range it.Fields {
		// Of a value that no read returns, only the end of the request shows that it was applied.
		unreadable := f.Verdict == diff.Changed || f.Verdict == diff.Removed || f.Verdict == diff.Unknown
		if unreadable && !schema.Settles {
			return true
		}
	}
	return slices.ContainsFunc(schema.Outputs, func(o resource.Output) bool {
		matters := !o.Unstable || slices.Contains(used, o.Name) // An unused state or version is not kept up to date.
		return matters && decide.Moves(it, schema, o)
	})
}

// othersCountOn reports whether a delete, another stack or a dependent needs an item to have finished.
func (d *deployment) othersCountOn(it *plan.Item) bool {
	return d.precedesDelete(it) || d.isExported(it.ID) || d.usersNeedReady(it)
}

// precedesDelete reports whether the plan deletes something that must stay until an item has finished (S22).
func (d *deployment) precedesDelete(it *plan.Item) bool {
	return slices.ContainsFunc(d.req.Plan.Items, func(other plan.Item) bool {
		replaced := other.Action == action.Replace || other.MayBeReplaced()
		deletes := other.Action == action.Replace || (other.Action == action.Delete && len(other.Calls) > 0)
		if it.Action == action.Create && deletes { // It may be the successor, and deletes come last.
			return true
		}
		removedAfterIt := other.Removal && slices.Contains(other.DependsOn, it.ID)
		followsReplacement := replaced && slices.Contains(it.DependsOn, other.ID)
		return removedAfterIt || followsReplacement
	})
}

// isExported reports whether an exported output uses a value of the resource. The caller then waits for the resource,
// because it cannot know what other stacks need.
func (d *deployment) isExported(id string) bool {
	outputs, err := d.req.Graph.ResolveOutputs(nil)
	isOurs := func(source string) bool {
		of, _, _ := strings.Cut(source, ".")
		return of == id
	}
	return err != nil || slices.ContainsFunc(outputs, func(o template.ResolvedOutput) bool {
		return o.Export != "" && slices.ContainsFunc(o.Value.Waits(), isOurs)
	})
}

// usersNeedReady reports whether any dependent of a slow item needs the item to be ready, and not only its
// values (S45).
//
// For example, a route can be created on a NAT gateway that is still pending, and so can a function that depends on the
// route. But a custom resource would invoke that function, so the run then waits for the gateway.
func (d *deployment) usersNeedReady(slow *plan.Item) bool {
	usableEarly := d.req.Waits(slow.Type).UsableEarly
	seen := map[string]bool{}
	for todo := slices.Clone(d.users[slow.ID]); len(todo) > 0; todo = todo[1:] {
		user := d.remover(record.Ref{ID: todo[0]})
		if user == nil || seen[user.ID] { // nil: --only leaves it out
			continue
		}
		seen[user.ID] = true
		direct := slices.Contains(d.users[slow.ID], user.ID)
		relies := d.req.Waits(user.Type).Relies
		switch {
		case direct && d.req.Graph.Resource(user.ID).Awaits(slow.ID):
			return true
		case user.Action == action.Noop: // It sends nothing, but what is built on it may.
		case user.Action != action.Create: // What is in use must not be switched to something that does not work yet.
			return true
		case relies == resource.OnReady:
			return true
		case relies == resource.OnUsable && direct && !usableEarly:
			return true
		}
		if relies != resource.OnName {
			todo = append(todo, d.users[user.ID]...)
		}
	}
	return false
}

// withoutWaiting reports whether the task ends without waiting until the object is ready.
func withoutWaiting(ctx context.Context, obs *resource.Observation) bool {
	enough := resource.WaitOptionsOf(ctx).Enough
	return enough != nil && !obs.Failed && enough(obs.Output)
}

// patiently returns a context whose calls wait for their requests, even under --no-wait.
func patiently(ctx context.Context) context.Context {
	options := resource.WaitOptionsOf(ctx)
	options.Enough = nil
	return resource.WithWaitOptions(ctx, options)
}

// awaitVisible waits for the visibility delay of everything that changed, so that this run can confirm its own deletes
// too. It is the last step of a full wait.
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
	for d.now().Before(until) && d.halt.draining() == "" {
		if d.env.Clock.Sleep(ctx, min(firstPause, until.Sub(d.now()))) != nil { // in steps, so that Ctrl-C ends it
			break
		}
	}
	d.atStart.Unconfirmed = now.Unconfirmed
}
