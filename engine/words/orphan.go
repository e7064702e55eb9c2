package words

// Why something is an orphan, and what a check of it found.
var (
	OrphanRefused       = define("orphan.refused", "AWS refused to create this, so it made nothing. The next deploy tries again.")
	OrphanUncertain     = define("orphan.uncertain", "A deploy stopped while it created this.")
	OrphanHalfTakenOver = define("orphan.half-taken-over", "A deploy stopped while it took this over.")
	OrphanDeleteRefused = define("orphan.delete-refused", "AWS refused to delete it.")
	OrphanHalfDeleted   = define("orphan.half-deleted", "Its deletion was started and never confirmed.")
	OrphanReplaced      = define("orphan.replaced", "It was replaced. This old one was not deleted.")
	OrphanRolledBack    = define("orphan.rolled-back", "It was rolled back. This newer one was not deleted.")
	OrphanLeft          = define("orphan.left", "Destroy %1 ended and left it.")
	OrphanNotDeleted    = define("orphan.not-deleted", "Somebody asked to delete it, and the delete did not run.")
	OrphanUnused        = define("orphan.unused", "The template no longer names it (%1).")
	OrphanDropped       = define("orphan.dropped", "Its record was dropped by %1: %2.")
	OrphanRetained      = define("orphan.retained", "Its policy kept it when the stack removed or replaced it.")
	OrphanNote          = define("orphan.note", "Note: %1")
	OrphanUsedAgain     = define("orphan.used-again", "%1 exists, and %2 of stack %3 has it again.")
	OrphanCopy          = define("orphan.copy", "%1 exists with your tags. It is probably somebody's copy: %2 chose another one.")
	OrphanFound         = define("orphan.found", "%1 exists, and it is yours.")
	OrphanUnproven      = define("orphan.unproven", "%1 exists. It was retained, and nothing proves whose it is now. "+
		"If it is yours, a deploy with --take-over gets it back. Or delete it by hand, and check again.")
	OrphanSeveral      = define("orphan.several", "%1 carry its one-time tag, and nothing tells the copy from the original.")
	OrphanUnsearchable = define("orphan.unsearchable", "It has no name and no one-time tag to search for. Check by hand.")
	OrphanEarly        = define("orphan.early", "Nothing is there yet. It could still appear until %1.")
	OrphanDeletedEarly = define("orphan.deleted-early", "It was deleted, and nothing is there. A check after %1 can confirm that.")
	OrphanGone         = define("orphan.gone", "Nothing has its name or its one-time tag.")
	OrphanPartial      = define("orphan.partial-template",
		"only a plan can list the resources of %1, which has a macro or a template in S3. Plan it, then leave out --file")
	OrphanUnplaced = define("orphan.unplaced",
		"It may exist: this note has too little to search by. Search AWS for the one-time tag %1. If nothing has it, use state forget --note.")
	OrphanLate          = define("orphan.late", "A request to create it got no answer, and the stack went on with another one.")
	OrphanDuplicate     = define("orphan.duplicate", "%1 exists, and it is yours: a request ran late and made this duplicate.")
	OrphanLateUnchecked = define("orphan.late-unchecked", "could not search for a duplicate of %1 of stack %2: %3")
	OrphanGivenUp       = define("orphan.given-up", "Its create got no answer, and nothing was found. This note watches in case it runs late.")
	OrphanWatched       = define("orphan.watched", "It was deleted. A request to create it got no answer, so this note watches in case it runs late.")
	OrphanDeleteSent    = define("orphan.delete-sent", "Its delete was sent, and nothing is there. A check after %1 can confirm that it is gone.")
	OrphanMaybeRenamed  = define("orphan.maybe-renamed", "only a plan can tell whether %1 is %2 renamed. Plan it, then leave out --file")
	OrphanSecret        = define("orphan.secret-needed", "a condition may depend on the NoEcho parameter %1. Give its value with --parameters")
)

// Orphans that CloudFormation may have or use.
var (
	OrphanAddedInTrial     = define("orphan.added-in-trial", "It was added during a trial that has ended. The stack's other resources may still use it.")
	OrphanInCloudFormation = define("orphan.in-cloudformation", "%1 exists, and CloudFormation manages it now, in %2.")
	OrphanOwnerUnchecked   = define("orphan.owner-unchecked",
		"CloudFormation may have imported it since. Checking that needs access to cloudformation:DescribeStackResources.")
	OrphanStackUnchecked = define("orphan.stack-unchecked", "CloudFormation may manage it in %1, which could not be read.")
	NoteStackLeft        = define("orphan.stack-left", "cannot reclaim %1: its stack was left to CloudFormation. Nothing was changed. Take the stack over first: %2")
)

// Answers about orphans and unfinished work that cannot be applied.
var (
	NoteCheckedGone     = define("orphan.checked-gone", "checked: it is gone")
	NoteCheckedStranger = define("orphan.checked-stranger", "checked: nothing proves that the resource with its name is yours")
	NoteSuperseded      = define("orphan.superseded", "cannot reclaim %1: the stack has another one now. Nothing was changed%2")
	NoteAnswerRefused   = define("orphan.answer-refused", "cannot %1 %2: %3. Nothing was changed%4")
	AnswerNotOffered    = define("orphan.answer-not-offered", "that answer is not offered for %1. Nothing was changed")
	AnswerOvertaken     = define("orphan.answer-overtaken", "another run resolved it first, so your answer was not applied. See: %1")
	NoLongerInStore     = define("orphan.no-longer-in-store", "%1 is no longer in the store")
	NoLongerOrphan      = define("orphan.no-longer", "it is no longer an orphan")
	CleanUpStopped      = define("orphan.clean-up-stopped", "stopped before its turn")
)

// OrphanByDeploy names the run that says which resources are still wanted.
var OrphanByDeploy = define("orphan.by-plan", "run %1 of %2, deployed %3")
