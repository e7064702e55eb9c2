package tui

import (
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/widget"
)

// success is the first line's word for runs that have succeeded. Caveats are counted, and turn it into a warning.
func success(ending string, caveats int) widget.Span {
	if caveats == 0 {
		return good(ending)
	}
	return warn(words.WithCaveats(ending, caveats))
}

func (s *series) countCaveats() (count int) {
	for _, r := range s.runs {
		count += len(r.outcome.Caveats)
	}
	return count
}

func (r *runScreen) caveatRows(place string) []widget.Row {
	return lists.Map(r.outcome.Caveats, func(c plan.Caveat) widget.Row {
		text := c.Message
		if r.plan != nil {
			text = r.plan.Names.In(text)
		}
		row := warningRow(event.Warning{ID: c.ID, Text: text}, r.timeline, place)
		row.Name = "caveat"
		row.Tall = true // Its advice comes last.
		return row
	})
}

// hasCaveat reports whether the run's outcome repeats a warning as a caveat.
func (r *runScreen) hasCaveat(w event.Warning) bool {
	return slices.ContainsFunc(r.outcome.Caveats, func(c plan.Caveat) bool {
		return c.Message == w.Text && (c.ID == "" || c.ID == w.ID)
	})
}
