package describe

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func TestARetainedVersionCountsAsDeletedOnlyWithItsFunction(t *testing.T) {
	table := &plan.Item{ID: "Table", Action: action.Retain}
	version := &plan.Item{ID: "Version", Action: action.Delete, PolicyDelete: record.PolicyRetain}
	version.Explain(words.GoesWithParent.With())
	version.Marks.GoesWithParent = true
	function := &plan.Item{ID: "Function", Action: action.Delete, DependsOn: []string{"Version"}}
	for want, done := range map[string][]*plan.Item{
		"2 resources deleted, 1 retained":         {table, version, function},
		"0 resources deleted, 2 retained, 1 left": {table, version},
	} {
		if got := Destroyed(done, 3); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
