package describe

import (
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// itemRow returns the row of an item that is in no plan.
func itemRow(it *plan.Item) string { return row(it, editsOf(it, rowChanges(it), "", nil), nil) }

func TestARowThatSendsNothingListsNoChange(t *testing.T) {
	code := diff.Field{Path: "Code", Verdict: diff.Changed, Desired: value.Of("pass")}
	for why, listed := range map[words.Code]bool{words.ChangesSettings: true, words.FinishesOnly: false} {
		row := itemRow(&plan.Item{Action: action.Update, Fields: []diff.Field{code}, Why: words.Messages{{Code: why}}})
		if strings.Contains(row, "pass") != listed {
			t.Errorf("%s: %q", why, row)
		}
	}
}
