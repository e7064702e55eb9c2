package words

// Resources that get another logical ID or another stack.
var (
	MovedHere = defineRow("move.moved", "was %1",
		"The resource was %1, and is kept. Reclaim moves its record and updates its tags.")
	MovedAndReplaced = define("move.moved-and-replaced",
		"The resource was %1. The move alone would have kept it, but another change requires a replacement.")
	MaybeRenamedTo = defineRow("move.maybe-to", "renamed to %1?",
		"%1 seems to be the same resource. To keep this resource as %1, deploy with %2")
	MaybeRenamedFrom = defineRow("move.maybe-from", "renamed from %1?",
		"%1 seems to be the same resource. To keep %1 under this logical ID, deploy with %2")
	SeveralFitMove = defineRow("move.several-fit", "renamed? several match",
		"This may be a rename, but several resources match. To keep a resource, deploy with the flag that describes "+
			"the rename: %1")
	PlanIfRenamed   = define("move.plan-if-renamed", "%1  # only if that is a rename; it keeps the data")
	NameThePairs    = define("move.name-the-pairs", "%1  # to keep the data, add --move OLD=NEW for each rename (old: %2; new: %3)")
	IfNothingMoved  = define("move.if-nothing-moved", "%1  # only if nothing was renamed or moved")
	WithheldEarlier = defineRow("move.withheld-earlier", "may have been renamed",
		"Run %1 found that this resource may only have been renamed or moved. To delete it anyway, approve it by its "+
			"exact name, because a pattern is not enough.")
	RunAwaitsRename = define("move.awaits-answer",
		"This resource is not created, because it may be %1 under a new name. Keep %1 with --move, or approve its delete.")
	MoveUnanswered = define("move.unanswered",
		"nothing was sent, because %1 may have moved to %2, and this deploy would leave both resources running. Keep "+
			"the resource with --move, or approve the delete of %1")
	MoveInstead   = define("move.instead", "If that is a rename, keep the data instead: plan with %1")
	MoveIfRenamed = define("move.if-renamed", "If %1 is this resource's new logical ID, keep the resource with %2")
	KeepByMoving  = define("move.keep", "To keep it, deploy with %1")
	MoveAndPlan   = define("move.and-plan", "%1 to a new plan")
	NotAMove      = define("move.not-a-move", "This resource may have moved between stacks. If it has not, pass --move none.")
	MovedAway     = defineRow("move.moved-away", "moved to %1",
		"Run %2 moved this resource to %1, so this deploy would create a duplicate. Is this checkout out of date? To "+
			"move the resource back, deploy with %3. If this is a different resource, deploy with --move none")
	MovedRevisionLacksEdit = defineRow("move.revision-lacks-edit", "lacks the edit",
		"A published version cannot change, so callers of this moved version do not get this deploy's edit of %1. To "+
			"publish a new version with the edit, exclude this version from the move.")
	MovesOut         = defineRow("move.moves-out", "moves to %1", "The resource is kept, and belongs to %1 from now on.")
	EntryNotFollowed = defineRow("move.entry-not-followed", "%1 is not moved",
		"The resources that use %1 would switch to %2, which is a different resource. reclaim.yaml lists a move from "+
			"%1 to %2 under moved:, but this deploy cannot apply that entry.")
	MoveOrNone = define("move.move-or-none",
		"To keep using the existing resource and its data, deploy with %1. If you intend the switch, deploy with "+
			"--move none")
	SwitchIsMeant = define("move.switch-is-meant", "If you intend the switch, deploy with --move none")
	CrossesSwap   = defineRow("move.crosses-swap", "would leave %1",
		"This resource would switch from %1 to %2. Run %3 moved %1 to another logical ID, so this template may be "+
			"older than that move. To undo the move: %4. If you intend the switch, deploy with --move none")
	PlanOlderThanMove = define("move.plan-older",
		"the plan is stale: %1 was created and then moved to %2 after the plan was made. Make a new plan")
	PublishedInstead = define("move.published-instead",
		"%1 is published as a new version instead of being moved, because the old version may not include your latest edits")
	MoveNotApplied = define("move.not-applied",
		"the entry under moved: in reclaim.yaml does not move %1, because the template still has that logical ID. To "+
			"move the resource in this deploy only, add %2")

	MovedBackTo = defineRow("move.back-to", "was %1 before",
		"This resource used to be %1, and the template uses that logical ID again. To keep the resource, deploy with "+
			"%2")
	RenameUndoneByImport = defineRow("move.undone-by-import", "renamed on trial",
		"During an earlier trial import, %1 was renamed to %2. CloudFormation did not know about the rename, so the "+
			"new import has recorded the resource as %1 again. If %2 in the template is that resource, deploy with %3. "+
			"If not, add --move none.")
	MovedBackFrom = defineRow("move.back-from", "is %1 now",
		"The resource that had this logical ID was moved to %1, which is no longer in the template. To keep that "+
			"resource, deploy with %2")
	RenamedIfTo = defineRow("move.if-to", "renamed to %1?",
		"If this resource was renamed to %1, you can keep it, unless another edit requires a replacement. Deploy with %2")
	RenamedIfFrom = defineRow("move.if-from", "renamed from %1?",
		"If %1 was renamed to this logical ID, you can keep the existing resource, unless another edit requires a "+
			"replacement. Deploy with %2")
	DuplicateOnTrial = defineRow("move.twin-on-trial", "a duplicate",
		"This looks like a rename. The old resource keeps running while CloudFormation still manages the stack, so "+
			"this resource would be a duplicate. To have both resources, add --move none.")
	NotMovedAtAll    = define("move.not-moved", "If this is a different resource, pass --move none.")
	AsOfWithoutMoves = define("move.as-of-without-moves",
		"To deploy this resource under its current logical ID, add --move none.")
	CameFromStack = defineRow("move.came-from-stack", "came from %1",
		"This resource was moved here from %1, so it existed before it joined this stack.")
	RenamedStackInUse = define("move.stack-in-use",
		"The stack %1 seems to be renamed to %2, and another stack of the app still uses a value from %1, so no "+
			"stack is deployed. To keep the resources and their data, add %3. To start with empty resources, add --move none")
	RenamedStackHasNames = define("move.stack-has-names",
		"The stack %1 seems to be renamed to %2, which needs the same resource names, so no stack is deployed. To "+
			"keep the data, add %3. To have both stacks, choose other resource names")
	RenamedStackHasState = define("move.stack-has-state",
		"The stack %1 seems to be renamed to %2, so no stack is deployed: %2 would start without the data of %1, or run "+
			"its schedules and subscriptions a second time. To keep the resources, add %3. If %2 is another stage, add "+
			"--move none")
	RenamedStackAmbiguous = define("move.stack-ambiguous",
		"The stack %2 seems to be one of %1 under a new name, so no stack is deployed. To keep that stack's resources, "+
			"add %3 with its name in the place of OLD. If %2 is another stage, add --move none")
	JobRunsTwice = defineRow("move.job-runs-twice", "would run twice",
		"An earlier run retained %1, which is still active, so a new one would do the same work twice. To use the "+
			"retained one again, pass %2. To create another, pass --move none.")
	JobMayHaveMoved = define("move.job-may-have-moved",
		"The old resource would stay active, so both would do the same work. If this is a different resource, pass "+
			"--move none.")
	StackRenamed = define("move.stack-renamed",
		"%1 is no longer in the app, and has the same resources as %2. If the stack was only renamed, keep its "+
			"resources with %3")

	MoveNoStandingTarget = define("move.no-standing-target",
		"the entry %1 under moved: in reclaim.yaml moves nothing: the template has no resource %2%3")
	EntryMissed = define("move.entry-missed",
		"reclaim.yaml has the entry %1 under moved:, but nothing is deployed under the entry's old name. Is that "+
			"name misspelt?")
	EntryUnchecked = defineRow("move.entry-unchecked", "move not checked",
		"reclaim.yaml has the entry %1 under moved:, but Reclaim cannot read a template for the stack %2 in this "+
			"app, account and Region. Fix that stack, or remove the entry.")
	MoreEntries = define("move.more-entries",
		"%1 more entries under moved: in reclaim.yaml move nothing")
	EntryNoStack = define("move.entry-no-stack",
		"the entry %1 under moved: in reclaim.yaml moves nothing: the app has no stack %2")
	EntryTaken = defineRow("move.entry-taken", "listed under moved:",
		"The entry %1 under moved: in reclaim.yaml is not applied, because %2 is already deployed. If the old "+
			"resource can be deleted, remove the entry.")

	MoveStarSyntax = define("move.star-syntax", "%1 is not a valid move. To move a whole stack, write 'OLD:*=NEW:*'")
	MoveNothing    = define("move.nothing", "move %1: the template of %2 has none of the resources that are deployed in %3")
	MoveTooLate    = define("move.too-late",
		"move %1: %2 is no longer managed, because run %3 retained it, and %4 is a different resource. To use the "+
			"old resource again, roll that run back, and then repeat this command")
	MoveOfRetained = define("move.of-retained",
		"move %1: %2 was retained, and is no longer managed. Omit this move, and take over the resource with %3")

	MoveSyntax = define("move.syntax",
		"%1 is not a valid move. Write OLD=NEW, or STACK:OLD=STACK:NEW to move between stacks")
	MoveNoStack = define("move.no-stack",
		"move %1: Reclaim cannot read a template for the stack %2 in this app, account and Region")
	MoveNoRecord = define("move.no-record", "move %1: nothing is deployed as %2%3")
	MoveNoTarget = define("move.no-target",
		"move %1 has no target, so correct it or omit it: the template has no resource %2%3")
	MoveWhichStack = define("move.which-stack", "move %1 matches several stacks. Write STACK:OLD=STACK:NEW")
	MoveToItself   = define("move.to-itself", "move %1: both sides refer to the same resource")
	MoveTwice      = define("move.twice", "the moves %1 and %2 contradict each other")
	MoveOtherType  = define("move.other-type",
		"move %1: a move keeps the physical resource, so it cannot change the type from %2 to %3")
	MoveUnfinished = define("move.unfinished", "move %1: a create or delete of %2 is unfinished. Recover the stack, or deploy its earlier template first")
	MoveOccupied   = define("move.occupied",
		"move %1: %2 is already deployed. Roll back the run that created it, deploy a template without it, or choose another logical ID")
	MoveStillWanted = define("move.still-wanted",
		"move %1: the template of %2 still has %3. Remove it from that template first")
	MoveStillUsed = define("move.still-used",
		"move %1: %2 stays in %3 and uses the moved resource. Export the value from %4 and import it in %3, so that "+
			"%4 cannot delete a resource that is in use")
	MoveStale = define("move.stale", "move %1: %2 has changed since the plan was made. Plan again")
	MoveOpen  = define("move.open",
		"the move %1 has not finished. Recovering the stack finishes the move, or undoes it if the store had not yet "+
			"recorded it")
	MoveInterrupted = define("move.interrupted", "the move %1 has not finished. Next: %2")

	RunMoved         = define("run.moved", "moved from %1 to %2")
	RunMoveFollowed  = define("run.move-followed", "a dependency has moved")
	RunMoveBegun     = define("run.move-begun", "about to move from %1 to %2")
	RunMoves         = define("run.moves", "%1")
	RunMoveRecovered = define("run.move-recovered", "resolved an interrupted move during a recovery of %1")
	RunMoveUndone    = define("run.move-undone",
		"the move from %1 to %2 was not yet committed to the store, so it is undone")
)
