package words

// The parts that stay with data which is not deleted.
var (
	PartGoesWithData = define("kept.part", "If %1 is not deleted, this resource stays too.")
	PartStays        = defineRow("kept.part-stays", "stays with %1", "It stays with %1.")
	PartAllows       = define("kept.part-allows", "While it exists, it allows access by %1.")
	KeptUnconsumed   = define("kept.unread", "Nothing that Reclaim manages reads %1. Its %2 will expire.")
)

// The group that leaves a stack and returns together with some data.
var (
	LosesNeededByRetained = defineRow("kept.needed-by-retained", "retained %1 needs it", "data that the retained %1 still needs")
	RunAwaitsGroup        = define("kept.awaits-group", "The resource stays in the stack until %1 is let go too.")
	RunFollowsData        = define("kept.follows-data", "This resource belongs with the data in %1, and this deploy skips %1.")
	OrphanFormerKey       = define("kept.former-key", "%1 has another key now, but its older data may still need this key.")
	OrphanStaysWithData   = define("kept.stays-with-data", "It stays with the data in %1, and returns to the stack with that data.")
	OrphanExists          = define("kept.exists", "%1 exists.")
	OrphanNotEmpty        = define("kept.not-empty", "It is not empty, so AWS would refuse to delete it.")
)

// Letting go of a removed resource in a deploy or destroy.
var (
	StaysAsAsked = defineRow("kept.let-go", "stays, unmanaged",
		"It stays in AWS, as you asked. Reclaim stops managing it, and lists it as an orphan.")
	DecideOnlyLetGo = define("approval.decide-destroy", "--decide %1: destroy accepts only the answer let-go")
	CannotLetGo     = define("kept.refused", "%1 cannot be let go, so nothing was sent. %2")
	NotRemoved      = define("kept.not-removed",
		"The template still has %1. To stop managing it, remove it from the template too. To give an "+
			"answer for an uncertain create, use the recover command")
	LetGoOfReplaced = define("kept.replaced",
		"%1 is replaced. To keep the old resource, deploy UpdateReplacePolicy: Retain before the replacement")
	LetGoOfGuarded = define("kept.guarded",
		"A guard forbids removing %1 from the stack. Remove the guard and deploy, before you remove the resource")
	LetGoOfMoved = define("kept.moved",
		"%1 may only have been renamed or moved. Answer that first, with --move OLD=NEW or --move none")
	LetGoOfSucceeded = define("kept.succeeded",
		"%2 takes the place of %1, and would start without its data. To keep %1 anyway, add it to the template "+
			"again and deploy DeletionPolicy: Retain first")
	LetGoInTheWay  = define("kept.in-the-way", "%1 must be deleted before %2 can be deployed")
	LetGoOfUnclear = define("kept.unclear", "Reclaim cannot remove %1 from the stack now: %2")
)

// Remarks on the suggested commands that keep data.
var (
	LeavesUnmanaged = define("kept.leaves-unmanaged", "%1  # leaves %2 in AWS, unmanaged")
	RevertToKeep    = define("kept.revert", "%1  # to keep the data, first revert the commit")
	RevertExcept    = define("kept.revert-except", "%1  # to keep the data, first revert the commit, except its edit of %2")
	RestoresOnly    = define("kept.restores-only", "%1  # restores only %2, and loses no data")
)
