package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/template"
	"reclaim/ui/app"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// largePlan is the size from which spelling out the command would delay the frame after a tick.
const largePlan = 1000

// planner makes or reads a plan.
type planner func(context.Context) (*app.Change, error)

// planScreen shows one plan and collects ticks for it. Only r replaces the plan, and only from its own template.
type planScreen struct {
	view
	*review   // nil until the first plan is there
	planner   planner
	sincePoll poller
	waited    time.Time // when a countdown last caused a refresh
	unfolded  bool      // x: unchanged resources too
	runOrder  bool      // v
}

func (m *model) openPlan(id record.StackID, first planner) {
	s := &planScreen{view: m.newView(id), planner: first, waited: m.now()}
	m.open(s)
	s.refresh()
}

func (m *model) openSavedPlan(id record.StackID) {
	m.openPlan(id, func(ctx context.Context) (*app.Change, error) {
		p, err := m.app.LastPlan(ctx, id)
		if p == nil && err == nil {
			return m.app.PlanStack(ctx, id)
		}
		return &app.Change{Plan: p}, err
	})
}

func (m *model) openDestroy(id record.StackID) {
	m.openPlan(id, func(ctx context.Context) (*app.Change, error) { return m.app.PlanDestroy(ctx, id) })
}

func (m *model) openRollback(id record.StackID, run string) {
	m.openPlan(id, func(ctx context.Context) (*app.Change, error) { return m.app.PlanRollback(ctx, id, run) })
}

// openRest plans what is left to do: an unfinished destroy or rollback, or else the stack's template.
func (m *model) openRest(id record.StackID) {
	m.openPlan(id, func(ctx context.Context) (*app.Change, error) {
		h, err := m.app.History(ctx, id)
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(h.Runs, func(e record.Execution) bool { return e.Plan != "" }); i >= 0 {
			e := h.Runs[i]
			if cutShort := e.Ended.IsZero() || e.Counts[string(event.Failed)] > 0; cutShort && e.Verb != string(plan.VerbDeploy) && len(e.Only) == 0 {
				return m.app.Replan(ctx, &app.Change{Plan: &plan.Plan{Stack: id, Verb: plan.Verb(e.Verb), Of: e.Of}})
			}
		}
		return m.app.PlanStack(ctx, id)
	})
}

func (s *planScreen) refresh() { s.replan(s.planner) }

func (s *planScreen) replan(makePlan planner) {
	saved := s.saved
	load(&s.view, "planning", func(ctx context.Context) (*review, error) {
		c, err := makePlan(ctx)
		if text, ok := app.TransformQuestion(err); ok {
			return nil, consentError{text}
		} else if err != nil {
			return nil, err
		}
		<-saved
		return readReview(ctx, s.app, c)
	}, func(r *review) {
		s.uncover()
		old := s.review
		s.review, s.stack = r, r.plan.Stack
		s.planner = func(ctx context.Context) (*app.Change, error) { return s.app.Replan(ctx, r.change) }
		s.arrange()
		if old != nil {
			s.carryTicks(old)
		}
		s.home.refresh()
	})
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
	if s.countdownEnded(&s.waited, r.due) && !slices.ContainsFunc(s.approved(), func(it *plan.Item) bool { return !ordinary(it) }) {
		s.refresh()
	}
}

func roleOf(c describe.Class) theme.Role {
	switch c {
	case describe.LosesData, describe.Deletes:
		return theme.Bad
	case describe.Ordinary, describe.Unchanged:
		return theme.Plain
	}
	return theme.Warn
}

var classHints = map[describe.Class]string{
	describe.LosesData: "each asks for its name", describe.Deletes: "tick them yourself", describe.TakesOver: "tick them yourself",
	describe.Blocked: "the rest can go ahead", describe.UndoesDrift: "ticked from the start", describe.Wider: "ticked from the start",
	describe.Ordinary: "ticked from the start",
}

// arrange rebuilds the rows and everything else that follows from the ticks.
func (s *planScreen) arrange() {
	_, s.waitsFor = s.readiness()
	counts := s.plan.Counts()
	changes := len(s.plan.Items) - counts[plan.Noop]
	s.title = pick(s.plan.Verb == plan.VerbDeploy, "Plan", capital(s.verb())) + ": " + count(changes, "change")
	s.runnable = changes - counts[plan.Blocked]
	if changes == 0 {
		s.title = "Nothing to change: " + count(len(s.plan.Items), "resource")
	}
	if s.onlyOutputs {
		s.title = "Only outputs or parameters change"
	}
	s.ticksCounted()
	rows := collect(s.plan.Notes, func(note string) widget.Row {
		return widget.Row{Key: note, Mark: "    i ", Name: "note", Text: note, Data: note}
	})
	all := s.unfolded || changes == 0 || s.list.Filter()+s.sought != ""
	if s.runOrder {
		rows = slices.Concat([]widget.Row{widget.Heading(theme.Strong, "IN THE ORDER OF THE RUN", "v: danger first")}, s.inRunOrder(all), rows)
	} else {
		rows = append(s.byClass(all), rows...)
	}
	if n := counts[plan.Noop]; n > 0 && !all {
		rows = append(rows, widget.Heading(theme.Dim, "    =  "+text.Plural(n, "does not change", "do not change"), "x shows them"))
	}
	s.list.Set(rows)
}

