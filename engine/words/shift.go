package words

// Why an alias cannot shift its traffic through CodeDeploy. A short form names what is given up.
var (
	NoShiftOfLatest = defineRow("shift.latest", "the gradual shift",
		"CodeDeploy cannot shift traffic to or from $LATEST, so all of it moves at once, without hooks or alarms.")
	NoShiftWithWeights = defineRow("shift.weights", "the gradual shift",
		"The template sets weights in RoutingConfig, which CodeDeploy would overwrite. So the alias is written at once, without hooks or alarms.")
	NoShiftSetting = defineRow("shift.bad-setting", "the gradual shift",
		"CodeDeployLambdaAliasUpdate %1, so all traffic moves at once, without hooks or alarms.")
	NoShiftLeft = defineRow("shift.already-there", "the gradual shift",
		"The alias already has version %1, although no shift to it has succeeded. Roll back, release another version, or accept this one.")

	ShiftLacks      = define("shift.lacks", "has no text for %1")
	ShiftUnknownKey = define("shift.unknown-key", "has the key %1, which Reclaim does not know")
	ShiftSecret     = define("shift.secret", "would have to keep the secret in %1")
)

// How a shift is set up, and how it stands.
var (
	ShiftByGroup    = define("shift.by-group", "at the pace and with the alarms of the deployment group %1")
	ShiftTestBefore = define("shift.test-before", "tested by %1 before")
	ShiftTestAfter  = define("shift.test-after", "tested by %1 afterwards")

	TrafficOnOne   = define("shift.traffic-on-one", "all traffic is on version %1")
	TrafficSplit   = define("shift.traffic-split", "%1%% of the traffic is on version %2, and the rest on version %3")
	TrafficUnread  = define("shift.traffic-unread", "the alias could not be read")
	ShiftStopped   = define("shift.stopped", "it was stopped")
	ShiftUnworded  = define("shift.no-reason", "CodeDeploy gives no reason")
	ShiftGoingBack = define("shift.going-back", "%1; CodeDeploy is rolling it back")
	ShiftWentBack  = define("shift.went-back", "CodeDeploy has rolled it back")
	ShiftStuck     = define("shift.rollback-failed", "CodeDeploy's rollback %1 has failed too")
	ShiftOfOthers  = define("shift.of-others", "the deployment %1 of the group %2")
	ShiftNeedless  = define("shift.needless", "somebody else has just moved the alias to version %1")
)
