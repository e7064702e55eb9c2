package words

// What became of an object that has no record at its address.
var (
	TakenBack = defineRow("history.taken-back", "takes back %1", "%1 was retained, and a read shows that it is the same one. It is used again.")

	KeptUnread       = defineRow("history.kept-unread", "old one not checked", "The earlier one, %1, was kept and cannot be read: %2")
	KeptButBlocked   = defineRow("history.kept-but-blocked", "old one is blocked", "The earlier one, %1, was kept. %2")
	KeptByPerson     = defineRow("history.kept-by-person", "was let go", "Somebody let go of the earlier one, %1, and it still exists.")
	KeptByOtherStack = defineRow("history.kept-by-other-stack", "retained by %2", "The earlier one, %1, moved to %2 and was retained there.")
	KeptUnproven     = defineRow("history.kept-unproven", "retained; no proof",
		"The earlier one, %1, was retained. Nothing proves that what is there now is the same one, and still yours.")
	FateUnknown = defineRow("history.cannot-tell", "may have moved",
		"It has moved, and a stack that may have it now cannot be read or has an unfinished move. To find that stack: %1")

	BackTakeOver    = define("history.back-take-over", "A deploy can take it over: %1")
	BackStillExists = defineRow("history.back-still-exists", "old one was retained", "The earlier one, %1, was retained, and is no longer managed.")
	BackMovedOn     = defineRow("history.back-moved-on", "moved to %1", "The earlier one is %1 now.")
	BackMovedAway   = defineRow("history.back-moved-away", "moved to %1",
		"Run %2 moved it, and it is %1 now. Going back moves nothing between stacks. To bring it back, deploy the earlier templates of both with %3")
	BackNoRecord   = defineRow("history.back-no-record", "no record", "The store no longer has a record of it, and a rollback creates nothing.")
	BackRetakeWith = define("history.back-retake-with", "To take it back, add --undo-updates")
	StaysRetained  = define("history.stays-retained", "%1: retained by %2, and no longer managed. A rollback with --undo-updates takes it back")

	RunTakenBack = define("run.taken-back", "retained, and taken back")
)

// Data that the app stops using, whether or not it is deleted.
var (
	StartsEmptyAs = defineRow("data.starts-empty-as", "starts empty as %1",
		"Its users switch to %1, which starts empty. What is in this one (%2) stays behind.")
	StartsEmptyFor = defineRow("data.starts-empty-for", "empty in place of %1",
		"The users of %1 switch to this one, which starts empty. What is in %1 (%2) does not come along.")
	StartsFrom = defineRow("data.starts-from", "starts from %3",
		"Its users switch to a new one, which is made from %3. What is in %1 (%2) stays behind.")
	StartsEmpty = defineRow("data.starts-empty", "starts empty",
		"Its users switch to a new one, which starts empty. What is in %1 (%2) stays behind.")
	UsersGoBack = defineRow("data.users-go-back", "its users go back to %1",
		"Its users go back to %1. What was written to this one since (%2) stays behind.")
	UsersComeBack = defineRow("data.users-come-back", "its users come back",
		"Its users come back from %1. What was written to that one since (%2) stays behind.")
	MayStartEmptyAs = defineRow("data.may-start-empty-as", "may start empty as %1",
		"Its users stop using it, and %1 is new and empty. What is in this one (%2) stays behind. If the two are one, deploy with %3")
	MoreRetained      = define("data.more-retained", "Earlier runs also retained %1, which may be the one with the data.")
	LeavesFormerStack = defineRow("data.leaves-former-stack", "leaves a former stack",
		"It stops using %1, whose stack has left the app. What is in that one (%2) stays behind.")
	OfFormerStack  = define("data.of-former-stack", "%1 (its stack has left the app; a --move would keep it in use)")
	LeftByUsers    = define("data.left-by-users", "%1 (its users leave it)")
	LeftByMove     = define("data.left-by-move", "%1 (retained earlier; the row of %2 says how to take it back)")
	LeftForEarlier = define("data.left-for-earlier", "what was written since %1 was replaced (its users go back to it)")
	LeavesReplaced = defineRow("data.leaves-replaced", "leaves the replaced one",
		"It stops using %1, which was replaced. What is in that one (%2) stays behind.")
	ReturnsToReplaced = defineRow("data.returns-to-replaced", "back to the replaced one",
		"It goes back to %1, which was replaced or rolled back. What is in the one that it uses now (%2) does not come along.")
	LeavesRetained = defineRow("data.leaves-retained", "leaves a retained one",
		"It stops using %1, which was retained and is no longer managed. What is in that one (%2) stays behind.")
	EarlierOneStays = define("data.earlier-one-stays", "%1 had the object %2 then, which run %3 retained. This plan keeps the newer one")
	UsersSwitch     = defineRow("data.users-switch", "its users switch to %1",
		"Its users switch to %1, which is another object. What is in this one (%2) stays behind.")
	EmptyBeside    = defineRow("data.empty-beside", "starts empty", "What is in the retained %1 (%2) stays behind.")
	MayBeOrphan    = define("data.may-be-orphan", "It may stand for %1, which an ended trial has left as an orphan. If it is really new, add --move none.")
	EarlierOneFits = define("data.earlier-one-fits", "It had the object %1 before, which was retained and fits this template. To return to that: %2")
	EarlierOne     = define("data.earlier-one", "%1 had the object %2 before, which run %3 retained. To return to that: %4")
	LeftUnused     = defineRow("data.left-unused", "left unused", "It may only have moved. If it leaves the stack, what is in it (%1) stays behind.")

	RunAwaitsData    = define("run.awaits-data", "It would take the place of %1, which has data. Move that, or approve its loss")
	RunAwaitsBlocked = define("run.awaits-blocked", "It would take the place of %1, which has data and is blocked")
)
