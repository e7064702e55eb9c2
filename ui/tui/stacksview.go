package tui

import (
	"cmp"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"reclaim/engine/input/project"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// manyStacks is the number from which quiet stacks form one group, so that each is always in the same place.
const manyStacks = 30

const resumeHint = "enter shows what is left to delete. P plans a deploy instead. Both only read."

var stateStyles = [...]struct {
	group, sign, enter string
	role               theme.Role
}{
	damaged:       {"NEEDS YOU", "!", "", theme.Bad},
	uncertain:     {"NEEDS YOU", "?", "enter checks AWS and shows what to do. It only reads.", theme.Warn},
	failed:        {"NEEDS YOU", "x", "enter shows what failed, and how to go on.", theme.Bad},
	cutShort:      {"NEEDS YOU", "!", resumeHint, theme.Warn},
	elsewhere:     {"LOCKED FROM ANOTHER MACHINE", "*", "enter watches it. If it is dead, R takes its lock.", theme.Warn},
	running:       {"DEPLOYING NOW", "*", "enter watches it.", theme.Plain},
	planned:       {"CHANGES PENDING", "~", "enter shows the plan. It only reads.", theme.Plain},
	partlyDeleted: {"PARTLY DELETED", "-", resumeHint, theme.Plain},
	deployed:      {"DEPLOYED", "=", "enter shows its resources. P compares it with its template.", theme.Plain},
	empty:         {"EMPTY", ".", "enter plans it again. It only reads.", theme.Dim},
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
	s.list.Set(slices.Concat(rows, s.appRows(), s.starters()))
}

// appRows offer to plan all stacks of the folder's app.
func (s *stacksScreen) appRows() (rows []widget.Row) {
	for _, app := range project.Apps(s.templates) {
		rows = append(rows, widget.Row{Key: "app " + app.Path, Mark: "*", Name: app.Path, Text: "plan all its stacks as one", Data: app})
	}
	if rows == nil {
		return nil
	}
	return append([]widget.Row{widget.Heading(theme.Strong, "THE APP IN THIS FOLDER", "")}, rows...)
}

// starters are the templates that have no stack yet, and the demo for somebody without any stack.
func (s *stacksScreen) starters() (rows []widget.Row) {
	for _, t := range lists.Filter(s.templates, func(t project.Template) bool { return !t.IsApp() }) {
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

func (s *stacksScreen) frame() widget.Frame {
	var states [empty + 1]int
	for _, st := range s.stacks {
		states[st.state()]++
	}
	needy := states[damaged] + states[uncertain] + states[failed] + states[cutShort]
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
	case project.App:
		d.Facts.Say(theme.Plain, "enter compares all stacks of "+row.Path+" with AWS and shows one list. It changes no resource.")
		d.Choices.Say(theme.Plain, "Nothing is ever changed before you have seen a list of it and pressed Y.")
		return d, s.app.Line("plan", row.Path)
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
	d.Lead.Say(theme.Plain, when(len(st.Uncertain) > 0, "These may exist or not: "+some(st.Names.OfEach(st.Uncertain))+"."))
	d.Lead.Say(theme.Plain, when(st.state() < elsewhere, st.openDeletes()))
	d.Lead.Say(theme.Plain, stateStyles[st.state()].enter)
	d.Facts.Fact("template", s.shortPath(st.Template))
	d.Facts.Fact("where", whereExactly(st.ID))
	d.Facts.Fact("orphans", counted("%d: o lists them", st.planned.Orphans))
	d.Facts.Section("LAST RUNS", s.recentRuns(history))
	d.Facts.Section(outputsTitle(history.Runs), outputText(s.outputs(st.ID)))
	return d
}

// outputsTitle warns if a run without a template has deleted resources since. runs has the newest first.
func outputsTitle(runs []record.Execution) string {
	for _, e := range runs {
		if e.Outputs != nil {
			break
		}
		if e.Plan != "" && e.Counts[string(event.Done)] > 0 {
			return "OUTPUTS BEFORE THE " + strings.ToUpper(e.Verb) + ": may be gone"
		}
	}
	return "OUTPUTS"
}
