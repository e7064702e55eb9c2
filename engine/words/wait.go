package words

// What --no-wait and --full-wait do.
var (
	NotAwaited    = define("wait.not-awaited", "not waited for; AWS may still be working on it")
	AwaitsEarlier = defineRow("wait.awaits-earlier", "not waited for yet", "The last deploy did not wait for it. This one checks how it ended.")
	AwaitsVisible = define("wait.awaits-visible", "waiting %1 until all changes are visible")
)
