package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

const deployedMeanwhile = "Somebody deployed meanwhile. enter shows what changed."

func (s *stackPlan) verb() string {
	if s.plan.Verb == plan.VerbRollback {
		return "roll back"
	}
	return string(s.plan.Verb)
}

// sending returns the stacks that D would run. One without changes runs if its outputs get a value from another that does.
func (s *planScreen) sending() (stacks []*stackPlan) {
	for _, st := range s.stacks {
		awaited := slices.ContainsFunc(stacks, func(other *stackPlan) bool { return other.plan.Stack.Name == st.plan.Awaits() })
		onlyGetsValues := awaited && st.plan.Unchanged()
		if len(st.selection.Ready) > 0 || st.onlyOutputs || onlyGetsValues {
			stacks = append(stacks, st)
		}
	}
	return stacks
}

func (s *planScreen) whyNoDeploy() string {
	if why := s.waiting(); why != "" {
		return why
	}
	sending := s.sending()
	if !s.ofApp() {
		if why := s.stacks[0].whyOutdated(); why != "" {
			return why
		}
	}
	if s.size().Runnable() == 0 && len(sending) == 0 {
		return "Nothing in this plan can run. r plans again."
	}
	for _, st := range sending {
		if why := cmp.Or(st.whyOutdated(), st.whyLacksValues(sending)); why != "" {
			return st.path() + ": " + why
		}
	}
	return ""
}

// whyLacksValues refuses a stack that imports new values from one that would not run.
func (s *stackPlan) whyLacksValues(sending []*stackPlan) string {
	from := s.plan.Awaits()
	exporterRuns := slices.ContainsFunc(sending, func(other *stackPlan) bool { return other.plan.Stack.Name == from })
	if from == "" || exporterRuns {
		return ""
	}
	return "It needs values from " + from + ". Tick that too, or untick this stack."
}

// whyOutdated says what has happened since the plan that keeps it from running.
func (s *stackPlan) whyOutdated() string {
	locked := s.home.lookup(s.stack).whyLocked()
	ran := slices.ContainsFunc(s.since.Runs, func(e record.Execution) bool { return e.Plan == s.plan.Fingerprint })
	switch {
	case locked != "":
		return locked + " Your ticks stay."
	case s.since.Edited:
		return s.shortPath(s.plan.Template.Path) + " was edited: r plans again."
	case ran:
		return "This plan has run already. r plans again."
	}
	return ""
}

// askDeploy lists all that would be sent, whatever the filter shows, and asks once for all stacks.
func (s *planScreen) askDeploy() {
	sending := s.sending()
	if len(sending) == 0 {
		s.tell(s.whyNothingIsSent())
		return
	}
	ticked := lists.Map(sending, (*stackPlan).chosenRows)
	stale := s.staleCount()
	var q *question
	if s.ofApp() {
		q = s.appQuestion(sending)
		s.confirm(q)
		q.command = "" // no one command has the ticks of several stacks
	} else {
		q = sending[0].askAlone()
	}
	proposal := app.ProposeTicked(s.rollout, ticked)
	q.yes = func() { s.deploy(proposal, sending) }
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
	load(&q.view, "checking your credentials", func(ctx context.Context) (warning string, _ error) {
		for _, part := range proposal.Parts {
			warning = cmp.Or(warning, s.app.CredentialsWarning(ctx, part.Change, proposal.Approvals(part)))
		}
		return warning, s.app.CheckAssets(ctx, stepsOf(sending))
	}, func(warning string) { q.dangers.Say(theme.Warn, capital(warning)) })
}

func (s *planScreen) whyNothingIsSent() string {
	for _, st := range s.stacks {
		if waiting := st.itemsWhere(st.waits); len(waiting) > 0 {
			needed := st.names.Of(st.selection.Waits[waiting[0]].LeftOut)
			return "Nothing can be sent yet: " + st.nameOf(waiting[0]) + " waits for " + needed + ". Tick that too."
		}
	}
	return "Nothing is ticked. space ticks a row, B all ordinary ones."
}

