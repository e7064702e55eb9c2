package text

import (
	"cmp"
	"slices"

	"reclaim/engine/app/repair"
	"reclaim/engine/redact"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// StepStates lists what an interrupted run has done, the most urgent steps first. It is "" without steps.
func (pg Page) StepStates(steps []repair.Step) string {
	if len(steps) == 0 {
		return ""
	}
	steps = slices.SortedStableFunc(slices.Values(redact.Apply(pg.Mask, steps)), func(a, b repair.Step) int {
		return cmp.Compare(describe.StepStage(&a), describe.StepStage(&b))
	})
	var rows [][]string
	var reasons []string
	for i := range steps {
		s := &steps[i]
		name := describe.StepName(s, cmp.Or(s.Name, s.ID))
		rows = append(rows, []string{string(s.State), name, describe.Noun(s.Type) + " " + describe.StepResult(s)})
		if s.State == repair.StepFailed || s.Unread {
			reasons = append(reasons, words.Join(": ", name, describe.StepReason(s)))
		}
	}
	w := pg.open()
	w.line(bold, "Steps of the interrupted run:")
	w.table(2, rows)
	for _, reason := range reasons {
		w.para(0, warn, reason)
	}
	return w.String()
}
