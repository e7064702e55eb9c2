package exposure

import (
	"slices"

	"reclaim/engine/support/lists"
)

// Revokes reports whether the change is said to take a permission away.
func (c Change) Revokes() bool { return c.Kind == Statement && c.Removed && c.Effect == Narrower }

// SettleStanding corrects the changes that revoke what other resources go on allowing. standing is all that those declare.
func SettleStanding(changes, standing []Change) (settled []Change) {
	for _, c := range changes {
		kept := c
		kept.Effect = Same
		kept.Actions = c.stillAllowed(standing)
		if len(kept.Actions) == 0 {
			settled = append(settled, c)
			continue
		}
		settled = append(settled, kept)
		c.Actions = lists.Filter(c.Actions, func(action string) bool { return !slices.Contains(kept.Actions, action) })
		if len(c.Actions) > 0 {
			settled = append(settled, c)
		}
	}
	return settled
}

// stillAllowed returns the revoked actions that the standing statements allow for all of the change's principals and resources.
func (c Change) stillAllowed(standing []Change) []string {
	if !c.Revokes() || c.mayDiffer() {
		return nil
	}
	others := lists.Map(lists.Filter(standing, func(o Change) bool { return o.Kind == Statement }), Change.statement)
	lost := lists.Filter(c.statement().missingFrom(others, true), Change.Revokes)
	return lists.Filter(c.Actions, func(action string) bool {
		return !slices.ContainsFunc(lost, func(l Change) bool { return slices.Contains(l.Actions, action) })
	})
}

func (c Change) statement() statement {
	return statement{subject: c.Subject, deny: c.Deny, actions: c.Actions,
		resources: patterns(c.Resources, nil), principals: patterns(c.Principals, nil), conditions: c.Conditions()}
}