// askAlone opens the question for a stack that is no part of an app.
func (s *stackPlan) askAlone() *question {
	q := s.question()
	s.spellCommand()
	s.confirm(q)
	background(&q.view, func(ctx context.Context) (string, error) { return s.app.Identity(ctx, s.stack), nil },
		func(arn string, _ error) { q.facts = s.circumstances(arn[strings.LastIndex(arn, ":")+1:]) })
	return q
}

func stepsOf(stacks []*stackPlan) []*app.Step {
	return lists.Map(stacks, func(st *stackPlan) *app.Step { return st.step })
}

func (s *planScreen) staleCount() (n int) {
	for _, st := range s.stacks {
		n += len(st.stale)
	}
	return n
}

// question lists what would be sent, with the dangers apart from the rest.
func (s *stackPlan) question() *question {
	size := s.outline.Size
	q := &question{verb: s.verb(), facts: s.circumstances("")}
	q.title = fmt.Sprintf("%s %s?   %d of %s", capital(s.verb()), s.stack.Name, len(s.selection.Ready), words.Count(size.Runnable(), "change"))
	q.title += counted(", %d more blocked", size.Blocked)
	owner := s.plan.Template.Displaces
	if owner != "" {
		q.dangers.Say(theme.Warn, words.SourceQuestion.With(s.stack.Name, owner).String())
	}
	if s.harmless() {
		q.dangers.Say(theme.Plain, "Deletes and replaces no resource.")
	}
	q.dangers = append(q.dangers, s.splitWarning()...)

	lines, items := s.entries()
	for c := range describe.Unchanged {
		if brief := append(byType(items[c]), line(dim("    x lists them"))); c == describe.Ordinary && len(brief) < len(lines[c]) {
			q.brief = slices.Clone(q.rest)
			titled(&q.brief, roleOf(c), c.Title(), len(items[c]), brief)
		}
		part := &q.rest
		if c < describe.UndoesDrift {
			part = &q.dangers
		}
		titled(part, roleOf(c), c.Title(), len(items[c]), lines[c])
	}
	if s.onlyOutputs {
		q.title = "Save the outputs and parameters of " + s.stack.Name + "?"
		q.dangers.Section("OUTPUTS", outputText(s.plan.Outputs))
	}
	if s.emptiesStack() || owner != "" {
		q.typed = s.stack.Name
	}
	return q
}

// emptiesStack reports a destroy, or a deploy that amounts to one. Its question asks for the stack's name.
func (r *review) emptiesStack() bool {
	destroys := r.plan.Verb == plan.VerbDestroy && len(r.plan.Removes) == 0
	removed := lists.Filter(r.selection.Ready, func(it *plan.Item) bool { return it.Action == action.Delete || it.Action == action.Retain })
	removesAll := len(removed) == len(r.plan.Items) && r.plan.Verb != plan.VerbRollback
	return destroys || removesAll
}

// harmless reports whether what would be sent deletes and replaces nothing.
func (r *review) harmless() bool {
	return !slices.ContainsFunc(r.selection.Ready, func(it *plan.Item) bool {
		class := r.outline.Entry(it).Class
		dangerous := class == describe.LosesData || class == describe.Deletes
		return dangerous || it.Action == action.Delete || r.mayReplace[it]
	})
}

// entries lists what would be sent, by class. What needed a tick of its own also has its name in AWS.
func (s *stackPlan) entries() (lines [describe.Unchanged]widget.Text, items [describe.Unchanged][]*plan.Item) {
	add := func(c describe.Class, same []*plan.Item, sign, what string) {
		entry(&lines[c], roleOf(c), sign, rowName(len(same), s.nameOf(same[0]), same[0].Type), what)
		items[c] = append(items[c], same...)
	}
	for _, e := range s.outline.Unfolded() {
		same := lists.Filter(e.Items, s.sends)
		if len(same) == 0 {
			continue
		}
		it := same[0]
		what := e.Change
		if len(same) == 1 {
			what = s.outline.Entry(it).Change
		}
		if !it.NeedsOnlyYes() {
			what = e.Noun + " " + words.Join(": ", it.ExistingID(), unlessSame(what, it.ExistingID()))
		}
		add(e.Class, same, e.Sign, what)
		if s.mayReplace[it] { // such an item never shares a row
			class := describe.Deletes
			if mayLoseData(it) {
				class = describe.LosesData
			}
			add(class, same, "-+", s.replacementCost(it))
		}
	}
	return lines, items
}

