package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// largePlan is the size from which spelling out the command would delay the frame after a tick.
const largePlan = 1000

// planScreen shows one plan and collects ticks for it. Only r replaces the plan, and only from its own template.
type planScreen struct {
	view
	*review   // nil until the first plan is there
	planner   planner
	sincePoll poller
	runOrder  bool // v
}

func (s *planScreen) tick() {
	r := s.review
	if r == nil || s.busy != "" {
		return
	}
	poll(&s.view, &s.sincePoll, func(ctx context.Context) (app.Since, error) { return s.app.ChangedSince(ctx, r.plan) },
		func(since app.Since, err error) {
			if err != nil { // the run checks every resource again anyway
				return
			}
			changed := len(since.Changed) != len(r.stale)
			if r.setSince(since); changed {
				s.arrange()
			}
		})
	wouldBeLost := func(it *plan.Item) bool { return s.ticked[it] && !ordinary(it) || s.mayReplace[it] }
	if s.refreshDue(r.due) && len(s.itemsWhere(wouldBeLost)) == 0 {
		s.refresh()
	}
}

var classStyles = [describe.Unchanged + 1]struct {
	role theme.Role
	hint string
}{
	describe.LosesData:   {theme.Bad, "each asks for its name"},
	describe.Deletes:     {theme.Bad, "tick them yourself"},
	describe.Blocked:     {theme.Warn, "the rest can go ahead"},
	describe.TakesOver:   {theme.Warn, "tick them yourself"},
	describe.UndoesDrift: {theme.Warn, "ticked from the start"},
	describe.Wider:       {theme.Warn, "ticked from the start"},
	describe.Ordinary:    {theme.Plain, "ticked from the start"},
}

func roleOf(c describe.Class) theme.Role { return classStyles[c].role }

func (s *planScreen) arrange() {
	if s.review == nil {
		return
	}
	s.ticksChanged()
	all := s.showsAll() || s.changes == 0
	var rows []widget.Row
	if s.runOrder {
		rows = append(rows, widget.Heading(theme.Strong, "IN THE ORDER OF THE RUN", "v: danger first"))
		for _, it := range s.itemsWhere(func(it *plan.Item) bool { return all || it.Action != action.Noop }) {
			rows = append(rows, s.row(s.rowOf[it]))
		}
	} else {
		rows = s.byClass(all)
	}
	for _, note := range s.notes() {
		rows = append(rows, widget.Row{Key: note, Mark: "    i ", Name: "note", Text: note, Data: note})
	}
	if n := len(s.plan.Items) - s.changes; n > 0 && !all {
		rows = append(rows, widget.Heading(theme.Dim, "    =  "+words.Plural(n, "does not change", "do not change"), "x shows them"))
	}
	s.list.Set(rows)
}

// ticksChanged updates all that follows from the ticks, except for the rows.
func (s *planScreen) ticksChanged() {
	s.sortOut()
	s.command, s.preview = "", nil
	if len(s.plan.Items) < largePlan {
		s.spellCommand()
	} else {
		s.after(300*time.Millisecond, s.spellCommand)
	}
}

// notes name files relative to the working folder.
func (s *planScreen) notes() []string {
	return lists.Map(s.plan.Notes, strings.NewReplacer(" "+s.folder+"/", " ").Replace)
}

func (s *planScreen) byClass(all bool) []widget.Row {
	var stale []widget.Row
	var rows [describe.Unchanged + 1][]widget.Row
	var items [describe.Unchanged + 1]int
	for _, g := range s.groups {
		shown := []*planRow{g}
		if g.members != nil && (g.open || s.searching() || slices.ContainsFunc(g.Items, s.standsAlone)) {
			shown = g.members
		}
		for _, r := range shown {
			if s.stale[r.Items[0].ID] != nil {
				stale = append(stale, s.row(r))
			} else if all || r.Class != describe.Unchanged {
				rows[r.Class], items[r.Class] = append(rows[r.Class], s.row(r)), items[r.Class]+len(r.Items)
			}
		}
	}
	out := group(theme.Warn, "CHANGED SINCE YOU PLANNED", len(stale), "r plans again", stale)
	for c := range describe.Unchanged + 1 {
		out = append(out, group(roleOf(c), c.Title(), items[c],
			pick(c == describe.Blocked && s.runnable == 0, "nothing can be deployed yet", classStyles[c].hint), rows[c])...)
	}
	return out
}

