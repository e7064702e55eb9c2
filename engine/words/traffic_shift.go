package words

// Why an alias cannot shift its traffic through CodeDeploy. A short form names what is given up.
var (
	NoShiftOfLatest = defineRow("shift.latest", "the gradual shift",
		"CodeDeploy cannot shift traffic to or from $LATEST, so all traffic moves at once, without hooks or alarms.")
	NoShiftWithWeights = defineRow("shift.weights", "the gradual shift",
		"The template sets weights in RoutingConfig, which CodeDeploy would overwrite. Reclaim therefore updates the "+
			"alias directly, without hooks or alarms.")
	NoShiftSetting = defineRow("shift.bad-setting", "the gradual shift",
		"The update policy CodeDeployLambdaAliasUpdate %1, so all traffic moves at once, without hooks or alarms.")
	NoShiftLeft = defineRow("shift.already-there", "the gradual shift",
		"The alias already points to version %1, although no traffic shift to that version has succeeded, so no "+
			"traffic is left to shift. Roll back, deploy another version, or approve keeping this version without a "+
			"shift.")

	ShiftLacks      = define("shift.lacks", "has no string value for %1")
	ShiftUnknownKey = define("shift.unknown-key", "has the key %1, which Reclaim does not know")
	ShiftSecret     = define("shift.secret", "has a secret in %1, which Reclaim cannot store")
)

// How a shift is set up, and how it stands.
var (
	ShiftByGroup    = define("shift.by-group", "using the deployment configuration and alarms of the deployment group %1")
	ShiftTestBefore = define("shift.test-before", "with the pre-traffic hook %1")
	ShiftTestAfter  = define("shift.test-after", "with the post-traffic hook %1")

	TrafficOnOne   = define("shift.traffic-on-one", "all traffic is on version %1")
	TrafficSplit   = define("shift.traffic-split", "%1%% of the traffic is on version %2, and the rest on version %3")
	TrafficUnread  = define("shift.traffic-unread", "the alias could not be read")
	ShiftStopped   = define("shift.stopped", "it was stopped")
	ShiftUnworded  = define("shift.no-reason", "CodeDeploy reports no reason")
	ShiftGoingBack = define("shift.going-back", "%1; CodeDeploy is rolling it back")
	ShiftWentBack  = define("shift.went-back", "CodeDeploy has rolled it back")
	ShiftStuck     = define("shift.rollback-failed", "CodeDeploy's rollback %1 has failed too")
	ShiftOfOthers  = define("shift.of-others", "the deployment %1 of the group %2")
	ShiftNeedless  = define("shift.needless", "someone else has just moved the alias to version %1")
)
