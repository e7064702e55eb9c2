package order

import (
	"reclaim/engine/model/action"
	"reclaim/engine/planner/pass"
)

// AwaitReturningData makes each member wait while its data is blocked or not approved (S61). A key that returned alone would be
// part of the next destroy. The create of a new member waits too, because the user may yet take the data back, and a
// new key would then be in the old key's place.
func AwaitReturningData(d *pass.Draft) {
	if len(d.Returning) == 0 {
		return
	}
	wanted := pass.WantedByID(d.Plan.Items)
	isSettled := map[string]bool{}
	for _, group := range d.Returning {
		data := wanted[group.Data.ID]
		mayWait := group.Reason != pass.ByRecord && data.Action != action.Noop
		isOffered := data.Action == action.Create || data.Action == action.Blocked
		if group.Reason == pass.StaysAway && !isOffered {
			continue
		}
		for _, member := range group.Members {
			it := wanted[member.ID]
			followsData := it.Action == action.Create || (it.ReclaimsRetained && it.CanRun())
			if mayWait && followsData && !isSettled[it.ID] {
				it.Serves = data.ID
			}
			isSettled[it.ID] = true
		}
	}
}
