package words

// The order of a deploy: what goes first, what goes last, and what changes together.
var (
	MakesWay = defineRow("order.makes-way", "deleted first",
		"It is deleted first, to make way for %1.")
	AfterDeletes = define("order.after-deletes",
		"It needs the %1 that %2 has, so that one is deleted first. For a moment there is none.")
	AfterRelease   = define("order.after-release", "It waits until %2 has given up its %1.")
	DeletedForPart = define("order.deleted-for-part",
		"%1 is deleted first, because the new one needs its %2. For a moment there is none.")
	DeletedWithParent = define("order.deleted-with-parent",
		"%1 is deleted first, to make way for %2. There is none until that is ready.")
	CannotMakeWay = defineRow("order.cannot-make-way", "%2 has its %1",
		"It needs the %1 that %2 has, and that one cannot be deleted first. Give it another %1, or remove %2 in a separate deploy.")
	StaysInTheWay = defineRow("order.stays-in-the-way", "%2 is still in use",
		"It needs the %1 that %2 has, but %3 cannot exist without that one. Give it another %1, or remove %3 in a separate deploy.")
	WayInCircle = defineRow("order.in-circle", "%2 has its %1",
		"It needs the %1 that %2 gives up, but %2 has to wait for it. Give one of them another %1 in a separate deploy.")
	ChangeTogether = define("order.change-together",
		"%1 change together, since they leave the same resource. If one cannot run, none does; --only splits them, which can leave the rest broken")
	RevisionStaysBehind = define("order.revision-stays-behind",
		"MAY BREAK: %1 can still need the old %2. %3 moves on, but what is published never changes. "+
			"Publish a new one in this deploy: change its logical ID, or in the CDK the function's description")
	ReturnsToOld = defineRow("order.returns-to-old", "back to the old one",
		"%1 was replaced and is not deleted yet. It fits the template, so it is used again.")
	SuccessorGone = define("order.successor-gone", "Somebody has deleted its successor, %1.")

	RunOnlyServes      = define("run.only-serves", "It exists only for %1, which is left out.")
	RunHeldWith        = define("run.held-with", "It changes together with %1, which is left out.")
	RunDeletesComeLast = define("run.deletes-come-last", "Deletes come last, and %1 has not changed yet.")
	RunWayNotFree      = define("run.way-not-free", "It waits for the delete of %1.")
	RunReplacedOnce    = define("run.replaced-once", "It was replaced, and the new one differs too. %1 A run replaces a resource only once.")
	RunReturned        = define("run.returned", "used again as version %1")
	RunOldIsGone       = define("run.old-is-gone", "the old %1 IS DELETED, so its users have none until a deploy gets through")
	RunExportInUse     = define("run.export-in-use", "It would end an export: %1")
)
