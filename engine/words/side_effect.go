package words

// What a resource's calls change beside the resource.
var (
	SideEffect          = defineRow("side-effect.sent", "also %1", "It also %1.")
	SideEffectLasting   = defineRow("side-effect.lasting", "also %1", "It also %1. A rollback does not undo that.")
	SideEffectNotSent   = defineRow("side-effect.not-sent", "%1", "It %1. No stack of this store has that, so only its owner may change it.")
	SideEffectNotUndone = defineRow("side-effect.not-undone", "not all is undone", "%1")
	SideEffectUnplanned = define("side-effect.unplanned", "it now also %1, which the plan did not show; plan again")
)

// The side effects of AWS's types.
var (
	ItsGroup             = define("side-effect.its-group", "its security group")
	RevokesDefaultEgress = define("side-effect.revokes-default-egress", "revokes the default rule of %1 that allows all outbound traffic")
	DefaultEgressGone    = define("side-effect.default-egress-gone",
		"The default outbound rule of %1 does not come back, so only its own rules let traffic out. To allow all again, declare a rule for that.")
	DefaultEgressOpen  = define("side-effect.default-egress-open", "leaves the default rule of %1 that allows all outbound traffic")
	ClosesDefaultGroup = define("side-effect.closes-default-group", "revokes the inbound and the outbound rule that %1 came with")
	OpensDefaultGroup  = define("side-effect.opens-default-group", "gives %1 back the inbound and the outbound rule that it came with")
	SetsRetention      = define("side-effect.sets-retention", "creates the log group if it is missing, and sets its retention")
	RetentionStays     = define("side-effect.retention-stays", "The log group stays, and keeps the retention that the deploy gave it.")
	DeletesLogGroup    = define("side-effect.deletes-log-group", "deletes the log group")
	CreatesOwnBucket   = define("side-effect.creates-own-bucket", "creates Reclaim's bucket for %1 if it is missing, and that stays")
	PointsStage        = define("side-effect.points-stage", "points the stage %1 to it, and creates that if it is missing")
	StageNotPointed    = define("side-effect.stage-not-pointed", "The stage %1 is not pointed back to an earlier deployment.")
	DeletesStage       = define("side-effect.deletes-stage", "deletes the stage %1 if that still points to it")
)
