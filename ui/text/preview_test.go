package text

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

func TestThePreviewOfALargeRunLeavesOutOnlyTheSettingsOfCreates(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{{ID: "Taken", Type: "AWS::S3::Bucket", Action: action.Blocked, Detail: "somebody else has it"}}}
	add := func(n int) {
		for range n {
			id := fmt.Sprint("New", len(p.Items))
			p.Items = append(p.Items, plan.Item{ID: id, Type: "AWS::Test::" + id, Action: action.Create, Desired: value.Map{"Colour": value.Of(id)}})
		}
	}
	add(3)
	if got := (Page{Preview: true}).Plan(alone(p), command.Advice{}); got != (Page{}).Plan(alone(p), command.Advice{}) {
		t.Errorf("a small preview differs from its plan:\n%s", got)
	}
	add(screenful)
	got := Page{Preview: true}.Plan(alone(p), command.Advice{})
	if strings.Contains(got, "Colour") || !strings.Contains(got, "New23") || !strings.Contains(got, "somebody else has it") {
		t.Errorf("a large preview:\n%s", got)
	}
	if got := (Page{}).Plan(alone(p), command.Advice{}); !strings.Contains(got, "Colour") {
		t.Errorf("the plan itself has no settings:\n%s", got)
	}
}
