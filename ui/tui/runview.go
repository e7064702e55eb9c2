package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// part is a group in the list of a run.
type part int

const (
	broken part = iota
	unsure
	refused
	active
	queued
	done
	omitted
	untouched
	partCount
)

var partStyles = [partCount]struct {
	title, sign string
	role        theme.Role
}{
	broken: {"FAILED", "x", theme.Bad}, unsure: {"UNCERTAIN", "?", theme.Warn}, refused: {"NOT DONE", "!", theme.Warn},
	active: {"RUNNING", "*", theme.Plain}, queued: {"NOT STARTED", ".", theme.Plain}, done: {"DONE", "✓", theme.Plain},
	omitted: {"LEFT OUT", ".", theme.Dim}, untouched: {"UNCHANGED", "=", theme.Dim},
}

const (
	verbRecover = "recover"
	verbCleanUp = "clean-up"
)

func (r *runScreen) partOf(t *task) part {
	switch {
	case t.result == event.Failed:
		return broken
	case t.result == event.Uncertain:
		return unsure
	case t.result == event.Done || t.result == event.Kept:
		return done
	case r.leftOut[t.key]:
		return omitted
	case t.result == event.Blocked || t.result == event.Stale:
		return refused
	case t.Action == action.Noop:
		return untouched
	case t.result == event.Unchanged:
		return done
	case t.busy():
		return pick(r.live, active, unsure)
	}
	return queued
}

// size counts the tasks of the groups up to last.
func (r *runScreen) size(last part) (n int) {
	for _, tasks := range r.parts[:last+1] {
		n += len(tasks)
	}
	return n
}

func (r *runScreen) name() string  { return cmp.Or(r.stack.Name, "orphans") }
func (r *runScreen) count() string { return fmt.Sprintf("%d of %d", len(r.parts[done]), r.size(done)) }

// time is the run's own, which stands still once it is over.
func (r *runScreen) time() time.Time { return pick(r.live && r.film == nil, r.now(), r.latest) }

// succeeded reports whether all that was asked for is done. What the user left out is no failure.
func (r *runScreen) succeeded() bool {
	exit := r.outcome.Exit
	return !r.live && r.failure == nil && r.size(queued) == 0 && (exit == deploy.ExitDone || exit == deploy.ExitBlocked && len(r.leftOut) > 0)
}

func (r *runScreen) silent() bool {
	return r.live && !r.silence.IsZero() && !r.began.Stack.Scope.IsLocal() && r.time().Sub(r.silence) >= patience
}

// waits is how long the run still waits for late requests of the dead one.
func (r *runScreen) waits() time.Duration { return pick(r.live, r.began.Waits.Sub(r.time()), 0) }

func (r *runScreen) arrange() {
	r.parts, r.silence = [partCount][]*task{}, r.silentSince()
	for _, t := range r.tasks {
		p := r.partOf(t)
		r.parts[p] = append(r.parts[p], t)
	}
	var rows []widget.Row
	for p := range partCount {
		style, tasks := partStyles[p], r.parts[p]
		folded := p > done || p == done && r.size(queued) > 0 || p == queued && r.live && len(tasks) > 20
		folded = folded && !r.showsAll()
		if p == active && r.silent() {
			style.title, style.sign = "SENT, NO ANSWER YET", "?"
		}
		rows = append(rows, group(style.role, style.title, len(tasks), when(folded, "x shows them"),
			lists.Map(pick(folded, nil, tasks), func(t *task) widget.Row {
				sign := cmp.Or(r.asked[t.key].sign, describe.Sign(&plan.Item{Action: t.Action}))
				return widget.Row{Key: t.key, Role: style.role, Mark: fmt.Sprintf("%s %-2s", style.sign, sign), Name: t.ID, Type: words.Noun(t.Type),
					Text: r.taskText(t, p), Urgent: p < active, Data: t}
			}))...)
	}
	r.list.Set(append(rows, group(theme.Warn, "WARNINGS", len(r.warnings), "", lists.Map(r.warnings, func(w string) widget.Row {
		return widget.Row{Key: w, Mark: "!   ", Name: "warning", Text: w, Data: w}
	}))...))
}