func (s *planScreen) standsAlone(it *plan.Item) bool {
	return s.stale[it.ID] != nil || s.was[it]+s.waitsFor[it] != ""
}

func (s *planScreen) row(r *planRow) widget.Row {
	it, box := r.Items[0], "[x] "
	switch {
	case s.stale[it.ID] != nil:
		box = "[?] "
	case !it.CanRun():
		box = "    "
	case !s.allTicked(r.Items):
		box = pick(slices.ContainsFunc(r.Items, s.sends), "[.] ", "[ ] ")
	}
	return widget.Row{Key: r.key, Role: roleOf(r.Class), Mark: box + (r.Sign + " ")[:2], Name: r.Name, Type: r.Noun, Values: r.values, Data: r,
		Text:   when(s.waits(it), "waits for "+s.waitsFor[it]+": ") + r.Row + when(s.was[it] != "", "; last plan: "+s.was[it]),
		Urgent: box != "[x] " && r.Class != describe.Unchanged}
}

func (s *planScreen) frame() widget.Frame {
	f := widget.Frame{Title: "Plan", Place: place(cmp.Or(s.stack.Name, "reclaim"), s.scope())}
	if s.review == nil {
		f.Detail.Lead.Say(theme.Plain, "Comparing with what exists. This only reads.")
		return f
	}
	f.Place = place(s.stack.Name, s.scope(), plain(widget.CutMiddle(s.shortPath(s.plan.Template.Path), s.canvas.Width/3)))
	f.Title = pick(s.plan.Verb == plan.VerbDeploy, "Plan", capital(s.verb())) + ": " + words.Count(s.changes, "change")
	if s.changes == 0 || s.onlyOutputs {
		f.Title = pick(s.onlyOutputs, "Only outputs or parameters change", "Nothing to change: "+words.Count(len(s.plan.Items), "resource"))
	}
	f.Count, f.Status, f.Detail = when(s.outside > 0, text.OutsideCount(s.outside)), s.status(), s.detail()
	if s.runnable > 0 {
		f.Count, f.Side = fmt.Sprintf("%d of %d ticked", len(s.ready)+len(s.waitsFor), s.runnable), s.wouldSend
	}
	return f
}

func (s *planScreen) status() widget.Span {
	switch st := s.home.lookup(s.stack); {
	case st.Lock != nil:
		return warn(st.lock().Row + st.howFar())
	case s.since.Edited:
		return warn("template edited: r plans again")
	case len(s.since.Runs) > 0:
		e := &s.since.Runs[0]
		return warn(e.Owner.User + " " + describe.Ending(describe.Verb(e), 0) + " " + s.ago(cmp.Or(e.Ended, e.Began)))
	}
	return dim("planned " + s.ago(s.plan.MadeAt))
}

func (s *planScreen) detail() (d widget.Detail) {
	r := current[*planRow](&s.view)
	if r == nil {
		d.Lead.Say(theme.Plain, cmp.Or(current[string](&s.view), when(len(s.plan.Items) == 0, "There is nothing to "+s.verb()+".")))
		return d
	}
	if r.detail == nil {
		r.detail = new(s.groupDetail(&r.Group))
	}
	d, it := *r.detail, r.Items[0]
	if e := s.stale[it.ID]; e != nil {
		d.Lead = nil
		d.Lead.Say(theme.Warn, fmt.Sprintf("%s changed it at %s%s, after you planned. It will not run as it is.",
			describe.Who(e.Owner), s.clock(e.Began), when(e.Template != "", " with "+s.shortPath(e.Template))))
		d.Lead.Say(theme.Plain, "r plans your own template again. Your other ticks stay.")
		return d
	}
	if ordinary(it) && !s.ticked[it] {
		why := pick(s.was[it] != "", "this is not the change that you ticked", "you left it out, or it changed after you ticked it")
		d.Lead = append(widget.Text{line(warn("Not ticked: " + why + ". space ticks it."))}, d.Lead...)
	}
	d.Choices = choiceText(s.waysOut(it))
	if it.Reason == verdict.Uncertain {
		offer(&d.Choices, "R", "recover", plain("finds out what became of it"))
	}
	return d
}

