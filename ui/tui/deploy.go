package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/words"
	"reclaim/ui/app"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

func (s *planScreen) verb() string {
	return pick(s.plan.Verb == plan.VerbRollback, "roll back", string(s.plan.Verb))
}

func (s *planScreen) whyNoDeploy() string {
	locked := s.home.lookup(s.stack).whyLocked()
	ran := slices.ContainsFunc(s.since.Runs, func(e record.Execution) bool { return e.Plan == s.plan.Fingerprint })
	return cmp.Or(s.waiting(),
		when(locked != "", locked+" Your ticks stay."),
		when(s.since.Edited, s.shortPath(s.plan.Template.Path)+" was edited: r plans again."),
		when(ran, "This plan has run already. r plans again."),
		when(s.runnable == 0 && !s.onlyOutputs, "Nothing in this plan can run. r plans again."))
}

// askDeploy lists all that is ticked, whatever the filter shows.
func (s *planScreen) askDeploy() {
	items := s.approved()
	if len(items) == 0 && !s.onlyOutputs {
		s.tell("Nothing is ticked. space ticks a row, B all ordinary ones.")
		return
	}
	if len(items) > 0 && len(items) == len(s.waitsFor) {
		s.tell("Nothing can be sent yet: %s waits for %s. Tick that too.", items[0].ID, s.waitsFor[items[0]])
		return
	}
	approvals := collect(items, s.approval)
	change, stale, user := s.change, len(s.stale), ""
	full, brief, leftOut := s.harmless(false), s.harmless(true), s.leftOut()
	q := &question{verb: s.verb(), dangers: s.dangers(), yes: func() { s.deploy(items, approvals) },
		title: fmt.Sprintf("%s %s?   %d of %s", capital(s.verb()), s.stack.Name, len(items)-len(s.waitsFor), count(s.runnable, "change"))}
	if s.onlyOutputs {
		q.title = "Save the outputs and parameters of " + s.stack.Name + "?"
		q.dangers.Section("OUTPUTS", outputText(s.plan.Outputs))
	}
	q.refusal = func() string {
		return cmp.Or(s.whyNoDeploy(), when(len(s.stale) != stale, "Somebody deployed meanwhile. enter shows what changed."))
	}
	q.rest = func(room int) widget.Text {
		facts := slices.Concat(widget.Text{{}}, leftOut, s.circumstances(user))
		if all := slices.Concat(full, facts); q.unfolded || len(full) <= len(brief) || len(all) <= room && len(all.Wrap(s.canvas.Width-2)) <= room {
			return all
		}
		return slices.Concat(brief, facts)
	}
	if len(s.itemsWhere(func(it *plan.Item) bool { return !s.sends(it) || it.Action != plan.Delete && it.Action != plan.Retain })) == 0 {
		q.typed = when(s.plan.Verb != plan.VerbRollback, s.stack.Name)
	}
	s.command = s.sameAs()
	s.confirm(q)
	background(&q.view, func(ctx context.Context) (string, error) { return s.app.Identity(ctx, change.Plan.Stack), nil },
		func(arn string, _ error) { user = arn[strings.LastIndex(arn, ":")+1:] })
	load(&q.view, "checking your credentials",
		func(ctx context.Context) (string, error) {
			return s.app.CredentialsWarning(ctx, change, approvals), nil
		},
		func(warning string) { q.dangers.Say(theme.Warn, capital(warning)) })
}

// dangers lists what needed a tick of its own, one by one.
func (s *planScreen) dangers() (out widget.Text) {
	var parts [describe.UndoesDrift]widget.Text
	harmless := true
	for _, it := range s.approved() {
		r := s.rowOf[it]
		if s.mayReplace[it] {
			entry(&parts[describe.Deletes], theme.Bad, "-+", it.ID, s.replacementCost(it))
		}
		if r.Class < describe.UndoesDrift {
			entry(&parts[r.Class], roleOf(r.Class), r.Sign, it.ID, r.Noun+" "+it.There()+when(r.Row != it.There(), ": "+r.Row))
		}
		harmless = harmless && !s.mayReplace[it] && r.Class > describe.Deletes && it.Action != plan.Delete
	}
	out.Say(theme.Plain, when(harmless, "Deletes and replaces no resource."))
	for c, part := range parts {
		titled(&out, roleOf(describe.Class(c)), describe.Class(c).Title(), len(part), part)
	}
	return out
}

