package words

// What a rollback creates again, and what it waits for.
var (
	RollbackCreatesAgain = defineRow("back.creates-again", "created again",
		"The release deleted or replaced this resource, so the rollback creates it again. Its name, ID or address may be new.")
	RollbackMayCreateAgain = define("back.may-create-again",
		"The rollback creates this resource again if that turns out to be necessary. Its name, ID or address may then be new.")
	RollbackCreatesSome   = define("back.creates-some", "a resource that is created again may get a new name, ID or address")
	RollbackFinalSnapshot = define("back.final-snapshot",
		"The earlier data is in the final snapshot %1. To restore that data, deploy a template that names the snapshot instead.")
	RollbackComesBackEmpty = defineRow("back.comes-back-empty", "comes back empty",
		"The resource comes back empty, because a rollback cannot restore its earlier data (%1).")
	RollbackNewKey = defineRow("back.new-key", "cannot decrypt old data",
		"A new key cannot decrypt data that the earlier key encrypted. To save the earlier key while its deletion is "+
			"pending, run aws kms cancel-key-deletion.")
	RollbackAwaitsDelete = define("back.awaits-delete",
		"This resource is created again only if the rollback can also delete %1, so that the stack is not left with both")
	RollbackAwaitsRecreated = define("back.awaits-recreated",
		"%1 is not rolled back, because it needs %2, which has not been created again")
	RollbackValueIsDead = defineRow("back.value-is-dead", "needs a deleted value",
		"The earlier value of the %1 refers to %3, which stack %2 has deleted. Roll back that stack first.")
)
