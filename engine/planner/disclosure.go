package planner

import (
	"context"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/redact"
	"reclaim/engine/support/optional"
)

// disclose stores what public text, such as a pull request comment, may show of a finished plan. Package redact
// shows a value only if its words are known to be public. The functions below tell it where to learn such words: from
// the records, the stack's history, its stored template, and the stacks that it imports from.
func (m *maker) disclose(ctx context.Context) {
	p := m.plan
	schemas := func(typ string) (*resource.Schema, bool) {
		provider, known := m.env.Cloud.Provider(typ)
		if !known {
			return nil, false
		}
		return provider.Schema(), true
	}
	var next, stored *template.Graph
	if m.opts.Stored == nil && m.opts.Finishes == nil {
		next = m.graph
	} else {
		stored = m.graph
	}
	d := redact.Disclose(p, schemas, next,
		func(mask *redact.Mask) {
			for _, r := range m.state.Records() {
				mask.AddRecord(&r)
			}
		},
		func(mask *redact.Mask) { mask.AddStack(ctx, m.env.Store, m.env.Sealer, m.stack) },
		func(mask *redact.Mask) { mask.AddDeployedTemplate(stored) }, // after AddStack, which knows the replaced keys
		func(mask *redact.Mask) {
			mask.AddExporters(ctx, m.env.Store, m.env.Sealer, m.stack.Scope, p.Basis.Answers)
		},
	)
	for _, r := range m.state.Records() {
		if r.Failure() == "" && r.Status != record.Creating {
			continue
		}
		if d.FailedRuns == nil {
			d.FailedRuns = map[string]string{}
		}
		d.FailedRuns[r.ID] = lastFailedRun(optional.Value(m.state.Runs()), r.ID)
	}
	p.Disclosure = d
}

// lastFailedRun returns the newest run in which a resource failed or that died, or else the last run.
func lastFailedRun(runs []record.Execution, id string) string {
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
