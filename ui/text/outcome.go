package text

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/redact"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// This file prints the end of a run: the results of its resources with problems first, a summary, and the next
// commands.
//
//	  uncertain create  B  AWS::IAM::Role
//	            CreateRole was sent, no response recorded
//	  done      create  A  Std::FS::File  /tmp/a
//	Stopped: the store could not be written.
//	run e-77
//	next:    reclaim recover orders-prod
//
// The progress (live.go) may have printed some results already. Most conditions here keep those from being repeated.

// Outcome shows how a run ended. If the store could not be written, the path of the emergency file with the run's
// evidence comes last, so that nothing scrolls it away.
func (pg Page) Outcome(o *deploy.Outcome) string {
	o = redact.Apply(pg.Mask, o)
	w := pg.open()
	w.outcome(o)
	if o.Rollback != nil {
		w.section(bold, "rollback of "+o.RunID)
		w.outcome(o.Rollback)
	}
	if !pg.AdviceFollows {
		w.advice(o.Advice)
	}
	if o.Emergency != "" {
		w.line(bad, "EMERGENCY", "  the store could not be written; the evidence is in this file, keep it:")
		w.line(plain, o.Emergency)
	}
	return w.String()
}

// StackHeading comes before the outcome of one stack among several that ran together.
func (pg Page) StackHeading(path string) string {
	if pg.Brief { // See Page.Stack.
		return ""
	}
	w := pg.open()
	w.line(bold, w.sign("== ", "stack ")+path)
	return w.String()
}

// IdleNotes is all that is shown of a stack that had nothing to do while other stacks changed.
func (pg Page) IdleNotes(stack string, o *deploy.Outcome) string {
	w := pg.open()
	o = redact.Apply(pg.Mask, o)
	w.notes(lists.Map(o.Notes, func(note string) string { return stack + ": " + note }))
	w.caveats(stack, o.Caveats)
	return w.String()
}

// Advice shows only the commands to suggest.
func (pg Page) Advice(advice command.Advice) string {
	w := pg.open()
	w.advice(advice)
	return w.String()
}

// outcome ends with what the reader looks for: the cause of a failure, or else the outputs.
func (w *page) outcome(o *deploy.Outcome) {
	w.earlierCode(o.EarlierCode)
	byResult := map[event.Result][]deploy.ItemResult{}
	listed := o.Items
	if !w.All {
		listed = deploy.Listed(listed)
	}
	for _, it := range listed {
		byResult[it.Result] = append(byResult[it.Result], it)
	}
	small := len(listed)-len(byResult[event.Unchanged]) <= screenful
	for _, r := range describe.ResultOrder {
		items := byResult[r]
		switch {
		case w.All:
			w.results(r, items)
		case r == event.Skipped && (causeExplains(o, items) || len(items) > screenful):
			w.skipped(items)
		case r == event.Skipped:
			w.results(r, items)
		case r == event.Unchanged:
		case w.AfterProgress && (small || resultTone(r) == bad): // the progress has listed them
		case small || r != event.Done:
			w.results(r, items)
		}
	}
	w.notes(o.Notes)
	w.caveats(w.Stack, o.Caveats)
	t := unlessCaveats(good, len(o.Caveats))
	if o.Exit != deploy.ExitDone {
		t = bad
	}
	switch {
	case !w.Brief:
		w.para(0, t, o.Summary)
		w.labelledLines(0, 9).toned(bad, "cause:", datedCause(o, describe.Cause(o.Cause)))
		w.para(0, plain, labelled("run ", o.RunID))
	case !w.ResultFollows || o.Exit != deploy.ExitDone || len(o.LeftToDelete) > 0:
		w.para(0, t, words.Join(": ", w.Stack, briefSummary(o))+bracketed(labelled("run ", o.RunID)))
		w.labelledLines(0, 9).toned(bad, "cause:", datedCause(o, w.wholeCause(o)))
	}
	if o.Cause == nil && !w.KnownOutputs {
		w.outputs(w.withoutCDKExports(o.Outputs))
	}
}

// earlierCode starts the result of a rollback.
func (w *page) earlierCode(code deploy.EarlierCode) {
	t := good
	switch {
	case len(code.NotLive) > 0:
		t = bad
	case len(code.InDoubt) > 0:
		t = warn
	}
	if sentences := code.Sentences(); len(sentences) > 0 {
		w.para(0, t, words.Join(": ", w.Stack, sentences.String()))
	}
}

// causeExplains reports whether the run's failure explains all skipped resources, so that they need no reasons of their
// own. A failed delete does not: the clean-up continues after it, and skips resources for other reasons.
func causeExplains(o *deploy.Outcome, skipped []deploy.ItemResult) bool {
	stopsRun := func(it deploy.ItemResult) bool { return it.Result.Fails() && it.Action != action.Delete }
	isNoDelete := func(it deploy.ItemResult) bool { return it.Action != action.Delete }
	return o.Cause != nil && (slices.ContainsFunc(o.Items, stopsRun) || slices.ContainsFunc(skipped, isNoDelete))
}

