package words

// What a resource's calls change beside the resource.
var (
	SideEffect        = defineRow("side-effect.sent", "also %1", "This change also %1.")
	SideEffectLasting = defineRow("side-effect.lasting", "also %1", "This change also %1. A rollback does not undo that.")
	SideEffectNotSent = defineRow("side-effect.not-sent", "%1",
		"This change %1. No stack in this store manages that other resource, so Reclaim does not modify it.")
	SideEffectOwnersJob = defineRow("side-effect.owners-job", "the restriction",
		"The change has no effect until the owner of that other resource %1.")
	SideEffectNotUndone = defineRow("side-effect.not-undone", "not all is undone", "%1")
	SideEffectUnplanned = define("side-effect.unplanned",
		"the change now also %1, which the plan did not show; plan again")
)

// The side effects of AWS's types.
var (
	ItsGroup              = define("side-effect.its-group", "its security group")
	RevokesDefaultEgress  = define("side-effect.revokes-default-egress", "revokes the default rule of %1 that allows all outbound traffic")
	RestoresDefaultEgress = define("side-effect.restores-default-egress", "restores the default rule of %1 that allows all outbound traffic")
	DefaultEgressGone     = define("side-effect.default-egress-gone",
		"The default outbound rule of %1 is not restored, so only the group's declared rules allow outbound traffic. "+
			"To allow all outbound traffic again, declare a rule for that.")
	DefaultEgressOpen  = define("side-effect.default-egress-open", "leaves the default rule of %1 that allows all outbound traffic")
	ClosesDefaultGroup = define("side-effect.closes-default-group", "revokes the default inbound and outbound rules of %1")
	OpensDefaultGroup  = define("side-effect.opens-default-group", "restores the default inbound and outbound rules of %1")
	SetsRetention      = define("side-effect.sets-retention", "creates the log group if it is missing, and sets its retention")
	RetentionStays     = define("side-effect.retention-stays",
		"The log group stays, and keeps the retention that the deploy set.")
	DeletesLogGroup  = define("side-effect.deletes-log-group", "deletes the log group")
	CreatesOwnBucket = define("side-effect.creates-own-bucket",
		"creates the S3 bucket in which Reclaim receives %1, if that bucket is missing (the bucket is kept "+
			"afterwards)")
	PointsStage = define("side-effect.points-stage",
		"points the stage %1 to this deployment, and creates the stage if it is missing")
	StageNotPointed = define("side-effect.stage-not-pointed",
		"The rollback does not switch the stage %1 back to its earlier deployment.")
	DeletesStage = define("side-effect.deletes-stage", "deletes the stage %1 if the stage still points to this deployment")
)
