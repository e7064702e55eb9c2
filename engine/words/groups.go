package words

// What a plan says of an Auto Scaling group's policies. A short form names what is given up.
var (
	GroupSettingUnknown = defineRow("group.setting-unknown", "its rollout",
		"Reclaim does not support %1, so it cannot apply the policy that contains this setting.")
	GroupSettingBad = defineRow("group.setting-bad", "its rollout",
		"%1 must be %2, but is %3, so Reclaim cannot apply the policy that contains this setting.")
	GroupSettingSecret = defineRow("group.setting-secret", "its rollout",
		"%1 comes from a secret, which Reclaim never stores, so Reclaim cannot apply the policy that contains this "+
			"setting.")
	GroupNeedsSetting = defineRow("group.needs-setting", "its rollout",
		"%1 needs %2, which is not set, so Reclaim cannot apply the group's UpdatePolicy.")
	GroupTwoPolicies = defineRow("group.two-policies", "its rollout",
		"The UpdatePolicy has both AutoScalingRollingUpdate and AutoScalingInstanceRefresh, and Reclaim can apply "+
			"only one of them.")
	SuccessorNotReady = defineRow("orphan.successor-not-ready", "still in service",
		"The replacement has not become healthy, so this resource is kept. Finish the deploy that created the "+
			"replacement, or roll it back.")
	GroupSuspendsNothing = define("group.suspends-nothing",
		"without SuspendProcesses, which an instance refresh does not need")
	GroupToleratesNothing = define("group.tolerates-nothing",
		"without MinSuccessfulInstancesPercent, because an instance refresh needs every new instance to be healthy")

	PolicyReplaces = defineRow("group.policy-replaces", "policy wants a new one",
		"The UpdatePolicy requires a replacement when %1 changes.")
	NameStopsSwap = defineRow("group.name-stops-swap", "its name is fixed",
		"The UpdatePolicy requires a new group beside the old group when %1 changes, but both groups cannot have the "+
			"name %2. Remove or change %3, or use a rolling update.")
)

// What a run says of a group's instances, as part of a sentence.
var (
	GroupMissing   = define("group.missing", "AWS does not show the group %1")
	GroupSuspended = define("group.suspended",
		"the group has suspended %1, which an instance refresh needs. Run aws autoscaling resume-processes, and "+
			"deploy again")
	GroupHealthy = define("group.healthy", "%1 healthy of the %2 needed")
	GroupInGrace = define("group.in-grace",
		"%1, but Reclaim counts the instances again after the health check grace period of %2 s")
	GroupUnhealthy = define("group.unhealthy", "%1 after %2. The group's activity history says why")

	RefreshRuns  = define("group.refresh-runs", "%1, %2 percent done")
	RefreshEnded = define("group.refresh-ended", "%1 at %2 percent, so the group may have old and new instances")
	RefreshOther = define("group.refresh-other", "the instance refresh %1")
)
