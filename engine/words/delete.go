package words

// What a delete finds in its way, or in its place.
var (
	MembersInTheWay = define("delete.members-in-the-way",
		"it cannot be deleted while it has what this stack did not add (%1), so nothing is sent. "+
			"Remove that, or keep the resource with a Retain policy")
	CameBack       = define("delete.came-back", "deleted, and there is another one of that name now; it is left alone and listed as an orphan")
	NameTakenAgain = define("delete.name-taken-again", "another one of that name appeared right after")
	LeftToExpire   = define("delete.left-to-expire", "AWS cannot delete it while it is unconfirmed; it expires by itself and is listed as an orphan")
)

// Why something that left the template stays in AWS.
var (
	GoesWithParent  = defineRow("goes-with-parent", "goes with its parent", "AWS deletes it only with its parent. Only its record is dropped.")
	RemovalIgnored  = define("removal-ignored", "AWS keeps %1, which the template no longer sets; to change it, set a value")
	DeleteProtected = define("delete-protected",
		"%1 protects it from deletion; turn that off in the template and deploy, then delete it")
)

// What a deleted resource still holds.
var (
	StillHeld      = define("release.still-held", "It is deleted. AWS is still freeing %1, which can take 20 minutes.")
	HeldTooLong    = define("release.too-long", "AWS has not freed %1 in time. If that blocks a delete, remove it by hand")
	HeldNotVisible = define("release.not-visible", "It is deleted, but Reclaim cannot see whether AWS has freed what it used: %1")
)

// What a change destroys. These are parts of a sentence.
var (
	InsideToKeep     = define("loss.inside-to-keep", "%1 (%2), which the template keeps")
	InsideOfStack    = define("loss.inside-of-stack", "%1 (%2) of stack %3")
	InsideKept       = define("loss.inside-kept", "%1, which was kept")
	LosesCountedData = define("loss.loses-counted-data", "%1 (AWS last counted %2)")
	LosesData        = define("loss.loses-data", "%1")
	LosesInside      = defineRow("loss.loses-inside", "%2 inside it lost too", "%1")
	LosesByUpdate    = defineRow("loss.loses-by-update", "%1 lost", "%1")
	LosesAddress     = defineRow("loss.loses-address", "loses %1", "%1")
)

// SnapshotFirst stands beside a loss of data that a snapshot can make good.
var SnapshotFirst = define("loss.snapshot-first", "A final snapshot is taken before the delete, and stays.")
