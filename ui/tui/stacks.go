package tui

import (
	"cmp"
	"context"
	"errors"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/command"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/project"
	"reclaim/engine/record"
	"reclaim/engine/words"
	"reclaim/ui/app"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// manyStacks is the number from which quiet stacks form one group, so that each is always in the same place.
const manyStacks = 30

const demoStory = `This is a simulated cloud on your machine. A real deploy sent three creates to it, and was killed before any answer came back.
Meanwhile somebody copied the new API, and another team took the name of the log group.
Your job: find out which resources are yours.
`

// stacksScreen is the first screen. It stays open below the others and keeps their view of the locks current.
type stacksScreen struct {
	view
	options   Options
	stacks    []*stack
	byID      map[record.StackID]*stack // nil until the store was read
	extras    map[record.StackID]stackExtra
	templates []project.Template
	snapshot  snapshot
	extrasOf  string             // the revision that extras were read at
	offered   []project.Template // the stacks of the CDK app that was named; they replace the templates of the folder
	byAge     bool

	stackPoll, extraPoll poller
}

// stackExtra takes longer to read, so the first picture does not wait for it.
type stackExtra struct {
	counts  app.Counts
	history app.History
}

var stateStyles = [...]struct {
	group, sign, enter string
	role               theme.Role
}{
	damaged:   {"NEEDS YOU", "!", "", theme.Bad},
	uncertain: {"NEEDS YOU", "?", "enter checks AWS and shows what to do. It only reads.", theme.Warn},
	failed:    {"NEEDS YOU", "x", "enter shows what failed, and how to go on.", theme.Bad},
	elsewhere: {"LOCKED FROM ANOTHER MACHINE", "*", "enter watches it. If it is dead, R takes its lock.", theme.Warn},
	running:   {"DEPLOYING NOW", "*", "enter watches it.", theme.Plain},
	planned:   {"CHANGES PENDING", "~", "enter shows the plan. It only reads.", theme.Plain},
	deployed:  {"DEPLOYED", "=", "enter compares it with its template. It only reads.", theme.Plain},
	empty:     {"EMPTY", ".", "enter plans it again. It only reads.", theme.Dim},
}

func (m *model) openStacks(o Options, offered []project.Template) {
	m.home = &stacksScreen{view: m.newView(record.StackID{}), options: o, offered: offered}
	m.open(m.home)
	m.home.refresh()
}

// lookup never returns nil.
func (s *stacksScreen) lookup(id record.StackID) *stack {
	if st := s.byID[id]; st != nil {
		return st
	}
	return &stack{Status: app.Status{ID: id}, word: id.String()}
}

func (s *stacksScreen) refresh() {
	s.stackPoll.due, s.extraPoll.due = time.Time{}, time.Time{}
	s.snapshot.revision, s.extrasOf = "", ""
	s.tick()
	background(&s.view, s.app.Templates, func(found []project.Template, err error) {
		if s.templates = pick(s.offered != nil, s.offered, found); err != nil {
			s.tell(err.Error())
		}
		s.arrange()
	})
}

// snapshot is one read of the store.
type snapshot struct {
	revision string // "" if it cannot be reused
	stacks   []app.Status
	teamCopy *record.Copy // nil for a local store
}

func (s *stacksScreen) tick() {
	known := s.snapshot
	poll(&s.view, &s.stackPoll, func(ctx context.Context) (now snapshot, err error) {
		now.stacks = known.stacks
		if now.revision, err = s.app.Revision(ctx); now.revision == "" || now.revision != known.revision {
			now.stacks, err = s.app.Stacks(ctx)
		}
		now.teamCopy = s.app.StoreCopy()
		return now, err
	}, func(now snapshot, err error) {
		if s.err = pick(errors.Is(err, record.ErrNoStore), nil, err); s.err != nil {
			return
		}
		s.snapshot = now
		s.take(now.stacks)
		if len(s.screens) == 1 && (now.revision == "" || now.revision != s.extrasOf) {
			s.readExtras(now.stacks, now.revision)
		}
	})
}

func (s *stacksScreen) take(list []app.Status) {
	named := map[string]int{}
	for i := range list {
		named[list[i].ID.Name]++
	}
	s.stacks, s.byID = nil, map[record.StackID]*stack{}
	for _, st := range list {
		s.byID[st.ID] = &stack{Status: st, word: pick(named[st.ID.Name] == 1, st.ID.Name, st.ID.String())}
		s.stacks = append(s.stacks, s.byID[st.ID])
	}
	s.arrange()
}

func (s *stacksScreen) readExtras(list []app.Status, revision string) {
	poll(&s.view, &s.extraPoll, func(ctx context.Context) (map[record.StackID]stackExtra, error) {
		extras, failure := map[record.StackID]stackExtra{}, error(nil)
		for i := range list {
			counts, countErr := s.app.Counts(ctx, list[i].ID)
			history, historyErr := s.app.History(ctx, list[i].ID)
			extras[list[i].ID], failure = stackExtra{counts, history}, cmp.Or(failure, countErr, historyErr)
		}
		return extras, failure
	}, func(extras map[record.StackID]stackExtra, err error) {
		s.extras, s.extrasOf, s.err = extras, when(err == nil, revision), err
		s.arrange()
	})
}

func (s *stacksScreen) arrange() {
	if s.byID == nil {
		return
	}
	for _, st := range s.stacks {
		st.planned = s.extras[st.ID].counts
	}
	last := pick(len(s.stacks) < manyStacks, empty, planned)
	began := func(st *stack) time.Time { return cmp.Or(st.Last, &record.Execution{}).Began }
	slices.SortFunc(s.stacks, func(a, b *stack) int {
		return cmp.Or(cmp.Compare(min(a.state(), last), min(b.state(), last)), pick(s.byAge, began(b).Compare(began(a)), 0), cmp.Compare(a.word, b.word))
	})
	var rows []widget.Row
	heading := ""
	for _, st := range s.stacks {
		style, hint := stateStyles[st.state()], ""
		if last == planned && st.state() >= last {
			style.group, hint = "ALL STACKS", pick(s.byAge, "by last deploy; v: by name", "by name; v: by last deploy")
		}
		if style.group != heading {
			heading, rows = style.group, append(rows, widget.Heading(theme.Strong, style.group, hint))
		}
		rows = append(rows, widget.Row{Key: st.ID.String(), Role: style.role, Mark: style.sign, Name: st.ID.Name, Data: st,
			Text: when(st.word != st.ID.Name, where(st.ID)+": ") + s.summary(st), Urgent: st.state() <= elsewhere,
			Values: func() string { return st.ID.String() + " " + st.Template + " " + stateStyles[st.state()].group }})
	}
	s.list.Set(append(rows, s.starters()...))
}

// starters are the templates that have no stack yet, and the demo for somebody without any stack.
func (s *stacksScreen) starters() (rows []widget.Row) {
	for _, t := range s.templates {
		path := filepath.Join(s.folder, t.Path)
		if slices.ContainsFunc(s.stacks, func(st *stack) bool {
			return st.ID.Name == t.Stack || t.Stack == "" && (st.Template == path || slices.Contains(st.PlanArgs, path))
		}) {
			continue
		}
		if len(rows) == 0 {
			rows = append(rows, widget.Heading(theme.Strong, "TEMPLATES IN THIS FOLDER", ""))
		}
		name := cmp.Or(t.Stack, t.Path)
		rows = append(rows, widget.Row{Key: "file " + name, Mark: "+", Name: name, Data: t,
			Text: words.Count(t.Resources, "resource") + when(t.Local, ", on this machine only")})
	}
	if len(s.stacks) == 0 && s.options.Demo != nil {
		rows = append(rows, widget.Heading(theme.Strong, "PRACTISE", ""),
			widget.Row{Key: "demo", Mark: "?", Name: "demo", Text: "a crashed deploy, in a simulated cloud", Data: s.options.Demo})
	}
	return rows
}

func (s *stacksScreen) subject() record.StackID { return cmp.Or(current[*stack](&s.view), &stack{}).ID }

func (s *stacksScreen) frame() widget.Frame {
	var states [empty + 1]int
	for _, st := range s.stacks {
		states[st.state()]++
	}
	needy := states[damaged] + states[uncertain] + states[failed]
	f := widget.Frame{Title: "Stacks", Status: dim("updates by itself"), Place: place("reclaim", plain(words.Count(len(s.stacks), "stack")),
		warn(when(needy > 0, words.Plural(needy, "needs you", "need you"))), plain(counted("%d deploying", states[running])))}
	switch {
	case s.byID == nil:
		return widget.Frame{Title: f.Title, Place: place("reclaim")}
	case len(s.stacks) == 0:
		f.Title, f.Place, f.Status = "Start here", place("reclaim", plain("no stacks yet")), dim("nothing read from AWS yet")
	}
	if s.snapshot.teamCopy != nil {
		f.Status = dim("team store, read " + s.ago(s.snapshot.teamCopy.AsOf))
	}
	f.Detail, s.command = s.detail()
	return f
}

func (s *stacksScreen) detail() (d widget.Detail, sameAs string) {
	d.Title = s.list.Current().Name
	d.Lead.Say(theme.Plain, when(len(s.stacks) == 0, "A stack is what one template has deployed. You have none yet."))
	d.Lead.Say(theme.Plain, when(len(s.stacks)+len(s.templates) == 0, "This folder has no template. To plan one, run: "+s.app.Line("FILE")))
	switch row := s.list.Current().Data.(type) {
	case *stack:
		return s.stackDetail(row), s.app.Line("status")
	case project.Template:
		d.Facts.Say(theme.Plain, "enter compares "+row.Path+" with "+pick(row.Local, "this machine", "AWS")+
			" and shows what a deploy would do. It only reads.")
		d.Facts.Fact("profile", when(!row.Local, cmp.Or(s.app.Profile, s.app.Getenv("AWS_PROFILE"))))
		d.Choices.Say(theme.Plain, "Nothing is ever changed before you have seen a list of it and pressed Y.")
		return d, s.app.Line(append([]string{"plan", row.Path}, command.Optional("--stack", row.Stack)...)...)
	case func() *exec.Cmd:
		d.Facts.Say(theme.Plain, "enter kills a real deploy half way, and lets you recover it. "+
			"It needs no AWS account, and creates the folder reclaim-demo.")
		return d, s.app.Line("demo")
	}
	return d, ""
}

func (s *stacksScreen) stackDetail(st *stack) widget.Detail {
	d, history := widget.Detail{Title: st.ID.Name}, s.extras[st.ID].history
	switch {
	case s.options.AfterDemo && st.state() == uncertain && st.Lock != nil:
		d.Title = "What just happened"
		d.Lead.Say(theme.Plain, demoStory)
	case st.state() == damaged:
		d.Lead.Say(theme.Bad, "The store has records that cannot be read, so nothing can be deployed. Run: "+s.app.Line("state", "check"))
	case st.Lock != nil:
		d.Lead.Say(theme.Plain, st.lock().Full)
		d.Facts.Fact("job", st.Lock.Owner.Job)
	default:
		d.Lead.Say(theme.Plain, capital(s.summary(st))+".")
	}
	d.Lead.Say(theme.Plain, when(len(st.Uncertain) > 0, "These may exist or not: "+some(st.Uncertain)+"."))
	d.Lead.Say(theme.Plain, stateStyles[st.state()].enter)
	d.Facts.Fact("template", s.shortPath(st.Template))
	d.Facts.Fact("where", whereExactly(st.ID))
	d.Facts.Fact("orphans", counted("%d: o lists them", st.planned.Orphans))
	d.Facts.Section("LAST RUNS", s.recentRuns(history))
	d.Facts.Section("OUTPUTS", outputText(s.outputs(st.ID)))
	return d
}

// outputs are those of the last run that left any, unless the stack was destroyed since.
func (s *stacksScreen) outputs(id record.StackID) []record.Output {
	for _, e := range s.extras[id].history.Runs {
		if e.Outputs != nil || describe.Verb(&e) == string(plan.VerbDestroy) && e.Counts[string(event.Done)] > 0 {
			return e.Outputs
		}
	}
	return nil
}

func (s *stacksScreen) copies() []clip {
	st := s.lookup(s.subject())
	return append([]clip{{"stack", st.ID.Name}, {"template", st.Template}}, outputClips(s.outputs(st.ID))...)
}

func (s *stacksScreen) keys() widget.Keys {
	id := s.subject()
	none := when(id.IsZero(), "Choose a stack first.")
	return widget.Keys{
		{Names: "enter", Word: "open", Help: "open what the row needs", Do: s.enter},
		{Names: "p", Help: "the last saved plan", Off: none, Do: func() { s.openSavedPlan(id) }},
		s.switchKey("v", "", "sort by name or age", &s.byAge),
		{Names: "r l", Help: "refresh", Do: s.refresh},
		{Names: "X", Help: "destroy: shows the plan", Effect: widget.Acts, Off: none, Do: func() { s.openDestroy(id) }},
		{Names: "D", Off: "enter opens the plan first."},
	}
}

func (s *stacksScreen) enter() {
	s.list.Pin()
	switch row := s.list.Current().Data.(type) {
	case *stack:
		s.enterStack(row)
	case project.Template:
		request := *pick(s.offered != nil, s.options.Plan, &app.PlanRequest{})
		request.Target, request.Stack = row.Path, row.Stack
		s.openTemplate(request)
	case func() *exec.Cmd:
		s.do(s.exec(row(), func(err error) tea.Msg {
			return step(func() { s.tell(when(err != nil, "The demo failed. To see why, run: "+s.app.Line("demo"))) })
		}))
	}
}

func (s *stacksScreen) enterStack(st *stack) {
	switch state := st.state(); {
	case state == running || state == elsewhere || s.runOf(st.ID) != nil:
		s.watch(st)
	case state == damaged:
		s.zoom()
	case state == uncertain:
		s.openRecovery(st.ID, "")
	case state == failed:
		s.openPast(st.Last, false)
	case state == planned && (st.plannedLast() || st.Last == nil):
		s.openSavedPlan(st.ID)
	default:
		s.openRest(st.ID)
	}
}
