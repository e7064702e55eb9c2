package crossstack

import (
	"slices"
	"testing"

	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// S62
func TestAnImporterMustFollowAChangedExport(t *testing.T) {
	imported := state.Use{Of: fakes.Stack, Lookup: resource.Lookup{Kind: resource.LookupExport, Name: "jobs"}, Value: value.Of("queue-1")}
	exporting := func(text string) []plan.Output {
		return []plan.Output{{Name: "Jobs", Export: "jobs", Value: value.Of(text)}}
	}
	for name, c := range map[string]struct {
		verb    plan.Verb
		outputs []plan.Output
		want    bool
	}{
		"the value stays":                   {plan.VerbDeploy, exporting("queue-1"), false},
		"the value changes":                 {plan.VerbDeploy, exporting("queue-2"), true},
		"the export is removed":             {plan.VerbDeploy, nil, true},
		"the stack is destroyed":            {plan.VerbDestroy, nil, true},
		"a rollback only removes resources": {plan.VerbRollback, nil, false},
	} {
		p := drafts.New(drafts.Delete("Topic")).Plan
		p.Verb = c.verb
		p.Outputs = c.outputs
		if got := slices.ContainsFunc(impactsOn(state.Uses{imported}, p, nil), Impact.NeedsFollower); got != c.want {
			t.Errorf("%s: it must follow: %v, want %v", name, got, c.want)
		}
	}
}
