package words

// Confirming a delete.
var (
	DeleteConfirmed  = define("delete.confirmed", "a read confirms that it is gone")
	DeleteSuperseded = define("delete.superseded", "another resource has its name now")
	DeleteIgnored    = define("delete.ignored", "AWS accepted its delete, but it is still there; it is listed as an orphan")
	DeleteLags       = define("delete.lags", "AWS still shows the one that was just deleted")
	BaselineRecorded = define("deploy.baseline", "recorded how AWS shows it")
)

// Why a resource was not started, or not finished.
var (
	RunStopped           = define("run.stopped", "You stopped the run.")
	RunStoppedWaiting    = define("run.stopped-waiting", "You stopped the run while it waited. %1")
	RunStoppedCreating   = define("run.stopped-creating", "You stopped the run during the create, so it may exist.")
	RunStoppedUnverified = define("run.stopped-unverified", "You stopped the run before a read showed that it is yours.")
	RunStoppedDeleting   = define("run.stopped-deleting", "You stopped the run before the delete was confirmed.")
	RunStoppedUnready    = define("run.stopped-unready", "You stopped the run before it was ready.")
	RunNotStarted        = define("run.not-started", "Not started: %1.")
	RunWaitsFor          = define("run.waits-for", "It waits for %1.")
	RunMissingValue      = define("run.missing-value", "It needs a value from %1 that is not known yet.")
	RunStillUsed         = define("run.still-used", "%1 still depends on it.")
	RunOldStillUsed      = define("run.old-still-used", "The old one stays until %1 has moved to the new one.")
	RunOldAwaitsNew      = define("run.old-awaits-new", "The old one stays until the new one is created.")
	RunCutShort          = define("run.cut-short", "The run could not finish it: %1. The next run continues from there.")
	RunKeepsChanging     = define("run.keeps-changing", "It still changes after %1 reads. Plan again.")
	RunUnknownType       = define("run.unknown-type", "This version does not support %1.")
	RunTooLarge          = define("run.too-large",
		"Its properties take %1 bytes, and the limit is %2. Nothing was sent. Make them smaller, or use a local path if the type takes one.")
	RunNotEncoded  = define("run.not-encoded", "Its properties cannot be recorded: %1")
	RunNotApproved = define("run.not-approved", "It was not approved; it needs %1")
)

// What changed after the plan or the decision.
var (
	RunRecordChanged      = define("run.record-changed", "Its record changed during the run. Plan again.")
	RunChangedMeanwhile   = define("run.changed-meanwhile", "It changed since it was read (%1). Check again.")
	RunUnplannedAfterWait = define("run.unplanned-after-wait", "After the wait it needs a change that the plan did not show. %1 Plan again.")
	RunOtherTakenOver     = define("run.other-taken-over", "This is not the one that was taken over. %1 Plan again.")
	RunPlanOutdated       = define("run.plan-outdated", "It changed after you planned%1. Nothing was sent. Plan again.")
	RunUnplannedReplace   = define("run.unplanned-replace", "The plan did not show that it must be replaced. %1 Plan again.")
	RunFieldChanged       = define("run.field-changed", "%1 changed after you planned. Plan again.")
	RunFieldChangedUnseen = define("run.field-changed-unseen", "%1 was changed while the plan could not see it. Plan again.")
	RunDecisionVoid       = define("run.decision-void", `Your answer "%1" no longer applies%2. %3 Check again, then decide.`)
	RunFindingMoved       = define("run.finding-moved", `the result was "%1" and is "%2"`)
	RunRevisionMoved      = define("run.revision-moved", "the record went from revision %1 to %2")
	RunReadMoved          = define("run.read-moved", `%1 said "%2" and now says "%3"`)
	RunObjectMoved        = define("run.object-moved", "its ID or one of its properties changed")
	RunMore               = define("run.more", "and %1 more")
)

