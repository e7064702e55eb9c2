package words

// Why something is an orphan, and what a check of it found.
var (
	OrphanRefused = define("orphan.refused",
		"AWS rejected the request to create this resource, so nothing was created. The next deploy tries again.")
	OrphanUncertain     = define("orphan.uncertain", "A deploy began to create this resource, and has recorded no result.")
	OrphanHalfTakenOver = define("orphan.half-taken-over", "A deploy began to take over this resource, and has recorded no result.")
	OrphanDeleteRefused = define("orphan.delete-refused", "AWS rejected the request to delete this resource.")
	OrphanHalfDeleted   = define("orphan.half-deleted",
		"Reclaim started to delete this resource, but never confirmed that it is gone.")
	OrphanReplaced   = define("orphan.replaced", "This resource was replaced, but has not been deleted.")
	OrphanRolledBack = define("orphan.rolled-back",
		"A rollback returned to the previous resource, but this newer resource has not been deleted.")
	OrphanLeft = define("orphan.left",
		"The destroy run %1 ended without deleting this resource.")
	OrphanNotDeleted = define("orphan.not-deleted", "Someone asked to delete this resource, but the delete did not run.")
	OrphanUnused     = define("orphan.unused", "The template no longer declares this resource (%1).")
	OrphanDropped    = define("orphan.dropped",
		"Reclaim no longer manages this resource. Its record was dropped by %1: %2.")
	OrphanRetained  = define("orphan.retained", "A Retain policy or the answer let-go kept this resource when it left the stack.")
	OrphanNote      = define("orphan.note", "Note: %1")
	OrphanUsedAgain = define("orphan.used-again", "%1 exists, and is managed again as %2 of stack %3.")
	OrphanCopy      = define("orphan.copy",
		"%1 exists and has this stack's tags. It is probably a duplicate: a create was interrupted, and %2 chose to "+
			"keep a different resource during the recovery.")
	OrphanFound    = define("orphan.found", "%1 exists, and it is yours.")
	OrphanUnproven = define("orphan.unproven",
		"%1 exists. It was retained, and nothing proves who owns it now. If it is yours, deploy with --take-over to "+
			"manage it again. Otherwise, delete it manually and check again.")
	OrphanSeveral = define("orphan.several",
		"%1 resources have the one-time tag (reclaim:nonce) that should identify only this resource, so Reclaim "+
			"cannot tell which of them is the original.")
	OrphanUnsearchable = define("orphan.unsearchable",
		"Reclaim cannot search for this resource, because it has neither a name nor a one-time tag (reclaim:nonce) "+
			"that identifies it. Look for it in AWS manually.")
	OrphanEarly        = define("orphan.early", "The resource was not found. It could still appear until %1.")
	OrphanDeletedEarly = define("orphan.deleted-early",
		"The resource was deleted, and AWS does not show it. Check again after %1 to confirm that it is gone.")
	OrphanGone = define("orphan.gone",
		"No resource in AWS has this resource's name, or the one-time tag (reclaim:nonce) that identifies it.")
	OrphanPartial = define("orphan.partial-template",
		"%1 uses a macro or a template in S3, so only a plan can list its resources. Run a plan, then repeat this "+
			"command without --file")
	OrphanUnplaced = define("orphan.unplaced",
		"The resource may exist, but the store has too little information to search for it. Search AWS for the "+
			"one-time tag (reclaim:nonce) with the value %1. If no resource has that tag, remove this entry with state "+
			"forget --note.")
	OrphanLate = define("orphan.late",
		"A request to create this resource got no response, and the stack now uses another resource. If AWS ran "+
			"that request late, a duplicate may exist.")
	OrphanDuplicate = define("orphan.duplicate",
		"%1 exists, and it is yours: AWS ran a request late, which created this duplicate.")
	OrphanLateUnchecked = define("orphan.late-unchecked", "could not search for a duplicate of %1 of stack %2: %3")
	OrphanGivenUp       = define("orphan.given-up",
		"The create request got no response, and no resource was found. Reclaim keeps this entry (a tombstone) to "+
			"find the resource if AWS runs the request late.")
	OrphanWatched = define("orphan.watched",
		"The resource was deleted. One of its create requests got no response, so Reclaim keeps this entry (a "+
			"tombstone) to find a duplicate if AWS runs that request late.")
	OrphanDeleteSent = define("orphan.delete-sent",
		"The delete request was sent, and AWS does not show the resource. Check again after %1 to confirm that it is gone.")
	OrphanMaybeRenamed = define("orphan.maybe-renamed",
		"only a plan can tell whether %2 was renamed to %1. Run a plan, then repeat this command without --file")
	OrphanSecret = define("orphan.secret-needed",
		"a condition may depend on the NoEcho parameter %1. Pass its value with --parameters")
)

// Orphans that CloudFormation may have or use.
var (
	OrphanAddedInTrial = define("orphan.added-in-trial",
		"Reclaim added this resource during a trial (an unfinished import from CloudFormation) that has ended. "+
			"The stack's other resources may still use it.")
	OrphanInCloudFormation = define("orphan.in-cloudformation", "%1 exists, and CloudFormation manages it now, in %2.")
	OrphanOwnerUnchecked   = define("orphan.owner-unchecked",
		"CloudFormation may have imported this resource in the meantime. To check, Reclaim needs the permission "+
			"cloudformation:DescribeStackResources.")
	OrphanStackUnchecked = define("orphan.stack-unchecked",
		"CloudFormation may manage this resource in the stack %1, which could not be read.")
	TombstoneStackLeft = define("orphan.stack-left",
		"cannot reclaim %1 (manage it again), because CloudFormation now manages its stack. Nothing was changed. "+
			"Import the stack first: %2")
)

// Answers about orphans and unfinished work that cannot be applied.
var (
	TombstoneCheckedGone     = define("orphan.checked-gone", "checked: it is gone")
	TombstoneCheckedUnproven = define("orphan.checked-stranger", "checked: nothing proves that the resource with its name is yours")
	TombstoneSuperseded      = define("orphan.superseded",
		"cannot reclaim %1 (manage it again), because the stack now has another resource with that logical ID. "+
			"Nothing was changed%2")
	TombstoneAnswerRefused = define("orphan.answer-refused", "cannot %1 %2: %3. Nothing was changed%4")
	AnswerNotOffered       = define("orphan.answer-not-offered", "that answer is not available for %1. Nothing was changed")
	AnswerOvertaken        = define("orphan.answer-overtaken",
		"another run resolved this resource first, so your answer was not applied. See: %1")
	NoLongerInStore      = define("orphan.no-longer-in-store", "%1 is no longer in the store")
	NoLongerOrphan       = define("orphan.no-longer", "it is no longer an orphan")
	CleanUpStopped       = define("orphan.clean-up-stopped", "the run stopped before it reached this orphan")
	OrphanRemovedAlready = define("orphan.removed-already", "skipping %1, because an earlier run has removed it")
	DeletesEmptyOrphans  = define("orphan.deletes-empty", "%1  # deletes the empty ones")
	PreviewHasChanged    = define("orphan.preview-changed", "The stack was used after the review, so it was not destroyed.")
)

// OrphanByDeploy names the run that says which resources are still wanted.
var OrphanByDeploy = define("orphan.by-plan", "run %1 of %2, deployed %3")