func (r *runScreen) taskText(t *task, p part) string {
	switch {
	case p == active && t.phase.Phase == "wait":
		return describe.Phase(t.phase, r.time()).Row + ": " + t.phase.Detail
	case p == active:
		return describe.Phase(t.phase, r.time()).Row + ", " + describe.Stopwatch(r.time().Sub(t.since))
	case p == unsure && t.result == "":
		return "was under way"
	case p == broken && t.refusal != "":
		return t.refusal
	case p == omitted:
		return "listed again next time"
	case p < active || t.result == event.Skipped:
		return cmp.Or(t.reason, describe.Result(t.result).Row)
	}
	return cmp.Or(r.asked[t.key].text, t.Physical, describe.Result(t.result).Row)
}

func (r *runScreen) frame() widget.Frame {
	f := widget.Frame{Title: capital(r.verb), Detail: r.detail(), Status: dim(when(!r.live, "took ") + describe.Stopwatch(r.time().Sub(r.since)))}
	f.Side = func() widget.Detail {
		return widget.Detail{Title: "Last calls", Facts: r.logText(r.calls[max(len(r.calls)-r.canvas.Height/2, 0):], true, false)}
	}
	if !r.live {
		f.Place = place(r.name(), r.ending(), r.scope())
		return f
	}
	bar := widget.Bar(len(r.parts[done]), r.size(done), pick(r.silent(), 0, min(max(r.canvas.Width-60, 0), 24)))
	f.Place = place(r.name(), r.activity(), bar, plain(r.count()), r.scope())
	switch {
	case r.film != nil:
		at, steps := r.film.at, len(r.film.events)
		f.Message = line(dim(fmt.Sprintf("replay: step %d of %d", at, steps) + when(at == steps, "; the run recorded no end")))
	case r.stopping != nil:
		f.Message = line(warn(describe.Stopping(*r.stopping).Full))
	case r.drain == nil:
		f.Message = line(dim("you are watching " + describe.Who(r.began.Owner) + ": no key here changes anything"))
	default:
		f.Message = line(dim("you can leave with esc: it keeps running"))
	}
	return f
}

func (r *runScreen) activity() widget.Span {
	verb := describe.Doing(r.verb)
	switch {
	case len(r.parts[broken]) > 0:
		return bad(fmt.Sprintf("%s: %d failed", pick(r.stopping != nil, "stopping", verb), len(r.parts[broken])))
	case r.stopping != nil || r.stopAsked:
		return warn("stopping")
	case r.waits() > 0:
		return plain("waiting " + describe.Countdown(r.waits()))
	case r.silent():
		return warn("AWS does not answer, " + describe.Stopwatch(r.time().Sub(r.silence)))
	}
	return plain(when(r.drain == nil, r.began.Owner.User+" is ") + verb)
}

func (r *runScreen) ending() widget.Span {
	soFar := when(r.size(done) > 0, ": "+r.count()+" done")
	switch {
	case r.died():
		return warn("died" + soFar)
	case r.failure != nil:
		return bad(pick(len(r.tasks) == 0, "not started", "failed") + soFar)
	case r.succeeded():
		return good(describe.Ending(r.verb, deploy.ExitDone) + soFar)
	case len(r.parts[broken]) > 0:
		return bad(fmt.Sprintf("%d failed, %s done", len(r.parts[broken]), r.count()))
	}
	return warn(describe.Ending(r.verb, r.outcome.Exit) + soFar)
}

func (r *runScreen) detail() (d widget.Detail) {
	t := current[*task](&r.view)
	switch warning := current[string](&r.view); {
	case warning != "":
		d.Title = "Warning"
		d.Lead.Say(theme.Warn, warning)
	case !r.live:
		return r.endDetail(t)
	case t != nil && t.result != "":
		return r.taskDetail(t, false)
	case r.waits() > 0:
		d.Title = "Why it waits"
		d.Lead.Say(theme.Plain, "A last request of the dead deploy could still reach AWS. In "+describe.Countdown(r.waits())+" that is over.\n"+
			"Then it checks each resource again, and goes on by itself.")
	case r.silent():
		d.Title = "AWS does not answer"
		d.Lead.Say(theme.Plain, "No answer since "+r.clock(r.silence)+". Nothing is lost: every request is written down.")
		d.Facts.Say(theme.Plain, "It goes on by itself when AWS answers."+when(r.drain != nil, " Or S stops it, and R finds out later what happened."))
		d.Facts.Fact("last error", cmp.Or(t, &task{}).lost)
	case t != nil:
		return r.taskDetail(t, false)
	case len(r.tasks) == 0:
		d.Lead.Say(theme.Plain, pick(r.drain != nil, "Starting.", "This run has reported nothing here yet."))
	}
	return d
}

