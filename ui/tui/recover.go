package tui

import (
	"cmp"
	"context"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/ui/app"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

var choiceSigns = map[record.Choice]string{record.Retry: "+", record.DeleteIt: "-", record.Replace: "+-", record.Abandon: ".", record.Wait: "?"}

func (d *doubt) sign() string {
	return cmp.Or(choiceSigns[d.answer.Option.Choice], pick(d.sends(), "~", "="))
}

// sends reports whether the answer leads to a changing call. Waiting may end in a retry, and taking over in an update.
func (d *doubt) sends() bool {
	o := d.answer.Option
	return cmp.Or(o.Call, "none") != "none" || o.Choice == record.Wait || o.Choice == record.Adopt || o.Choice == record.GoOn
}

// whyNotNow never lets the lock be taken from a run that is alive (S33).
func (s *recoveryScreen) whyNotNow() string {
	st := s.home.lookup(s.stack)
	return cmp.Or(s.waiting(), when(s.checked.IsZero(), "AWS was not checked. r retries."), when(st.lockedBy(resource.Yes), st.whyLocked()))
}

func (s *recoveryScreen) lockedRun() string {
	if lock := s.home.lookup(s.stack).Hold; lock != nil {
		return lock.Execution
	}
	return ""
}

func (s *recoveryScreen) request() deploy.RecoverRequest {
	r := deploy.RecoverRequest{Stack: s.stack, TakeHold: s.lockedRun()}
	for _, d := range filter(s.doubts, (*doubt).decided) {
		r.Decide = append(r.Decide, s.app.Decision(&d.Finding, d.answer.Option))
		if d.answer.Option.Data != "" {
			r.AllowDataLoss = append(r.AllowDataLoss, d.ID)
		}
	}
	return r
}

// decideFlag spells a decision as the command line takes it.
func decideFlag(d record.Decision) []string {
	return []string{"--decide", d.ID + "=" + describe.Typed(d.Choice) + when(d.Physical != "", ":"+d.Physical)}
}

func (s *recoveryScreen) sameAs(r deploy.RecoverRequest) string {
	args := []string{"recover", s.home.lookup(s.stack).word}
	if r.TakeHold != "" {
		args = append(args, "--take-lock", r.TakeHold)
	}
	for _, d := range r.Decide {
		args = append(args, decideFlag(d)...)
	}
	return s.app.Line(append(args, command.Each("--allow-data-loss", r.AllowDataLoss)...)...)
}

func (s *recoveryScreen) askRecover() {
	request, st := s.request(), s.home.lookup(s.stack)
	if len(request.Decide) == 0 && st.Hold == nil {
		s.tell("%s", pick(len(s.doubts) == 0, "Nothing to recover in "+s.stack.Name+".", "Nothing is answered. Choose with a number."))
		return
	}
	q := &question{title: "Recover " + s.stack.Name + "?   " + count(len(request.Decide), "answer"), verb: "recover", yes: func() { s.recover(request) }}
	if len(request.Decide) == 0 {
		q.title, q.verb = "Release the lock of "+s.stack.Name+"?", "release"
	}
	q.refusal = func() string {
		return cmp.Or(s.whyNotNow(), when(s.lockedRun() != request.TakeHold, "The lock changed meanwhile. Go back and press r."))
	}
	if st.Hold != nil && !st.lockedBy(resource.No) {
		q.dangers.Say(theme.Bad, st.lock().Full+" If it still runs, two runs change one stack.")
		q.typed = cmp.Or(st.Hold.Owner.Host, st.Hold.Execution)
	}
	rest := s.listAnswers(&q.dangers)
	rest.Gap()
	if st.Hold != nil {
		rest.Fact("first", "takes the lock from "+who(st.Hold.Owner)+", and waits until no request of that run can still arrive")
	}
	rest.Fact("then", "checks each one again; what has changed by then is left alone")
	q.rest = func(int) widget.Text { return rest }
	s.confirm(q)
}

// listAnswers adds the deletes to dangers, and returns the other answers.
func (s *recoveryScreen) listAnswers(dangers *widget.Text) (out widget.Text) {
	var deletes, sent, noted, later widget.Text
	for _, d := range s.doubts {
		if !d.decided() {
			entry(&later, theme.Plain, "?", d.ID, "stays uncertain")
			continue
		}
		o := d.answer.Option
		to := pick(destroys(o), &deletes, pick(d.sends(), &sent, &noted))
		what := d.answer.Row + ": " + d.answer.Full
		entry(to, pick(destroys(o), theme.Bad, theme.Plain), d.sign(), d.ID, what)
	}
	titled(dangers, theme.Bad, "DELETES", len(deletes), deletes)
	out.Say(theme.Plain, when(len(deletes) == 0, "No resource is deleted."))
	titled(&out, theme.Strong, "SENDS SOMETHING TO AWS", len(sent), sent)
	titled(&out, theme.Strong, "CHANGES NOTHING IN AWS", len(noted), noted)
	titled(&out, theme.Strong, "LATER", len(later), later)
	return out
}

func (s *recoveryScreen) recover(request deploy.RecoverRequest) {
	r := s.newRun(s.stack, verbRecover, s.command)
	for _, d := range filter(s.doubts, (*doubt).decided) {
		r.asked[d.key()] = intention{d.sign(), d.answer.Row}
	}
	delete(s.unfinished, s.stack)
	s.close(s)
	r.start(func(ctx context.Context, ctl app.Control) (app.Result, error) {
		return s.app.Recover(ctx, request, ctl)
	})
}
