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
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// manyStacks is the number from which quiet stacks form one group, so that each is always in the same place.
const manyStacks = 30

const resumeHint = "Press enter to see what is left to delete, or P to plan a deploy instead. Neither changes anything."

var stateStyles = [...]struct {
	group, sign, enter string
	role               theme.Role
}{
	damaged:       {"NEEDS YOU", "!", "", theme.Bad},
	uncertain:     {"NEEDS YOU", "?", "Press enter to check AWS and see your options. This changes nothing.", theme.Warn},
	failed:        {"NEEDS YOU", "x", "Press enter to see what failed, and how to continue.", theme.Bad},
	cutShort:      {"NEEDS YOU", "!", resumeHint, theme.Warn},
	elsewhere:     {"LOCKED FROM ANOTHER MACHINE", "*", "Press enter to watch the run. If its process is gone, press R to take the lock.", theme.Warn},
	running:       {"DEPLOYING NOW", "*", "Press enter to watch the run.", theme.Plain},
	planned:       {"CHANGES PENDING", "~", "Press enter to see the plan. This changes nothing.", theme.Plain},
	partlyDeleted: {"PARTLY DELETED", "-", resumeHint, theme.Plain},
	deployed:      {"DEPLOYED", "=", "Press enter to see the stack's resources, or P to compare the stack with its template.", theme.Plain},
	empty:         {"EMPTY", ".", "Press enter to plan the stack again. This changes nothing.", theme.Dim},
}

func (s *stacksScreen) arrange() {
	if s.byID == nil {
		return
	}
	for _, st := range s.stacks {
		st.planned = s.extras[st.ID].counts
	}
	many := len(s.stacks) >= manyStacks
	rank := func(st *stack) state {
		if many {
			return min(st.state(), planned)
		}
		return st.state()
	}
	slices.SortFunc(s.stacks, func(a, b *stack) int { return cmp.Or(cmp.Compare(rank(a), rank(b)), s.compareInGroup(a, b)) })

	var rows []widget.Row
	var heading widget.Row
	for _, st := range s.stacks {
		own := widget.Heading(theme.Strong, stateStyles[st.state()].group, "")
		if many && st.state() >= planned {
			own = widget.Heading(theme.Strong, "ALL STACKS", s.orderHint())
		}
		if own.Name != heading.Name {
			heading = own
			rows = append(rows, heading)
		}
		rows = append(rows, s.stackRow(st))
	}
	s.list.Set(slices.Concat(s.appRows(), rows, s.starters()))
}

func (s *stacksScreen) compareInGroup(a, b *stack) int {
	byName := cmp.Compare(a.word, b.word)
	if !s.byAge {
		return byName
	}
	began := func(st *stack) time.Time { return cmp.Or(st.Last, &record.Execution{}).Began }
	return cmp.Or(began(b).Compare(began(a)), byName)
}

func (s *stacksScreen) orderHint() string {
	if s.byAge {
		return "by last deploy; v: by name"
	}
	return "by name; v: by last deploy"
}

func (s *stacksScreen) stackRow(st *stack) widget.Row {
	style := stateStyles[st.state()]
	text := s.summary(st)
	if st.word != st.ID.Name { // another stack has the same name
		text = where(st.ID) + ": " + text
	}
	return widget.Row{
		Key:    st.ID.String(),
		Role:   style.role,
		Mark:   style.sign,
		Name:   st.ID.Name,
		Text:   text,
		Urgent: st.state() <= elsewhere,
		Data:   st,
		Values: func() string { return st.ID.String() + " " + st.Template + " " + style.group },
	}
}

// starters are the templates that have no stack yet, and the demo for somebody without any stack.
func (s *stacksScreen) starters() (rows []widget.Row) {
	for _, t := range lists.Filter(s.templates, func(t project.Template) bool { return !t.IsApp() }) {
		if s.hasStackOf(t) {
			continue
		}
		if len(rows) == 0 {
			rows = append(rows, widget.Heading(theme.Strong, "TEMPLATES IN THIS FOLDER", ""))
		}
		name := cmp.Or(t.Stack, t.Path)
		text := words.Count(t.Resources, "resource")
		if t.Local {
			text += ", on this machine only"
		}
		rows = append(rows, widget.Row{Key: "file " + name, Mark: "+", Name: name, Text: text, Data: t})
	}
	if len(s.stacks) == 0 && s.options.Demo != nil {
		rows = append(rows, widget.Heading(theme.Strong, "PRACTISE", ""),
			widget.Row{Key: "demo", Mark: "?", Name: "demo", Text: "a three-minute tour, in a simulated cloud", Data: s.options.Demo})
	}
	return rows
}