// splitWarning names what a tick by hand sends without the rest of its change.
func (r *review) splitWarning() (out widget.Text) {
	split := r.split()
	var lines widget.Text
	for _, it := range r.itemsWhere(func(it *plan.Item) bool { return split[it].For != "" }) {
		entry(&lines, theme.Warn, r.outline.Entry(it).Sign, r.nameOf(it), "goes without "+r.names.Of(split[it].For))
	}
	titled(&out, theme.Warn, "SPLIT BY YOUR TICK", len(split), lines)
	return out
}

// circumstances are the facts below the list of a question. user is "" until AWS has said who the credentials belong to.
func (s *stackPlan) circumstances(user string) widget.Text {
	out := s.leftOut()
	set := s.plan.SetParameters()
	out.Fact("where", whereExactly(s.stack)+labelled(", as ", user))
	out.Fact("template", s.shortPath(s.plan.Template.Path))
	out.Fact("parameters", plan.Assignments(set, set.Keys()))
	for _, note := range s.notes() {
		out.Fact("note", note)
	}
	out.Fact("if killed", "everything sent is written down; the next start shows it")
	return out
}

// byType counts items by action and type, for a list that does not fit.
func byType(items []*plan.Item) (out widget.Text) {
	for _, same := range lists.GroupBy(items, func(it *plan.Item) action.Kind { return it.Action }) {
		nouns := lists.Map(lists.GroupBy(same, func(it *plan.Item) string { return it.Type }),
			func(of []*plan.Item) string { return describe.Nouns(len(of), of[0].Type) })
		entry(&out, theme.Plain, describe.Sign(same[0]), describe.Action(same[0].Action), strings.Join(nouns, ", "))
	}
	return out
}

func (s *planScreen) wouldSend() widget.Detail {
	d := widget.Detail{Title: "D would send now"}
	for _, st := range s.stacks {
		if !s.ofApp() {
			d.Facts = st.sentText()
		} else if st.outline.Size.Changes > 0 {
			d.Facts.Section(st.path(), st.sentText())
		}
	}
	return d
}

func (s *stackPlan) sentText() widget.Text {
	if s.preview == nil {
		var calls widget.Text
		for _, it := range s.selection.Ready[:min(len(s.selection.Ready), 100)] {
			e := s.outline.Entry(it)
			entry(&calls, roleOf(e.Class), e.Sign, e.Name, describe.Calls(it))
		}
		s.preview.Say(theme.Plain, words.Count(len(s.selection.Ready), "change"))
		s.preview.Section("", calls)
		s.preview.Section("", s.leftOut())
	}
	return s.preview
}

// leftOut names what is not ticked, and what is held back together with it.
func (r *review) leftOut() (out widget.Text) {
	left := r.itemsWhere(func(it *plan.Item) bool { return r.omits(it) && !r.waits(it) })
	if len(left) > 0 {
		out.Fact(fmt.Sprint("LEFT OUT ", len(left)), r.someOf(left)+": listed again next time")
	}
	waiting := r.itemsWhere(r.waits)
	var lines widget.Text
	for _, same := range lists.GroupBy(waiting, func(it *plan.Item) string { return r.selection.Waits[it].LeftOut }) {
		lines.Pair(plain(" with "+r.names.Of(r.selection.Waits[same[0]].LeftOut)), 12, plain(r.someOf(same)))
	}
	titled(&out, theme.Warn, "LEFT OUT TOGETHER", len(waiting), lines)
	return out
}

func (s *stackPlan) spellCommand() {
	if s.command == "" {
		s.command = s.app.ApplyCommand(s.change, s.chosenRows().Approvals())
	}
}

// prepareRun returns the screen of a run that sends what is ticked.
func (s *stackPlan) prepareRun() *runScreen {
	r := s.newRun(s.stack, string(s.plan.Verb), s.app.ApplyCommand(s.change, s.chosenRows().Approvals()))
	r.plan = s.outline
	for _, it := range s.itemsWhere(s.omits) {
		r.leftOut[refKey(s.stack, it.ID, it.Gen)] = true
	}
	return r
}
