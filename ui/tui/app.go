package tui

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// appScreen shows the plans of all stacks of an app as one list. All that concerns one row is left to its planScreen,
// whose review is that of the stack under the cursor.
type appScreen struct {
	*planScreen
	request app.SelectRequest

	rollout  *app.Rollout // nil until the first plans are there
	overview describe.Rollout
	stacks   []*appStack
	stackOf  map[string]*appStack // by the key of a row
}

// appStack is one stack of an appScreen.
type appStack struct {
	*review
	step      *app.Step
	sincePoll poller
}

func (m *model) openApp(r app.SelectRequest) {
	s := &appScreen{planScreen: &planScreen{view: m.newView(record.StackID{})}, request: r}
	s.whole = s
	m.open(s)
	s.refresh()
}

// refresh runs the app again, and plans all its stacks.
func (s *appScreen) refresh() {
	request := s.request
	s.replanWith(func(context.Context) (app.SelectRequest, error) { return request, nil })
}

// replanAfter makes a choice, which plans the stack under the cursor anew. The others follow, since they may import from it.
func (s *appScreen) replanAfter(choose planner) {
	request := s.request
	path := s.focused().path()
	s.replanWith(func(ctx context.Context) (app.SelectRequest, error) {
		c, err := choose(ctx)
		if err != nil {
			return request, err
		}
		return request.Keeping(path, c.Plan), nil
	})
}

// replanWith plans all stacks once the last ticks are saved, since the new review reads them from the store.
func (s *appScreen) replanWith(request func(context.Context) (app.SelectRequest, error)) {
	saved := s.saved
	load(&s.view, "planning", func(ctx context.Context) (*appPlans, error) {
		r, err := request(ctx)
		if err != nil {
			return nil, err
		}
		<-saved
		return planApp(ctx, s.app, r)
	}, s.show)
}

// appPlans are a rollout, the request that it was made for, and its reviews.
type appPlans struct {
	request app.SelectRequest
	rollout *app.Rollout
	stacks  []*appStack
}

func planApp(ctx context.Context, a *app.App, r app.SelectRequest) (*appPlans, error) {
	selection, err := a.Select(ctx, r)
	if err != nil {
		return nil, err
	}
	plans := &appPlans{request: r, rollout: a.PlanRollout(ctx, selection)}
	if text, ok := app.TransformQuestion(plans.rollout.Err()); ok {
		return nil, consentError{text}
	}
	if err := plans.rollout.Err(); err != nil {
		return nil, err
	}
	for _, step := range plans.rollout.Planned() {
		r, err := readReview(ctx, a, step.Change)
		if err != nil {
			return nil, err
		}
		plans.stacks = append(plans.stacks, &appStack{review: r, step: step})
	}
	return plans, nil
}

// show replaces the plans. A stack that was planned before keeps the ticks that still hold.
func (s *appScreen) show(plans *appPlans) {
	s.uncover()
	old := s.stacks
	s.request = plans.request
	s.rollout = plans.rollout
	s.stacks = plans.stacks
	s.overview = describe.RolloutOf(plans.rollout, plans.rollout.Selected())
	s.command = s.app.ReplanCommand(s.rollout)
	s.arrange()
	if first := s.list.Current(); old == nil && !isPlanRow(&first) {
		s.list.Seek(1, isPlanRow)
	}
	for _, st := range s.stacks {
		if i := slices.IndexFunc(old, func(o *appStack) bool { return o.plan.Stack == st.plan.Stack }); i >= 0 {
			s.turnTo(st)
			s.carryTicks(old[i].review)
		}
	}
	s.focus()
	s.home.refresh()
}

func isPlanRow(r *widget.Row) bool {
	_, is := r.Data.(*planRow)
	return is
}

// turnTo makes one stack the subject of the embedded planScreen, whose methods then act on that stack.
func (s *appScreen) turnTo(st *appStack) {
	s.review = st.review
	s.stack = st.plan.Stack
}

// focused returns the stack under the cursor, or the first one if the row is of none. It is nil without plans.
func (s *appScreen) focused() *appStack {
	if len(s.stacks) == 0 {
		return nil
	}
	return cmp.Or(s.stackOf[s.list.Current().Key], s.stacks[0])
}

func (s *appScreen) focus() {
	if st := s.focused(); st != nil {
		s.turnTo(st)
	}
}

// forEach turns to each stack in the order of their runs, and then back.
func (s *appScreen) forEach(do func(*appStack)) {
	review := s.review
	stack := s.stack
	for _, st := range s.stacks {
		s.turnTo(st)
		do(st)
	}
	s.review = review
	s.stack = stack
}

