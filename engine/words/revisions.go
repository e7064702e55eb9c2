package words

// Why a revision is created again, and what an alias or stage serves afterwards.
var (
	Publishes = defineRow("revision.publishes", "publishes %1",
		"This published copy of %1 differs from the template in %2, so Reclaim publishes a new one for its callers.")
	OldCopyDeleted = define("revision.old-copy-deleted", "Reclaim has published another copy in its place, so --yes approves the delete.")
	PinUses        = defineRow("revision.pin-uses", "%1 uses %2",
		"The pinned %1 still uses %2. Give %1 a new logical ID, which publishes the edit, or keep %2. If %1 can do without it: %3")
	WouldPublishDrift = defineRow("revision.would-publish-drift", "would publish drift",
		"Callers would get an outside change of %1 (%2) that nobody has published. To drop that change: %3. To publish it: %4")
	RunPublicationReclaimed = define("run.revision-reclaimed",
		"%1 is managed again. The stack had retained that version, and the function has not changed since.")
	RunPublicationBorrowed = define("run.revision-borrowed",
		"Somebody else has already published this state as %1. The stack uses that version, and will never delete it.")
	NotOursToDelete = define("revision.borrowed", "Somebody else has published this version.")
	RoutesNotLive   = define("revision.routes-not-live",
		"NOT LIVE: a stage keeps serving the deployment %1 of stack %2, so callers do not get the edit of %3. %4")
	PublishedByNewID   = define("revision.published-by-new-id", "To publish the edit, give that deployment a new logical ID.")
	SecondRound        = define("run.second-round", "Planning %1 again, so that the changes of this command reach its callers.")
	SecondRoundSkipped = define("run.second-round-skipped",
		"Callers may not get all of this command's changes until %1 is deployed again.")
	// DeletesOnlyDeployment is only in plans that version 0.6 or earlier has saved.
	DeletesOnlyDeployment = define("revision.deletes-only-deployment",
		"The old deployment is only a copy of the API, so an approval to delete it also approves the replacement.")
	ItsContents     = define("revision.its-contents", "what it is taken to have copied")
	PointsStageBack = define("side-effect.points-stage-back",
		"points the stage %1 to the deployment %2, if the stage still uses the deployment that is being removed")
	RunPublicationKept = define("run.revision-kept", "%1 is kept, because AWS reports that nothing has changed since it was published.")
	RollbackRecreates  = defineRow("back.recreates", "published again",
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
	// StageStaysBehind is only in plans that version 0.6 or earlier has saved.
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

// VersionKeepsLabel says why an edit of only a version's description is not applied.
var VersionKeepsLabel = define("revision.keeps-label",
	"%1 keeps its earlier %2, because AWS cannot edit a version, and publishes no new one while nothing else changes. "+
		"The next version gets the new value.")
