package words

// The order of a deploy: what goes first, what goes last, and what changes together.
var (
	DeletedFirstFor = defineRow("order.makes-way", "deleted first", "This resource is deleted first, to make way for %1.")
	AfterDeletes    = define("order.after-deletes",
		"This resource needs the same %1 as %2, so %2 is deleted first. For a short time, neither resource exists.")
	DeletedBeforeDeployment = defineRow("order.before-deployment", "deleted first",
		"This resource is deleted before the deployment %1 is created, so that the stage stops serving the route.")
	AfterRouteDeletes = define("order.after-route-deletes", "The deployment is created after the delete of %1.")
	AfterRelease      = define("order.after-release",
		"This resource needs the same %1 as %2, so the change waits until %2 no longer uses it.")
	DeletedForPart = define("order.deleted-for-part",
		"%1 is deleted first, because the new resource needs the same %2. For a short time, neither resource exists.")
	DeletedWithParent = define("order.deleted-with-parent",
		"%1 is deleted first, because it depends on a resource that must be deleted to make way for %2. It is "+
			"created again once %2 is ready.")
	CannotDeleteFirst = defineRow("order.cannot-make-way", "%2 has its %1",
		"This resource needs the same %1 as %2, but %2 cannot be deleted first. Use another %1, or remove %2 in a "+
			"separate deploy.")
	StaysInTheWay = defineRow("order.stays-in-the-way", "%2 is still in use",
		"This resource needs the same %1 as %2. Reclaim cannot delete %2 first, because %3 cannot exist without %2. "+
			"Use another %1, or remove %3 in a separate deploy.")
	DeleteFirstCycle = defineRow("order.in-circle", "%2 has its %1",
		"This resource needs the %1 that %2 has now, but %2 cannot change until this resource has changed. First "+
			"change the %1 of one of the two resources in a separate deploy.")
	ChangeTogether = define("order.change-together",
		"%1 change together. If one of these changes cannot run, Reclaim runs none of them.")
	OnlySplits = define("plan.only-splits",
		"nothing was sent, because the selected changes can go live only together with %1. To include that, add %2")
	// RevisionStaysBehind is only in plans that version 0.6 or earlier has saved.
	RevisionStaysBehind = define("order.revision-stays-behind",
		"MAY BREAK: %1 may still need the old %2. %3 no longer uses that resource, but a published version never "+
			"changes. Deploy with a new logical ID for the version. In the CDK, change the function's description.")
	ReturnsToOld = defineRow("order.returns-to-old", "back to the old one",
		"%1 was replaced and has not been deleted yet. It matches the template, so the stack uses it again.")
	SuccessorGone = define("order.successor-gone",
		"The resource that replaced this one, %1, was deleted outside Reclaim.")

	RunOnlyServes = define("run.only-serves",
		"Only %1 needs this resource, and this deploy skips %1.")
	DelaysRoutes = define("order.holds-routes",
		"An API's routes need this permission to invoke the function. Without it, Reclaim holds back %1.")
	RouteNeedsPermission = define("back.route-needs-permission",
		"Until the permission %1 is restored, the API route that this rollback restores cannot invoke its function, "+
			"unless another permission covers that route.")
	RunWaitsWith       = define("run.held-with", "This resource must change together with %1, which this deploy skips.")
	RunDeletesComeLast = define("run.deletes-come-last", "Deletes run last, and %1 has not been updated yet.")
	RunRouteStays      = define("run.route-stays", "The route %1 is not deleted, and may need this resource.")
	RunWaitsForDelete  = define("run.way-not-free", "This change waits for the delete of %1.")
	RunReplacedOnce    = define("run.replaced-once",
		"The resource was replaced, and the new resource also differs from the template. %1 A run replaces a "+
			"resource only once.")
	RunReturned = define("run.returned",
		"the stack uses this earlier resource again, now recorded as generation %1")
	RunOldIsGone = define("run.old-is-gone",
		"the old %1 IS DELETED, so the resources that depend on it may not work until a deploy succeeds")
	RunExportInUse = define("run.export-in-use", "This change would remove an exported output: %1")
)
