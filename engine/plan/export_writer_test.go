package plan

import (
	"slices"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

func TestAnExportWriterChangesOnlyAddedAndRemovedNames(t *testing.T) { // S62
	exporting := func(exports map[string]any) value.Value {
		return value.Of(map[string]any{"region": "eu-west-1", "exports": exports})
	}
	edit := diff.Field{Path: "WriterProps", Verdict: diff.Differs,
		Recorded: exporting(map[string]any{"/kept": "a", "/removed": "b"}),
		Desired:  exporting(map[string]any{"/kept": "c", "/added": "d"})}
	p := &Plan{Verb: VerbDeploy, Stack: record.StackID{Name: "Global", Scope: resource.Scope{Region: "us-east-1"}},
		Items: []Item{{ID: "Writer", Type: resource.ExportWriterType, Action: action.Update, Fields: []diff.Field{edit}}}}

	changed := lists.Map(p.ParameterChanges(), func(c ParameterChange) string { return c.Name })
	if !slices.Equal(changed, []string{"/added", "/removed"}) {
		t.Errorf("the plan changes %v", changed)
	}
	for scope, want := range map[resource.Scope]string{
		{Region: "eu-west-1"}:                          "d",
		{Region: "us-east-1"}:                          "",
		{Region: "eu-west-1", Account: "210987654321"}: "",
	} {
		answer, _ := Earlier{p}.Answer(scope, resource.Lookup{Kind: resource.LookupParameter, Name: "/added"})
		if got := answer.Value.Reveal(); got != want {
			t.Errorf("%v reads %q, want %q", scope, got, want)
		}
	}
}