// Creates and updates.
var (
	RunStillRunning = define("run.still-running", "%1 Run the command again to keep waiting.")
	RunEqualSibling = define("run.equal-sibling", "The create of %1 may have left one just like it. Resolve that first: %2")
	RunSameRevision = define("run.same-revision", "AWS makes no second version of a function that has not changed. Edit the function, or keep its version with --move.")

	RunSameRevisionUnrecorded = define("run.same-revision-unrecorded",
		"AWS makes no second version of a function that has not changed. Edit the function, or take its newest version over: %1")

	RunNeverVisible     = define("run.never-visible", "AWS accepted the create of %1, but does not show it. Its record is kept. Plan again.")
	RunReadBeforeCreate = define("run.read-before-create", "The read before the create failed: %1")
	RunNameTaken        = define("run.name-taken",
		"%1 already exists, and nothing shows that it is yours. Nothing was sent. Choose another name, or plan again to take it over.")
	RunNoRequest          = define("run.no-request", "Its record does not say what was sent. To let it go: %1")
	RunTooManyTries       = define("run.too-many-tries", "Gave up for now after %1 tries. %2")
	RunRetryNeedsSecrets  = define("run.retry-needs-secrets", "A retry needs secrets that are not stored. Deploy from the template.")
	RunAppeared           = define("run.appeared", "%1 just appeared with this resource's tags. Nothing was sent. Check again: %2")
	RunNameShared         = define("run.name-shared", "%1. Rename one of them.")
	RunNoID               = define("run.no-id", "AWS reported success without an ID")
	RunCreateNotRecorded  = define("run.create-not-recorded", "It was created, but that could not be recorded: %1")
	RunNotTagged          = define("run.not-tagged", "It cannot be tagged as yours: %1")
	RunFinishNeedsSecrets = define("run.finish-needs-secrets",
		"It is kept. Finishing it needs secrets that are not stored. Deploy from the template.")
	RunUnanswered       = define("run.unanswered", "%1. It may have been carried out. A retry checks first, and continues.")
	RunNeverReady       = define("run.never-ready", "It was not ready in time (%1). A retry continues.")
	RunUnknownSuccessor = define("run.unknown-successor",
		"%1 has this resource's tags but no record, so this store may be an old copy. Nothing was sent. Restore the newer store, or remove its tag %2.")
	RunSendTooLate  = define("run.send-too-late", "not sent: the process stalled for %1, and another run may have taken over")
	RunSecretUnread = define("run.secret-unread", "cannot read a secret: %1. Its name is hidden, because %2 has a NoEcho value")
	RunNoSecrets    = define("run.no-secrets", "secrets cannot be read here")
)

// Deletes.
var (
	RunSameObject        = define("run.same-object", "The new one turned out to be the old one, so nothing is deleted.")
	RunLosesData         = define("run.loses-data", "Deleting it destroys %1. That needs --allow-data-loss %2")
	RunDeleteUnconfirmed = define("run.delete-unconfirmed", "The delete was sent, but could not be confirmed: %1")
	RunDeleteSlow        = define("run.delete-slow", "The delete was accepted, but it is still there. The next run checks again.")
	RunNothingToDelete   = define("run.nothing-to-delete", "There is nothing that may be deleted.")
	RunRecordGone        = define("run.record-gone", "Its record is already gone.")
)

// Waits.
var (
	RunNotVisible   = define("run.not-visible", "AWS does not show it yet.")
	RunUntilGone    = define("run.until-gone", "AWS is deleting it.")
	RunDeadRunsCall = define("run.dead-runs-call", "A last request of an earlier run could still arrive.")
	RunOldNotGone   = define("run.old-not-gone", "Version %1 had this name, and may not be gone yet.")
)

// Recovery.
var (
	RunNothingToRecover = define("run.nothing-to-recover", "There is nothing to recover. %1")
	RunNotOffered       = define("run.not-offered", `"%1" is not offered when the result is "%2".`)
	RunLeftAlone        = define("run.left-alone", "It is left as it is. %1")
	RunChooseOne        = define("run.choose-one", "Say which one you mean: --decide %1=CHOICE:PHYSICAL")
	RunLeftForPlan      = define("run.left-for-plan", "It is kept. The next plan shows what is left. %1")
	RunLetGo            = define("run.let-go", "It was let go. A note stays.")
	RunForgotten        = define("run.forgotten", "It is forgotten. Nothing in AWS was changed.")
	RunRestored         = define("run.restored", "It is kept as %1 again.")
)

