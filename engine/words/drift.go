package words

// How a resource differs from its record, or from what a plan saw.
var (
	DriftRefused = define("drift.refused",
		"AWS rejected the request to create this resource. The next deploy tries again.")
	DriftUnfinished = define("drift.unfinished",
		"Reclaim does not know whether an earlier deploy created this resource. To find out, use the recover command.")
	DriftNoID   = define("drift.no-id", "The store does not have this resource's physical ID.")
	DriftUnread = define("drift.unread", "The resource could not be read: %1.")
	DriftEarly  = define("drift.early", "AWS does not show the resource yet. Check again after %1.")
	DriftLate   = define("drift.late",
		"AWS shows the value of %1 from before the last deploy. Either the read is outdated, or someone has reverted "+
			"the change. Check again after %2.")
	DriftGone = define("drift.gone",
		"The resource was deleted outside Reclaim. A deploy that undoes drift creates it again, without any data, "+
			"unless another resource has taken its place.")
	DriftBroken      = define("drift.broken", "The resource is in a failed state: %1.")
	DriftImpossible  = define("drift.impossible", "AWS returned an invalid value. Reclaim does not treat that as drift.")
	DriftChanged     = define("drift.changed", "%1 changed since the last deploy.")
	DriftLeadsTo     = define("drift.leads-to", "It now points to %1.")
	DriftHalfUpdated = define("drift.half-updated",
		"An interrupted update may have caused this difference.")
	DriftUpdatesLeft = define("drift.updates-left",
		"The last %1 has not finished updating %2. A resource that matches its record may still not match the template.")
	DriftOwesWork = define("drift.owes-work",
		"No run has finished %1, so both the old and the new release of your app may be in service. Run a plan to "+
			"see what is left to do.")
	DriftSameNameInCFN = define("drift.twin",
		"CloudFormation also has a stack named %1, so the resources may be duplicated. Stop whatever deploys that "+
			"CloudFormation stack, such as a pipeline. To see its resources: %2")
	Moved       = define("drift.moved", "%1 was %2, is %3")
	HiddenMoved = define("drift.hidden-moved", "%1 (hidden) now has a different value")
	SecretMoved = define("drift.secret-moved", "%1 (sensitive) now has a different value")
)

// What the read after a write has shown.
var (
	AwaitsEcho     = define("echo.awaited", "Waiting until AWS shows the new value of %1.")
	ReadIsLate     = define("echo.late", "AWS may still show the value of %1 from before the last deploy.")
	PlanAwaitsRead = define("echo.plan-awaits-read",
		"%1: AWS shows the value of %2 from before the last deploy. Either the read is outdated, or someone has "+
			"reverted the change. Reclaim keeps checking until %3 at the latest.")
	NotApplied = define("echo.not-applied",
		"AWS accepted the change to %1, but still shows the old value. The next plan includes the change again.")
	StoredDifferently = define("echo.stored-differently", "AWS stored %1 differently: the template has %2, and in AWS it is %3.")
	DriftAccepted     = define("echo.accepted", "accepted these values, which were set outside the template: %1")
	DriftNotAccepted  = define("echo.not-accepted",
		"not accepted: the template sets the properties that changed in %1. Unless reclaim.yaml has drift: keep, "+
			"the next deploy undoes the changes. To stop reporting a value, write it into the template, or list it "+
			"under ignore: in reclaim.yaml")
	AcceptNeedsKey = define("echo.accept-needs-key",
		"cannot accept the drift, because the store's key is missing, and Reclaim needs that key to hash the "+
			"accepted values. Nothing was changed")
)

// Values that move without an edit of the template.
var (
	ManagedByOthers = define("managed.others", "others (ignore in reclaim.yaml)")
	ManagedThrough  = define("managed.through", "%1 (%2)")
	ItsHandover     = define("managed.its-handover",
		"which properties its UpdatePolicy leaves to another service")
	ItsConstruct  = define("managed.its-construct", "its construct path")
	MayFollow     = defineRow("managed.may-follow", "may follow %1", "This resource is updated only if the deploy changes %1.")
	MayFollowAnew = defineRow("managed.may-follow-anew", "may be replaced",
		"This resource changes only if the deploy changes %1.")
	KeptAsDeployed = define("managed.kept-as-deployed",
		"Its %1 keeps the deployed value. An earlier version of Reclaim resolved a reference in that property to a "+
			"different identifier of the same resource, so no replacement is needed.")
	ReadAgain    = define("managed.read-again", "attributes read again")
	NotReadAgain = define("managed.not-read-again", "the attributes of %1 have changed, and could not be read again: %2")
)