// ticksCounted updates what sums up the ticks.
func (s *planScreen) ticksCounted() {
	s.counted = pick(s.runnable > 0, fmt.Sprintf("%d of %d ticked", len(s.approved()), s.runnable), when(s.outside > 0, text.OutsideCount(s.outside)))
	s.command, s.preview = "", nil
	if len(s.plan.Items) < largePlan {
		s.command = s.sameAs()
		return
	}
	s.after(300*time.Millisecond, func() {
		if s.command == "" {
			s.command = s.sameAs()
		}
	})
}

func (s *planScreen) inRunOrder(all bool) (rows []widget.Row) {
	for i := range s.plan.Items {
		if it := &s.plan.Items[i]; all || it.Action != plan.Noop {
			rows = append(rows, s.row(s.rowOf[it]))
		}
	}
	return rows
}

func (s *planScreen) byClass(all bool) []widget.Row {
	var stale []widget.Row
	var rows [describe.Unchanged + 1][]widget.Row
	var items [describe.Unchanged + 1]int
	for _, g := range s.groups {
		shown := []*planRow{g}
		if g.members != nil && (g.open || s.list.Filter()+s.sought != "" || slices.ContainsFunc(g.Items, s.standsAlone)) {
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
		out = append(out, group(cmp.Or(roleOf(c), theme.Strong), c.Title(), items[c],
			pick(c == describe.Blocked && s.runnable == 0, "nothing can be deployed yet", classHints[c]), rows[c])...)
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
		Text: s.waitNote(it) + r.Row + when(s.was[it] != "", "; was "+s.was[it]), Urgent: box != "[x] " && r.Class != describe.Unchanged}
}

func (s *planScreen) frame() widget.Frame {
	f := widget.Frame{Title: "Plan", Place: place(cmp.Or(s.stack.Name, "reclaim"), s.scope())}
	if s.review == nil {
		f.Detail.Lead.Say(theme.Plain, "Comparing with what exists. This only reads.")
		return f
	}
	f.Place = place(s.stack.Name, s.scope(), plain(widget.CutMiddle(s.shortPath(s.plan.Template.Path), s.canvas.Width/3)))
	f.Title, f.Count, f.Status, f.Detail, f.Side = s.title, s.counted, s.status(), s.detail(), s.wouldSend
	return f
}

func (s *planScreen) status() widget.Span {
	switch st := s.home.lookup(s.stack); {
	case st.Hold != nil:
		return warn(st.lock().Row + st.howFar())
	case s.since.Edited:
		return warn("template edited: r plans again")
	case len(s.since.Runs) > 0:
		e := &s.since.Runs[0]
		return warn(e.Owner.User + " " + describe.Ending(e.Verb, 0) + " " + s.ago(cmp.Or(e.Ended, e.Began)))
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
			who(e.Owner), s.clock(e.Began), when(e.Template != "", " with "+s.shortPath(e.Template))))
		d.Lead.Say(theme.Plain, "r plans your own template again. Your other ticks stay.")
		return d
	}
	if ordinary(it) && !s.ticked[it] {
		why := pick(s.was[it] != "", "this is not the change that you ticked", "you left it out, or it changed after you ticked it")
		d.Lead = append(widget.Text{line(warn("Not ticked: " + why + ". space ticks it."))}, d.Lead...)
	}
	d.Choices = choiceText(s.waysOut(it))
	if it.Reason == plan.Uncertain {
		offer(&d.Choices, "R", "recover", plain("finds out what became of it"))
	}
	return d
}

// item is the first resource of the row under the cursor, or an empty one that cannot run.
func (s *planScreen) item() *plan.Item {
	if r := current[*planRow](&s.view); r != nil {
		return r.Items[0]
	}
	return &plan.Item{Action: plan.Noop}
}

func (s *planScreen) copies() []clip {
	if s.review == nil {
		return nil
	}
	it := s.item()
	out := slices.Concat([]clip{{"name", it.ID}, {"ID", it.Physical}}, attributes(s.recordOf(it)), outputClips(s.plan.Outputs))
	for _, f := range it.Fields {
		out = append(out, clip{string(f.Path), when(f.Observed.IsSet(), describe.Value(f.Observed))})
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
	flip := func(flag *bool) func() { return func() { *flag = !*flag; s.arrange() } }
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
		{Names: "x", Help: "show what is folded", Do: flip(&s.unfolded)},
		{Names: "v", Help: "sort by danger or order", Do: flip(&s.runOrder)},
		s.editKey(),
	}...)
}

func (s *planScreen) enter() {
	switch r := current[*planRow](&s.view); {
	case r == nil:
		s.zoom(s)
	case r.members == nil:
		s.openItem(r.Items[0])
	default:
		r.open = true
		s.list.Pin()
		s.arrange()
	}
}

// searchChanged unfolds everything while a search or filter is active.
func (s *planScreen) searchChanged() {
	if s.review != nil {
		s.arrange()
	}
}

// editKey opens the file that has a problem, or else the plan's template.
func (s *planScreen) editKey() widget.Key {
	path := ""
	if problems, _ := errors.AsType[template.Problems](s.err); len(problems) > 0 {
		path = pick(filepath.IsAbs(problems[0].File), problems[0].File, filepath.Join(s.folder, problems[0].File))
	} else if s.review != nil {
		path = s.plan.Template.Path
	}
	return widget.Key{Names: "e", Word: when(s.err != nil, "edit"), Help: "edit the template",
		Off: when(path == "", "There is no template to edit."), Do: func() { s.editFile(path) }}
}

func (s *planScreen) askParameter(missing app.ParameterError) {
	s.ask(missing.Name+": ", "plan", func(text string) bool {
		s.app.Supply(missing, text)
		s.refresh()
		return true
	}).Masked = missing.Secret
}
