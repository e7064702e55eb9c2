package words

// Finding and opening the store.
var (
	NoStoreHere = define("store.none",
		"no store at %1 or in a parent folder. Specify one with --store or RECLAIM_STORE, or create one: %2")
	StackOrImporter = define("store.stack-or-importer", "this stack or a stack that may import its outputs")
	TwoStores       = define("store.two",
		"there are two stores: %1 specifies %2, and %3 is a local store. Choose one with --store, remove the store: "+
			"line, or merge the stores: %4")
	StoreInWorkspace = define("store.in-workspace",
		"warning: CI is set and the store %1 is inside the workspace. If the runner dies, you lose the only record "+
			"of what the deploy was creating. Put the store elsewhere with --store or RECLAIM_STORE, or move it to S3 "+
			"with reclaim store move")
	StoreAwaitsUpgrade = define("store.awaits-upgrade",
		"the plan is not saved in %1, because that store has an older format. Before you deploy, update everyone in "+
			"the team to this version of Reclaim, and run %2")
	StoreKeyMissing = define("store.key-missing",
		"warning: %1%2 is missing, so the next plan will update every secret once. To avoid that, copy the old store's hash.key into "+
			"%3 before you deploy")
	ExportNotJSON = define("store.export-not-json",
		"import %1: this is not JSON. To restore a backup, copy it over store.db. Nothing was changed")
)

// What a check of the store finds, and the remedies.
var (
	LastPlanUnreadable = define("store.plan-unreadable", "its last plan cannot be read: %1")
	LastPlanOfOther    = define("store.plan-of-other", "its last plan belongs to stack %1")
	RemedyNewerVersion = define("store.remedy-newer-version", "use the version of reclaim that wrote it")
	RemedyRestore      = define("store.remedy-restore", "keep a copy of the file, and restore a backup")
	RemedyPlanAgain    = define("store.remedy-plan-again", "plan again; only the saved plan is lost")
)

// Forgetting a record or a note, and what is lost with it.
var (
	ForgetWhichVersion = define("forget.which-version",
		"%1 has %2 generations (one physical resource for each replacement). Choose one with --gen: %3")
	ForgetNoNote = define("forget.no-note",
		"no tombstone (marker of a dropped record) of %1 in %2. Next: %3")
	ForgetOnlyNote = define("forget.only-note",
		"no record %1, only a tombstone (the marker that a dropped record leaves). Next: %2")
	ForgetNoRecord      = define("forget.no-record", "no record %1 in %2. Next: %3")
	ForgetKeepsResource = define("forget.keeps-resource", "%1  # the resource stays in AWS, and is no longer listed")
	OwnAfterLock        = define("lock.own-afterwards", "%1  # run this afterwards, to continue with your own command")
	ResumeKeepsRequest  = define("lock.resume-keeps-request",
		"to continue with this command instead of the killed run's command, add --resume")
	RecoverShowsChoices = define("recover.shows-choices", "%1  # without --yes, it shows the choices")
	ForgetIfUndeletable = define("forget.if-undeletable",
		"%1  # only if the resource can never be deleted; it stays in AWS")
	ForgetsContent     = define("forget.content", "the record's content, which cannot be read; the backup keeps the raw bytes")
	ForgetsMeansToFind = define("forget.means-to-find",
		"the information needed to find the resource: if it was created, it stays in AWS, and Reclaim no longer "+
			"tracks it")
	ForgetsProof      = define("forget.proof", "the proof that %1 is yours: it stays in AWS, and Reclaim no longer tracks it")
	ForgetsSettings   = define("forget.settings", "its last deployed properties: drift can no longer be detected")
	ForgetsClaim      = define("forget.claim", "its reserved name: another stack can then take over the resource")
	ForgetsDependency = define("forget.dependency", "a dependency of %1")
	ForgetsBlock      = define("forget.block",
		"the block on creating it: if the resource exists, the next deploy may create a duplicate")
	ForgetsTags = define("forget.tags",
		"its one-time tags (reclaim:nonce): if the resource exists or appears later, nothing proves that it is "+
			"yours")
)
