package text

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/ui/text/describe"
)

// Successes are counted when many and not repeated after progress. Nor are problems.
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
		"alone":                                  {Page{}, 0, 3, 1, 1},
		"after progress":                         {Page{AfterProgress: true}, 0, 0, 1, 0},
		"more than a screenful":                  {Page{AfterProgress: true}, 20, 0, 1, 0},
		"many":                                   {Page{}, 60, 0, 1, 1},
		"many, after progress that only counted": {Page{AfterProgress: true}, 60, 0, 1, 0},
		"all":                                    {Page{All: true}, 60, 63, 1, 1},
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

func TestAFailedRunEndsWithItsCauseAndNoOutputs(t *testing.T) {
	o := &deploy.Outcome{Summary: "1 failed", Outputs: []plan.Output{{Name: "Url", Value: value.Of("https://example.test")}}}
	if got := (Page{}).Outcome(o); !strings.HasSuffix(got, "https://example.test\n") {
		t.Errorf("a run without a failure does not end with its outputs:\n%s", got)
	}
	o.Cause = &record.Problem{ID: "OrdersA1B2C3D4", Name: "Orders", Result: "failed", Answer: "Too many (LimitExceeded)"}
	for i := range 30 {
		o.Items = append(o.Items, deploy.ItemResult{ID: fmt.Sprint("Later", i), Result: event.Skipped, Reason: "It waits."})
	}
	want := "  skipped   Later0, Later1, Later2 and 27 more\n1 failed\ncause:   Orders: Too many (LimitExceeded)\n"
	if got := (Page{}).Outcome(o); got != want {
		t.Errorf("got\n%s", got)
	}
}

func TestACauseIsDatedOnceARollbackHasChangedSomething(t *testing.T) {
	for result, want := range map[event.Result]bool{event.Done: true, event.Failed: true, event.Blocked: false, event.Unchanged: false} {
		o := &deploy.Outcome{
			Cause:    &record.Problem{ID: "Live", Result: "failed", Reason: "10% of the traffic is on version 2"},
			Rollback: &deploy.Outcome{Items: []deploy.ItemResult{{ID: "Live", Result: result}}},
		}
		if got := (Page{}).Outcome(o); strings.Contains(got, "before the rollback") != want {
			t.Errorf("%s: got\n%s", result, got)
		}
	}
}