func (r *runScreen) taskDetail(t *task, requestIDs bool) widget.Detail {
	d := widget.Detail{Title: title(t.ID, t.Type, t.Physical), Facts: r.logText(t.log, false, requestIDs)}
	now := pick(t.busy(), describe.Phase(t.phase, r.time()), describe.Result(t.result))
	d.Lead.Say(partStyles[r.partOf(t)].role, capital(cmp.Or(t.reason, now.Full, "Not started yet.")))
	return d
}

func (r *runScreen) logText(log []event.Envelope, names, requestIDs bool) (out widget.Text) {
	for _, env := range log {
		switch e := env.Event.(type) {
		case event.Phase:
			out.Fact(r.clock(env.At), describe.Phase(e, env.At).Row+when(e.Detail != "", ": "+e.Detail))
		case event.Called:
			out.Fact(r.clock(env.At), when(names, e.ID+" ")+strings.TrimSpace(e.Call+" "+e.Detail)+": "+cmp.Or(e.Code, e.Outcome)+
				when(requestIDs && e.RequestID != "", ", request "+e.RequestID))
		}
	}
	return out
}

func (r *runScreen) endDetail(t *task) widget.Detail {
	d := widget.Detail{Title: "What next"}
	switch {
	case r.died():
		d.Lead.Say(theme.Warn, "The process died. What was under way may have happened or not.")
	case r.failure != nil:
		d.Lead.Say(theme.Bad, capital(r.failure.Error()))
	case t != nil && r.partOf(t) <= queued:
		d.Lead.Say(partStyles[r.partOf(t)].role, t.ID+": "+cmp.Or(t.reason, describe.Result(t.result).Full))
	case r.succeeded() && r.verb == verbRecover && len(r.tasks) == 0:
		d.Lead.Say(theme.Plain, "The lock is released. The run that had it did not finish.")
	case !r.succeeded() || len(r.tasks) == 0:
		d.Lead.Say(theme.Plain, capital(r.outcome.Summary))
	case r.verb == verbRecover:
		d.Lead.Say(theme.Plain, "Nothing is uncertain any more.")
	default:
		d.Title = "Result"
		d.Lead.Say(theme.Plain, "All done."+when(len(r.leftOut) > 0, " The next plan lists what you left out."))
	}
	d.Lead.Say(theme.Plain, when(r.missing > 0, "The stack is not complete yet: it lacks "+words.Count(r.missing, "resource")+"."))
	d.Facts.Fact("saved in", r.outcome.Emergency)
	d.Facts.Section("OUTPUTS (y copies)", outputText(r.outcome.Outputs))
	_, d.Choices = r.nextSteps()
	offer(&d.Choices, "esc", "go back", plain(when(!r.succeeded(), "what is done stays done")))
	return d
}

// nextSteps are the ways to go on after a run.
func (r *runScreen) nextSteps() (keys widget.Keys, offers widget.Text) {
	if r.live || r.film != nil || r.stack.IsZero() || r.succeeded() && r.verb != verbRecover {
		return nil, nil
	}
	add := func(name, word, effect string, open func()) {
		offer(&offers, name, word+"…", plain(effect))
		keys = append(keys, widget.Key{Names: name, Word: word + "…", Help: word, Effect: widget.Acts, Do: func() {
			r.close(r)
			open()
		}})
	}
	if r.died() || len(r.parts[unsure]) > 0 || slices.Contains(r.outcome.Exits, deploy.ExitUncertain) {
		add("R", "recover", "finds out what became of the uncertain ones", func() { r.openRecovery(r.stack, "") })
	}
	if r.died() {
		return keys, offers
	}
	add("D", pick(r.verb == verbRecover, "plan the rest", "try again"), "shows what is left, and asks before it sends anything",
		pick(r.replan == nil, func() { r.openRest(r.stack) }, func() { r.openPlan(r.stack, r.replan) }))
	created := func(t *task) bool { return t.Action == action.Create || t.Action == action.Replace }
	if r.outcome.Execution != "" && (slices.ContainsFunc(r.parts[done], created) || slices.ContainsFunc(r.parts[broken], created)) {
		add("Z", "undo creates", "plans to delete what this deploy created; other changes stay", func() { r.openRollback(r.stack, r.outcome.Execution) })
	}
	return keys, offers
}
