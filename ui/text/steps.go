package text

import (
	"cmp"
	"slices"

	"reclaim/engine/app/repair"
	"reclaim/engine/redact"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// StepStates lists what an unfinished run with a verb has done, the most urgent steps first. It is "" without steps.
func (pg Page) StepStates(verb string, steps []repair.Step) string {
	if len(steps) == 0 {
		return ""
	}
	steps = slices.SortedStableFunc(slices.Values(redact.Apply(pg.Mask, steps)), func(a, b repair.Step) int {
		return cmp.Compare(describe.StepStage(&a), describe.StepStage(&b))
	})
	var rows [][]string
	for i := range steps {
		s := &steps[i]
		result := words.Join("; ", describe.Noun(s.Type)+" "+describe.StepResult(s), describe.InAWS(s))
		if s.RolloutUnfinished {
			result += "; " + describe.RolloutUnfinished
		}
		rows = append(rows, []string{describe.StepState(s), stepName(s), result})
	}
	w := pg.open()
	w.line(bold, "Steps of the unfinished "+verb+":")
	w.table(2, rows)
	var readErrors []string
	for i := range steps {
		w.stepDetails(&steps[i])
		if steps[i].ReadError != "" {
			readErrors = append(readErrors, steps[i].ReadError)
		}
	}
	for _, readError := range lists.Unique(readErrors) { // Without credentials, all steps have the same error.
		w.para(0, warn, describe.NotRead+": "+readError)
	}
	if len(lists.Where(steps, describe.MayLookFinished)) > 0 {
		w.para(0, plain, describe.MatchIsNoProof)
	}
	return w.String()
}

func stepName(s *repair.Step) string { return describe.StepName(s, cmp.Or(s.Name, s.ID)) }

// stepDetails prints why a step has failed, and the properties that the step was changing.
func (w *page) stepDetails(s *repair.Step) {
	isLate := len(s.Fields) == 0 && !s.RecheckAt.IsZero()
	switch {
	case s.NotChanged:
		return
	case s.State == repair.StepFailed:
		w.para(0, warn, words.Join(": ", stepName(s), s.Reason))
	case len(s.Fields) > 0, isLate:
		w.line(plain, stepName(s)+":")
	}
	if isLate {
		w.para(2, plain, describe.StepRead(s))
	}
	if len(s.Fields) == 0 {
		return
	}
	rows := [][]string{describe.StepFieldColumns}
	for _, f := range s.Fields {
		rows = append(rows, lists.Map(describe.StepFieldCells(f), shortenCell))
	}
	w.table(2, rows)
}

// shortenCell cuts the middle out of a long value. The JSON output has the whole value.
func shortenCell(text string) string {
	const half = 24
	runes := []rune(text)
	if len(runes) <= 2*half+1 {
		return text
	}
	return string(runes[:half]) + "…" + string(runes[len(runes)-half:])
}
