package words

// Finding and opening the store.
var (
	NoStoreHere = define("store.none",
		"no store at %1 or in a parent folder. Specify one with --store or RECLAIM_STORE, or create one: %2")
	StackOrImporter = define("store.stack-or-importer", "this stack or a stack that may import its outputs")
	TwoStores       = define("store.two",
		"there are two stores: %1 specifies %2, and %3 is a local store. Choose one with --store, remove the store "+
			"key from %1, or merge the stores: %4")
	StoreInWorkspace = define("store.in-workspace",
		"warning: CI is set and the store %1 is inside the workspace. If the runner dies, you lose the only record "+
			"of what the deploy was creating. Put the store elsewhere with --store or RECLAIM_STORE, or move it to S3 "+
			"with reclaim store move")
	StoreAwaitsUpgrade = define("store.awaits-upgrade",
		"the plan is not saved in %1, because that store has an older format. Before you deploy, have everyone in "+
			"the team install this version of Reclaim, and then run %2")
	StoreKeyMissing = define("store.key-missing",
		"warning: the key file %1%2 is missing, so Reclaim cannot compare secrets with their stored hashes, and the "+
			"next plan will update every secret once. To avoid that, copy the old store's hash.key into %3 before you "+
			"deploy")
	ExportNotJSON = define("store.export-not-json",
		"import %1: this is not JSON. If the file is a backup of the store's database, restore it by copying it over "+
			"store.db. Nothing was changed")
)

// Encrypting and decrypting files with the store's key.
var (
	NoKeyForFiles = define("encrypt.no-key",
		"the store's hash.key is missing, or you may not read it. For a team store, use credentials with the Planner "+
			"policy, and omit --offline")
	NewFileExists = define("encrypt.file-exists",
		"%1 already exists, and is never overwritten. Remove that file, or choose another name")
	FileNotEncrypted = define("encrypt.not-encrypted",
		"%1 was not encrypted by Reclaim. Check the file's name")
	FileOfOtherKey = define("encrypt.other-key",
		"%1 was encrypted with the key of another store, or is damaged. Use the store with which the file was encrypted")
	EncryptedFileDamaged = define("encrypt.damaged",
		"%1 is incomplete or was changed, so nothing was decrypted. Download the file again, or encrypt the original again")
)

// What a check of the store finds, and the remedies.
var (
	LastPlanUnreadable = define("store.plan-unreadable", "its last plan cannot be read: %1")
	LastPlanOfOther    = define("store.plan-of-other", "its last plan belongs to stack %1")
	RemedyNewerVersion = define("store.remedy-newer-version", "use the version of Reclaim that wrote the store")
	RemedyRestore      = define("store.remedy-restore", "keep a copy of the file, and restore a backup")
	RemedyPlanAgain    = define("store.remedy-plan-again", "plan again; only the saved plan is lost")
)

// Forgetting a record or a tombstone, and what is lost with it.
var (
	ForgetWhichVersion = define("forget.which-version",
		"the store tracks %2 physical resources for %1, because of a replacement. Choose one by passing its number "+
			"to --gen: %3")
	ForgetNoTombstone = define("forget.no-note",
		"%2 has no tombstone for %1. A tombstone marks a resource that Reclaim no longer tracks. Next: %3")
	ForgetOnlyTombstone = define("forget.only-note",
		"Reclaim no longer tracks %1, and keeps only a marker for it (a tombstone), which --note removes. Next: %2")
	ForgetNoRecord      = define("forget.no-record", "the store has no resource %1 in stack %2. Next: %3")
	ForgetKeepsResource = define("forget.keeps-resource", "%1  # the resource stays in AWS, and is no longer listed")
	OwnAfterLock        = define("lock.own-afterwards", "%1  # run this afterwards, to continue with your own command")
	RecoverShowsChoices = define("recover.shows-choices", "%1  # without --yes, it shows the choices")
	ForgetIfUndeletable = define("forget.if-undeletable",
		"%1  # only if the resource can never be deleted; it stays in AWS")
	ForgetsContent     = define("forget.content", "the record's content, which cannot be read; the backup keeps the raw bytes")
	ForgetsMeansToFind = define("forget.means-to-find",
		"the information needed to find the resource: if it was created, it stays in AWS, and Reclaim no longer "+
			"tracks it")
	ForgetsProof    = define("forget.proof", "the proof that %1 is yours: it stays in AWS, and Reclaim no longer tracks it")
	ForgetsSettings = define("forget.settings", "its last deployed properties: drift can no longer be detected")
	ForgetsClaim    = define("forget.claim",
		"this stack's claim on the resource's name: another stack can then take over the resource")
	ForgetsDependency = define("forget.dependency", "the information that %1 depends on this resource")
	ForgetsBlock      = define("forget.block",
		"the protection against creating the resource again: if it exists, the next deploy may create a duplicate")
	ForgetsTags = define("forget.tags",
		"the values of its reclaim:nonce tag: if the resource exists or appears later, Reclaim cannot prove that "+
			"your deploy created it")
)
