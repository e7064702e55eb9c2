package words

// Resources that get another logical ID or another stack.
var (
	MovedHere        = defineRow("move.moved", "was %1", "It was %1, and is kept. Its record moves, and its tags follow.")
	MovedAndReplaced = define("move.moved-and-replaced", "It was %1, and the move alone would have kept it.")
	MaybeRenamedTo   = defineRow("move.maybe-to", "renamed to %1?", "%1 seems to be the same resource. To keep this one as %1, deploy with %2")
	MaybeRenamedFrom = defineRow("move.maybe-from", "renamed from %1?", "%1 seems to be the same resource. To keep that one, deploy with %2")
	SeveralFitMove   = defineRow("move.several-fit", "renamed? several fit", "It may be renamed, but several resources fit. To keep one, choose: %1")
	PlanIfRenamed    = define("move.plan-if-renamed", "%1  # only if that is a rename; it keeps the data")
	NameThePairs     = define("move.name-the-pairs", "%1  # to keep the data, add --move OLD=NEW for each rename (old: %2; new: %3)")
	IfNothingMoved   = define("move.if-nothing-moved", "%1  # only if nothing was renamed or moved")
	WithheldEarlier  = defineRow("move.withheld-earlier", "may have been renamed",
		"Run %1 found that it may only have been renamed or moved, so no pattern covers its removal.")
	MoveInstead   = define("move.instead", "If that is a rename, keep the data instead: plan with %1")
	MoveIfRenamed = define("move.if-renamed", "If %1 is its new logical ID, keep it with %2")
	KeepByMoving  = define("move.keep", "To keep it, deploy with %1")
	MoveAndPlan   = define("move.and-plan", "%1 to a new plan")
	NotAMove      = define("move.not-a-move", "It may have moved between stacks. If not, say so with --move none.")
	MovedAway     = defineRow("move.moved-away", "moved to %1",
		"Run %2 moved it, and it is %1 now, so this would create a second one. Is this checkout out of date? To take it back, deploy with %3. "+
			"If it is another resource, deploy with --move none")
	MovedRevisionLacksEdit = defineRow("move.revision-lacks-edit", "lacks the edit",
		"A version cannot change, so its users do not get the edit of %1. To publish that edit, leave this version out of the move.")
	MovesOut         = defineRow("move.moves-out", "moves to %1", "It is kept, and belongs to %1 from now on.")
	EntryNotFollowed = defineRow("move.entry-not-followed", "%1 is not moved",
		"The users of %1 would switch to %2, which is another object. moved: in reclaim.yaml leads from one to the other, but does not apply here.")
	MoveOrNone    = define("move.move-or-none", "To keep their data, deploy with %1. If the switch is meant, deploy with --move none")
	SwitchIsMeant = define("move.switch-is-meant", "If the switch is meant, deploy with --move none")
	CrossesSwap   = defineRow("move.crosses-swap", "would leave %1",
		"It would switch from %1 to %2. Run %3 moved %1 away from that ID, so this template may be older than the move. To undo the move: %4. "+
			"If the switch is meant, deploy with --move none")
	PlanOlderThanMove = define("move.plan-older", "the plan is stale: %1 was created since, and has moved to %2. Make a new plan")
	PublishedInstead  = define("move.published-instead", "%1 is published and not moved, because the old one may lack an edit")
	MoveNotApplied    = define("move.not-applied", "moved: in reclaim.yaml does not move %1, because the template still has it. To move it once: %2")

	MovedBackTo          = defineRow("move.back-to", "was %1 before", "It was %1 before, and the template has that again. To keep it, deploy with %2")
	RenameUndoneByImport = defineRow("move.undone-by-import", "renamed on trial",
		"A trial renamed %1 to %2, and the import has recorded it as %1 again. If the template still calls it %2, deploy with %3. "+
			"If not, add --move none.")
	MovedBackFrom     = defineRow("move.back-from", "is %1 now", "It was moved to %1, which leaves the template. To keep that one, deploy with %2")
	RenamedIfTo       = defineRow("move.if-to", "renamed to %1?", "If %1 is its new name, a move keeps it, unless an edit replaces it: %2")
	RenamedIfFrom     = defineRow("move.if-from", "renamed from %1?", "If it is %1 under a new name, a move keeps that one, unless an edit replaces it: %2")
	TwinOnTrial       = defineRow("move.twin-on-trial", "a second one", "The trial keeps the old one in service. To have both, add --move none.")
	NotMovedAtAll     = define("move.not-moved", "If it is another resource, say so with --move none.")
	AsOfWithoutMoves  = define("move.as-of-without-moves", "To deploy this resource under the IDs as they are now, add --move none.")
	CameFromStack     = defineRow("move.came-from-stack", "came from %1", "It was moved here from %1, so it is older than its place in this stack.")
	RenamedStackInUse = define("move.stack-in-use",
		"%1 seems renamed to %2, and the app uses it, so no stack starts. To keep its data, add %3. To start empty, add --move none")
	RenamedStackHasNames = define("move.stack-has-names",
		"%1 seems renamed to %2, which needs its resources' names, so no stack starts. To keep its data, add %3. To have both, choose other names")
	StackRenamed = define("move.stack-renamed",
		"%1 has left the app, and has the same resources as %2. If the stack was only renamed, keep them with %3")

	MoveNoStandingTarget = define("move.no-standing-target", "moved: in reclaim.yaml has %1, which moves nothing: the template has no resource %2%3")
	EntryMissed          = define("move.entry-missed", "moved: in reclaim.yaml has %1, but nothing is deployed under the first name. Is it misspelt?")
	EntryUnchecked       = defineRow("move.entry-unchecked", "move not checked",
		"moved: in reclaim.yaml has %1, but %2 is not among the stacks of this app, account and region whose templates can be read. "+
			"Mend that stack, or remove the entry.")
	MoreEntries  = define("move.more-entries", "moved: in reclaim.yaml has %1 more such entries")
	EntryNoStack = define("move.entry-no-stack", "moved: in reclaim.yaml has %1, which moves nothing: the app has no stack %2")
	EntryTaken   = defineRow("move.entry-taken", "moved: names it", "moved: in reclaim.yaml has %1, which is not carried out, because %2 is already deployed. "+
		"Take the entry out if the old one may go.")

	MoveStarSyntax = define("move.star-syntax", "%1 is no move. To move a whole stack, write 'OLD:*=NEW:*'")
	MoveNothing    = define("move.nothing", "move %1: the template of %2 has none of the resources that are deployed in %3")
	MoveTooLate    = define("move.too-late",
		"move %1: %2 is no longer managed, since run %3 retained it, and %4 is another object. To return to the old one, "+
			"roll that run back with --undo-updates, and then repeat this command")
	MoveOfRetained = define("move.of-retained", "move %1: %2 was retained, and is no longer managed. Leave this move out, and take it over with %3")

	MoveSyntax     = define("move.syntax", "%1 is no move. Write OLD=NEW, or STACK:OLD=STACK:NEW between stacks")
	MoveNoStack    = define("move.no-stack", "move %1: %2 is not among the stacks of this app, account and region whose templates can be read")
	MoveNoRecord   = define("move.no-record", "move %1: nothing is deployed as %2%3")
	MoveNoTarget   = define("move.no-target", "move %1 has no target, so correct it or leave it out: the template has no resource %2%3")
	MoveWhichStack = define("move.which-stack", "move %1 fits several stacks. Write STACK:OLD=STACK:NEW")
	MoveToItself   = define("move.to-itself", "move %1: both name the same resource")
	MoveTwice      = define("move.twice", "the moves %1 and %2 contradict each other")
	MoveOtherType  = define("move.other-type", "move %1: a move keeps the object, so it cannot turn %2 into %3")
	MoveUnfinished = define("move.unfinished", "move %1: a create or delete of %2 is unfinished. Recover the stack, or deploy its earlier template first")
	MoveOccupied   = define("move.occupied",
		"move %1: %2 is already deployed. Roll back the run that created it, deploy a template without it, or choose another logical ID")
	MoveStillWanted = define("move.still-wanted", "move %1: the template of %2 still has %3. Remove it there first")
	MoveStillUsed   = define("move.still-used",
		"move %1: %2 stays in %3 and uses it. Import the value from %4 there, so that %4 cannot delete what is in use")
	MoveStale       = define("move.stale", "move %1: %2 has changed since the plan was made. Plan again")
	MoveOpen        = define("move.open", "the move %1 has not finished. A recovery finishes it, or undoes it if it was not yet decided")
	MoveInterrupted = define("move.interrupted", "the move %1 has not finished. Next: %2")

	RunMoved         = define("run.moved", "moved from %1 to %2")
	RunMoveFollowed  = define("run.move-followed", "a dependency has moved")
	RunMoveBegun     = define("run.move-begun", "about to move from %1 to %2")
	RunMoves         = define("run.moves", "%1")
	RunMoveRecovered = define("run.move-recovered", "ended an interrupted move, in a recovery of %1")
	RunMoveUndone    = define("run.move-undone", "the move from %1 to %2 was not yet decided, so it is undone")
)
