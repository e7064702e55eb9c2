package tui

import (
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// recentRuns are the last runs of a stack, for the first screen.
func (m *model) recentRuns(h stackinfo.History) (out widget.Text) {
	for _, run := range h.Runs[:min(len(h.Runs), 3)] {
		ending, subject := describe.Ended(&run), run.Basis.Git.Title()
		if reversal := h.Reversals[run.ID]; reversal != nil {
			subject = reversal.From.Basis.Git.Title()
		}
		switch {
		case h.Lock != nil && h.Lock.RunID == run.ID:
			ending = describe.Lock(&h.Lock.Lock, h.Lock.Alive).Row
		case run.Ended.IsZero(), run.Exit != deploy.ExitDone:
			ending = words.Join(": ", describe.Verb(&run)+" "+ending, describe.Cause(event.Cause(run.Problems)))
		default:
			ending = words.Join(" ", ending, quoted(subject))
		}
		out.Labelled(m.ago(run.Began), run.Owner.User+": "+ending)
	}
	return out
}
