package words

// Rebuilding a lost store.
var (
	RebuildRecorded = define("rebuild.recorded",
		"cannot rebuild %1, because this store already has records of that stack. To add missing resources, run a "+
			"plan, and then deploy with the --take-over flags that it prints. To rebuild the stack in a new store, "+
			"specify a folder with --store")
	RebuildAdvised = define("rebuild.advised", "If that store is lost, run state rebuild.")
	RebuildUnread  = define("rebuild.unread", "could not search for %1, so nothing was rebuilt: %2")
	RebuildSeveral = define("rebuild.several",
		"several resources have the tags of %1: %2. Choose a store with --from ID, or remove the reclaim:* tags from "+
			"the resources that you do not want")
	RebuildOnTrial = define("rebuild.on-trial",
		"the CloudFormation stack %1 also manages these resources, so the stack is rebuilt as a trial (an "+
			"unfinished import). Before you deploy it, end the trial with destroy, which deletes nothing, and import "+
			"the stack again")
	RebuildAssumed = define("rebuild.assumed",
		"the rebuild assumes that these values were deployed as the template has them, so the next deploy does not "+
			"overwrite the secrets: %1")
	RebuildNothing = define("rebuild.nothing",
		"no resource in AWS has the tags of %1. Check --stack, --region and --profile")
	RebuildStranger = define("rebuild.stranger",
		"the resources belong to store %1, and this store is not a copy of that store. Specify a new folder with "+
			"--store: %2")
	RebuildCustom = defineRow("rebuild.custom", "may exist already",
		"The store was rebuilt, so this custom resource's handler may already have received a Create request.")
	RebuildUnproven = defineRow("rebuild.unproven", "may exist already",
		"The store was rebuilt, and this resource cannot be found by its tags. Creating it could produce a duplicate.")
)

// Resources whose records a rebuilt or restored store lacks.
var (
	RestoreLater = defineRow("restore.later", "may exist already",
		"A run created this resource, but the store was restored to a time before that run. Creating the resource "+
			"again could produce a duplicate.")
	LostSeveral     = define("lost.several", "These resources have the same properties: %1.")
	LostTakeOver    = define("lost.take-over", "If the resource exists, take it over by its physical ID: %1")
	LostOlderRecord = define("lost.older-record",
		"The store's record refers to an older resource, %1. To take over the newer resource, first drop that "+
			"record: %2")
	LostAllowCreate = define("lost.allow-create",
		"A marker in the store (a tombstone) blocks the create. If the resource does not exist, or a duplicate is "+
			"harmless, remove the marker (%1).")
	LostReclaimed = define("lost.taken-back",
		"Reclaim records this physical ID with the template's properties, and does not call the custom resource's "+
			"handler. Fn::GetAtt on the resource fails until you change a property, which sends the handler an Update request.")
	LostNoDelete = define("lost.no-delete",
		"the custom resource %1 may exist without a record. Its handler receives no Delete request, even if this "+
			"plan deletes the handler. To send a Delete request, first deploy a template that declares the resource, "+
			"with %2")
	LostNotDeleted = define("lost.not-deleted",
		"%1 may exist in AWS without a record in the store, so this plan does not delete it. To delete it, take "+
			"it over first")
	OrphanRebuilt = define("orphan.rebuilt",
		"This resource's record was lost with the old store, and the resource cannot be found by its tags. Run a "+
			"plan to see how to take it over.")
	OrphanLater = define("orphan.later",
		"A run created this resource after the time to which the store was restored. Run a plan to see how to take "+
			"it over.")
	OrphanLostSeen = define("orphan.lost-seen", "%1 exists. The store that created it may still manage it.")
)
