package words

// How a resource differs from its record, or from what a plan saw.
var (
	DriftRefused     = define("drift.refused", "AWS refused to create it. The next deploy tries again.")
	DriftUnfinished  = define("drift.unfinished", "Its create is uncertain. Recover it first.")
	DriftNoID        = define("drift.no-id", "The store does not know its ID.")
	DriftUnread      = define("drift.unread", "It could not be read: %1.")
	DriftEarly       = define("drift.early", "It is not visible yet. Check again after %1.")
	DriftLate        = define("drift.late", "AWS shows %1 as before the last deploy. The read may lag, or somebody has gone back. Check again after %2.")
	DriftGone        = define("drift.gone", "Somebody deleted it. The next deploy creates it again, unless another has taken its place.")
	DriftBroken      = define("drift.broken", "It has failed: %1.")
	DriftImpossible  = define("drift.impossible", "AWS returned a value that is not possible. That is not drift.")
	DriftChanged     = define("drift.changed", "%1 changed since the last deploy.")
	DriftLeadsTo     = define("drift.leads-to", "It now leads to %1.")
	DriftHalfUpdated = define("drift.half-updated", "An interrupted update may be the cause.")
	DriftOwesWork    = define("drift.owes-work", "No run has finished %1, so two releases may be in service. A plan shows what is left to do.")
	DriftTwin        = define("drift.twin", "CloudFormation has a second stack named %1, so its resources may exist twice. "+
		"Stop whatever deploys it there, such as a pipeline. To see what it has: %2")
	Moved       = define("drift.moved", "%1 was %2, is %3")
	SecretMoved = define("drift.secret-moved", "%1 (sensitive) has another value now")
)

// What the read after a write has shown.
var (
	AwaitsEcho        = define("echo.awaited", "Waiting until AWS shows the new value of %1.")
	ReadIsLate        = define("echo.late", "AWS may still show %1 as it was before the last deploy.")
	NotApplied        = define("echo.not-applied", "AWS accepted the change of %1, but still shows the old value. The next plan has the change again.")
	StoredDifferently = define("echo.stored-differently", "AWS stored %1 differently: the template has %2, and in AWS it is %3.")
	DriftAccepted     = define("echo.accepted", "accepted what was set outside the template: %1")
	DriftNotAccepted  = define("echo.not-accepted",
		"not accepted: what changed in %1 is set by the template, so the next deploy undoes it. "+
			"To keep a value, write it into the template, or list it under ignore: in reclaim.yaml")
	AcceptNeedsKey = define("echo.accept-needs-key", "the store's hash key is missing, so no value can be accepted. Nothing was changed")
)

// Values that move without an edit of the template.
var (
	ManagedByOthers = define("managed.others", "others (ignore in reclaim.yaml)")
	ManagedThrough  = define("managed.through", "%1 (%2)")
	ItsHandover     = define("managed.its-handover", "what its UpdatePolicy leaves to others")
	ItsConstruct    = define("managed.its-construct", "its construct path")
	MayFollow       = defineRow("managed.may-follow", "may follow %1", "It is updated only if the deploy changes %1.")
	MayFollowAnew   = defineRow("managed.may-follow-anew", "may be replaced", "It changes only if the deploy changes %1.")
	KeptAsDeployed  = define("managed.kept-as-deployed",
		"Its %1 stays as deployed. A reference gives another name for the same object now, which is no reason for a new one.")
	ReadAgain    = define("managed.read-again", "attributes read again")
	NotReadAgain = define("managed.not-read-again", "%1 has changed its attributes, and they could not be read again: %2")
)