// harmless lists the other ticked changes. brief counts the ordinary ones by type.
func (s *planScreen) harmless(brief bool) (out widget.Text) {
	for c := describe.UndoesDrift; c <= describe.Ordinary; c++ {
		var part widget.Text
		var all []*plan.Item
		for _, g := range s.groups {
			if g.Class != c {
				continue
			}
			if items := slices.DeleteFunc(slices.Clone(g.Items), func(it *plan.Item) bool { return !s.sends(it) }); len(items) > 0 {
				entry(&part, roleOf(c), g.Sign, pick(len(items) > 1, words.Nouns(len(items), items[0].Type), items[0].ID), s.waitNote(items[0])+g.Row)
				all = append(all, items...)
			}
		}
		if brief && c == describe.Ordinary {
			part = append(byType(all), line(dim("    x lists them")))
		}
		titled(&out, cmp.Or(roleOf(c), theme.Strong), c.Title(), len(all), part)
	}
	return out
}

func byType(items []*plan.Item) (out widget.Text) {
	for _, same := range partition(items, func(it *plan.Item) plan.Action { return it.Action }) {
		nouns := collect(partition(same, func(it *plan.Item) string { return it.Type }),
			func(of []*plan.Item) string { return words.Nouns(len(of), of[0].Type) })
		entry(&out, theme.Plain, describe.Sign(same[0]), describe.Action(same[0].Action), strings.Join(nouns, ", "))
	}
	return out
}

func (s *planScreen) circumstances(user string) (out widget.Text) {
	set := s.plan.SetParameters()
	out.Fact("where", whereExactly(s.stack)+when(user != "", ", as "+user))
	out.Fact("template", s.shortPath(s.plan.Template.Path))
	out.Fact("parameters", plan.Assignments(set, set.Keys()))
	for _, note := range s.plan.Notes {
		out.Fact("note", note)
	}
	out.Fact("if killed", "everything sent is written down; the next start shows it")
	return out
}

func (s *planScreen) wouldSend() widget.Detail {
	if s.preview == nil {
		var calls widget.Text
		items, _ := s.readiness()
		for _, it := range items[:min(len(items), 100)] {
			entry(&calls, roleOf(s.rowOf[it].Class), s.rowOf[it].Sign, it.ID, strings.Join(it.Calls, ", "))
		}
		s.preview.Say(theme.Plain, count(len(items), "change"))
		s.preview.Section("", calls)
		s.preview.Section("", s.leftOut())
	}
	return widget.Detail{Title: "D would send now", Facts: s.preview}
}

// deploy puts the run in the place of the plan, which is used up.
func (s *planScreen) deploy(items []*plan.Item, approvals []deploy.Approval) {
	r := s.newRun(s.stack, string(s.plan.Verb), s.command)
	r.again = s.planner
	for _, it := range items {
		r.asked[refKey(s.stack, it.ID, it.Gen)] = intention{s.rowOf[it].Sign, s.rowOf[it].Row}
	}
	for _, it := range s.itemsWhere(s.omits) {
		r.leftOut[refKey(s.stack, it.ID, it.Gen)] = true
	}
	change := s.change
	s.close(s)
	r.start(func(ctx context.Context, ctl app.Control) (app.Result, error) {
		return s.app.Apply(ctx, change, app.ApplyRequest{Approvals: approvals}, ctl)
	})
}

// readiness divides the ticked items into those that can run and those that need something that is left out.
func (s *planScreen) readiness() (ready []*plan.Item, waitsFor map[*plan.Item]string) {
	waitsFor = map[*plan.Item]string{}
	missing := map[string]bool{}
	for i := range s.plan.Items {
		it := &s.plan.Items[i]
		at := slices.IndexFunc(it.DependsOn, func(id string) bool { return missing[id] })
		missing[it.ID] = missing[it.ID] || at >= 0 || s.omits(it)
		if s.sends(it) && at >= 0 {
			waitsFor[it] = it.DependsOn[at]
		} else if s.sends(it) {
			ready = append(ready, it)
		}
	}
	return ready, waitsFor
}

func (s *planScreen) omits(it *plan.Item) bool { return it.Action != plan.Noop && !s.sends(it) }

func (s *planScreen) leftOut() (out widget.Text) {
	left := collect(s.itemsWhere(s.omits), itemID)
	waiting := s.itemsWhere(func(it *plan.Item) bool { return s.waitsFor[it] != "" })
	out.Fact(fmt.Sprint("LEFT OUT ", len(left)), when(len(left) > 0, some(left)+": listed again next time"))
	out.Say(theme.Warn, when(len(waiting) > 0, "Ticked, but waits for what is left out: "+some(collect(waiting, itemID))))
	return out
}

// sameAs leaves out what waits, since --only would bring in what it waits for.
func (s *planScreen) sameAs() string {
	ready, _ := s.readiness()
	return s.app.ApplyCommand(s.change, collect(ready, s.approval))
}

func (s *planScreen) waitNote(it *plan.Item) string {
	return when(s.waitsFor[it] != "", "waits for "+s.waitsFor[it]+": ")
}
