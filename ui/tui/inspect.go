package tui

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/inspect"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file is the screen of "reclaim inspect", which explains a CloudFormation stack and changes nothing. Package
// describe provides the text, as chapters (headings) of points (rows):
//
//	 WHY
//	 ✗ Logs       log group  update failed: 10 is not a valid retention
//	>✗ Data/Jobs  queue      rollback failed: The specified queue does not exist
//	 WHAT TO DO
//	 1 Repair the resources that failed to roll back, then continue the rollback.

// Inspect says what to show of CloudFormation's stacks.
type Inspect struct {
	Env     inspect.Env
	Stack   string // a name or an ID; "" for the whole region
	Orphans bool
}

// inspectScreen shows one stack of CloudFormation, the region's stacks, or their orphans.
type inspectScreen struct {
	view
	target Inspect

	status   string // of the one stack
	where    resource.Scope
	readAt   time.Time
	chapters []describe.Chapter
	steps    []inspect.Step
	found    []inspect.Resource
}

// startInspecting makes an inspection the first screen. The store's screen is never opened, so nothing reads a store.
func (m *model) startInspecting(target Inspect) {
	m.inspecting = true
	m.home = &stacksScreen{view: m.newView(record.StackID{})}
	m.openInspect(target)
}

func (m *model) openInspect(target Inspect) {
	s := &inspectScreen{view: m.newView(record.StackID{}), target: target}
	m.open(s)
	s.refresh()
}

func (s *inspectScreen) refresh() {
	env := s.target.Env
	name := s.target.Stack
	switch {
	case s.target.Orphans:
		search := func(ctx context.Context) (*inspect.Search, error) { return inspect.Orphans(ctx, env, name) }
		s.load("reading histories", search, func(found *inspect.Search) { s.show(found.Scope, describe.OrphanSearch(found, s.now())) })
	case name == "":
		list := func(ctx context.Context) (*inspect.Overview, error) { return inspect.List(ctx, env) }
		s.load("listing stacks", list, func(o *inspect.Overview) { s.show(o.Scope, describe.StackOverview(o)) })
	default:
		s.load("reading events", func(ctx context.Context) (*inspect.Inspection, error) { return inspect.Diagnose(ctx, env, name) }, s.diagnosed)
	}
}

// diagnosed shows causes and commands at once. The comparison fills in behind them.
func (s *inspectScreen) diagnosed(in *inspect.Inspection) {
	s.target.Stack = in.ID
	s.status = in.Status
	s.steps = in.Steps
	s.found = nil
	first := describe.Diagnosis(&in.Diagnosis)
	s.show(in.Scope, first)
	s.load("reading resources", in.Check, func(f *inspect.Findings) {
		s.found = f.Resources
		s.show(in.Scope, slices.Concat(first, describe.Findings(&in.Diagnosis, f, s.app.Adviser.DryImportLine(in.Stack))))
	})
}

func (s *inspectScreen) show(where resource.Scope, chapters []describe.Chapter) {
	s.where = where
	s.readAt = s.now()
	s.chapters = chapters
	s.arrange()
}

var gravityRoles = map[describe.Gravity]theme.Role{describe.Calm: theme.Plain, describe.Doubtful: theme.Warn, describe.Grave: theme.Bad}

func (s *inspectScreen) arrange() {
	var rows []widget.Row
	for _, c := range s.chapters {
		role := gravityRoles[c.Gravity]
		heading := widget.Heading(role, c.Title, "")
		if c.Gravity == describe.Calm {
			heading.Role = theme.Strong
		}
		if c.Folded && !s.showsAll() {
			heading.Note = unfoldHint
			rows = append(rows, heading)
			continue
		}
		rows = append(rows, heading)
		for _, p := range c.Points {
			rows = append(rows, s.pointRow(p, role, c.Gravity != describe.Calm))
		}
	}
	s.list.Set(rows)
}

func (s *inspectScreen) pointRow(p describe.Point, role theme.Role, urgent bool) widget.Row {
	mark := p.Sign
	if mark == describe.StageFailed.Mark() {
		mark = widget.Failed
	}
	row := widget.Row{Key: p.Key, Role: role, Mark: mark, Name: p.Name, Type: p.Noun, Text: p.Text, Urgent: urgent, Data: p,
		Values: func() string { return p.Physical + "\n" + strings.Join(p.Sentences, "\n") }}
	return row
}

