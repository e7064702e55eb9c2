package text

import (
	"cmp"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// Outcome shows how a run ended. An emergency file comes last, so that nothing scrolls it away.
func (pg Page) Outcome(o *deploy.Outcome) string {
	w := pg.open()
	w.outcome(o)
	if o.Rollback != nil {
		w.section(bold, "rollback of "+o.Execution)
		w.outcome(o.Rollback)
	}
	w.next(o.Next)
	if o.Emergency != "" {
		w.line(bad, "EMERGENCY", "  the store could not be written; the evidence is in this file, keep it:")
		w.line(plain, o.Emergency)
	}
	return w.String()
}

func (w *page) outcome(o *deploy.Outcome) {
	byResult := map[event.Result][]deploy.ItemResult{}
	for _, it := range o.Items {
		byResult[it.Result] = append(byResult[it.Result], it)
	}
	for _, r := range describe.ResultOrder {
		w.results(r, byResult[r], len(o.Items)-len(byResult[event.Unchanged]))
	}
	if len(o.Outputs) > 0 {
		w.outputs(o.Outputs)
		w.blank()
	}
	t := good
	if o.Exit != deploy.ExitDone {
		t = bad
	}
	w.para(0, t, o.Summary)
	w.para(0, plain, labelled("run ", o.Execution))
}

// resultFold is how many items of one result are listed before the rest is only counted; --json has all.
const resultFold = 50

// screenful is the size of run whose progress is still on the screen when it ends.
const screenful = 20

// results lists the items of one result. It skips unchanged ones, long lists of successes, and what the progress has shown, except for
// problems that may have scrolled away.
func (w *page) results(r event.Result, items []deploy.ItemResult, runSize int) {
	listed := w.AfterProgress && (runSize <= screenful || resultTone(r) != bad && runSize <= liveFold)
	if !w.All && (r == event.Unchanged || r == event.Done && len(items) > resultFold || listed) {
		return
	}
	head := "  " + fit(describe.Result(r).Row, 10)
	folded(w, items, resultFold, head+"and %d more", func(it *deploy.ItemResult) {
		w.line(resultTone(r), head, tried(it.Action, r), words.Join("  ", it.ID, it.Type, it.Physical))
		w.para(12, plain, when(r != event.Done, it.Reason))
	})
}

var resultTones = map[event.Result]tone{event.Done: good, event.Kept: good, event.Unchanged: faint, event.Skipped: warn}

func resultTone(r event.Result) tone { return cmp.Or(resultTones[r], bad) }

// tried is the column of the action beside its result; empty for what the plan had blocked already.
func tried(what action.Kind, r event.Result) string {
	return fit(when(what != action.Blocked && r != event.Unchanged, describe.Action(what)), 8)
}
