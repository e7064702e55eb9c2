package tui

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// appRows list the stacks of an app, each under its heading.
func (s *planScreen) appRows() []widget.Row {
	s.stackOf = map[string]*stackPlan{}
	rows := s.firstRows()
	for _, st := range s.stacks {
		rows = append(rows, widget.Heading(theme.Strong, "== "+st.path(), st.summary()))
		notes := lists.Map(s.overview.OwnNotes(st.plan), st.noteText)
		for _, row := range slices.Concat(st.rows(s.listing), noteRows("note", notes)) {
			if row.Key != "" {
				row.Key = st.path() + " " + row.Key // two stages may have stacks of one name
				s.stackOf[row.Key] = st
			}
			rows = append(rows, row)
		}
	}
	return append(rows, noteRows("note", s.overview.Notes())...)
}

// firstRows name the parameters, and the stacks with dangers, since those may be far down the list.
func (s *planScreen) firstRows() []widget.Row {
	rows := noteRows("parameters", s.overview.Parameters())
	for _, class := range []describe.Class{describe.LosesData, describe.OpensAccess, describe.Deletes} {
		has := func(section describe.Section) bool { return section.Class == class }
		stacks := lists.Filter(s.stacks, func(st *stackPlan) bool { return slices.ContainsFunc(st.outline.Sections, has) })
		if len(stacks) > 0 && len(s.stacks) > 1 {
			rows = append(rows, widget.Heading(roleOf(class), class.Title(), "in "+some(lists.Map(stacks, (*stackPlan).path))))
		}
	}
	return rows
}

func (s *stackPlan) path() string { return s.step.Path }

// summary stands beside a stack's heading.
func (s *stackPlan) summary() string {
	switch {
	case s.outline.Size.Changes > 0:
		return s.outline.Size.String()
	case s.onlyOutputs || s.plan.Awaits() != "":
		return "only outputs or parameters change"
	}
	return "no changes"
}

// appName is the app as the user named it, with the working folder's name for ".".
func (s *planScreen) appName() string {
	if named := strings.Join(s.rollout.Selection().Targets(), " "); named != "." && named != "" {
		return named
	}
	return filepath.Base(s.folder)
}

// appQuestion joins the questions of the stacks: all their dangers, and then all the rest.
func (s *planScreen) appQuestion(sending []*stackPlan) *question {
	q := &question{verb: "deploy"}
	ready := 0
	var toType []string
	for _, st := range s.stacks {
		if !slices.Contains(sending, st) {
			if st.outline.Size.Changes > 0 {
				q.facts.Section(st.path(), st.leftOut())
			}
			continue
		}
		own := st.question()
		ready += len(st.selection.Ready)
		var heading string
		if len(s.stacks) > 1 {
			heading = "== " + st.path()
		}
		if onlyReassures := st.harmless() && len(own.dangers) == 1; !onlyReassures {
			q.dangers.Section(heading, own.dangers)
		}
		q.rest.Section(heading, own.rest)
		if own.brief == nil {
			own.brief = own.rest
		}
		q.brief.Section(heading, own.brief)
		q.facts.Section(st.path(), st.leftOut())
		if own.typed != "" && len(st.plan.Items) > 0 {
			toType = append(toType, own.typed)
		}
	}
	if !slices.ContainsFunc(sending, func(st *stackPlan) bool { return !st.harmless() }) {
		q.dangers = append(paragraphs("Deletes and replaces no resource."), q.dangers...)
	}
	size := s.size()
	subject := words.Count(len(sending), "stack")
	if len(s.stacks) == 1 {
		subject = s.stacks[0].path()
	}
	q.title = fmt.Sprintf("Deploy %s?   %d of %s", subject, ready, words.Count(size.Runnable(), "change")) +
		counted(", %d more blocked", size.Blocked)
	q.typed = strings.Join(toType, " ")
	s.addCircumstances(&q.facts, sending)
	return q
}

func (s *planScreen) addCircumstances(out *widget.Text, sending []*stackPlan) {
	if len(s.stacks) > 1 {
		order := strings.Join(lists.Map(sending, (*stackPlan).path), ", ")
		if s.app.Overlap(stepsOf(sending)) {
			order += ", independent ones together"
		}
		out.Fact("order", order+"; it stops after a stack that fails")
	}
	for _, same := range lists.GroupBy(sending, func(st *stackPlan) string { return st.plan.Stack.Scope.String() }) {
		where := same[0].plan.Stack.Scope.String()
		if len(same) < len(sending) {
			where += ": " + some(lists.Map(same, (*stackPlan).path))
		}
		out.Fact("where", where)
	}
	for _, line := range s.overview.Parameters() {
		out.Fact("parameters", line)
	}
	for _, note := range s.overview.Notes() {
		out.Fact("note", note)
	}
	for _, st := range sending {
		for _, note := range s.overview.OwnNotes(st.plan) {
			out.Fact("note", st.path()+": "+st.names.In(note))
		}
	}
	out.Fact("if killed", "everything sent is written down; the next start shows it")
}
