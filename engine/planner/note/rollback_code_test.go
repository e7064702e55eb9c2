package note

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
)

// S24: the release has written Api, whose code is in Note.
func TestARollbackSaysThatCodeIsBackOnlyIfItKnows(t *testing.T) {
	function := new(*fakes.Named)
	function.Code = []string{"Note"}
	parsed, err := template.Parse("shop.yaml", []byte("Resources: {Api: {Type: "+function.Type+"}}"))
	if err != nil {
		t.Fatal(err)
	}
	graph, err := parsed.Bind(template.Binding{Stack: fakes.Stack.Name, Scope: fakes.Stack.Scope,
		Schemas: func(string) (*resource.Schema, bool) { return function, true }})
	if err != nil {
		t.Fatal(err)
	}
	type change func(*plan.Item, *pass.Rollback)
	hasField := func(f diff.Field) change {
		return func(it *plan.Item, _ *pass.Rollback) { it.Fields = []diff.Field{f} }
	}
	for name, c := range map[string]struct {
		change change
		want   plan.CodeState
	}{
		"the code differs":       {hasField(diff.Field{Path: "Note", Verdict: diff.Differs}), plan.CodeReturns},
		"it gets a new object":   {func(it *plan.Item, _ *pass.Rollback) { it.Action = action.Replace }, plan.CodeReturns},
		"it gets its old object": {func(it *plan.Item, _ *pass.Rollback) { it.Restores = 1 }, plan.CodeReturns},
		"it could not be read":   {func(it *plan.Item, _ *pass.Rollback) { it.Action = action.Blocked }, plan.CodeReturns},
		"only a setting differs": {hasField(diff.Field{Path: "Size", Verdict: diff.Differs}), plan.CodeIsBack},
		"a tool manages it":      {hasField(diff.Field{Path: "Note", ManagedBy: "reclaim.yaml"}), ""},
		"it was not released":    {func(_ *plan.Item, r *pass.Rollback) { r.Steps = nil }, ""},
	} {
		d := drafts.New(drafts.Update("Api"))
		d.Env.Cloud = fakes.Cloud{Providers: map[string]resource.Provider{function.Type: fakes.Provider{Type: function}}}
		d.Plan.Items[0].Fields = nil
		d.Graph = graph
		d.Rollback = &pass.Rollback{Steps: []record.Step{{ID: "Api"}}}
		c.change(&d.Plan.Items[0], d.Rollback)
		EarlierCode(d)
		if got := d.Plan.Items[0].Marks.Remains.Code; got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
