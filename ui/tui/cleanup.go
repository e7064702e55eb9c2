package tui

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
	"reclaim/ui/app"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// choices keep their numbers from row to row: 1 changes nothing in AWS, 2 reclaims, 3 deletes.
func (s *orphansScreen) choices() (out []choice) {
	row, o := current[[]*orphan](&s.view), s.chosen()
	if o.Seen == nil || s.home.lookup(o.Stack).Hold != nil {
		return nil
	}
	first := filter([]recovery.Resolution{recovery.ToForget, recovery.ToAbandon, toLeave}, o.allows)[0]
	aliases := map[recovery.Resolution]string{recovery.ToForget: "F", recovery.ToReclaim: "K", recovery.ToDelete: "X"}
	for i, to := range []recovery.Resolution{first, recovery.ToReclaim, recovery.ToDelete, toLater} {
		if !o.allows(to) {
			continue
		}
		c := choice{number: (i + 1) % 4, name: o.answerName(to), effect: s.effect(o, to), risky: to == recovery.ToDelete, chosen: o.answer == to,
			alias: aliases[to], do: func() { s.setAnswer(row, to) }}
		if set := c.do; o.needsName(to) {
			c.effect += " Asks for its name."
			c.do = func() {
				s.askName(title(o.ID, o.Type, o.physical()), s.effect(o, to), nameToType(o.physical(), o.ID), set)
			}
		}
		out = append(out, c)
	}
	return out
}

// needsName is true for deleting data, and for deleting what is known only by a note: another copy of the store may manage it.
func (o *orphan) needsName(to recovery.Resolution) bool {
	return to == recovery.ToDelete && (o.Tombstone != nil || needsName(o.removal))
}

func (o *orphan) answerName(to recovery.Resolution) string {
	if to == recovery.ToDelete && o.removal != nil && !slices.Contains(o.removal.Needs, plan.GrantDelete) {
		return "drop the record"
	}
	return cmp.Or(describe.Resolution(to).Row, string(to))
}

func (s *orphansScreen) effect(o *orphan, to recovery.Resolution) string {
	if option, ok := o.Option(to, o.Seen); ok {
		return option.Follows
	}
	switch {
	case to == toLater:
		return "Stays on this list."
	case to == toLeave:
		return "Nothing happens to it." + when(o.Kind == recovery.OrphanUnnamed, " To use it again, put it back into the template.")
	case to == recovery.ToDelete && o.removal != nil:
		return cost(o.removal)
	case to == recovery.ToDelete:
		data := s.app.Types.Data(o.Type)
		return when(o.copied(), "It may be somebody else's. ") +
			"Deletes " + o.physical() + when(data != "", " with "+strings.ToUpper(words.All(data))) + ". This cannot be undone."
	}
	return describe.Resolution(to).Full
}

func (s *orphansScreen) setAnswer(orphans []*orphan, to recovery.Resolution) {
	for _, o := range orphans {
		for _, sibling := range o.siblings {
			sibling.answer = pick(sibling == o || to == recovery.ToForget, to, "")
		}
	}
	s.arrange()
	s.tell("%s", pick(s.answered == len(s.orphans), "All answered. D cleans up, and asks first.", "Nothing is sent yet. tab goes to the next open one."))
}

// answerAlike gives the row's answer to the open rows in view that say the same, unless it needs a typed name.
func (s *orphansScreen) answerAlike() {
	like := s.chosen()
	var alike []*orphan
	for _, row := range s.list.Rows() {
		same, _ := row.Data.([]*orphan)
		alike = append(alike, filter(same, func(o *orphan) bool {
			return o.answer == "" && o.Kind == like.Kind && o.said().Row == like.said().Row && s.home.lookup(o.Stack).Hold == nil &&
				o.allows(like.answer) && !o.needsName(like.answer)
		})...)
	}
	s.setAnswer(alike, like.answer)
	s.tell("%d more answered. What asks for its name is answered one by one.", len(alike))
}

// removalOf is what the user consented to by answering "delete".
func (s *orphansScreen) removalOf(o *orphan) *plan.Item {
	if o.removal != nil {
		return o.removal
	}
	it := &plan.Item{ID: o.ID, Physical: o.physical(), Needs: []plan.Grant{plan.GrantChange, plan.GrantDelete}}
	if s.app.Types.Data(o.Type) != "" {
		it.Needs = append(it.Needs, plan.GrantDataLoss)
	}
	return it
}

func (s *orphansScreen) sameAs() string {
	lines := collect(filter(s.orphans, (*orphan).decided), func(o *orphan) string {
		stack := s.home.lookup(o.Stack).word
		if d, ok := o.Decision(o.answer, o.Seen); ok {
			return s.app.Line(append([]string{"recover", stack}, decideFlag(d)...)...)
		}
		return s.app.Line("orphans", "resolve", stack, o.ID, string(o.answer), "--gen", strconv.Itoa(o.Gen))
	})
	return cmp.Or(strings.Join(slices.Compact(lines), " && "), s.app.Line("orphans", "--check"))
}

func (s *orphansScreen) askCleanUp() {
	decided := filter(s.orphans, (*orphan).decided)
	if len(decided) == 0 {
		s.tell("No answer changes anything yet. Choose with a number.")
		return
	}
	var deletes, others, rest widget.Text
	var notes []string
	for _, o := range decided {
		switch what := "stack " + s.home.lookup(o.Stack).word + ": " + s.effect(o, o.answer); o.answer {
		case recovery.ToDelete:
			entry(&deletes, theme.Bad, "-", o.ID, what)
		case recovery.ToForget:
			notes = append(notes, o.ID)
		default:
			entry(&others, theme.Plain, "~", o.ID, what)
		}
	}
	q := &question{title: "Clean up " + count(len(decided), "orphan") + "?", verb: "clean up", yes: func() { s.cleanUp(decided) },
		rest: func(int) widget.Text { return rest },
		refusal: func() string {
			return cmp.Or(collect(decided, func(o *orphan) string { return s.home.lookup(o.Stack).whyLocked() })...)
		}}
	titled(&q.dangers, theme.Bad, "DELETES", len(deletes), deletes)
	rest.Say(theme.Plain, when(len(deletes) == 0, "No resource is deleted."))
	titled(&rest, theme.Strong, "RECLAIMS OR LETS GO", len(others), others)
	titled(&rest, theme.Strong, "DROPS NOTES", len(notes), widget.Text{line(plain(" .  " + some(notes)))})
	rest.Gap()
	rest.Fact("first", "checks each one again; what has changed by then is left alone")
	s.confirm(q)
}

func (s *orphansScreen) cleanUp(decided []*orphan) {
	r := s.newRun(record.StackID{}, verbCleanUp, s.command)
	answers := collect(decided, func(o *orphan) app.CleanUp {
		r.asked[o.ref()] = intention{pick(o.answer == recovery.ToDelete, "-", "."), o.answerName(o.answer)}
		return app.CleanUp{Resolution: app.Resolution{Orphan: o.Orphan.Orphan, Seen: *o.Seen, To: o.answer, At: s.now()}, Consent: s.removalOf(o)}
	})
	s.checkedOrphans = nil
	s.close(s)
	r.start(func(ctx context.Context, ctl app.Control) (app.Result, error) {
		return s.app.CleanUp(ctx, answers, ctl)
	})
}
