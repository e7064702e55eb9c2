package words

// The test of a release.
var (
	TestRuns       = define("verify.runs", "Before any delete, a deploy of the whole stage tests the release: %1")
	TestFailed     = define("verify.failed", "The test exited %1.")
	TestKilled     = define("verify.killed", "A signal ended the test.")
	TestNeedsWhole = define("verify.needs-whole", "This deploy is not tested, because it sends only a part of its stage. Alarms still count.")
	TestAwaitsRest = define("verify.awaits-rest",
		"What was sent is live, and is not tested, because a change was left out. The deploy that sends the rest runs the test.")
	TestStillOwed    = define("verify.still-owed", "An earlier release has not passed its test. Only a deploy of the whole stage runs that test.")
	DeleteAwaitsTest = define("verify.delete-waits", "kept until a deploy of the whole stage has passed the test")
	TestTimedOut     = define("verify.timed-out", "The test did not end within %1.")
	TestNotStarted   = define("verify.not-started", "The test could not start: %1")
	TestNotHere      = define("verify.not-here", "The test was not run, because no reclaim.yaml here has the release's verify command.")
	TestDiffers      = define("verify.differs", "verify in reclaim.yaml is not what this plan was made with")
	TestSkipped      = define("verify.skipped", "warning: the release is not tested, because of --allow-unguarded verify")
)

// A bad release, and the ways out.
var (
	BadRelease        = define("verify.bad", "The release is bad, and is held. %1")
	BadReleaseUndone  = define("verify.undoing", "Going back is plain, so it is rolled back.")
	BadReleaseIsLive  = define("verify.live", "It is still live, and nothing was deleted. A person must decide:")
	BadAfterDeletes   = define("verify.after-deletes", "It is still live. It failed only after its deletes, so a person must decide.")
	BadReleaseGoBack  = define("verify.go-back", "To review the rollback:  %1")
	BadReleaseGoOn    = define("verify.go-on", "To go on instead, deploy the fix with --end-hold %1")
	BadReleaseOrFix   = define("verify.or-fix", "%1  # or deploy the fix to all its stacks, with --end-hold %2")
	VerdictMayBeWrong = define("verify.may-be-wrong",
		"If the test or alarm was wrong, deploy the same commit with --end-hold %1. To skip that check, add %2.")
	BadReleaseStays   = define("verify.stays", "The release is bad, and is still live.")
	BadReleaseIsFirst = define("verify.first", "The release is bad, and stays, because there is no earlier one. Deploy a fix.")
	AlarmMustRecover  = define("verify.must-recover",
		"The alarm %1 fires since an earlier release, and must be quiet when this watch ends, unless you pass --allow-unguarded.")
)

// Why going back is not plain.
var (
	DoubtOpens      = define("verify.doubt-opens", "- Going back would open access or drop a protection: %1.")
	DoubtUnread     = define("verify.doubt-unread", "- Going back could reopen a route of %1, whose document Reclaim cannot read.")
	DoubtIndex      = define("verify.doubt-index", "- Going back would remove an index of %1.")
	DoubtCustom     = define("verify.doubt-custom", "- Going back would call the handler of %1.")
	DoubtLoses      = define("verify.doubt-loses", "- Going back would lose data of %1.")
	DoubtPartial    = define("verify.doubt-partial", "- %1 cannot go back with --yes alone.")
	DoubtReturned   = define("verify.doubt-returned", "- %2 has returned to the templates of %1, as in a revert. Going back would undo that revert.")
	DoubtUnverified = define("verify.doubt-unverified", "- It replaced %1, which has not passed its own verification. To undo that too:  %2")
	DoubtFiring     = define("verify.doubt-firing", "- %1 already fired when it began, so what it replaced may be no better.")
	DoubtFollowsBad = define("verify.doubt-follows-bad", "- The bad release %1 was still live when it began.")
	DoubtNotAllowed = define("verify.doubt-not-allowed", "- This command's flags allow no rollback.")
	DoubtUnplanned  = define("verify.doubt-unplanned", "- Its rollback could not start.")
)

// A verification that has no verdict.
var (
	ReleaseUnverified = define("verify.none",
		"The release is not verified, so nothing was deleted or rolled back. The next deploy verifies it again. "+
			"To skip a broken test, add --allow-unguarded verify.")
	UnverifiedAfterDeletes = define("verify.none-after-deletes",
		"The release is not verified since its deletes. Nothing was rolled back, and the next deploy verifies it again.")
	VerdictNotStored      = define("verify.not-stored", "The result of the verification could not be stored: %1")
	VerificationTaken     = define("verify.taken", "A rollback has taken over this release, so the deploy has stopped. It deleted nothing.")
	VerificationTakenLate = define("verify.taken-late", "A rollback has taken over this release after its deletes, so the deploy has stopped.")
	VerificationStopped   = define("verify.stopped", "Run %1 was only verifying %2, so this rollback has taken its lock. That deploy stops.")
	VerificationEnded     = define("verify.ended", "Run %1 has ended its verification since this plan, so nothing was sent. Repeat the rollback.")
)
