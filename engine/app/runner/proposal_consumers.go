package runner

import (
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file refuses a rollback after which messages would go to a queue or stream that nothing reads (S24).
//
// For example, a release points the parameter Sender (the producer) from the queue Old to the queue New. It also
// replaces the event source mapping FromOld (the consumer) with FromNew. The rollback points Sender at Old again, but
// FromOld returns only with "--allow-delete FromNew". Without that flag, nothing is sent, and the error names the flag.
//
// release.FindUnreadSource finds such cases. This file gives it the user's approvals, and words the refusal.

// checkConsumersReturn refuses a rollback that would switch a producer to a source, but not restore its consumer.
func (p *Proposal) checkConsumersReturn() error {
	unread := p.PlanSet.UnreadSource(p.enterChoice)
	if unread == nil {
		return nil
	}
	why := words.RollbackUnreadSource.With(unread.Producer, unread.Source, unread.Consumer, p.howToRestoreConsumer(unread))
	return workspace.BlockedBy(why)
}

// unsentRows are the rows of one stack that the UI does not send.
type unsentRows struct {
	waiting  map[record.Ref]bool
	unticked map[string]bool
}

// NoteUnsent tells a proposal from the UI why some rows of a stack are not sent: they are ticked but wait for another
// row, or the user has unticked them. The stack need not be among the proposal's parts.
func (p *Proposal) NoteUnsent(step *prepare.Step, waiting, unticked []*plan.Item) {
	rows := unsentRows{waiting: map[record.Ref]bool{}, unticked: map[string]bool{}}
	for _, it := range waiting {
		rows.waiting[it.Ref()] = true
	}
	for _, it := range unticked {
		rows.unticked[it.ID] = true
	}
	p.unsent[step] = rows
}

// enterChoice fills in choice with what the user has approved, unticked or skipped in one stack.
func (p *Proposal) enterChoice(step *prepare.Step, choice *release.StackChoice) {
	var given plan.Approvals
	for _, part := range lists.Filter(p.Parts, func(part *Part) bool { return part.Step == step }) {
		given = plan.ApprovalsOf(p.ApprovedItems(part))
		isSkippedByUser := !p.picked && !step.Request.Yes && p.leavesOut(part) && !part.isStalled()
		if isSkippedByUser { // The user has declined the whole stack at a prompt, and later stacks run anyway.
			choice.Delays = func(*plan.Item) bool { return false }
		}
	}
	rows := p.unsent[step]
	choice.Approved = func(it *plan.Item) bool { return given.Covers(it) || rows.waiting[it.Ref()] }
	choice.Declined = rows.unticked
	if p.picked {
		choice.Sent = given
	}
}

// howToRestoreConsumer says what the user must approve, in the way in which the user gives approvals.
func (p *Proposal) howToRestoreConsumer(unread *release.UnreadSource) words.Message {
	if unread.Blocked != "" {
		return words.ConsumerIsBlocked.With(unread.Blocked)
	}
	how := words.AllowByAnswers.With()
	switch {
	case p.picked:
		how = words.AllowByTicks.With()
	case p.PlanSet.Selection.Asked.Yes:
		how = words.AllowByFlags.With(p.Given.MissingFlags(unread.Needs))
	}
	table := unread.Needs.Names()
	needed := lists.Where(unread.Needs.Items, (*plan.Item).CanRun)
	changes := lists.Map(needed, func(it *plan.Item) string { return string(it.Action) + " " + table.Typed(it.ID) })
	if slices.ContainsFunc(needed, func(it *plan.Item) bool { return it.Asks(plan.ApprovalDataLoss) }) {
		return words.ConsumerNeeds.With(workspace.ShortList(changes), how)
	}
	return words.ConsumerNeedsHarmless.With(workspace.ShortList(changes), how)
}