// item is the first resource of the row under the cursor, or an empty one that cannot run.
func (s *planScreen) item() *plan.Item {
	if r := current[*planRow](&s.view); r != nil {
		return r.Items[0]
	}
	return &plan.Item{Action: action.Noop}
}

func (s *planScreen) copies() []clip {
	if s.review == nil {
		return nil
	}
	it := s.item()
	out := slices.Concat([]clip{{"forget", s.forgetCommand(it)}, {"name", it.ID}, {"ID", it.Physical}},
		attributes(s.recordOf(it)), outputClips(s.plan.Outputs))
	for _, f := range it.Fields {
		out = append(out, clip{string(f.Path), when(f.Observed.IsSet() && !describe.MayBeSecret(&f), describe.Value(f.Observed))})
	}
	return out
}

func (s *planScreen) keys() widget.Keys {
	if consent, ok := errors.AsType[consentError](s.err); ok {
		return widget.Keys{{Names: "D", Word: "allow…", Help: "allow its macros", Effect: widget.Acts, Do: func() { s.askConsent(consent) }},
			s.refreshKey(s.refresh)}
	}
	if missing, ok := errors.AsType[app.ParameterError](s.err); ok {
		return widget.Keys{{Names: "enter", Word: "type " + missing.Name, Help: "type the parameter", Do: func() { s.askParameter(missing) }},
			s.refreshKey(s.refresh), s.editKey()}
	}
	if s.review == nil {
		return widget.Keys{s.refreshKey(s.refresh), s.editKey(), {Names: "D space", Off: cmp.Or(s.waiting(), "There is no plan. r retries.")}}
	}
	it, wait := s.item(), s.waiting()
	return append(choiceKeys(s.waysOut(it), wait), widget.Keys{
		{Names: "space", Word: "tick", Help: "tick or untick, and go on", Effect: widget.Chooses, Off: cmp.Or(wait, s.whyNoTick(it)), Do: s.toggle},
		{Names: "A", Effect: widget.Chooses, Off: cmp.Or(wait, s.whyNoTick(it), when(s.ticked[it], "It is ticked.")), Do: s.toggle},
		{Names: "enter", Word: "open", Help: "open the row", Do: s.enter},
		{Names: "D", Word: s.verb() + "…", Help: s.verb() + " what is ticked", Effect: widget.Acts, Off: s.whyNoDeploy(), Do: s.askDeploy},
		s.refreshKey(s.refresh),
		{Names: "R", Word: "recover", Help: "recover a dead deploy", Effect: widget.Acts, Off: s.home.lookup(s.stack).whyNoRecovery(),
			Do: func() { s.openRecovery(s.stack, it.ID) }},
		{Names: "B", Word: when(s.plan.Verb != plan.VerbDeploy, "tick deletes"), Help: "tick all of its kind",
			Effect: widget.Chooses, Off: wait, Do: s.tickAll},
		{Names: "U", Help: "untick all", Effect: widget.Chooses, Off: wait,
			Do: func() { s.setTicks(s.itemsWhere((*plan.Item).CanRun), false) }},
		s.foldKey(""),
		s.switchKey("v", "", "sort by danger or order", &s.runOrder),
		s.editKey(),
	}...)
}

func (s *planScreen) enter() {
	switch r := current[*planRow](&s.view); {
	case r == nil:
		s.zoom()
	case r.members == nil:
		s.openItem(r.Items[0])
	default:
		r.open = true
		s.list.Pin()
		s.arrange()
	}
}

// editKey opens the file that has a problem at that problem, or else the plan's template at the row's resource.
func (s *planScreen) editKey() widget.Key {
	var at template.Problem
	if problems, _ := errors.AsType[template.Problems](s.err); len(problems) > 0 {
		at = problems[0]
	} else if s.review != nil {
		at.File = s.plan.Template.Path
	}
	return widget.Key{Names: "e", Word: when(s.err != nil, "edit"), Help: "edit the template",
		Off: when(at.File == "", "There is no template to edit."), Do: func() { s.editTemplate(at.File, at.Line, s.item().ID) }}
}
