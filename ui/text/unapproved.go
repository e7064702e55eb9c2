package text

import (
	"fmt"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A change that lacks its approval has the result "blocked" in JSON and in logs, where scripts read it. On a terminal, that
// word is kept for an obstacle that no approval removes:
//
//	!  Orders  not approved; it needs --allow-replace Orders
//	1 done, 1 not approved

const notApproved = "not approved"

func isUnapproved(result event.Result, reason string) bool {
	return result == event.Blocked && strings.Contains(reason, words.UnapprovedLead)
}

// unapprovedText says the result and the reason of such a change in one.
func unapprovedText(reason string) string {
	if rest, isFirst := strings.CutPrefix(reason, words.UnapprovedLead); isFirst {
		return notApproved + rest
	}
	return notApproved + ": " + reason
}

// briefSummary is a run's summary, with the unapproved changes counted apart from the blocked ones.
func briefSummary(o *deploy.Outcome) string {
	blocked := lists.Filter(deploy.Listed(o.Items), func(it deploy.ItemResult) bool { return it.Result == event.Blocked })
	unapproved := len(lists.Filter(blocked, func(it deploy.ItemResult) bool { return isUnapproved(it.Result, it.Reason) }))
	if unapproved == 0 {
		return o.Summary
	}
	count := func(n int) string { return fmt.Sprint(n, " ", event.Blocked) }
	apart := fmt.Sprint(unapproved, " ", notApproved)
	if others := len(blocked) - unapproved; others > 0 {
		apart = count(others) + ", " + apart
	}
	return strings.Replace(o.Summary, count(len(blocked)), apart, 1)
}
