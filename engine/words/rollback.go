package words

// What a rollback removes, and why it leaves the rest.
var (
	NotFromThatDeploy = defineRow("rollback.not-from-that-deploy", "not from that deploy",
		"Nothing shows that deploy %1 created it, so it stays.")
	RollbackNoProof = defineRow("rollback.no-proof", "no proof",
		"It is only probably yours, so a rollback leaves it. A destroy can delete it, with its own approval.")
	StillUsed      = defineRow("rollback.still-used", "still used by %1", "%1 stays, and uses it.")
	NewerOneExists = defineRow("rollback.newer-one-exists", "newer one exists",
		"A later deploy replaced it. The next deploy removes it.")
	OldOneGone = defineRow("rollback.old-one-gone", "old one is gone",
		"It replaced another one, which is deleted. Without this one there would be none.")
	DeployEarlier = define("rollback.deploy-earlier", "To go back, deploy the earlier template.")
	OldOneGoing   = defineRow("rollback.old-one-going", "old one is going",
		"It replaced another one, which is being deleted. Without this one there would be none.")
	DeployBoth         = define("rollback.deploy-both", "To go back, deploy the newer template again, then the earlier one.")
	OldIDMissing       = defineRow("rollback.old-idmissing", "ID is missing", "The store does not know the ID of the one that it replaced.")
	NeedsOldOne        = define("rollback.needs-old-one", "The rollback needs the old one, %1.")
	OldOneNotVisible   = defineRow("rollback.old-one-not-visible", "not visible yet", "The old one, %1, is not visible yet.")
	CreatedByRun       = define("rollback.created-by-run", "Deploy %1 created it.")
	OldOneRestored     = define("rollback.old-one-restored", "First the stack goes back to the old one, %1.")
	RollbackNoRun      = define("rollback.no-run", "no run %1 of %2. Next: %3")
	RollbackOfDestroy  = define("rollback.of-destroy", "%1 is a destroy, which can be resumed but not rolled back. Next: %2")
	RollbackOfRollback = define("rollback.of-rollback", "%1 is itself a rollback, which can be resumed but not rolled back. Next: %2")
	StaysTakenOver     = define("rollback.stays-taken-over", "%1: kept, because %2 took it over or reclaimed it and did not create it")
	StaysOfOtherRun    = define("rollback.stays-of-other-run", "%1: kept, because %2 only began it and another run may have created it")
	StaysDeleted       = define("rollback.stays-deleted", "%1: removed by %2, and not created again")
	StaysChanged       = define("rollback.stays-changed",
		"%1: changed in place by %2. A rollback restores no old values: deploy the earlier template for that")
)
