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
	RollbackOfRemoval  = define("rollback.of-removal", "%1 only deletes, and a rollback brings nothing back. To find a deploy instead: %2")
	RollbackOfRollback = define("rollback.of-rollback", "%1 is itself a rollback, which can be resumed but not rolled back. Next: %2")
	StaysTakenOver     = define("rollback.stays-taken-over", "%1: kept, because %2 took it over or reclaimed it and did not create it")
	StaysOfOtherRun    = define("rollback.stays-of-other-run", "%1: kept, because %2 only began it and another run may have created it")
	StaysDeleted       = define("rollback.stays-deleted", "%1: removed by %2, and not created again")
	StaysChanged       = define("rollback.stays-changed",
		"%1: changed in place by %2. A rollback restores no old values: deploy the earlier template for that")
)

// What a rollback to an earlier deploy does, and what it cannot do.
var (
	BackTo              = define("back.to", "the stack goes back to %1, which ended at %2")
	BackUndoesMore      = define("back.undoes-more", "this also undoes %1")
	BackNotCreated      = define("back.not-created", "%1: kept, because the runs that are undone did not create it")
	BackReplacedStays   = define("back.replaced-stays", "%1: a replaced version is kept until the next deploy, because nothing shows that the runs that are undone created it")
	BackNoSource        = define("back.no-source", "the stack cannot go back to %1, because %2. This only removes what %3 created")
	BackCurrentAgain    = defineRow("back.current-again", "current again", "The old one, %1, is current again.")
	BackUntouched       = define("back.untouched", "The runs that are undone did not touch it, so it stays as it is.")
	BackLeavesDrift     = define("back.leaves-drift", "others (a rollback leaves drift alone)")
	BackToMangledImport = define("back.to-mangled-import",
		"The imported %1 has a ?, which CloudFormation shows for each character outside ASCII. It would be deployed as ?. "+
			"To get the text that ran then, deploy your own template of that time.")
	BackToDriftedImport = define("back.to-drifted-import",
		"It was imported with drift, so this brings the values of CloudFormation's template, and not those that it had then. "+
			"To get those, deploy a template that has them.")
	BackOutputDeleted = define("back.output-deleted", "this would go back to an output of %1 that names %2, which is deleted. "+
		"Check out the app's earlier templates, and deploy them")
	BackThirdValue = defineRow("back.third-value", "%1 was changed outside",
		"%1 is %2, which is neither the old value nor one that was deployed since. Somebody may have repaired it.")
	BackThirdContent = defineRow("back.third-content", "overwrites a hotfix", "%1 is not what the last deploy has left. Somebody may have repaired it.")
	BackReadsSecrets = define("back.reads-secrets", "Its references to secrets give today's values, so no rotation is undone.")
	BackGone         = defineRow("back.gone", "was deleted", "It was deleted, and a rollback creates nothing.")
	BackOldOneGone   = defineRow("back.old-one-gone", "old one is gone", "The one that it replaced is gone, and a rollback creates nothing.")
	BackWouldReplace = defineRow("back.would-replace", "needs a new one", "To change its %1 back takes a new one, and a rollback creates nothing.")
	BackIDTaken      = defineRow("back.id-taken", "was moved to %1",
		"The earlier one was moved to %1, and another one has its ID by now. Deploy a template without that newer one first.")
	BackMoveUnfinished = defineRow("back.move-unfinished", "was moved to %1",
		"It was moved to %1, and cannot move back while a create or delete of it is unfinished. Recover or deploy the stack first.")
	BackOldOneGoing      = defineRow("back.old-one-going", "old one is going", "The one that it replaced is being deleted.")
	BackAwaitsOldOne     = define("back.awaits-old-one", "It stays until the stack has gone back to the one that it replaced.")
	BackKeepsNewOne      = define("back.keeps-new-one", "The one that it replaced is gone. This one fits the earlier template, so it stays.")
	BackDeployApp        = define("back.deploy-app", "A deploy of the app's earlier templates can create it again, but restores no data.")
	BackDeployAsOf       = define("back.deploy-as-of", "A deploy can create it again, but restores no data: %1")
	BackNotRetried       = define("back.not-retried", "It was not created. A rollback has begun, so it is not tried again.")
	BackOnlyOrders       = define("back.only-orders", "no longer waits for what is rolled back")
	OutputsStayWithdrawn = define("back.outputs-withdrawn", "this leaves the stack without these outputs: %1. To bring them back too: %2")
	ReleaseStaysIn       = define("back.release-stays-in", "%1  # %2 still has the failed release")
	ImportDidNotReturn   = define("back.import-did-not-return", "%1  # %2 still imports a value that did not come back")
	ReleaseCannotGoBack  = define("back.release-cannot-go-back", "the failed release stays in %1, where a rollback would not get through. "+
		"To go back, check out the app's earlier templates, and plan them with their parameters")
	ReleaseNeedsTemplates = define("back.release-needs-templates", "%1  # %2 still has the failed release. "+
		"To go back instead, check out the earlier templates, and plan them with their parameters")
	ReleasedInPart = define("run.released-in-part",
		"deployed all the same: %1. A rollback takes back only the stacks that its plan shows")
	StaysWithoutFlag = define("back.stays-without-flag", "%1: changed in place by %2. To undo that too, add --undo-updates")
)

// Why a deploy's stored source cannot be used, or what it lacks.
var (
	SourceLacks    = define("source.lacks", "the stored source lacks %1")
	SourceOtherKey = define("source.other-key", "the store's hash key is missing, or is not the one that encrypted its templates")
	SourceNone     = define("source.none", "that run stored no templates")
	SourcePruned   = define("source.pruned", "the store keeps only the templates of the last %1 complete deploys")
	SourceUnusable = define("source.unusable", "cannot deploy %1 again, because %2. Next: %3")
	SecretDecides  = define("source.secret-decides",
		"condition %2 depends on the secret parameter %1, and no secret is stored. Give its value again with --parameters %1=…")
	SecretAgain     = defineRow("source.secret-again", "needs a secret", "It needs a secret, and none is stored. Give the earlier value again: %1")
	SecretNotStored = defineRow("source.secret-not-stored", "needs a secret",
		"It needs a secret that the template had as text, and none is stored. Deploy the earlier template itself.")
	SecretNotTheOld = define("source.secret-not-the-old", "parameter %1 does not have the value that %2 deployed, so it is not used")
	NotASecret      = define("source.not-a-secret", "--parameters %1: a rollback takes only secrets, and uses the stored values for the rest")
	AssetGone       = defineRow("source.asset-gone", "code is gone", "It needs the upload %1, which was deleted. Deploy it from its sources.")
	AssetUnchecked  = defineRow("source.asset-unchecked", "code not checked", "Its uploaded code could not be checked: %1")
)
