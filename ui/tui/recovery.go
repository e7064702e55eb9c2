package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// recoveryScreen collects an answer for each uncertain resource of a stack.
type recoveryScreen struct {
	view
	doubts  []*doubt
	first   string // the resource to start on
	checked time.Time
	waited  time.Time // when a countdown last caused a refresh
}

// doubt is one uncertain resource. Its answer belongs to exactly this finding (S17).
type doubt struct {
	recovery.Finding
	answer *describe.Answer // nil while it is open
	byHand bool
}

func (d *doubt) key() string { return refKey(d.Stack, d.ID, d.Gen) }

// decided reports whether D would do something about it.
func (d *doubt) decided() bool { return d.answer != nil && d.answer.Option.Choice != record.Later }

// usual is the answer that recover --yes would give (S19), or nil.
func (d *doubt) usual() *describe.Answer {
	for _, a := range describe.Answers(&d.Finding) {
		if d.Auto && a.Option.Choice == d.Default && !needsTyping(a.Option) {
			return &a
		}
	}
	return nil
}

func destroys(o recovery.Option) bool {
	return o.Choice == record.DeleteIt || o.Choice == record.Replace
}

func needsTyping(o recovery.Option) bool {
	return o.Typed != "" || o.Data != "" || destroys(o) || o.Choice == record.Adopt
}

func (m *model) openRecovery(id record.StackID, first string) {
	s := &recoveryScreen{view: m.newView(id), first: first, waited: m.now()}
	if left := m.unfinished[id]; left != nil { // esc loses no answer
		s.doubts = left.doubts
	}
	m.unfinished[id] = s
	m.open(s)
	s.refresh()
}

func (s *recoveryScreen) refresh() {
	entered := map[string]string{}
	for _, d := range s.doubts {
		entered[d.key()] = d.Entered
	}
	load(&s.view, "checking AWS", func(ctx context.Context) ([]recovery.Finding, error) {
		found, err := s.app.Findings(ctx, s.stack, true)
		for i := 0; i < len(found) && err == nil; i++ {
			if id := entered[refKey(s.stack, found[i].ID, found[i].Gen)]; id != "" {
				found[i], err = s.app.Identify(ctx, &found[i], id)
			}
		}
		return found, err
	}, s.take)
}

// take keeps an answer only if the record and the facts are still those that it was given for.
func (s *recoveryScreen) take(found []recovery.Finding) {
	s.uncover()
	slices.SortStableFunc(found, func(a, b recovery.Finding) int { return cmp.Compare(a.ID, b.ID) })
	before := map[string]*doubt{}
	for _, d := range s.doubts {
		before[d.key()] = d
	}
	var dropped []string
	s.checked, s.doubts = s.now(), collect(found, func(f recovery.Finding) *doubt {
		d := &doubt{Finding: f}
		switch old := before[d.key()]; {
		case old == nil || !old.byHand:
			d.answer = d.usual()
		case old.Rev == d.Rev && old.Facts == d.Facts && old.Verdict == d.Verdict:
			d.answer, d.byHand = old.answer, true
		default:
			d.byHand, dropped = true, append(dropped, d.ID)
		}
		return d
	})
	s.arrange()
	s.list.Seek(1, func(r *widget.Row) bool { return r.Name == s.first })
	if s.first = ""; len(dropped) > 0 {
		s.tell("Changed since you answered, so answer again: %s.", some(dropped))
	}
}

func (s *recoveryScreen) tick() {
	if s.countdownEnded(&s.waited, collect(s.doubts, func(d *doubt) time.Time { return d.Until })) {
		s.refresh()
	}
}

func (s *recoveryScreen) arrange() {
	var open, obvious []widget.Row
	for _, d := range s.doubts {
		row := widget.Row{Key: d.key(), Role: theme.Warn, Mark: "?", Name: d.ID, Type: words.Noun(d.Type), Text: describe.Finding(&d.Finding).Row,
			Note: pick(len(d.Candidates) > 1, "which is yours?", "what to do?"), Urgent: d.answer == nil, Data: d,
			Values: func() string { return d.Physical + " " + d.Summary }}
		if d.answer != nil {
			row.Role, row.Mark, row.Note = pick(destroys(d.answer.Option), theme.Bad, theme.Plain), pick(d.decided(), "✓", "."), d.answer.Row
		}
		if d.usual() == nil {
			open = append(open, row)
		} else {
			obvious = append(obvious, row)
		}
	}
	s.list.Set(append(group(theme.Warn, "NEEDS YOU", len(open), "choose with a number", open),
		group(theme.Strong, "CLEAR", len(obvious), "answered from the start", obvious)...))
	s.command = s.sameAs(s.request())
}

func (s *recoveryScreen) frame() widget.Frame {
	f := widget.Frame{Title: "Recover", Place: place(s.stack.Name, plain("recover"), s.scope())}
	if s.checked.IsZero() {
		f.Detail.Lead.Say(theme.Plain, "Checking what became of each request. This only reads.")
		return f
	}
	f.Status = dim("checked " + s.ago(s.checked))
	if len(s.doubts) == 0 {
		f.Detail.Lead.Say(theme.Plain, "No resource is uncertain."+when(s.home.lookup(s.stack).Hold != nil, " D releases the lock, and asks first."))
		return f
	}
	f.Title = count(len(s.doubts), "uncertain resource")
	f.Count = fmt.Sprintf("%d of %d answered", len(s.doubts)-s.unanswered(), len(s.doubts))
	if d := current[*doubt](&s.view); d != nil {
		f.Detail = s.detail(d)
		f.Side = func() widget.Detail { return widget.Detail{Title: "Why", Facts: s.why(&d.Finding, false)} }
	}
	return f
}

