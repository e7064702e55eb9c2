package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// sending returns the stacks that D would run. One without changes runs if its outputs get a value from another that does.
func (s *appScreen) sending() (stacks []*appStack) {
	for _, st := range s.stacks {
		awaited := slices.ContainsFunc(stacks, func(other *appStack) bool { return other.plan.Stack.Name == st.plan.Awaits() })
		onlyGetsValues := awaited && st.plan.Unchanged()
		if len(st.selection.Ready) > 0 || st.onlyOutputs || onlyGetsValues {
			stacks = append(stacks, st)
		}
	}
	return stacks
}

func (s *appScreen) whyNoDeploy() string {
	if why := s.waiting(); why != "" {
		return why
	}
	sending := s.sending()
	if s.size().Runnable() == 0 && len(sending) == 0 {
		return "Nothing in these plans can run. r plans again."
	}
	var why string
	s.forEach(func(st *appStack) {
		if why == "" && slices.Contains(sending, st) {
			why = labelled(st.path()+": ", cmp.Or(s.whyOutdated(), st.whyLacksValues(sending)))
		}
	})
	return why
}

// whyLacksValues refuses a stack that imports new values from one that would not run.
func (st *appStack) whyLacksValues(sending []*appStack) string {
	from := st.plan.Awaits()
	exporterRuns := slices.ContainsFunc(sending, func(other *appStack) bool { return other.plan.Stack.Name == from })
	if from == "" || exporterRuns {
		return ""
	}
	return "It needs values from " + from + ". Tick that too, or untick this stack."
}

// askDeploy asks once for all stacks.
func (s *appScreen) askDeploy() {
	sending := s.sending()
	if len(sending) == 0 {
		s.tell("Nothing can be sent. space ticks a row, B all ordinary ones of a stack.")
		return
	}
	stale := s.staleCount()
	q := s.question(sending)
	q.yes = func() { s.deploy(sending) }
	q.refusal = func() string {
		switch why := s.whyNoDeploy(); {
		case why != "":
			return why
		case s.staleCount() != stale:
			return deployedMeanwhile
		case q.err != nil:
			return "Nothing can be sent until that is mended."
		}
		return ""
	}
	s.confirm(q)
	q.command = "" // no one command has the ticks of several stacks
	checks := lists.Map(sending, func(st *appStack) func(context.Context) string {
		approvals := lists.Map(st.selection.Ready, st.approval)
		return func(ctx context.Context) string { return s.app.CredentialsWarning(ctx, st.change, approvals) }
	})
	load(&q.view, "checking your credentials", func(ctx context.Context) (warning string, _ error) {
		for _, check := range checks {
			warning = cmp.Or(warning, check(ctx))
		}
		return warning, s.app.CheckAssets(ctx, stepsOf(sending))
	}, func(warning string) { q.dangers.Say(theme.Warn, capital(warning)) })
}

func stepsOf(stacks []*appStack) []*app.Step {
	return lists.Map(stacks, func(st *appStack) *app.Step { return st.step })
}

func (s *appScreen) staleCount() (n int) {
	for _, st := range s.stacks {
		n += len(st.stale)
	}
	return n
}

// question joins the questions of the stacks: all their dangers, and then all the rest.
func (s *appScreen) question(sending []*appStack) *question {
	q := &question{verb: "deploy"}
	ready := 0
	var toType []string
	s.forEach(func(st *appStack) {
		if !slices.Contains(sending, st) {
			if st.outline.Size.Changes > 0 {
				q.facts.Section(st.path(), st.leftOut())
			}
			return
		}
		own := s.planScreen.question()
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
	})
	if !slices.ContainsFunc(sending, func(st *appStack) bool { return !st.harmless() }) {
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

func (s *appScreen) addCircumstances(out *widget.Text, sending []*appStack) {
	if len(s.stacks) > 1 {
		order := strings.Join(lists.Map(sending, (*appStack).path), ", ")
		if s.app.Dispatch(stepsOf(sending)).Overlaps() {
			order += ", independent ones together"
		}
		out.Fact("order", order+"; it stops after a stack that fails")
	}
	for _, same := range lists.GroupBy(sending, func(st *appStack) string { return st.plan.Stack.Scope.String() }) {
		where := same[0].plan.Stack.Scope.String()
		if len(same) < len(sending) {
			where += ": " + some(lists.Map(same, (*appStack).path))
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
