package words

// What a plan says of work that follows a write. The argument of the first three is its settings.
var (
	ThenShifts       = defineRow("follow.shifts", "shifts traffic", "Then it shifts traffic through CodeDeploy (UpdatePolicy): %1.")
	ThenRefreshes    = defineRow("follow.refreshes", "refreshes the instances", "Then it refreshes the instances (UpdatePolicy): %1.")
	ThenAwaitsHealth = defineRow("follow.awaits-health", "waits for health", "Then it waits until the instances are healthy: %1.")

	ResumesWork  = defineRow("follow.resumes", "waits for its rollout", "An earlier run has started %1. This one waits for its end.")
	StopsWork    = defineRow("follow.stops", "stops its rollout", "An earlier run has started %1. If that still runs, this one stops it first.")
	OutwaitsWork = defineRow("follow.outwaits", "waits for a rollout",
		"An earlier run has probably started %1. It may be somebody else's, so this one does not stop it, and waits for its end first.")
	BackAtOnce      = defineRow("follow.back-at-once", "goes back at once", "It goes back at once, without %1, which would prolong an outage.")
	DropsWork       = defineRow("follow.drops", "gives up its rollout", "It gives up %1, which the template no longer asks for.")
	ByEarlierPolicy = defineRow("follow.by-earlier-policy", "by an earlier policy", "The UpdatePolicy of an earlier run calls for that.")
	WorkIsOwed      = define("follow.owed", "An earlier run has not finished %1.")

	CannotFollow   = defineRow("follow.cannot", "its rollout", "Reclaim cannot carry out its policy: %1.")
	PolicyInCircle = defineRow("follow.policy-in-circle", "its rollout",
		"Its policy refers to %1, which waits for it in turn, so Reclaim cannot carry out %2.")
)

// The kinds of work, as part of a sentence.
var (
	TheShift      = define("follow.the-shift", "the shift of traffic")
	TheRefresh    = define("follow.the-refresh", "the refresh of the instances")
	TheHealthWait = define("follow.the-health-wait", "the wait for healthy instances")
)

var works = map[string]Code{"shift": TheShift, "roll": TheRefresh, "health": TheHealthWait}

// Work names a kind of work, by its stored value.
func Work(kind string) string { return works[kind].With().String() }

// What a run says of it. The first argument names the work.
var (
	WorkBegins   = define("follow.begins", "%1 has begun")
	WorkProgress = define("follow.progress", "%1: %2")
	WorkSought   = define("follow.sought", "AWS does not show %1 yet")
	WorkAbsent   = define("follow.absent", "AWS has not started %1")
	WorkStopping = define("follow.stopping", "stopping %1")
	WorkPassed   = define("follow.passed", "%1 has succeeded")
	WorkEnded    = define("follow.ended", "%1 has ended: %2")
	WorkBusy     = define("follow.busy", "other work must end first: %1")

	WorkFailed = define("follow.failed",
		"%1 has failed: %2. The next deploy starts it again, unless the template has gone back or dropped the policy")
	WorkCancelled  = define("follow.cancelled", "%1 did not go on: %2. %3")
	WorkNotStarted = define("follow.not-started", "%1 was not started: %2")
	WorkNotStopped = define("follow.not-stopped", "%1 could not be stopped, and goes on in AWS: %2")
	WorkGoesOn     = define("follow.goes-on", "%1 goes on in AWS, but this run waits no longer: %2. The next deploy waits for it")
	WorkStaysOwed  = define("follow.stays-owed", "%1 is still to do, but this run waits no longer: %2. The next deploy goes on with it")
	WorkTimedOut   = define("follow.timed-out", "its --timeout of %1 has passed")
	WorkLeftOpen   = define("follow.left-open", "%1. A deploy finishes it")
	RollbackComes  = define("follow.rollback-comes", "%1 has failed, and the deploy is rolled back.")
)
