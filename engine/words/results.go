package words

// What a release has left undone, and the values that its stacks pass on through SSM.
var (
	RunOutputsUnresolved = define("run.outputs-unresolved", "%1. The release is live, but these outputs could not be resolved: %2")
	RunLeavesDeletes     = define("run.leaves-deletes", "%1. These resources are still to be deleted: %2")
	NeverStarted         = define("release.never-started", "%1 did not start")

	ParameterUnexpected = define("lookup.parameter-unexpected",
		"the %1 does not have the value that stack %2 was planned to write. Deploy %2 first, or make a new plan")
	ParameterChangedByDeploy = define("lookup.parameter-changed-by-deploy",
		"the %1 changed during this deploy, and the saved plan of stack %2 has the old value. Make a new plan")
	ParameterWrittenLater = define("lookup.parameter-written-later",
		"stack %2 reads the %1, which stack %3 changes in this deploy. Because %3 cannot be deployed first, "+
			"%2 gets the old value. Deploy again afterwards to pass on the new value")

	OwnParameterWrittenLater = define("lookup.own-parameter-written-later",
		"stack %2 both changes and reads the %1. A saved plan has the old value, so deploy again afterwards to pass on the new value")

	VersionKept = define("move.version-kept",
		"%1 keeps the existing version under its new logical ID, because AWS would refuse to publish a new one")
)