func (s *appScreen) subject() record.StackID {
	s.focus()
	return s.stack
}

func (s *appScreen) tick() {
	if s.busy != "" {
		return
	}
	for _, st := range s.stacks {
		s.pollSince(st.review, &st.sincePoll)
	}
}

func (s *appScreen) size() (size describe.Size) {
	for _, st := range s.stacks {
		size = size.Plus(st.outline.Size)
	}
	return size
}

func (s *appScreen) arrange() {
	if s.rollout == nil {
		return
	}
	s.listing.unchanged = s.showsAll()
	s.stackOf = map[string]*appStack{}
	rows := s.firstRows()
	s.forEach(func(st *appStack) {
		st.sortOut()
		rows = append(rows, widget.Heading(theme.Strong, "== "+st.step.Path, st.summary()))
		notes := lists.Map(s.overview.OwnNotes(st.plan), s.noteText)
		for _, row := range slices.Concat(st.rows(s.listing), noteRows("note", notes)) {
			if row.Key != "" {
				row.Key = st.step.Path + " " + row.Key // two stages may have stacks of one name
				s.stackOf[row.Key] = st
			}
			rows = append(rows, row)
		}
	})
	rows = append(rows, noteRows("note", s.overview.Notes())...)
	if unchanged := s.size().Unchanged; unchanged > 0 && !s.listing.unchanged {
		rows = append(rows, unchangedRow(unchanged))
	}
	s.list.Refresh = refreshPlanRow
	s.list.Set(rows)
}

// firstRows name the parameters, and the stacks with dangers, since those may be far down the list.
func (s *appScreen) firstRows() []widget.Row {
	rows := noteRows("parameters", s.overview.Parameters())
	for _, class := range []describe.Class{describe.LosesData, describe.OpensAccess, describe.Deletes} {
		has := func(section describe.Section) bool { return section.Class == class }
		stacks := lists.Filter(s.stacks, func(st *appStack) bool { return slices.ContainsFunc(st.outline.Sections, has) })
		if len(stacks) > 0 && len(s.stacks) > 1 {
			rows = append(rows, widget.Heading(roleOf(class), class.Title(), "in "+some(lists.Map(stacks, (*appStack).path))))
		}
	}
	return rows
}

func (st *appStack) path() string { return st.step.Path }

// summary stands beside a stack's heading.
func (st *appStack) summary() string {
	switch {
	case st.outline.Size.Changes > 0:
		return st.outline.Size.String()
	case st.onlyOutputs || st.plan.Awaits() != "":
		return "only outputs or parameters change"
	}
	return "no changes"
}

// name is the app as the user named it, with the working folder's name for ".".
func (s *appScreen) name() string {
	if named := strings.Join(s.request.Args, " "); named != "." && named != "" {
		return named
	}
	return filepath.Base(s.folder)
}

func (s *appScreen) frame() widget.Frame {
	s.focus()
	f := s.planScreen.frame()
	if s.rollout == nil {
		return f
	}
	f.Place = place(s.focused().path(), s.scope(), plain(s.overview.Count()+" of "+s.name()))
	size := s.size()
	var ready, waiting int
	for _, st := range s.stacks {
		ready += len(st.selection.Ready)
		waiting += len(st.selection.Waits)
	}
	switch {
	case size.Changes > 0:
		f.Title = "Plan: " + size.String()
	case len(s.sending()) > 0:
		f.Title = onlyOutputsTitle
	default:
		f.Title = "Nothing to change: " + words.Count(size.Unchanged, "resource")
	}
	f.Count = ""
	f.Side = nil
	if size.Runnable() > 0 {
		f.Count = tickCount(ready, waiting, size.Runnable())
		f.Side = s.wouldSend
	}
	return f
}

func (s *appScreen) wouldSend() widget.Detail {
	d := widget.Detail{Title: "D would send now"}
	s.forEach(func(st *appStack) {
		if st.outline.Size.Changes > 0 {
			d.Facts.Section(st.path(), s.planScreen.wouldSend().Facts)
		}
	})
	return d
}

// keys are those of a plan, of which two act on all stacks.
func (s *appScreen) keys() widget.Keys {
	s.focus()
	keys := s.planScreen.keys()
	if s.rollout == nil || s.err != nil {
		return keys
	}
	for i, k := range keys {
		switch k.Names {
		case "D":
			keys[i].Off = s.whyNoDeploy()
			keys[i].Do = s.askDeploy
		case "U":
			keys[i].Do = func() { s.forEach(func(st *appStack) { s.setTicks(st.itemsWhere((*plan.Item).CanRun), false) }) }
		}
	}
	return keys
}
