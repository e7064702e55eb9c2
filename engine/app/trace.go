package app

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
)

// showToTracer lets the tracer see whether a stack has secrets, before any of its resources is read. The other stacks of the scope count too,
// because they can write into its objects.
func (a *App) showToTracer(ctx context.Context, w *workspace) {
	if !a.Tracer.Writing() {
		return
	}
	recorded, err := state.Read(ctx, w.store, w.stack, a.Now())
	if err != nil || len(recorded.Bad) > 0 {
		a.Tracer.AssumeSecrets()
		return
	}
	var all []value.Map
	for _, r := range append(recorded.Records(), recorded.Others...) {
		all = append(all, valuesOf(r)...)
	}
	for _, note := range append(recorded.Tombstones(), recorded.Unconfirmed...) {
		all = append(all, note.Params, note.Output)
	}
	if w.graph != nil {
		all = append(all, w.graph.Parameters)
		for _, r := range w.graph.Resources {
			params, _ := r.Resolve(nil) // the plan reports an error
			all = append(all, params)
		}
	}
	a.Tracer.NoticeStack(all...)
}

func valuesOf(r record.Record) []value.Map {
	all := []value.Map{r.Params, r.Pending, r.Output, {"Physical": value.Of(r.Physical)}}
	if r.Intent != nil {
		all = append(all, r.Intent.Params)
	}
	for _, former := range r.Former {
		all = append(all, former.Params)
	}
	return all
}
