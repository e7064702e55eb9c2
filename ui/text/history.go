package text

import (
	"cmp"
	"fmt"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// historyFold is how many runs, or steps of one, are listed before the rest is only counted.
const historyFold = 200

// History lists a stack's runs. lock may be nil.
func (pg Page) History(stack record.StackID, runs []record.Execution, lock *app.Lock) string {
	w := pg.open()
	w.line(bold, stack.String())
	w.para(0, plain, when(len(runs) == 0, "No runs yet."))
	folded(w, runs, historyFold, "and %d older ones; --all lists them", func(e *record.Execution) {
		w.linef("%-11s %-9s %s  %s", e.ID, verbOf(e), words.Stamp(e.Began), describe.Who(e.Owner))
		end, t := endOf(e, lock)
		w.para(12, t, end)
	})
	return w.String()
}

func verbOf(e *record.Execution) string { return words.Join(" of ", describe.Verb(e), e.Of) }

func resultOf(e *record.Execution) string {
	return cmp.Or(when(e.LeftOut > 0, describe.RunCounts(e)), e.Result)
}

// endOf says how a run ended, as far as that is known.
func endOf(e *record.Execution, lock *app.Lock) (string, tone) {
	ending, took := describe.Ended(e), e.Ended.Sub(e.Began).Round(100*time.Millisecond)
	switch {
	case !e.Ended.IsZero() && e.Exit == 0:
		return fmt.Sprintf("%s in %s: %s", ending, took, e.Result), good
	case !e.Ended.IsZero():
		return fmt.Sprintf("%s (exit %d) after %s: %s", ending, e.Exit, took, resultOf(e)), bad
	case lock != nil && lock.Execution == e.ID:
		return "has the lock; its process is " + lock.Liveness(), warn
	case e.Result != "":
		return "did not finish: " + e.Result, bad
	default:
		return "no end is recorded", bad
	}
}

// Execution shows one run: its summary, the decisions that it applied, and its steps in order.
func (pg Page) Execution(e *record.Execution, lock *app.Lock, steps []record.Step, decisions []record.Decision) string {
	w := pg.open()
	w.line(bold, words.Join("  ", e.ID, verbOf(e), e.Stack.String()))
	f := w.facts(2, 10)
	f.addf("by", "%s, pid %d", describe.Who(e.Owner), e.Owner.PID)
	f.add("began", words.Stamp(e.Began))
	end, t := endOf(e, lock)
	f.toned(t, "end", end)
	f.add("template", e.Template)
	f.add("plan", words.Short(e.Plan))

	w.section(plain, "decisions")
	w.para(2, plain, when(len(decisions) == 0, "none"))
	for _, d := range decisions {
		w.para(2, plain, fmt.Sprintf("%s: %s, by %s at %s; the finding was %q",
			d.ID, Choice(d.Choice, d.Physical), d.Who, words.Stamp(d.At), describe.Verdict(d.Verdict)))
		w.facts(4, 9).add("note", d.Note)
		w.facts(4, 9).add("result", d.Outcome)
	}

	w.section(plain, "steps")
	w.para(2, plain, when(len(steps) == 0, "none: nothing was written"))
	folded(w, steps, historyFold, "  and %d more; --all lists them", func(s *record.Step) {
		w.linef("  %-5d %-14s%s", s.Seq, clock(s.At), words.Join(": ", s.ID, describe.Step(*s)))
		w.para(22, faint, s.Detail)
	})
	return w.String()
}
