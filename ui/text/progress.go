package text

import (
	"cmp"
	"fmt"
	"time"

	"reclaim/engine/model/event"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// howFar says how far the run is: "3 of 10 finished (1 failed, 2 done)".
func howFar(p *runevents.Progress) string {
	text := fmt.Sprintf("%d of %d finished", p.Done(), p.Total)
	if len(p.Settled) > 0 {
		text += bracketed(describe.Counts(p.Settled))
	}
	return text
}

// underWay names a few active resources: "OrdersRole: creating (0:05)".
func underWay(p *runevents.Progress, now time.Time) string {
	return words.Some(lists.Map(p.UnderWay, func(a runevents.Activity) string {
		phase := describe.Phase(event.Phase{Phase: a.Phase}, now).Row
		text := fmt.Sprintf("%s: %s (%s)", cmp.Or(a.Name, a.ID), phase, describe.Stopwatch(now.Sub(a.Since)))
		if !a.Until.IsZero() {
			text += " until " + words.Stamp(a.Until)
		}
		return text
	}), 3)
}
