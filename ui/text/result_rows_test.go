package text

import (
	"strings"
	"testing"

	"reclaim/engine/action"
	"reclaim/engine/deploy"
	"reclaim/engine/diff"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/value"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

func TestResultRowsLineUpAndNameOneResult(t *testing.T) {
	row := func(a action.Kind, r event.Result) string {
		return Page{All: true}.Outcome(&deploy.Outcome{Items: []deploy.ItemResult{{ID: "Jobs", Action: a, Result: r}}})
	}
	column := strings.Index(row(action.Update, event.Done), "Jobs")
	for _, r := range describe.ResultOrder {
		if got := row(action.Update, r); column < 0 || strings.Index(got, "Jobs") != column {
			t.Errorf("the ID is not in column %d: %q", column, got)
		}
	}
	if got := row(action.Blocked, event.Skipped); strings.Contains(got, "blocked") {
		t.Errorf("two results in one row: %q", got)
	}
}

func TestARowThatSendsNothingListsNoChange(t *testing.T) {
	code := diff.Field{Path: "Code", Verdict: diff.Changed, Desired: value.Of("pass")}
	for why, listed := range map[words.Code]bool{words.ChangesSettings: true, words.FinishesOnly: false} {
		row := describe.Row(&plan.Item{Action: action.Update, Fields: []diff.Field{code}, Why: words.Facts{{Code: why}}})
		if strings.Contains(row, "pass") != listed {
			t.Errorf("%s: %q", why, row)
		}
	}
}
