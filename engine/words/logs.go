package words

// Why "reclaim logs" shows nothing of a stack or a resource.
var (
	LogsNone = define("logs.none",
		"%1 has no function, task definition, state machine, API stage or log group whose logs Reclaim can show")
	LogsNoResource = define("logs.no-resource", "%1 has no resource %2%3")
	LogsNotOfType  = define("logs.not-of-type",
		"%1 has no logs in this Region. Specify a function, an ECS service, a task definition, a state machine or "+
			"API stage that logs, or a log group")
	LogsOfHandler = define("logs.of-handler",
		"Reclaim does not show the logs of %1, because a custom resource's handler writes to that log group, and may "+
			"log NoEcho values. To read them anyway, run: %2")
	LogsWithoutKey = define("logs.without-key",
		"Reclaim cannot hide the secrets of %1 in its logs, because the store's hash.key is missing or not readable. "+
			"Restore the key, or use aws logs tail")
)

// What happens while logs are read.
var (
	LogsOfLastRelease = define("logs.of-last-release", "showing the logs of the last release: %1")
	LogsDenied        = define("logs.denied", "%2: AWS denied logs:FilterLogEvents on %1")
	LogsUnread        = define("logs.unread", "cannot read the log group %1 of %2: %3")
	LogsUnreachable   = define("logs.unreachable", "cannot read the logs of %1: %2")
	LogsStoreUnread   = define("logs.store-unread",
		"new log events are held back until the store can be read, because it may have new secrets: %1")
	LogsUnsearchable = define("logs.unsearchable",
		"the log group %1 of %2 is left out, because its log class cannot be searched. Query it with CloudWatch Logs Insights")
	LogsNoGroup = define("logs.no-group", "no log group exists yet for %1. A function creates its group when it first runs")
	LogsLag     = define("logs.lag",
		"following %1 log groups, so the events of a quiet group can arrive %2 late. To see them sooner, follow "+
			"only some resources")
	LogsSkipped = define("logs.skipped",
		"%1 logs faster than Reclaim can follow, so its events from %2 to %3 were skipped. To see them, run "+
			"reclaim logs with --since, and without --follow")
	LogsEmpty = define("logs.empty", "no log events since %1. To look further back, pass an earlier time to --since")
)
