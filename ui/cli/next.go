package cli

import (
	"slices"
	"strconv"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/ui/text"
)

// leftOf is the part of a plan that its run has not done.
func leftOf(p *plan.Plan, o *deploy.Outcome) *plan.Plan {
	done := map[record.Ref]bool{}
	for _, it := range o.Items {
		done[record.Ref{ID: it.ID, Gen: it.Gen}] = it.Result == event.Done || it.Result == event.Kept
	}
	left := *p
	left.Template.Reset = nil // the run has recorded it
	left.Items = slices.DeleteFunc(slices.Clone(p.Items), func(it plan.Item) bool { return done[record.Ref{ID: it.ID, Gen: it.Gen}] })
	return &left
}

// fitNext rewrites the command that goes on from a run: without the flags that are done, and with the approvals that were lacking.
func (s *session) fitNext(o *deploy.Outcome, r *deploy.Request, part *plan.Plan, given grants) {
	i := slices.Index(o.Next, s.line(r.Again...))
	if i < 0 || o.Rollback != nil || len(part.Only) > 0 {
		return
	}
	o.Next = slices.Clone(o.Next) // the last event shares it
	words, left := s.goesOn(leftOf(r.Plan, o), r.Only), leftOf(part, o)
	if len(given.missing(left)) == 0 {
		o.Next[i] = s.line(words...)
		return
	}
	if part.Verb == plan.VerbDeploy {
		words = slices.Concat([]string{"deploy"}, words[1:], command.Each("--only", r.Only))
	}
	var flags []string
	for j := range left.Items {
		flags = append(flags, text.NeedFlags(&left.Items[j], map[plan.Grant]bool{plan.GrantAdopt: true})...) // words has --adopt
	}
	slices.Sort(flags)
	o.Next[i] = s.line(words...) + " " + flagList(slices.Compact(flags))
}

// offerForget adds the way out of a delete that failed and may never succeed.
func (s *session) offerForget(w *work, o *deploy.Outcome) {
	var lines []string
	for _, it := range o.Items {
		if it.Action == string(plan.Delete) && it.Result == event.Failed && len(lines) < namedAtOnce {
			lines = append(lines, s.line("state", "forget", w.stack.String(), it.ID, "--gen", strconv.Itoa(it.Gen))+"  # only if it can never be deleted: the object stays")
		}
	}
	o.Next = slices.Concat(o.Next, lines)
}
