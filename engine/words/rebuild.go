package words

// Rebuilding a lost store.
var (
	RebuildRecorded = define("rebuild.recorded",
		"this store already has records of %1. To add what it lacks, deploy with the --take-over flags that plan prints. "+
			"To rebuild it in a new store, name a folder with --store")
	RebuildAdvised = define("rebuild.advised", "If it is lost, run state rebuild.")
	RebuildUnread  = define("rebuild.unread", "could not search for %1, so nothing was rebuilt: %2")
	RebuildSeveral = define("rebuild.several",
		"several objects have the tags of %1: %2. Choose a store with --from ID, or remove the reclaim:* tags from those you do not want")
	RebuildNothing  = define("rebuild.nothing", "nothing in AWS has the tags of %1. Check --stack, --region and --profile")
	RebuildStranger = define("rebuild.stranger", "this store does not come from store %1. Name a new folder with --store: %2")
	RebuildCustom   = defineRow("rebuild.custom", "may exist already",
		"The store was rebuilt, so its handler may have had a Create already. If a second one is harmless, allow it: %1")
)
