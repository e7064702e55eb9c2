package cli

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

func TestAResourceThatWasCreatedAgainCountsAsDone(t *testing.T) {
	done := map[doneItem]bool{{"net", record.Ref{ID: "Rule", Gen: 2}}: true}
	awaited := &plan.Item{ID: "Rule", Gen: 1, Action: action.Wait}
	if !isDone(done, "net", awaited) {
		t.Error("it does not count")
	}
	if isDone(done, "api", awaited) {
		t.Error("another stack's resource counts")
	}
	if isDone(done, "net", &plan.Item{ID: "Rule", Gen: 1, Action: action.Delete, Removal: true}) {
		t.Error("the removal of an older version counts")
	}
}
