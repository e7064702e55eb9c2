package words

// Values that move without an edit of the template.
var (
	ManagedByOthers = define("managed.others", "others (ignore in reclaim.yaml)")
	ManagedThrough  = define("managed.through", "%1 (%2)")
	ItsConstruct    = define("managed.its-construct", "its construct path")
	MayFollow       = defineRow("managed.may-follow", "may follow %1", "It is updated only if the deploy changes %1.")
	MayFollowAnew   = defineRow("managed.may-follow-anew", "may be replaced", "It changes only if the deploy changes %1.")
	KeptAsDeployed  = define("managed.kept-as-deployed",
		"Its %1 stays as deployed. A reference gives another name for the same object now, which is no reason for a new one.")
	ReadAgain    = define("managed.read-again", "attributes read again")
	NotReadAgain = define("managed.not-read-again", "%1 has changed its attributes, and they could not be read again: %2")
)
