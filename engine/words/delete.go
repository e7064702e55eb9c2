package words

// What a delete finds in its way, or in its place.
var (
	MembersInTheWay = define("delete.members-in-the-way",
		"the resource cannot be deleted while it has attachments that are not in this stack's record (%1), so "+
			"nothing is sent. Remove those attachments, or keep the resource with a Retain policy")
	DeletedNameReused = define("delete.came-back",
		"deleted, but another resource now has the same name. Reclaim does not change that resource, and lists it "+
			"as an orphan")
	NameTakenAgain = define("delete.name-taken-again", "another resource with that name appeared right after the delete")
	LeftToExpire   = define("delete.left-to-expire",
		"AWS cannot delete the resource while it is waiting for confirmation. The resource expires automatically, "+
			"and Reclaim lists it as an orphan")
)

// Why something that left the template stays in AWS.
var (
	GoesWithParent = defineRow("goes-with-parent", "goes with its parent",
		"AWS deletes this resource only together with its parent. Reclaim only stops tracking it.")
	RemovalIgnored = define("removal-ignored",
		"AWS keeps the current value of %1, which the template no longer sets; to change it, set a value in the "+
			"template")
	DeleteProtected = define("delete-protected",
		"%1 protects the resource from deletion; turn that off in the template and deploy, then delete the resource")
	DestroyProtected = define("destroy-protected",
		"%1 protects the resource from deletion. Turn that off in the template, run deploy --only %2 and then destroy "+
			"the stack again. Without --only, the deploy would recreate the resources that are already deleted")
)

// What a deleted resource still holds.
var (
	UsedAfterDelete = define("release.still-held",
		"The resource is deleted. AWS is still releasing %1, which can take 20 minutes.")
	UsedTooLong = define("release.too-long",
		"This resource is deleted, but AWS has still not released %1, and Reclaim has stopped waiting. If another "+
			"delete fails as a result, remove what is left manually")
	UseNotVisible = define("release.not-visible",
		"The resource is deleted, but Reclaim cannot check whether AWS has released what it used, such as network "+
			"interfaces: %1")
)

// What a count of a resource's data has found.
var (
	NoLongerEmpty       = define("holding.no-longer-empty", "It is no longer empty, so it was not deleted.")
	NotCountedAgain     = define("holding.not-counted-again", "It is no longer known to be empty, so it was not deleted: %1")
	ContainsOtherData   = define("holding.changed", "What it holds has changed since the review, so it was not deleted.")
	ReplicaMayHaveItems = define("holding.replica", "a replica in another Region may have items that have not arrived here")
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
	LosesSecret      = define("loss.loses-secret", "the current value of %1")
	LosesHidden      = define("loss.loses-hidden", "the hidden value of %1")
	LosesAddress     = defineRow("loss.loses-address", "loses %1", "%1")
)

// EmptiesHidden explains why an update loses a hidden value.
var EmptiesHidden = define("loss.empties-hidden",
	"The new value is empty. If the app reads it from the environment, set that variable here.")

// SnapshotFirst stands beside a loss of data that a snapshot can make good.
var SnapshotFirst = define("loss.snapshot-first",
	"The data is saved in a final snapshot, which stays.")

// A database that has failed cannot take its final snapshot.
var (
	SnapshotImpossible = define("loss.snapshot-impossible",
		"The database has failed, so AWS can delete it only WITHOUT a final snapshot.")
	SnapshotNowImpossible = define("loss.snapshot-now-impossible",
		"The database has failed since the plan was made, so AWS can delete it only without a final snapshot. Plan again.")
)