func (s *recoveryScreen) unanswered() int {
	return len(filter(s.doubts, func(d *doubt) bool { return d.answer == nil }))
}

func (s *recoveryScreen) detail(d *doubt) widget.Detail {
	out := widget.Detail{Title: title(d.ID, d.Type, d.Physical), Facts: s.candidates(&d.Finding), Choices: choiceText(s.choices(d))}
	out.Lead.Say(theme.Plain, describe.Finding(&d.Finding).Full)
	if left := d.Until.Sub(s.now()); left > 0 {
		out.Lead.Say(theme.Info, "Checks again by itself in "+stopwatch(left)+".")
	}
	if s.canvas.Width < widget.ThreePanes {
		out.Facts = append(out.Facts, evidence(&d.Finding, false, recovery.Against, recovery.Missing)...)
	}
	return out
}

func (s *recoveryScreen) choices(d *doubt) []choice {
	if d == nil {
		return nil
	}
	return collect(describe.Answers(&d.Finding), func(a describe.Answer) choice {
		o := a.Option
		if o.Choice == record.Abandon && d.Class != resource.Assigned && len(d.Candidates) > 0 {
			a.Full += " Your template then needs another name."
		}
		usual := o.Choice == d.Default && len(d.Candidates) < 2 && !needsTyping(o)
		return choice{number: a.Key, name: a.Row, effect: a.Full + when(needsTyping(o), " Asks for its name."), risky: needsTyping(o),
			chosen: d.answer != nil && d.answer.Key == a.Key,
			alias:  pick(o.Choice == record.EnterID, "E", when(usual, "C")), do: func() { s.choose(d, a) }}
	})
}

// choose leaves the cursor where it is, so that a second key cannot answer a row that was not read.
func (s *recoveryScreen) choose(d *doubt, a describe.Answer) {
	switch o := a.Option; {
	case o.Choice == record.EnterID:
		s.askID(d)
	case needsTyping(o):
		s.askName(title(d.ID, d.Type, o.Physical), a.Full, nameToType(cmp.Or(o.Typed, o.Physical), d.ID), func() { s.setAnswer(d, &a) })
	default:
		s.setAnswer(d, &a)
	}
}

func (s *recoveryScreen) setAnswer(d *doubt, a *describe.Answer) {
	changed := when(d.byHand && d.answer != nil && a != nil && a.Key != d.answer.Key, "You changed your answer for "+d.ID+". ")
	d.answer, d.byHand = a, true
	s.arrange()
	s.tell("%s%s", changed, pick(s.unanswered() == 0, "All answered. D recovers, and asks first.", "Nothing is sent yet. tab goes to the next open one."))
}

// askID checks a typed ID before it can be chosen (S15).
func (s *recoveryScreen) askID(d *doubt) {
	s.ask("ID of "+d.ID+": ", "check it", func(id string) bool {
		if id == "" {
			return false
		}
		load(&s.view, "checking AWS", func(ctx context.Context) (recovery.Finding, error) { return s.app.Identify(ctx, &d.Finding, id) },
			func(f recovery.Finding) {
				s.uncover()
				*d = doubt{Finding: f}
				s.arrange()
			})
		return true
	})
}

// answerAlike gives the row's answer to the open rows with the same finding, where it can mean only one resource.
func (s *recoveryScreen) answerAlike(like *doubt) {
	for _, row := range s.list.Rows() {
		if d, ok := row.Data.(*doubt); ok && d.answer == nil && d.Row == like.Row {
			same := filter(describe.Answers(&d.Finding), func(a describe.Answer) bool { return a.Option.Choice == like.answer.Option.Choice })
			if len(same) == 1 && !needsTyping(same[0].Option) {
				d.answer, d.byHand = &same[0], true
			}
		}
	}
	s.setAnswer(like, like.answer)
}

func (s *recoveryScreen) copies() []clip {
	d := cmp.Or(current[*doubt](&s.view), &doubt{})
	return append(collect(d.Candidates, func(c recovery.Candidate) clip { return clip{fmt.Sprint("ID ", c.N), c.Physical} }), clip{"name", d.ID})
}

func (s *recoveryScreen) keys() widget.Keys {
	d := current[*doubt](&s.view)
	unanswered := cmp.Or(s.waiting(), when(d == nil || d.answer == nil, "This row has no answer yet."))
	return slices.Concat(choiceKeys(s.choices(d), s.waiting()), widget.Keys{
		{Names: "tab n", Word: when(s.unanswered() > 0, "next"), Help: "next open one", Do: s.next},
		{Names: "D s R", Word: "recover…", Help: "recover as answered", Effect: widget.Acts, Off: s.whyNotNow(), Do: s.askRecover},
		{Names: "enter d", Word: "reasons", Help: "reasons and comparison", Off: when(d == nil, "No row is chosen."),
			Do: func() { s.openEvidence(&d.Finding, func() []choice { return s.choices(d) }) }},
		s.refreshKey(s.refresh),
		{Names: "p", Do: func() { s.list.Move(-1) }},
		{Names: "B", Help: "same for all like it", Effect: widget.Chooses, Off: unanswered, Do: func() { s.answerAlike(d) }},
		{Names: "U", Help: "take the answer back", Effect: widget.Chooses, Off: unanswered, Do: func() { s.setAnswer(d, nil) }},
	})
}
