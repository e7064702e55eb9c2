package words

// What became of an unanswered create in a network.
var (
	YoursByEnds = defineRow("network.yours-by-ends", "yours",
		"Yours: this resource is attached only to your resources, did not exist before, and matches your deploy's "+
			"request.")
	MayArrive = defineRow("network.may-arrive", "not visible yet",
		"The resource was not found, but the create request may still be in transit.")
	NoTrace = defineRow("network.no-trace", "not created",
		"The create request has had enough time to complete, and two searches found no resource with the one-time "+
			"tag (reclaim:nonce) that identifies the request.")
	RetriesAndWatches = defineRow("network.retries-and-watches", "create it",
		"Sends a new create request. If AWS still runs the first request later, Reclaim reports the duplicate when "+
			"you check for orphans.")
)

// What is said of an object that several resources declare, such as a rule of a security group.
var (
	SharesWith = define("network.shares-with",
		"%1 already declares the same thing in AWS, so the two template resources share one physical resource.")
	GoesWithLast = define("network.goes-with-last",
		"This resource is shared with %1, and is deleted only when no template resource declares it any more.")
	OldGoesWithLast = define("network.old-goes-with-last",
		"%1 is shared with %2, and is deleted only when no template resource declares it any more.")
	StaysForSuccessors = define("network.stays-for-heirs",
		"Rules that move from this resource's list to %1 are not revoked, and stay in force.")
	TakesIn = defineRow("network.takes-in", "takes in somebody's rule",
		"The template now lists a rule that someone added outside Reclaim. The stack then owns that rule, and "+
			"revokes it when you remove it from the list.")
	RollbackRevokesTakenIn = define("network.back-revokes-taken-in",
		"The rollback revokes a rule that someone had added outside Reclaim before the template listed it.")
	RunLeaves = define("network.leaves", "about to stop managing a resource that another stack also declares")
	RunShares = define("network.shares",
		"shares one physical resource with %1")
	RunLeftToThem = define("network.left-to-them",
		"the resource stays in AWS, because it is also declared by %1")
)

// How a create ends that AWS has certainly refused with "exists".
var (
	RunExistsAlready = define("network.exists-already",
		"AWS rejected the create, because %1 already exists. Nothing was created.")
	RunExistsUnseen = define("network.exists-unseen",
		"%1. Nothing was created, and Reclaim cannot find the conflicting resource. Try again, or choose another "+
			"name.")
)

// What is said of objects that have no name, such as a route or an attachment.
var (
	InStackNameless = defineRow("network.in-stack", "in stack %3", "%1 belongs to %2 of stack %3. Change or remove one of the two resources.")
	RemoveOrChange  = define("network.remove-or-change",
		"Remove the existing resource first, or change the template so that the two do not conflict.")
	CutsTraffic = defineRow("network.cuts-traffic", "interrupts traffic",
		"The resource is disconnected first, so no traffic passes until it and its dependents are updated. If the "+
			"update fails, you must deploy again to reconnect it.")
	StillCarries = defineRow("network.still-carries", "needed by %1",
		"The resource must be disconnected first, which AWS rejects while %1 uses it. Undo this change, or remove %1 "+
			"in a separate deploy.")
	StillUsedBy = define("network.still-used-by",
		"%1. The resource is still used by %2. Delete or detach those resources, and run the command again.")
	UsedByRetained = defineRow("network.held-by-retained", "retained %1 uses it",
		"%1 is retained and uses this resource, so AWS rejects the delete. Retain this resource too, or delete %1 "+
			"first.")
	LeftApart = defineRow("network.left-apart", "update not finished",
		"An earlier update removed this resource in order to reconnect it, but did not finish. This deploy creates "+
			"the resource again.")
)
