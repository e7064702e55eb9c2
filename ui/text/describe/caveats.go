package describe

import (
	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
)

// notLiveRow labels a change that callers do not get.
const notLiveRow = "not live"

// notLiveLabel returns notLiveRow for an item that needs it, or "".
func notLiveLabel(it *plan.Item) string {
	if it.IsNotLive() {
		return notLiveRow
	}
	return ""
}

// notLive is shown in place of exposure.Narrower for such a change.
const notLive exposure.Effect = "not-live"

// effectOnCallers returns the effect to show for one of an item's changes of access. Access does not get narrower while
// a stage serves the old rule. A wider rule stays wider, because any later deployment publishes it.
func effectOnCallers(it *plan.Item, c exposure.Change) exposure.Effect {
	if c.Effect == exposure.Narrower && it.IsNotLive() {
		return notLive
	}
	return c.Effect
}

// NoResourceChanged is the result of an app's deploy that has at most stored outputs or settings.
const NoResourceChanged = "no resource changed"

// CountCaveats returns how many notes of the plans will be caveats of their runs.
func (r *Review) CountCaveats() (count int) {
	for _, s := range r.Stacks {
		count += len(s.Plan.Caveats()) + len(s.Plan.StandingCaveats())
	}
	return count
}
