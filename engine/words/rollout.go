package words

// What a plan says of work that follows a write. The argument of the first three is its settings.
var (
	ThenShifts = defineRow("follow.shifts", "shifts traffic",
		"The deploy then shifts traffic through CodeDeploy (UpdatePolicy): %1.")
	ThenRefreshes = defineRow("follow.refreshes", "refreshes the instances",
		"The deploy then refreshes the instances (UpdatePolicy): %1.")
	ThenAwaitsHealth = defineRow("follow.awaits-health", "waits for health",
		"The deploy then waits until the instances are healthy: %1.")

	ResumesWork = defineRow("follow.resumes", "waits for its rollout",
		"An earlier run started %1. This run waits for it to finish.")
	StopsWork = defineRow("follow.stops", "stops its rollout",
		"An earlier run started %1. If that rollout is still in progress, this run stops it first.")
	OutwaitsWork = defineRow("follow.outwaits", "waits for a rollout",
		"Reclaim cannot be sure whether an earlier run or someone else started %1. This run therefore waits for it "+
			"to finish instead of stopping it.")
	RollbackAtOnce = defineRow("follow.back-at-once", "goes back at once",
		"The rollback takes effect at once. It skips %1, because waiting would prolong an outage.")
	DropsWork = defineRow("follow.drops", "gives up its rollout",
		"The deploy skips %1, which the template no longer asks for.")
	ByEarlierPolicy = defineRow("follow.by-earlier-policy", "by an earlier policy",
		"This rollout follows the UpdatePolicy of an earlier deploy, because it finishes or undoes the rollout of "+
			"that deploy.")
	WorkIsOwed = define("follow.owed", "An earlier run has not finished %1.")

	CannotFollow = defineRow("follow.cannot", "its rollout",
		"Reclaim cannot apply the resource's update or creation policy: %1.")
	PolicyInCircle = defineRow("follow.policy-in-circle", "its rollout",
		"Reclaim cannot run %2, because of a circular dependency: the resource's update or creation policy refers to "+
			"%1, which depends on this resource.")
)

// The kinds of work, as part of a sentence.
var (
	TheShift      = define("follow.the-shift", "the traffic shift")
	TheRefresh    = define("follow.the-refresh", "the instance refresh")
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
	WorkBusy     = define("follow.busy", "another rollout must finish first: %1")

	WorkFailed = define("follow.failed",
		"%1 has failed: %2. The next deploy starts it again, unless you revert the template or remove the resource's "+
			"update or creation policy")
	WorkCancelled  = define("follow.cancelled", "%1 was cancelled: %2. %3")
	WorkNotStarted = define("follow.not-started", "%1 was not started: %2")
	WorkNotStopped = define("follow.not-stopped", "%1 could not be stopped, and continues in AWS: %2")
	WorkGoesOn     = define("follow.goes-on",
		"%1 continues in AWS, but this run has stopped waiting: %2. The next deploy waits for it")
	WorkStaysOwed = define("follow.stays-owed",
		"%1 is still pending, but this run has stopped waiting: %2. The next deploy continues it")
	WorkTimedOut = define("follow.timed-out", "its --timeout of %1 has passed")
	WorkLeftOpen = define("follow.left-open",
		"%1. The next deploy finishes this rollout")
	RollbackComes = define("follow.rollback-comes", "%1 has failed, so the deploy is being rolled back.")
)
