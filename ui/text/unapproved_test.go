package text

import (
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/words"
)

func TestATerminalCountsUnapprovedChangesApartFromBlockedOnes(t *testing.T) {
	unapproved := deploy.ItemResult{Result: event.Blocked, Reason: words.RunNotApproved.With("--allow-delete Jobs").String()}
	leftOut := deploy.ItemResult{Result: event.Blocked, Reason: words.RunLeftOut.With().String()}
	denied := deploy.ItemResult{Result: event.Blocked, Reason: "The read was denied."}
	for _, c := range []struct {
		items         []deploy.ItemResult
		summary, want string
	}{
		{[]deploy.ItemResult{unapproved, leftOut}, "12 done, 2 blocked", "12 done, 2 not approved"},
		{[]deploy.ItemResult{unapproved, denied}, "2 blocked, 1 skipped", "1 blocked, 1 not approved, 1 skipped"},
		{[]deploy.ItemResult{denied}, "1 blocked", "1 blocked"},
	} {
		if got := briefSummary(&deploy.Outcome{Items: c.items, Summary: c.summary}); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