// hasStackOf reports whether the store has a template's stack: the one that it names, or else one that was planned from its file.
func (s *stacksScreen) hasStackOf(t project.Template) bool {
	path := filepath.Join(s.folder, t.Path)
	return slices.ContainsFunc(s.stacks, func(st *stack) bool {
		if t.Stack != "" {
			return st.ID.Name == t.Stack
		}
		return st.Template == path || (st.Replan != nil && slices.Contains(st.Replan.Targets, path))
	})
}

func (s *stacksScreen) frame() widget.Frame {
	var states [empty + 1]int
	for _, st := range s.stacks {
		states[st.state()]++
	}
	var needy string
	if n := states[damaged] + states[uncertain] + states[failed] + states[cutShort]; n > 0 {
		needy = words.Plural(n, "needs you", "need you")
	}
	f := widget.Frame{Title: "Stacks", Status: dim("updates automatically")}
	f.Place = place("reclaim", plain(words.Count(len(s.stacks), "stack")), warn(needy), plain(counted("%d deploying", states[running])))
	switch {
	case s.byID == nil:
		return widget.Frame{Title: f.Title, Place: place("reclaim")}
	case len(s.stacks) == 0:
		f.Title = "Start here"
		f.Place = place("reclaim", plain("no stacks yet"))
		f.Status = dim("nothing read from AWS yet")
	}
	if s.snapshot.teamCopy != nil {
		f.Status = dim("team store, read " + s.ago(s.snapshot.teamCopy.AsOf))
	}
	f.Detail, s.command = s.detail()
	return f
}

func (s *stacksScreen) detail() (d widget.Detail, sameAs string) {
	d.Title = s.list.Current().Name
	if len(s.stacks) == 0 {
		d.Lead.Say(theme.Plain, "A stack is the set of resources that one template deploys. You have no stacks yet.")
	}
	if len(s.stacks)+len(s.templates) == 0 {
		d.Lead.Say(theme.Plain, "This folder has no template. To plan one, run: "+s.app.Line("FILE"))
	}
	switch row := s.list.Current().Data.(type) {
	case *stack:
		return s.stackDetail(row), s.app.Line("status")
	case project.Template:
		target := "AWS"
		if row.Local {
			target = "this machine"
		}
		d.Body.Say(theme.Plain, "Press enter to compare "+row.Path+" with "+target+" and see what a deploy would do.")
		if !row.Local {
			d.Body.Labelled("profile", cmp.Or(s.app.Profile, s.app.Getenv("AWS_PROFILE")))
		}
		d.Choices.Say(theme.Plain, "Reclaim changes nothing until you review the changes and press Y.")
		return d, s.app.Line(append([]string{"plan", row.Path}, command.Optional("--stack", row.Stack)...)...)
	case *appRow:
		if len(row.in(uncertain)) > 0 {
			return s.deathDetail(row), s.app.Line("status")
		}
		d.Body.Say(theme.Plain, "Press enter to compare all stacks of "+row.Path+" with AWS and see their changes in one list.")
		d.Choices.Say(theme.Plain, "Reclaim changes nothing until you review the changes and press Y.")
		return d, s.app.Line("plan", row.Path)
	case func() *exec.Cmd:
		d.Body.Say(theme.Plain, "Press enter to recover a killed deploy, review a release and clear an orphan. "+
			"The demo needs no AWS account, and creates the folder reclaim-demo.")
		return d, s.app.Line("demo")
	}
	return d, ""
}

func (s *stacksScreen) stackDetail(st *stack) widget.Detail {
	d := widget.Detail{Title: st.ID.Name}
	history := s.extras[st.ID].history
	switch {
	case s.guide != nil && st.lockedBy(resource.No):
		return widget.Detail{Title: "What just happened", Lead: paragraphs(demoStory)}
	case st.state() == damaged:
		d.Lead.Say(theme.Bad, "The store has records that cannot be read, so nothing can be deployed. Run: "+s.app.Line("state", "check"))
	case st.Lock != nil:
		d.Lead.Say(theme.Plain, st.lock().Full)
		d.Body.Labelled("job", st.Lock.Owner.Job)
	default:
		d.Lead.Say(theme.Plain, capital(s.summary(st))+".")
	}
	if len(st.Uncertain) > 0 {
		d.Lead.Say(theme.Plain, "These resources may or may not exist: "+some(st.Names.OfEach(st.Uncertain))+".")
	}
	if st.state() < elsewhere {
		d.Lead.Say(theme.Plain, st.openDeletes())
	}
	d.Lead.Say(theme.Plain, stateStyles[st.state()].enter)
	d.Body.Labelled("template", s.shortPath(st.Template))
	d.Body.Labelled("where", whereExactly(st.ID))
	d.Body.Labelled("orphans", counted("%d; press o to list them", st.planned.Orphans))
	d.Body.Section("LAST RUNS", s.recentRuns(history))
	d.Body.Section(outputsTitle(history.Runs), outputText(s.outputs(st.ID)))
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
