package note

import (
	"context"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/planner/pass"
	"reclaim/engine/redact"
	"reclaim/engine/support/optional"
)

// Disclose stores what public text, such as a pull request comment, may show of a finished plan. Package redact
// shows a value only if its words are known to be public. The functions below tell it where to learn such words: from
// the records, the stack's history, its stored template, and the stacks that it imports from.
func Disclose(ctx context.Context, d *pass.Draft) {
	p := d.Plan
	schemas := func(typ string) (*resource.Schema, bool) {
		provider, known := d.Env.Cloud.Provider(typ)
		if !known {
			return nil, false
		}
		return provider.Schema(), true
	}
	var next, stored *template.Graph
	if d.Request.Stored == nil && d.Request.Finishes == nil {
		next = d.Graph
	} else {
		stored = d.Graph
	}
	disclosure := redact.Disclose(p, schemas, next,
		func(mask *redact.Mask) {
			for _, r := range d.State.Records() {
				mask.AddRecord(&r)
			}
		},
		func(mask *redact.Mask) { mask.AddStack(ctx, d.Env.Store, d.Env.Sealer, d.Stack) },
		func(mask *redact.Mask) { mask.AddDeployedTemplate(stored) }, // after AddStack, which knows the replaced keys
		func(mask *redact.Mask) {
			mask.AddExporters(ctx, d.Env.Store, d.Env.Sealer, d.Stack.Scope, p.Basis.Answers)
		},
	)
	for _, r := range d.State.Records() {
		if r.Failure() == "" && r.Status != record.Creating {
			continue
		}
		if disclosure.FailedRuns == nil {
			disclosure.FailedRuns = map[string]string{}
		}
		disclosure.FailedRuns[r.ID] = lastFailedRun(optional.Value(d.State.Runs()), r.ID)
	}
	p.Disclosure = disclosure
}

// lastFailedRun returns the newest run in which a resource failed or that died, or else the last run.
func lastFailedRun(runs []record.Run, id string) string {
	isFailure := func(p record.Problem) bool { return p.ID == id && event.Result(p.Result).Fails() }
	for _, run := range slices.Backward(runs) {
		if run.Ended.IsZero() || slices.ContainsFunc(run.Problems, isFailure) {
			return run.ID
		}
	}
	if len(runs) == 0 {
		return ""
	}
	return runs[len(runs)-1].ID
}
