package words

// Rebuilding a lost store.
var (
	RebuildRecorded = define("rebuild.recorded",
		"this store already has records of %1. To add what it lacks, deploy with the --take-over flags that plan prints. "+
			"To rebuild it in a new store, name a folder with --store")
	RebuildAdvised = define("rebuild.advised", "If that store is lost, run state rebuild.")
	RebuildUnread  = define("rebuild.unread", "could not search for %1, so nothing was rebuilt: %2")
	RebuildSeveral = define("rebuild.several",
		"several objects have the tags of %1: %2. Choose a store with --from ID, or remove the reclaim:* tags from those you do not want")
	RebuildOnTrial = define("rebuild.on-trial", "CloudFormation's stack %1 has these resources too, so the stack is rebuilt on trial. "+
		"Before you deploy it, end the trial with destroy, which deletes nothing, and import it again")
	RebuildNothing  = define("rebuild.nothing", "nothing in AWS has the tags of %1. Check --stack, --region and --profile")
	RebuildStranger = define("rebuild.stranger", "this store does not come from store %1. Name a new folder with --store: %2")
	RebuildCustom   = defineRow("rebuild.custom", "may exist already", "The store was rebuilt, so its handler may have had a Create already.")
	RebuildUnproven = defineRow("rebuild.unproven", "may exist already",
		"The store was rebuilt, and tags cannot find this resource. A create could make a second one.")
)

// Resources whose records a rebuilt or restored store lacks.
var (
	RestoreLater = defineRow("restore.later", "may exist already",
		"The store was restored to a time before a run created this. Going on could make a second one.")
	LostSeveral     = define("lost.several", "These have its settings: %1.")
	LostTakeOver    = define("lost.take-over", "If it exists, take it over by its physical ID: %1")
	LostOlderRecord = define("lost.older-record", "The record is of an older one, %1. To take the newer one over, first drop that record: %2")
	LostAllowCreate = define("lost.allow-create", "If there is none, or a second one is harmless, drop its note (%1).")
	LostTakenBack   = define("lost.taken-back",
		"Records this ID with the template's properties, and sends nothing. Fn::GetAtt of it fails until a changed property sends an Update.")
	LostNoDelete = define("lost.no-delete",
		"the custom resource %1 may exist without a record. It gets no Delete, even if this plan deletes its handler. "+
			"To send it one, first deploy a template that has it, with %2")
	LostNotDeleted = define("lost.not-deleted", "%1 may exist without a record, so this plan sends no delete for it. To send one, take it over first")
	OrphanRebuilt  = define("orphan.rebuilt", "Its record was lost with the old store, and tags cannot find it. A plan says how to take it over.")
	OrphanLater    = define("orphan.later", "A run created it after the time that this store was restored to. A plan says how to take it over.")
	OrphanLostSeen = define("orphan.lost-seen", "%1 exists. The store that created it may still manage it.")
)
