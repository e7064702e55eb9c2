package words

// Custom resources in templates and plans.
var (
	CustomNoAttribute = define("custom-no-attribute", "the handler of %1 returned no attribute %2")
	CustomNoDrift     = define("custom-no-drift",
		"Custom resources cannot be read, so these were not checked for drift: %1.")
	CustomUnreadable = define("custom-unreadable",
		"Reclaim cannot read a custom resource, because only its handler knows its state.")
	CustomCalls      = define("custom-calls", "Sends the %1 request to the custom resource's handler.")
	CustomNative     = define("custom-native", "Reclaim does this work itself, without invoking the handler function.")
	CustomSame       = define("custom-same", "No property changed, so the handler is not called.")
	CustomRecordOnly = defineRow("custom-record-only", "record only",
		"Only Reclaim's store is updated. The handler is not called.")
	CustomIfChanged = defineRow("custom-if-changed", "updated if %1 changes",
		"The handler receives an Update request only if the deploy changes %1.")
	CustomFixed = defineRow("custom-fixed", "%1 cannot change",
		"The %1 of a custom resource cannot change. Use a new logical ID for the resource.")
	CustomRecreate = defineRow("custom-recreate", "failed, created again",
		"The Create request failed (%1). Reclaim sends a Delete request to clean up, and then a new Create request.")
	CustomNoSnapshot = define("custom-no-snapshot",
		"A custom resource cannot have a snapshot. Change its policy to Delete or Retain.")
	CustomMaybeNew = define("custom-maybe-new",
		"The handler may return a new physical ID, which would replace the resource.")
	CustomCannotPlan = defineRow("custom-cannot-plan", "cannot be read", "Cannot prepare the request for the handler: %1.")
	CustomNoSecrets  = define("custom-no-secrets",
		"cannot read the custom resource's secret values from %1: %2. Reclaim needs both that S3 object and the "+
			"state store's key file to read the values")
)

// Requests that are under way.
var (
	CustomWaiting     = define("custom-waiting", "waiting for the handler to respond to the %1")
	CustomUnconfirmed = define("custom-unconfirmed",
		"waiting for a response, but the handler may not have received the %1. To retry, stop this command and run: %2")
	CustomPolicyDelay = define("custom-policy-delay", "waiting for the handler's new permissions to take effect")
	CustomLogDelay    = define("custom-log-delay", "waiting for a handler's last log lines, which would create the group again")
	CustomStopped     = define("custom-stopped",
		"Stopped before the handler responded to the %1. Run the same command again to keep waiting.")
	CustomFailed    = define("custom-failed", "the %1 failed: %2")
	CustomNoHandler = define("custom-no-handler",
		"%1. The handler no longer exists. Restore the handler, or stop tracking the resource: %2")
	CustomShortWait = define("custom-short-wait",
		"Your AWS credentials expire in %1, so the handler has only that long to respond. If the handler needs "+
			"more time, deploy with --role-arn, which gives it up to an hour.")
	CustomQueued  = define("custom-queued", "waiting for another custom resource that works on the same bucket or log group")
	CustomCrashed = define("custom-crashed",
		"The handler's log shows a crash. Lambda may run the handler again, so Reclaim keeps waiting until %1. To "+
			"stop waiting, press Ctrl-C twice, and then run: %2")
	CustomWaitingAfterCrash = define("custom-waiting-after-crash",
		"the handler crashed; still waiting for a response to the %1")
	CustomLog        = define("custom-log", "log: %1")
	CustomLogEmpty   = define("custom-log-empty", "Log group %1 has no entries for this request.")
	CustomLogHidden  = define("custom-log-hidden", "The log is not shown because it may contain secrets. Read it in log group %1.")
	CustomLogFailed  = define("custom-log-failed", "cannot read the handler's log: %1")
	CustomNotCleaned = define("custom-not-cleaned", "cannot delete a file that is no longer needed: %1")
	CustomOldStays   = define("custom-old-stays",
		"The handler replaced %1 with a new physical resource. Reclaim sends no Delete request for the old "+
			"resource until you run the command again with %2 added.")
	CustomStillUsed = define("custom-still-used",
		"%1 now manages the same physical resource, so Reclaim sends no Delete request, and only stops tracking "+
			"this logical ID.")
	CustomPlanAgain = define("custom-plan-again", "The resource changed since the plan. Run the same command again.")
	CustomGivenUp   = define("custom-given-up", "Reclaim stopped waiting for the %1, which got no response.")
)

