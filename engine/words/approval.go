package words

// Approvals by kind, and throwaway stacks.
var (
	AllowRevisions = define("approval.revisions",
		`%1, or "allow: {revisions: true}" in reclaim.yaml, approves the superseded revisions of every release`)
	NothingSent = define("approval.all-or-nothing", "nothing was sent, since it is all or nothing: %1")

	IsThrowaway = define("throwaway.declared",
		"%1 is a throwaway stack: destroy --throwaway deletes what it has created, with the data, and asks nothing.")
	ThrowawayTooLate = define("throwaway.too-late",
		"%1 has resources already, and only its first deploy can declare a stack throwaway. Leave --throwaway out, or name another stack")
	ThrowawayMisses = define("throwaway.misses", "--throwaway %1 does not fit %2, so it does not make that a throwaway stack.")
)

// Why the flags of a command approve nothing, or not enough.
var (
	NotApproved      = define("approval.none", "nothing was approved, and nothing was changed")
	StackNotApproved = define("approval.none-of-stack", "none of the changes of %1 is approved")

	RefusalNotRecorded = define("approval.refusal-not-recorded", "the refusal is not in the history: %1")
	SomeLeftOut        = define("approval.some", "some changes are left out; to allow them, add %1")
	WatchLeavesOut     = define("approval.watch", "%1 must wait for an ordinary deploy, because watch approves only plain creates and updates")

	ApprovalInVain = define("approval.in-vain",
		"But first resolve what blocks %1. Otherwise the deploy may delete resources for a release that cannot finish.")
	AfterUnblocking = define("approval.after-unblocking", "%1  # once you have resolved what blocks %2")

	WholeBlocked    = define("approval.whole-blocked", "%1 blocked (%2)")
	WholeUnapproved = define("approval.whole-unapproved", "%1 not approved")
	WholeNeedsMore  = define("approval.whole-more", "%1, and the approvals that its plan then needs")
	WholeNeedsFlags = define("approval.whole-flags", "%1; to go on, add %2")
	WholeDeferred   = define("approval.whole-deferred", "%1 can be planned only after the stacks before it. Deploy those first, by their names")
	WholeOvertaken  = define("approval.whole-overtaken", "another run has changed %1 since the plan was made. Next: %2")

	ApprovalPattern     = define("approval.pattern", "%1 %2: this takes the name of each resource, and no pattern")
	ApprovalOrder       = define("approval.order", "--allow-replace %1=%2: expected ID or ID=%3")
	DecideOnlyReclaim   = define("approval.decide-choice", "--decide %1: deploy only takes reclaim. Use recover for the other answers")
	DecideOtherObject   = define("approval.decide-object", "--decide %1: the plan would reclaim %2, not %3")
	ApprovalSpent       = define("approval.spent", "skipping the approval of %1: nothing is left of it")
	OnlySkipsStacks     = define("approval.only-skips-stacks", "--only leaves out %1, and all changes that would follow from new outputs there")
	OnlySpent           = define("approval.only-spent", "--only %1: it is removed already")
	NeedlessIfBlocked   = define("approval.needless-blocked", "%1 %2 has no effect while %2 is blocked")
	NeedlessTakeOver    = define("approval.needless-take-over", "--take-over %1 has no effect, because %1 is %2. To use another, let go of this one first: %3")
	Needless            = define("approval.needless", "%1 %2 has no effect: this plan does not %3")
	NeedlessDeleteFirst = define("approval.needless-order",
		"--allow-replace %1=delete-first allows that order but does not force it: this plan creates the new %1 first. To delete the old one first: %2")
)
