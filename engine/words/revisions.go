package words

// Why a revision is created again, and what an alias or stage serves afterwards.
var (
	SnapshotOutdated = defineRow("revision.outdated", "copies an older %1",
		"This resource captures an older state of %1, from a release that did not finish or is being rolled back. "+
			"Reclaim creates the resource again from the current state of %1.")
	DeploymentOutdated = defineRow("revision.deployment-outdated", "copies an older %1",
		"The template returns to this deployment, but the deployment has copied another state of %1, such as the name "+
			"of a function that was deleted since. Reclaim deploys the API again.")
	DeletesOnlyDeployment = define("revision.deletes-only-deployment",
		"The old deployment is only a copy of the API, so an approval to delete it also approves the replacement.")
	ItsContents     = define("revision.its-contents", "what it is taken to have copied")
	PointsStageBack = define("side-effect.points-stage-back",
		"points the stage %1 to the deployment %2, if the stage still uses the deployment that is being removed")
	RunSnapshotKept   = define("run.revision-kept", "%1 is kept, because AWS reports that nothing has changed since it was published.")
	RollbackRecreates = defineRow("back.recreates", "published again",
		"The stack no longer has the earlier revision (such as a function version or an API deployment), so the "+
			"rollback creates it again from the earlier template. The revision gets a new number or ID.")
	RollbackPublishesDrift = defineRow("back.publishes-drift", "publishes drift",
		"%2 of %1 was set outside Reclaim, and a rollback cannot remove that value. The version or deployment that "+
			"the rollback publishes would include the value.")
	RollbackOverwritesToPublish = define("back.overwrites-to-publish",
		"The rollback publishes a new version or deployment of this resource. Unless the change made outside Reclaim "+
			"is overwritten first, that change would be published too.")
	RollbackRestoresRoute = defineRow("back.restores-route", "created again",
		"The release deleted this route, but the earlier deployment still has it, so the rollback creates the route again.")
	RollbackKeepsRoute = define("back.keeps-route",
		"The stage still serves %1, because the rollback had no approval for that delete. Repeat the rollback with "+
			"that approval, which deletes the route and deploys the API again.")
	// RouteStaysServed is only in plans that version 0.4 or earlier has saved.
	RouteStaysServed = define("revision.route-stays-served",
		"The route %1 is deleted from the API, but a stage keeps serving it, because the deployment %2 is created before the delete. "+
			"To stop serving the route, deploy again with a new logical ID for the deployment.")
	StageStaysBehind = define("revision.stage-stays-behind",
		"MAY BREAK: a stage keeps serving the deployment %1, which still refers to the old %2. The API is updated, but a deployment "+
			"never changes, so those routes fail once that resource is deleted. Deploy with a new logical ID for the deployment. "+
			"In the CDK, call api.latestDeployment.addToLogicalId with a new value.")
	RollbackParameterNeedsWriter = define("back.parameter-needs-writer",
		"the rollback would restore a value of the %1 that refers to %3, which stack %2 has deleted. Roll back %2 "+
			"first, which creates %3 again, and then roll back this stack: %4")
	RollbackParameterDeleted = define("back.parameter-deleted",
		"the rollback would restore a value of the %1 that refers to %3, which stack %2 has deleted. "+deployEarlier)
)
