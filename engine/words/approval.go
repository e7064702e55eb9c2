package words

// Approvals by kind, and throwaway stacks.
var (
	NothingSent = define("approval.all-or-nothing",
		"nothing was sent, because --all-or-nothing deploys only if every change can run: %1")

	IsThrowaway = define("throwaway.declared",
		"%1 is a throwaway stack: destroy --throwaway deletes the resources that it created, and their data, without "+
			"asking.")
	ThrowawayTooLate = define("throwaway.too-late",
		"%1 already has resources, and only a stack's first deploy can declare it throwaway (ephemeral). Omit "+
			"--throwaway, or use another stack name")
	ThrowawayMisses = define("throwaway.misses",
		"--throwaway %1 does not match %2, so that stack is not declared throwaway.")
)

// Why the flags of a command approve nothing, or not enough.
var (
	NotApproved      = define("approval.none", "nothing was approved, and nothing was changed")
	StackNotApproved = define("approval.none-of-stack", "none of the changes of %1 is approved")

	StartsSoon = define("approval.starts-soon",
		"Your flags approve every change. Starting in %1 seconds; Ctrl-C stops, and --yes skips this wait.")
	RefusalNotRecorded = define("approval.refusal-not-recorded",
		"could not record the refused run in the stack's history: %1")
	SomeLeftOut    = define("approval.some", "some changes are not approved; to allow them, add %1")
	WatchLeavesOut = define("approval.watch", "%1 must wait for an ordinary deploy, because watch approves only plain creates and updates")

	ApprovalInVain = define("approval.in-vain",
		"First resolve what blocks %1. Otherwise the deploy may delete resources, and then be unable to make the "+
			"remaining changes.")
	AfterUnblocking = define("approval.after-unblocking", "%1  # once you have resolved what blocks %2")

	WholeBlocked    = define("approval.whole-blocked", "%1 blocked (%2)")
	WholeUnapproved = define("approval.whole-unapproved", "%1 not approved")
	WholeNeedsMore  = define("approval.whole-more", "%1. After you add --move, the plan may need more approvals")
	WholeNeedsFlags = define("approval.whole-flags", "%1; to continue, add %2")
	WholeDeferred   = define("approval.whole-deferred",
		"%1 can be planned only after the stacks that it depends on are deployed. Deploy those stacks first, by name")
	WholeOfOtherStore = define("approval.other-store",
		"nothing was sent, because another store (%2) manages the stack %1, and a deploy from this store could create "+
			"duplicates. Pass the other store to --store. If that store is lost, run state rebuild. To deploy "+
			"the resources that are not blocked anyway, pass --all-or-nothing=false")
	WholeOvertaken = define("approval.whole-overtaken", "another run has changed %1 since the plan was made. Next: %2")

	ApprovalPattern = define("approval.pattern",
		"%1 %2: this flag takes the name of each resource, and does not accept a pattern")
	ApprovalOrder     = define("approval.order", "--allow-replace %1=%2: expected ID or ID=%3")
	DecideOnlyReclaim = define("approval.decide-choice",
		"--decide %1: deploy accepts only the answers reclaim and let-go. Use the recover command for other answers")
	DecideOtherObject = define("approval.decide-object",
		"--decide %1: you specified %3, but the resource that the plan would add to the stack is %2")
	ApprovalSpent   = define("approval.spent", "skipping the approval for %1, because no change is left for that resource")
	OnlySkipsStacks = define("approval.only-skips-stacks",
		"--only skips %1. If their outputs would change, the resulting changes in other stacks are skipped too")
	OnlySpent         = define("approval.only-spent", "--only %1: that resource has already been removed")
	NeedlessIfBlocked = define("approval.needless-blocked", "%1 %2 has no effect while %2 is blocked")
	NeedlessTakeOver  = define("approval.needless-take-over",
		"--take-over %1 has no effect, because %1 already refers to %2. To take over a different resource, first "+
			"make Reclaim forget the current resource: %3")
	Needless            = define("approval.needless", "%1 %2 has no effect: this plan does not %3")
	NeedlessDeleteFirst = define("approval.needless-order",
		"--allow-replace %1=delete-first permits deleting the old resource first, but does not force that order. "+
			"This plan creates the new %1 first. To delete the old resource first: %2")
)
