package text

import (
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

func TestOnATerminalAnEditHasItsDiffOnlyIfItsLineCannotSayIt(t *testing.T) {
	rows := func(old, new string) string {
		field := diff.Field{Path: "Setting", Verdict: diff.Differs, Recorded: value.Of(old), Observed: value.Of(old), Desired: value.Of(new)}
		it := plan.Item{ID: "Jobs", Type: "AWS::SQS::Queue", Action: action.Update, Needs: []plan.Approval{plan.ApprovalChange}, Fields: []diff.Field{field}}
		page := Page{Brief: true, Preview: true}.Plan(alone(&plan.Plan{Verb: plan.VerbDeploy, Items: []plan.Item{it}}), command.Advice{})
		_, rows, _ := strings.Cut(page, "\n")
		return rows
	}
	if got := rows("240", "300"); got != "~  Jobs  queue  setting 240 → 300\n" {
		t.Errorf("a short edit:\n%s", got)
	}
	if got := rows(`{"a": 1, "b": 2, "c": 3}`, `{"a": 4, "b": 5, "c": 6}`); !strings.Contains(got, "3 → 6") {
		t.Errorf("an edit of three values lacks the last:\n%s", got)
	}
}
