package text

import (
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/ui/text/describe"
)

// Successes are counted when many and not repeated after progress. Failures are repeated, since they may have scrolled away.
// The progress leaves what was skipped to the outcome.
func TestAnOutcomeListsProblemsAndCountsSuccesses(t *testing.T) {
	o := &deploy.Outcome{Summary: "done", Items: []deploy.ItemResult{{ID: "Bad", Action: "blocked", Result: event.Blocked, Reason: "foreign"},
		{ID: "Later", Result: event.Skipped}}}
	for range 3 {
		o.Items = append(o.Items, deploy.ItemResult{ID: "Good", Action: "create", Result: event.Done})
	}
	for why, c := range map[string]struct {
		pg               Page
		more             int
		good, later, bad int
	}{
		"alone":                 {Page{}, 0, 3, 1, 1},
		"after progress":        {Page{AfterProgress: true}, 0, 0, 1, 0},
		"more than a screenful": {Page{AfterProgress: true}, 20, 0, 1, 1},
		"many":                  {Page{}, 60, 0, 1, 1},
		"many, after progress that only counted": {Page{AfterProgress: true}, 60, 0, 1,
			1},
		"all": {Page{All: true}, 60, 63, 1, 1},
	} {
		items := o.Items
		for range c.more {
			items = append(items, deploy.ItemResult{ID: "Good", Action: "create", Result: event.Done})
		}
		got := c.pg.Outcome(&deploy.Outcome{Summary: "done", Items: items})
		good, later, bad := strings.Count(got, "Good"), strings.Count(got, "Later"), strings.Count(got, "  blocked           Bad")
		if good != c.good || later != c.later || bad != c.bad {
			t.Errorf("%s: %d are done, %d skipped and %d blocked, want %d, %d and %d:\n%s", why, good, later, bad, c.good, c.later, c.bad, got)
		}
	}
}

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
