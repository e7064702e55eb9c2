package describe

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
)

// failedDeploy has a slow gateway after a subnet, a database that fails, 32 quick creates, and 27 that never start.
func failedDeploy() *Story {
	start := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	began := event.Began{}
	var events []event.Envelope
	add := func(id string, from, to int, result event.Result, after ...string) {
		began.Items = append(began.Items, event.Item{ID: id, Action: action.Create, After: after})
		if result != event.Skipped {
			events = append(events, event.Envelope{At: start.Add(time.Duration(from) * time.Second), Event: event.Phase{ID: id, Phase: "create"}})
		}
		events = append(events, event.Envelope{At: start.Add(time.Duration(to) * time.Second), Event: event.Settled{ID: id, Result: result}})
	}
	add("Database", 4, 10, event.Failed, "Subnet")
	add("Gateway", 2, 16, event.Done, "Subnet")
	add("Subnet", 0, 2, event.Done)
	for i := range 32 {
		add(fmt.Sprint("Quick", i), 0, 1, event.Done)
	}
	for i := range 27 {
		add(fmt.Sprint("Later", i), 10, 10, event.Skipped)
	}
	timeline := &runevents.Timeline{}
	timeline.Add(event.Envelope{At: start, Event: began})
	for _, e := range events {
		timeline.Add(e)
	}
	return Tell(Run{Timeline: timeline})
}

func TestATimelineKeepsTheFailureAndTheLongestPathAndFoldsTheRest(t *testing.T) {
	story := failedDeploy()
	got := lists.Map(story.Rows(10), func(row TimelineRow) string {
		return fmt.Sprintf("%s %-16s |%s|%s", row.Stage.Mark(), row.Name, story.Bar(&row, 16), row.Took())
	})
	want := []string{
		"✓ Subnet           |██              |0:02",
		"✓ Gateway          |  ██████████████|0:14",
		"x Database         |    ░░░░░x      |0:06",
		"✓ 32 others        |░               |",
		". 27 did not start |                |",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
	if got := story.Path(); got != "Subnet 0:02 → Gateway 0:14" {
		t.Errorf("the longest path is %q", got)
	}
	if got := story.HowFar(); got != "34 of 62" {
		t.Errorf("it got as far as %q", got)
	}
	if n := len(story.Rows(0)); n != 62 {
		t.Errorf("unfolded it has %d rows", n)
	}
}

func TestBarsAndRulerFillEveryWidthExactly(t *testing.T) {
	story := failedDeploy()
	rows := story.Rows(1)
	for width := range 200 {
		if got := story.Ruler(width); len(got) != width {
			t.Errorf("the ruler for %d cells is %q", width, got)
		}
		for i := range rows {
			if got := story.Bar(&rows[i], width); len([]rune(got)) != width {
				t.Errorf("the bar of %s for %d cells is %q", rows[i].Name, width, got)
			}
		}
	}
}