// Details of steps in the journal.
var (
	RunNothingCreated    = define("run.nothing-created", "nothing was created")
	RunNothingFound      = define("run.nothing-found", "nothing was found")
	RunGoneSince         = define("run.gone-since", "it no longer exists")
	RunTry               = define("run.try", "try %1: %2 %3")
	RunAccepted          = define("run.accepted", "accepted")
	RunInSync            = define("run.in-sync", "as the template says")
	RunVerified          = define("run.verified", "a read shows that it is yours")
	RunReclaimed         = define("run.reclaimed", "kept: %1")
	RunReclaimedByTags   = define("run.reclaimed-by-tags", "kept because of its tags; it had no record")
	RunReclaimedToDelete = define("run.reclaimed-to-delete", "recorded in order to delete it")
	RunTakingOver        = define("run.taking-over", "taking over")
	RunTakenOver         = define("run.taken-over", "taken over")
	RunReplaced          = define("run.replaced", "replaced by version %1 because of %2")
	RunVacated           = define("run.vacated", "gone; version %1 takes its place")
	RunDeletedFirst      = define("run.deleted-first", "deleted to make room for version %1")
	RunBackTo            = define("run.back-to", "nothing was created; version %1 is current again")
	RunCurrentAgain      = define("run.current-again", "current again: version %1 is rolled back")
	RunRolledBack        = define("run.rolled-back", "rolled back: version %1 is current again")
	RunNoteRestored      = define("run.note-restored", "%1 turned its note back into a record")
	RunForgottenBy       = define("run.forgotten-by", "%1 by %2: %3")
	RunUnusableRecord    = define("run.unusable-record", "unusable record %1")
	RunForgottenNote     = define("run.forgotten-note", "note (%1)")
	RunForgottenRecord   = define("run.forgotten-record", "record (%1; %2)")
	RunUniqueID          = define("run.unique-id", "unique ID %1")
	RunOneTimeTag        = define("run.one-time-tag", "one-time tag %1")
	RunNoTrail           = define("run.no-trail", "no key and no one-time tag")
	RunLostCreate        = define("run.lost-create", "%1 %2 one-time tag %3")
)

// The run as a whole.
var (
	RunOtherStore      = define("run.other-store", "plan %1 was made with store %2, but this is store %3. Plan again here")
	RunUnknownApproval = define("run.unknown-approval", "%1 is approved, but it is not in the plan")
	RunOtherTemplate   = define("run.other-template", "plan %1 includes %2, which the template does not have. Plan again")
	RunUnknownOnly     = define("run.unknown-only", "--only %1: the plan has no such resource")
	RunOutputsFailed   = define("run.outputs-failed", "An output cannot be resolved: %1")
	RunOutputsTooLarge = define("run.outputs-too-large", "The outputs take %1 bytes and are not kept; the limit is %2.")
	RunDeletesLeft     = define("run.deletes-left", "nothing is uncertain, but the delete of %1 is not finished")
	RunNothingToDo     = define("run.nothing-to-do", "nothing to do")
	RunStoppedEarly    = define("run.stopped-early", "%1; stopped early: %2")
	RunEmergencyFailed = define("run.emergency-failed", "%1; the emergency file could not be written either: %2; not recorded: %3")
	RunStillLocked     = define("run.still-locked", "%1; the lock could not be released: %2")
	RunNotRolledBack   = define("run.not-rolled-back", "%1; it was not rolled back")
	RunRollbackFailed  = define("run.rollback-failed", "%1 was not rolled back: %2")
)

// Retries, and failures that a retry cannot fix.
var (
	Retrying          = define("retrying", "retrying, since this often passes by itself: %1")
	ReplacedMeanwhile = define("replaced-meanwhile", "%1. Another object has its name now, so the call was not retried; make a new plan")
	TagsNotVisible    = defineRow("tags-not-visible", "too early to say", "It exists and shows no tags yet. AWS can show tags late.")
	ServiceGaveUp     = defineRow("service-gave-up", "has failed",
		"%1. Fix the cause and change a property, or delete it and create it again: %2")
)

// What --no-wait and --full-wait do.
var (
	NotAwaited    = define("wait.not-awaited", "not waited for; AWS may still be working on it")
	AwaitsEarlier = defineRow("wait.awaits-earlier", "not waited for yet", "The last deploy did not wait for it. This one checks how it ended.")
	AwaitsVisible = define("wait.awaits-visible", "waiting %1 until all changes are visible")
)
