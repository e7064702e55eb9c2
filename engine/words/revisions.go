package words

// Why a revision is created again, and what an alias or stage serves afterwards.
var (
	SnapshotOutdated = defineRow("revision.outdated", "copies an older %1",
		"A release that was not finished, or that is being rolled back, created it from an older state of %1. "+
			"A new one is created from the current state.")
	PointsStageBack = define("side-effect.points-stage-back", "points the stage %1 to the deployment %2 if the stage still points to it")
	RunSnapshotKept = define("run.revision-kept", "%1 is kept, because AWS reports that nothing has changed since it was published.")
	BackRecreates   = defineRow("back.recreates", "published again",
		"The stack no longer has the earlier revision, so the rollback creates it again from the earlier template. It gets a new number or ID.")
	BackPublishesDrift = defineRow("back.publishes-drift", "publishes drift",
		"%1 has a value for %2 that was set outside Reclaim and that a rollback cannot remove. The new revision would serve that value.")
	BackOverwritesToPublish = define("back.overwrites-to-publish",
		"The rollback publishes a new revision of it, which would otherwise serve the change that was made outside Reclaim.")
	BackNeedsDeploy  = define("back.needs-deploy", "%1  # the rollback cannot finish; this recreates deleted resources, without their data")
	RouteStaysServed = define("revision.route-stays-served",
		"The route %1 is deleted from the API, but a stage keeps serving it, because the deployment %2 is created before the delete. "+
			"To stop serving the route, deploy again with a new logical ID for the deployment.")
	StageStaysBehind = define("revision.stage-stays-behind",
		"MAY BREAK: a stage keeps serving the deployment %1, which still refers to the old %2. The API is updated, but a deployment "+
			"never changes, so those routes fail once that resource is deleted. Deploy with a new logical ID for the deployment. "+
			"In the CDK, call api.latestDeployment.addToLogicalId with a new value.")
	BackParameterNeedsWriter = define("back.parameter-needs-writer",
		"the rollback would restore a value of the %1 that refers to %3, which stack %2 has deleted. "+
			"Roll back %2 first, which creates that revision again, and then roll back this stack: %4")
	BackParameterDeleted = define("back.parameter-deleted",
		"the rollback would restore a value of the %1 that refers to %3, which stack %2 has deleted. "+deployEarlier)
)
