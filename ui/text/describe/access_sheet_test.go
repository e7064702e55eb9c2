package describe

import (
	"slices"
	"testing"

	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
)

func TestLinesOfAccessThatLookAlikeAreOne(t *testing.T) {
	permission := func(principal, condition string) plan.Item {
		return plan.Item{Access: []exposure.Change{{Area: exposure.Permissions, Kind: exposure.Statement, Effect: exposure.Wider,
			Subject: "Handler", Actions: []string{"lambda:InvokeFunction"}, Principals: []string{principal}, Condition: condition}}}
	}
	p := &plan.Plan{Items: []plan.Item{permission("api", "GET"), permission("events", "daily"), permission("api", "POST")}}
	sheet := NewReview(Alone(p)).Access()
	lines := sheet.Sections[0].Lines
	if len(lines) != 2 || sheet.Counts != "3 allow more" {
		t.Fatalf("%s: %+v", sheet.Counts, lines)
	}
	if want := []AccessDetail{{"if", "GET"}, {"if", "POST"}}; lines[0].Note != "(2 rules)" || !slices.Equal(lines[0].Details, want) {
		t.Errorf("the joined line is %+v", lines[0])
	}
	if lines[1].Note != "" {
		t.Errorf("the single line is %+v", lines[1])
	}
}
