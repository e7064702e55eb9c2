package text

import (
	"fmt"
	"strings"
	"time"

	"reclaim/engine/record"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// historyFold is how many executions, or steps of one, are listed before the rest is only counted.
const historyFold = 200

// History lists a stack's runs. hold is nil if the stack is not locked.
func (pg Page) History(stack record.StackID, list []record.Execution, hold *Hold) string {
	w := pg.open()
	w.line(w.paint(bold, clean.Clean(stack.String())))
	if len(list) == 0 {
		w.line("No runs yet.")
	}
	for i := range list {
		if i == historyFold && !w.All {
			w.linef("and %d older ones; --all lists them", len(list)-i)
			break
		}
		w.ran(&list[i], hold)
	}
	return w.String()
}

// ran shows one run in two lines.
func (w *page) ran(e *record.Execution, hold *Hold) {
	w.line(fit(clean.Clean(e.ID), 12), fit(clean.Clean(verbOf(e)), 10), Stamp(e.Began), "  ", clean.Clean(whoOf(e.Owner)))
	text, t := endOf(e, hold)
	w.labelled(12, 0, "", text, t)
}

func verbOf(e *record.Execution) string {
	if e.Of != "" {
		return e.Verb + " of " + e.Of
	}
	return describe.Verb(e)
}

func whoOf(o record.Owner) string { return o.User + " on " + o.Host }

// endOf says how an execution ended, as far as that is known.
func endOf(e *record.Execution, hold *Hold) (string, tone) {
	switch {
	case !e.Ended.IsZero() && e.Exit == 0:
		return fmt.Sprintf("%s in %s: %s", describe.Ending(describe.Verb(e), e.Exit), took(e), e.Result), good
	case !e.Ended.IsZero():
		return fmt.Sprintf("%s (exit %d) after %s: %s", describe.Ending(describe.Verb(e), e.Exit), e.Exit, took(e), e.Result), bad
	case hold != nil && hold.Execution == e.ID:
		return "has the lock; its process is " + hold.Liveness(), warn
	case e.Result != "":
		return "did not finish: " + e.Result, bad
	default:
		return "no end is recorded", bad
	}
}

func took(e *record.Execution) time.Duration {
	return e.Ended.Sub(e.Began).Round(100 * time.Millisecond)
}

// Execution shows one execution: its summary, the decisions that it carried out, and its steps in order.
func (pg Page) Execution(e *record.Execution, hold *Hold, steps []record.Step, decisions []record.Decision) string {
	w := pg.open()
	w.run(e, hold)
	w.decisions(decisions)
	w.steps(steps)
	return w.String()
}

func (w *page) run(e *record.Execution, hold *Hold) {
	w.line(w.paint(bold, clean.Clean(e.ID+"  "+verbOf(e)+"  "+e.Stack.String())))
	row := func(label, text string) {
		if text != "" {
			w.labelled(2, 10, label, text, plain)
		}
	}
	row("by", fmt.Sprintf("%s, pid %d", whoOf(e.Owner), e.Owner.PID))
	row("began", Stamp(e.Began))
	text, t := endOf(e, hold)
	w.labelled(2, 10, "end", text, t)
	row("template", e.Template)
	row("plan", Short(e.Plan))
}

func (w *page) decisions(list []record.Decision) {
	w.line()
	w.line("decisions")
	if len(list) == 0 {
		w.line("  none")
	}
	for _, d := range list {
		choice := strings.TrimSuffix(describe.Typed(d.Choice)+":"+d.Physical, ":")
		w.para(2, plain, fmt.Sprintf("%s: %s, by %s at %s; the finding was %q", d.ID, choice, d.Who, Stamp(d.At), describe.Verdict(d.Verdict)))
		if d.Note != "" {
			w.labelled(4, 9, "note", d.Note, plain)
		}
		if d.Outcome != "" {
			w.labelled(4, 9, "result", d.Outcome, plain)
		}
	}
}

func (w *page) steps(list []record.Step) {
	w.line()
	w.line("steps")
	if len(list) == 0 {
		w.line("  none: nothing was written")
	}
	for i, s := range list {
		if i == historyFold && !w.All {
			w.linef("  and %d more; --all lists them", len(list)-i)
			break
		}
		w.line(fmt.Sprintf("  %-6d", s.Seq), fit(clock(s.At), 14), clean.Clean(join(s.ID, describe.Step(s))))
		if s.Detail != "" {
			w.para(22, faint, s.Detail)
		}
	}
}
