package deploy_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/support/command"
)

// A joined result has the worst exit code, all results and all files.
func TestOutcomesOfSeveralRunsHaveOneAnswer(t *testing.T) {
	got := deploy.Join(
		deploy.Outcome{RunID: "e-1", Items: []deploy.ItemResult{{ID: "A", Result: event.Done}}, Summary: "1 done", Emergency: "evidence.json"},
		deploy.Outcome{},
		deploy.Outcome{RunID: "e-2", Exit: 4, Exits: []int{4},
			Items: []deploy.ItemResult{{ID: "B", Result: event.Blocked}, {ID: "C", Result: event.Done}}, Advice: command.Advice{Next: []string{"reclaim plan"}}},
		deploy.Outcome{Exit: 3, Exits: []int{3, 4}},
	)
	want := deploy.Outcome{RunID: "e-2", Exit: 3, Exits: []int{3, 4}, Summary: "2 done, 1 blocked",
		Advice: command.Advice{Next: []string{"reclaim plan"}}, Emergency: "evidence.json",
		Items: []deploy.ItemResult{{ID: "A", Result: event.Done}, {ID: "B", Result: event.Blocked}, {ID: "C", Result: event.Done}}}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
}