// selected returns the row under the cursor. A cause gets what the read of its resource has shown.
func (s *inspectScreen) selected() describe.Point {
	p := current[describe.Point](&s.view)
	i := slices.IndexFunc(s.found, func(r inspect.Resource) bool { return r.ID == p.Resource })
	if i < 0 || p.Key == p.Resource { // The resource was not read, or this is its own row.
		return p
	}
	now := describe.ResourcePoint(s.found[i])
	p.Sentences = append([]string{"As read now: " + now.Text + "."}, now.Sentences...)
	p.Table = now.Table
	p.Diff = now.Diff
	p.Log = now.Log
	return p
}

func (s *inspectScreen) crumb() string {
	name := cmp.Or(cfn.NameOf(s.target.Stack), "stacks")
	if s.target.Orphans {
		return name + " orphans"
	}
	return name
}

func (s *inspectScreen) frame() widget.Frame {
	name := cfn.NameOf(s.target.Stack)
	f := widget.Frame{Title: cmp.Or(name, "Stacks"), Detail: s.detail(), Split: widget.LongList}
	f.Facts = []widget.Span{plain(s.status)}
	args := []string{"inspect"}
	if name != "" {
		args = append(args, name)
	}
	if s.target.Orphans {
		f.Title = "Orphans"
		f.Facts = nil
		args = append(args, "--orphans")
	}
	f.Scope = words.Join(" ", "CloudFormation", s.where.Region)
	if !s.readAt.IsZero() {
		f.Status = dim("read only, " + s.ago(s.readAt))
	}
	s.command = s.app.Line(args...)
	return f
}

func (s *inspectScreen) detail() (d widget.Detail) {
	p := s.selected()
	d.Title = words.Join("  ", p.Name, p.Noun, p.Physical)
	d.Lead.Say(theme.Plain, p.Text)
	if p.Command != "" {
		d.Lead.Say(theme.Strong, p.Command)
		offer(&d.Choices, "c", "copy", plain("Reclaim does not run it"))
	}
	d.Body = append(tableText(p.Table), diffText(p.Diff, 0)...)
	for _, sentence := range p.Sentences {
		d.Body.Say(theme.Plain, sentence)
	}
	for _, logged := range p.Log {
		d.Body.Say(theme.Dim, logged)
	}
	return d
}

// widestColumn keeps a long value from pushing the others out of view. Such a value moves only its own row.
const widestColumn = 32

func tableText(table [][]string) (out widget.Text) {
	widths := map[int]int{}
	for _, row := range table {
		for i, cell := range row {
			widths[i] = max(widths[i], min(widget.Width(cell), widestColumn))
		}
	}
	for n, row := range table {
		role := theme.Plain
		if n == 0 { // the titles
			role = theme.Dim
		}
		var spans []widget.Span
		for i, cell := range row {
			spans = append(spans, widget.T(role, cell+strings.Repeat(" ", max(widths[i]-widget.Width(cell), 0)+2)))
		}
		out = append(out, line(spans...))
	}
	return out
}

func (s *inspectScreen) copies() []clip {
	p := s.selected()
	clips := []clip{{"ID", p.Physical}}
	for _, step := range s.steps {
		clips = append(clips, clip{step.Text, step.Command})
	}
	return clips
}

func (s *inspectScreen) keys() widget.Keys {
	p := s.selected()
	enter := widget.Key{Names: "enter", Word: "evidence", Help: "details of this row", Do: s.zoom}
	if p.Stack != "" {
		enter = widget.Key{Names: "enter", Word: "inspect", Help: "inspect this stack", Do: func() { s.openInspect(Inspect{Env: s.target.Env, Stack: p.Stack}) }}
	}
	openOrphans := func() { s.openInspect(Inspect{Env: s.target.Env, Orphans: true}) }
	return widget.Keys{
		enter,
		widget.Key{Names: "c", Word: "copy command", Help: "copy this row's command", Do: func() { s.copyText(p.Command) }}.
			OffIf(p.Command == "", "This row has no command."),
		s.refreshKey(s.refresh),
		widget.Key{Names: "o", Word: "orphans", Help: "resources that stacks left behind", Do: openOrphans}.
			OffIf(s.target.Orphans, "These are the orphans."),
		s.foldKey(""),
	}
}
