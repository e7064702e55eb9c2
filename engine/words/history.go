package words

// What became of an object that has no record at its address.
var (
	RetainedByRollback = defineRow("history.retained-by-rollback", "kept by a rollback",
		"The rollback %1 retained this resource, which still has this stack's tags. The stack uses the resource "+
			"again, with its data.")
	ReclaimsRetained = defineRow("history.taken-back", "reclaims %1",
		"%1 was retained, and Reclaim has confirmed in AWS that it is still the same resource. The stack uses it "+
			"again.")

	KeptUnread = defineRow("history.kept-unread", "old one not checked",
		"The earlier resource, %1, was retained and cannot be read: %2")
	KeptButBlocked = defineRow("history.kept-but-blocked", "old one is blocked",
		"The earlier resource, %1, was retained. %2")
	KeptByPerson = defineRow("history.kept-by-person", "was let go",
		"The earlier resource, %1, still exists, but Reclaim was told to stop managing it.")
	KeptByOtherStack = defineRow("history.kept-by-other-stack", "retained by %2",
		"The earlier resource, %1, moved to stack %2 and was retained there.")
	KeptUnproven = defineRow("history.kept-unproven", "retained; no proof",
		"The earlier resource, %1, was retained. Nothing proves that the resource with that name is still the same "+
			"one, or that it is still yours.")
	FateUnknown = defineRow("history.cannot-tell", "may have moved",
		"The resource was moved, and Reclaim cannot tell which stack has it now, because a stack cannot be read or "+
			"has an unfinished move. To find that stack: %1")

	RollbackTakeOver    = define("history.back-take-over", "A deploy can take it over: %1")
	RollbackStillExists = defineRow("history.back-still-exists", "old one was retained",
		"The earlier resource, %1, was retained, and is no longer managed.")
	RollbackMovedOn = defineRow("history.back-moved-on", "moved to %1",
		"The earlier resource has been moved, and is now %1.")
	RollbackMovedAway = defineRow("history.back-moved-away", "moved to %1",
		"Run %2 moved this resource to %1. A rollback does not move resources between stacks. To move it back, "+
			"deploy the earlier templates of both stacks with %3")
	RollbackNoRecord = defineRow("history.back-no-record", "no record",
		"The store no longer has a record of this resource, and a rollback does not create it again.")
	RollbackRetakeWith = define("history.back-retake-with", "To manage it again, roll back with --undo-updates=true")
	StaysRetained      = define("history.stays-retained",
		"%1: retained by %2, and no longer managed. A rollback that undoes updates manages it again")

	RunReclaimedRetained = define("run.taken-back", "the retained resource is managed again")
)

// Data that the app stops using, whether or not it is deleted.
var (
	StartsEmptyAs = defineRow("data.starts-empty-as", "starts empty as %1",
		"Dependent resources switch to %1, which starts empty. This resource's data (%2) is not copied.")
	StartsEmptyFor = defineRow("data.starts-empty-for", "empty in place of %1",
		"The dependents of %1 switch to this resource, which starts empty. The data in %1 (%2) is not copied.")
	KeySwitchesTo = defineRow("data.key-switches-to", "%1 cannot decrypt",
		"Dependent resources switch to the new key %1, which cannot decrypt what this key has encrypted.")
	CannotDecrypt = defineRow("data.cannot-decrypt", "cannot decrypt old data",
		"This new key cannot decrypt what %1 has encrypted.")
	StartsFrom = defineRow("data.starts-from", "starts from %3",
		"Dependent resources switch to a new resource, which is created from %3. The data in %1 (%2) is not copied.")
	StartsEmpty = defineRow("data.starts-empty", "starts empty",
		"Dependent resources switch to a new resource, which starts empty. The data in %1 (%2) is not copied.")
	DependentsSwitchBack = defineRow("data.users-go-back", "dependents return to %1",
		"Dependent resources switch back to %1. Data written to this resource (%2) is not copied back.")
	DependentsReturn = defineRow("data.users-come-back", "its dependents return",
		"Dependent resources switch from %1 back to this resource. Data written to %1 (%2) is not copied back.")
	MayStartEmptyAs = defineRow("data.may-start-empty-as", "may start empty as %1",
		"Dependent resources stop using this resource, and %1 is new and empty. This resource's data (%2) is not "+
			"copied. If this is a rename, deploy with %3")
	MoreRetained = define("data.more-retained",
		"Earlier runs also retained %1. Your data may be there instead.")
	LeavesFormerStack = defineRow("data.leaves-former-stack", "leaves a former stack",
		"This resource stops using %1, whose stack is no longer in the app. The data in %1 (%2) is not copied.")
	OfFormerStack  = define("data.of-former-stack", "%1 (its stack is no longer in the app; a --move would keep it in use)")
	LeftByUsers    = define("data.left-by-users", "%1 (its dependents stop using it)")
	LeftByMove     = define("data.left-by-move", "%1 (retained earlier; the plan's entry for %2 says how to use it again)")
	LeftForEarlier = define("data.left-for-earlier",
		"the data written since %1 was replaced (dependents switch back to it)")
	LeavesReplaced = defineRow("data.leaves-replaced", "leaves the replaced one",
		"This resource stops using %1, which was replaced. The data in %1 (%2) is not copied.")
	ReturnsToReplaced = defineRow("data.returns-to-replaced", "back to the replaced one",
		"This resource switches back to %1, which was replaced or rolled back. The data in the resource that it uses "+
			"now (%2) is not copied back.")
	LeavesRetained = defineRow("data.leaves-retained", "leaves a retained one",
		"This resource stops using %1, which was retained and is no longer managed. The data in %1 (%2) is not "+
			"copied.")
	EarlierOneStays = define("data.earlier-one-stays",
		"in the release that you are returning to, %1 referred to %2, which run %3 retained. This plan keeps using "+
			"the newer resource, and does not switch back to %2")
	UsersSwitch = defineRow("data.users-switch", "dependents switch to %1",
		"Dependent resources switch to %1, which is a different resource. This resource's data (%2) is not copied.")
	EmptyBeside = defineRow("data.empty-beside", "starts empty", "The data in the retained %1 (%2) is not copied.")
	MayBeOrphan = define("data.may-be-orphan",
		"This resource may be the same as %1, which Reclaim created during an import that was not finished, and "+
			"which no stack manages now. If this really is a new resource, add --move none.")
	EarlierOneFits = define("data.earlier-one-fits",
		"This logical ID used to refer to %1, which was retained and matches this template. To use that resource "+
			"again: %2")
	EarlierOne = define("data.earlier-one",
		"%1 used to refer to %2, which run %3 retained. To use that resource again: %4")
	LeftUnused = defineRow("data.left-unused", "left unused",
		"This resource may only have moved to another logical ID or stack. If it is removed from the stack, the "+
			"app stops using its data (%1).")

	RunAwaitsData = define("run.awaits-data",
		"This change waits for %1, whose data the app would stop using. If you only renamed or moved %1, keep it "+
			"with --move. Otherwise approve the loss of its data")
	RunAwaitsBlocked = define("run.awaits-blocked",
		"This change waits for %1, which is blocked, and whose data the app would stop using")
)