// Requests that a run left open.
var (
	CustomNotChecked = define("custom-not-checked",
		"No response to the %1 is recorded, and Reclaim has not checked AWS for one.")
	CustomUnknown  = define("custom-unknown", "Cannot check whether the handler responded to the %1: %2")
	CustomAnswered = defineRow("custom-answered", "answered %2", "The handler responded to the %1 with %2.")
	CustomRunning  = defineRow("custom-running", "no response yet",
		"The handler has not responded to the %1 yet. It has until %2.")
	CustomMaybeSent = defineRow("custom-maybe-sent", "perhaps not sent",
		"The %1 may not have reached the handler. Wait until %2, or retry now with the same request ID.")
	CustomNeverSent = defineRow("custom-never-sent", "probably not sent",
		"The %1 got no response, and probably never reached the handler.")
	CustomRepeatable = defineRow("custom-repeatable", "safe to repeat", "The %1 was interrupted. It is safe to repeat.")
	CustomTimedOut   = defineRow("custom-timed-out", "no response",
		"The handler did not respond to the %1 by %2. Check that the handler responds on every code path, that its "+
			"own timeout is long enough, and that it can reach the S3 bucket %3 (from a VPC, check the routes and the "+
			"endpoint policy).")
	CustomURLExpired = defineRow("custom-url-expired", "no response in time",
		"No response to the %1 arrived by %2, when the response URL expired together with your AWS credentials. If "+
			"the handler needs more time, --role-arn gives it up to an hour. Otherwise check that the handler responds "+
			"on every code path, and that it can reach the S3 bucket %3.")

	CustomRecorded    = define("custom-recorded", "%1 request %2 recorded")
	CustomRefused     = define("custom-refused", "AWS rejected the request: %1")
	CustomAccepted    = define("custom-accepted", "AWS accepted the request as %1")
	CustomOtherAnswer = define("custom-other-answer", "ignored a response to another request, %1")

	CustomThenRecord = defineRow("custom-then-record", "record the response", "Records the handler's response.")
	CustomThenWait   = defineRow("custom-then-wait", "wait",
		"Waits for the handler's response. Lambda may retry for up to 6 hours.")
	CustomThenRetry = defineRow("custom-then-retry", "send it again", "Sends the request again with the same request ID.")
	CustomRetryRisk = define("custom-retry-risk", "A handler that ignores the request ID may do its work twice.")
	CustomThenEnter = defineRow("custom-then-enter", "enter its ID",
		"You enter the physical ID that the handler should have returned. Reclaim cannot check that ID.")
	CustomThenSuccess = defineRow("custom-then-success", "count it as done",
		"Treats the request as SUCCESS, with this physical ID and no new attributes.")
	CustomThenDelete = defineRow("custom-then-delete", "delete it",
		"Sends the handler a Delete request with this physical ID.")
	CustomThenFailed = defineRow("custom-then-failed", "count it as failed",
		"Treats the request as FAILED. The next deploy sends a new Update request.")
	CustomThenForget = defineRow("custom-then-forget", "let it go",
		"Reclaim stops tracking the custom resource. Anything that the handler created stays in AWS.")
	CustomData = define("custom-data", "data that its handler keeps")
)

// The test of a presigned URL.
var (
	CustomNotInvoked = define("custom-not-invoked",
		"Reclaim did not invoke the handler, because its response could be lost: %1")
	CustomUploadUntested = define("custom-upload-untested", "a test upload to bucket %1 failed: %2")
	CustomUploadDenied   = define("custom-upload-denied",
		"S3 denied a test upload to bucket %1 through a presigned URL: %2. If a policy requires an encryption header, "+
			"exempt that bucket from the policy. Your credentials also need s3:PutObject for the bucket")
)

// Replaced physical IDs that are the names of log streams.
var (
	CustomOldDefaultID = defineRow("custom-old-default-id", "old default ID",
		"An update replaced this physical ID, which is only the name of the handler's log stream. Deploys send no "+
			"Delete request for the ID, and Reclaim lists it as an orphan.")
	CustomDefaultIDOrphaned = define("custom-default-id-orphaned",
		"The old physical ID %1 is the name of the handler's log stream, which changes with most updates. Reclaim sent "+
			"no Delete request for that ID, and later deploys ignore it. To keep one ID, pass physicalResourceId to "+
			"send. To list the old IDs, run: %2")
	CustomDefaultIDUndeletable = define("custom-default-id-undeletable",
		"Reclaim cannot send a Delete request for %1, because the custom resource has been recreated or uses that ID again.")
)

// Deletes that do nothing, or that follow a failed Create.
var (
	CustomOldIDDropped = defineRow("custom-old-id-dropped", "old ID, record only",
		"An update replaced this physical ID. The handler would ignore a Delete request, so Reclaim sends none.")
	CustomCleanUpFailed = define("custom-clean-up-failed",
		"The Delete request for the failed Create failed too (%1). The Create may have left something in AWS, so "+
			"Reclaim lists it as an orphan, and does not send the Delete again. To see the orphan, run: %2")
	CustomCleanUpOrphan = define("custom-clean-up-orphan",
		"The handler failed a Create request, and then the Delete request to clean up (%1). Check whether the Create "+
			"left anything in AWS.")
)

// Custom resources in renames and rollbacks.
var (
	CustomUsesMoved = defineRow("custom-uses-moved", "may change %1",
		"This custom resource refers to %1, so its Delete request may change or empty that resource even after a "+
			"move. Approve the Delete by name. If the custom resource was renamed too, pass --move for it instead.")
	CustomAwaitsParameter = defineRow("custom-awaits-parameter", "skipped: needs %2",
		"The rollback skips this custom resource, because the handler would read the SSM parameter %1, which stack %2 "+
			"changed in the same release and has not restored. To roll back both stacks, run: %3")
)