// wholeCause has all of the reason, which the progress on a terminal has left out.
func (pg Page) wholeCause(o *deploy.Outcome) string {
	if o.Cause == nil {
		return ""
	}
	reason := o.Cause.Reason // The summary keeps only the start of a long one.
	for _, it := range o.Items {
		if it.ID == o.Cause.ID && it.Gen == o.Cause.Gen {
			reason = it.Reason
		}
	}
	return words.Join(":", pg.Stack, describe.Culprit(o.Cause)) + ": " + reason
}

// datedCause marks a cause that a rollback may have outdated, such as one that says where the traffic is.
func datedCause(o *deploy.Outcome, cause string) string {
	mayHaveChanged := func(it deploy.ItemResult) bool { return it.Result == event.Done || it.Result.Fails() }
	if o.Cause == nil || o.Rollback == nil || !slices.ContainsFunc(o.Rollback.Items, mayHaveChanged) {
		return cause
	}
	return "(before the rollback) " + cause
}

// resultFold is how many items of one result are listed before the rest is only counted; --json has all.
const resultFold = 50

// screenful is the size of run above which successes are only counted.
const screenful = 20

func (w *page) results(r event.Result, items []deploy.ItemResult) {
	head := "  " + fit(describe.Result(r).Row, 10)
	if w.Brief && !w.All {
		w.briefResults(r, items[:min(len(items), resultFold)])
		if len(items) > resultFold {
			w.linef("%sand %d more", head, len(items)-resultFold)
		}
		return
	}
	folded(w, items, resultFold, head+"and %d more", func(it *deploy.ItemResult) {
		w.line(resultTone(r), head, tried(it.Action, it.Moved, r), words.Join("  ", cmp.Or(it.Name, it.ID), it.Type, it.Physical))
		w.para(12, plain, w.reason(r, it.Reason))
	})
}

// briefResults lists the results that have the same reason together. A result without a reason has its own line.
func (w *page) briefResults(r event.Result, items []deploy.ItemResult) {
	nameOf := func(it deploy.ItemResult) string { return cmp.Or(it.Name, it.ID) }
	for _, same := range lists.GroupBy(items, func(it deploy.ItemResult) string { return cmp.Or(w.reason(r, it.Reason), it.ID) }) {
		names := strings.Join(lists.Map(same, nameOf), ", ")
		w.labelledLines(2, 10).toned(resultTone(r), describe.Result(r).Row, words.Join(": ", names, w.reason(r, same[0].Reason)))
	}
}

// reason is what a result needs in explanation. That of a failure stays as it is, because it quotes AWS.
func (pg Page) reason(r event.Result, reason string) string {
	if r.Fails() {
		return reason
	}
	if r == event.Done {
		return ""
	}
	return pg.Names.In(reason)
}

// skipped sums up in one entry what a run did not get to.
func (w *page) skipped(items []deploy.ItemResult) {
	names := lists.Map(items, func(it deploy.ItemResult) string { return cmp.Or(it.Name, it.ID) })
	w.labelledLines(2, 10).toned(warn, describe.Result(event.Skipped).Row, words.Some(names, 3))
}

var resultTones = map[event.Result]tone{event.Done: good, event.Kept: good, event.Unchanged: faint, event.Skipped: warn}

func resultTone(r event.Result) tone { return cmp.Or(resultTones[r], bad) }

// tried returns the column with the action that was tried, such as "create". The column is blank for a resource that
// was unchanged, or that the plan had blocked.
func tried(what action.Kind, moved bool, r event.Result) string {
	const width = 8
	if what == action.Blocked || r == event.Unchanged {
		return fit("", width)
	}
	if what == record.VerbLetGo { // the last step of an import, whose item is that stack
		return "delete CloudFormation's stack "
	}
	if moved {
		return fit(describe.Moves, width)
	}
	return fit(describe.Action(what), width)
}

// Result is the last line of a command whose runs have all succeeded. On a terminal it includes the ID of a single run,
// because no other line has shown that ID.
func (pg Page) Result(summary string, caveats int, runs []string) string {
	w := pg.open()
	summary = words.WithCaveats(summary, caveats)
	if pg.Brief && len(runs) == 1 {
		summary += " (run " + runs[0] + ")"
	}
	w.para(0, unlessCaveats(good, caveats), summary)
	return w.String()
}

// Shortfall is Result for an app whose runs have not all succeeded.
func (pg Page) Shortfall(summary string) string {
	w := pg.open()
	w.para(0, bad, summary)
	return w.String()
}
