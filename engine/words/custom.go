package words

// Custom resources in templates and plans.
var (
	CustomNoAttribute = define("custom-no-attribute", "the handler of %1 returned no attribute %2")
	CustomNoDrift     = define("custom-no-drift", "Custom resources cannot be read, so these were not checked: %1.")
	CustomUnreadable  = define("custom-unreadable", "A custom resource cannot be read; only its handler knows it.")
	CustomCalls       = define("custom-calls", "Sends %1 to its handler.")
	CustomNative      = define("custom-native", "Reclaim does this itself and calls no function.")
	CustomSame        = define("custom-same", "No property changed, so its handler is not called.")
	CustomRecordOnly  = defineRow("custom-record-only", "record only", "Only the record changes; its handler is not called.")
	CustomIfChanged   = defineRow("custom-if-changed", "updated if %1 changes", "Gets an Update only if %1 turns out to change.")
	CustomFixed       = defineRow("custom-fixed", "%1 cannot change",
		"The %1 of a custom resource cannot change. Give the resource a new logical ID.")
	CustomRecreate = defineRow("custom-recreate", "failed, created again",
		"Its Create failed (%1). A Delete cleans up before a new Create.")
	CustomNoSnapshot = define("custom-no-snapshot", "A custom resource has no snapshot. Change its policy to Delete or Retain.")
	CustomMaybeNew   = define("custom-maybe-new", "The update may end with a new physical ID, which replaces the resource.")
	CustomCannotPlan = defineRow("custom-cannot-plan", "cannot be read", "Cannot prepare its request: %1.")
	CustomNoSecrets  = define("custom-no-secrets", "cannot read its secret values from %1: %2. They need that object and this store's key file")
)

// Requests that are under way.
var (
	CustomWaiting     = define("custom-waiting", "waiting for the handler to answer the %1")
	CustomUnconfirmed = define("custom-unconfirmed", "waiting for an answer, but the %1 may not have arrived. To retry, stop and run: %2")
	CustomPolicyDelay = define("custom-policy-delay", "waiting for the handler's new permissions to take effect")
	CustomStopped     = define("custom-stopped", "Stopped before the handler answered the %1. Run the same command again to keep waiting.")
	CustomFailed      = define("custom-failed", "the %1 failed: %2")
	CustomNoHandler   = define("custom-no-handler", "%1. Its handler is gone. Restore it, or stop tracking the resource: %2")
	CustomShortWait   = define("custom-short-wait", "Your AWS credentials expire in %1, so the handler has only that long to answer.")
	CustomLog         = define("custom-log", "log: %1")
	CustomLogEmpty    = define("custom-log-empty", "Log group %1 has no lines of this request.")
	CustomLogHidden   = define("custom-log-hidden", "The log is not shown because it may contain secrets. Read it in log group %1.")
	CustomLogFailed   = define("custom-log-failed", "cannot read the handler's log: %1")
	CustomNotCleaned  = define("custom-not-cleaned", "cannot delete a file that is no longer needed: %1")
	CustomOldStays    = define("custom-old-stays", "The handler replaced %1. It gets no Delete until you run the command again with %2 added.")
	CustomStillUsed   = define("custom-still-used", "%1 now manages the same thing, so only the record goes.")
	CustomPlanAgain   = define("custom-plan-again", "The resource changed since the plan. Run the same command again.")
	CustomGivenUp     = define("custom-given-up", "The %1 was given up without an answer.")
)

// Requests that a run left open.
var (
	CustomNotChecked = define("custom-not-checked", "The %1 has no recorded answer, and AWS was not checked.")
	CustomUnknown    = define("custom-unknown", "Cannot check whether the handler answered the %1: %2")
	CustomAnswered   = defineRow("custom-answered", "answered %2", "The handler answered the %1 with %2.")
	CustomRunning    = defineRow("custom-running", "no answer yet", "The handler has not answered the %1 yet. It has until %2.")
	CustomMaybeSent  = defineRow("custom-maybe-sent", "perhaps not sent",
		"The %1 may not have reached the handler. Wait until %2, or retry now with the same request ID.")
	CustomNeverSent = defineRow("custom-never-sent", "probably not sent",
		"The %1 has no answer and probably never reached the handler.")
	CustomRepeatable = defineRow("custom-repeatable", "safe to repeat", "The %1 was interrupted. It is safe to repeat.")
	CustomTimedOut   = defineRow("custom-timed-out", "no answer",
		"The handler did not answer the %1 by %2. Check that it answers on every path, "+
			"that its own timeout is long enough, and that it can reach the S3 bucket %3 (from a VPC: routes and endpoint policy).")

	CustomRecorded    = define("custom-recorded", "%1 request %2 recorded")
	CustomRefused     = define("custom-refused", "AWS refused the request: %1")
	CustomAccepted    = define("custom-accepted", "AWS accepted the request as %1")
	CustomOtherAnswer = define("custom-other-answer", "ignored an answer to another request, %1")

	CustomThenRecord = defineRow("custom-then-record", "record the answer", "The answer is recorded.")
	CustomThenWait   = defineRow("custom-then-wait", "wait", "Waits for the answer; Lambda may retry for up to 6 hours.")
	CustomThenRetry  = defineRow("custom-then-retry", "send it again", "Sends the request again with the same request ID.")
	CustomRetryRisk  = define("custom-retry-risk", "A handler that ignores the request ID may do its work twice.")
	CustomThenEnter  = defineRow("custom-then-enter", "enter its ID",
		"You give the physical ID that the handler should have answered; Reclaim cannot check it.")
	CustomThenSuccess = defineRow("custom-then-success", "count it as done",
		"Counts as SUCCESS with this physical ID and no new attributes.")
	CustomThenDelete = defineRow("custom-then-delete", "delete it", "Sends a Delete with this physical ID.")
	CustomThenFailed = defineRow("custom-then-failed", "count it as failed", "Counts as FAILED; the next deploy sends a new Update.")
	CustomThenForget = defineRow("custom-then-forget", "let it go", "Reclaim stops tracking it; whatever the handler created stays.")
	CustomData       = define("custom-data", "data that its handler keeps")
)
