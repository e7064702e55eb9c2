package cli

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

func TestAResourceThatWasCreatedAgainCountsAsDone(t *testing.T) {
	done := map[doneItem]event.Result{{"net", record.Ref{ID: "Rule", Gen: 2}}: event.Done}
	awaited := &plan.Item{ID: "Rule", Gen: 1, Action: action.Wait}
	if resultOfPlanned(done, "net", awaited) != event.Done {
		t.Error("it does not count")
	}
	if resultOfPlanned(done, "api", awaited) != "" {
		t.Error("another stack's resource counts")
	}
	if resultOfPlanned(done, "net", &plan.Item{ID: "Rule", Gen: 1, Action: action.Delete, Removal: true}) != "" {
		t.Error("the removal of an older version counts")
	}
}
