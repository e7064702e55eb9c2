package words

// What became of an unanswered create in a network.
var (
	YoursByEnds = defineRow("network.yours-by-ends", "yours",
		"Yours: it belongs only to resources of yours, was not there before, and is what your deploy asked for.")
	MayArrive = defineRow("network.may-arrive", "not visible yet", "Nothing is there yet, but the request may still be on its way.")
	NoTrace   = defineRow("network.no-trace", "not created",
		"The request has had its time, and two searches for its one-time tag found nothing.")
	RetriesAndWatches = defineRow("network.retries-and-watches", "create it",
		"Sends a new request. If AWS runs the old one after all, a check of the orphans finds what it made.")
)

// What is said of an object that several resources declare, such as a rule of a security group.
var (
	SharesWith      = define("network.shares-with", "%1 has the same one already, so they share it.")
	GoesWithLast    = define("network.goes-with-last", "It is shared with %1, and goes once all of them have given it up.")
	OldGoesWithLast = define("network.old-goes-with-last", "%1 is shared with %2, and goes once all of them have given it up.")
	StaysForHeirs   = define("network.stays-for-heirs", "What moves from its list to %1 is not revoked, and stays in force.")
	TakesIn         = defineRow("network.takes-in", "takes in somebody's rule",
		"Somebody has added a rule that it now lists. That rule becomes yours, and is revoked when it leaves the list.")
	BackRevokesTakenIn = define("network.back-revokes-taken-in", "This revokes a rule that somebody had added before the list took it in.")
	RunLeaves          = define("network.leaves", "about to leave what another stack has too")
	RunShares          = define("network.shares", "shares it with %1")
	RunLeftToThem      = define("network.left-to-them", "it stays for %1")
)

// How a create ends that AWS has certainly refused with "exists".
var (
	RunExistsAlready = define("network.exists-already", "AWS refused the create, because %1 exists already. Nothing was created.")
	RunExistsUnseen  = define("network.exists-unseen",
		"%1. Nothing was created, and no read shows what is in the way. Try again, or choose another name.")
)

// What is said of objects that have no name, such as a route or an attachment.
var (
	InStackNameless = defineRow("network.in-stack", "in stack %3", "%1 belongs to %2 of stack %3. Change or remove one of the two resources.")
	RemoveOrChange  = define("network.remove-or-change", "Remove it first, or change the template so that it asks for another.")
	CutsTraffic     = defineRow("network.cuts-traffic", "interrupts traffic",
		"It is disconnected first, so no traffic passes until it and what depends on it are updated. If that fails, only a deploy connects it again.")
	StillCarries = defineRow("network.still-carries", "needed by %1",
		"It must be disconnected first, which AWS refuses while it serves %1. Undo this change, or remove %1 in a separate deploy.")
	HeldByRetained = defineRow("network.held-by-retained", "retained %1 uses it",
		"%1 is retained, and AWS refuses this delete while that uses it. Retain this one too, or delete %1 first.")
	LeftApart = defineRow("network.left-apart", "update not finished", "An update took it apart and did not finish. It is created again.")
)
