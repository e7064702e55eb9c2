package workspace

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
)

// ShowToTracer passes a stack's recorded values and template values to the tracer, so that the tracer knows whether the
// stack has secrets before any resource is read. The other stacks in the account and Region are included, because they
// can write to this stack's resources. If the values cannot be read, the tracer assumes that there are secrets.
func (ws *Workspace) ShowToTracer(ctx context.Context, w *Stack) {
	if !ws.Tracer.Writing() {
		return
	}
	recorded, err := state.Read(ctx, w.Store, w.ID, ws.Now())
	if err != nil || len(recorded.Bad) > 0 {
		ws.Tracer.AssumeSecrets()
		return
	}
	var all []value.Map
	for _, r := range append(recorded.Records(), recorded.Others...) {
		all = append(all, valuesOf(r)...)
		if state.LacksParams(&r) {
			ws.Tracer.AssumeSecrets()
		}
	}
	for _, tombstone := range append(recorded.Tombstones(), recorded.Unconfirmed...) {
		all = append(all, tombstone.Params, tombstone.Output)
	}
	if w.Graph != nil {
		all = append(all, w.Graph.Parameters)
		for _, r := range w.Graph.Resources {
			params, err := r.Resolve(nil)
			if err != nil {
				ws.Tracer.AssumeSecrets()
				return
			}
			all = append(all, params)
		}
	}
	ws.Tracer.NoticeStack(all...)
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
