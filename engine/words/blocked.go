package words

// Why a change is blocked, and the way out.
var (
	OldOneHalfDeleted = defineRow("blocked.old-one-half-deleted", "old one is going",
		"%1 was replaced and is being deleted. To finish that, deploy the template that replaced it. Then this one can create it again.")
	OldOneInTheWay = defineRow("blocked.old-one-in-the-way", "old one still there",
		"%1 was replaced and is not deleted yet. To delete it, deploy the template that replaced it. To use it again: %2")
	InStack         = defineRow("blocked.in-stack", "in stack %3", "%1 belongs to %2 of stack %3. If this is another resource, give it another name.")
	MayBeRenamed    = define("blocked.may-be-renamed", "If %1 has only become %2, add --move %1=%2, and a move for each other ID that has changed.")
	MeantThatStack  = define("blocked.meant-that-stack", "If you meant that stack, add %1.")
	NamedTwice      = defineRow("blocked.named-twice", "named twice", "%1 and %2 have the same name in the template. Change one.")
	CreateUnchecked = defineRow("blocked.create-unchecked", "no answer", "Its unfinished create could not be checked. Plan again.")
	IDMissing       = defineRow("blocked.idmissing", "ID is missing",
		"The store does not know its ID, so nothing is created or deleted. To drop the record: %1")
	NothingToTakeOver = defineRow("blocked.nothing-to-take-over", "not found",
		"You asked to take over %1, and it does not exist. Correct the ID, or leave out --take-over to create it.")
	ParentMissing = defineRow("blocked.parent-missing", "parent is missing",
		"%1 exists without a record, but it depends on %2, which is yet to be created. If that exists too, take both over.")
	NameTaken        = defineRow("blocked.name-taken", "the name is taken", "%1 exists, and nothing shows that it is yours.")
	RetainedNamesake = define("blocked.retained-namesake", "An earlier run retained one of that name, and this is probably the same.")
	LetGoNamesake    = define("blocked.let-go-namesake", "One of that name was let go in a recovery.")
	TakeOverWith     = define("blocked.take-over-with", "To take it over: %1")
	OwnerUntaggable  = define("blocked.owner-untaggable", "This type has no tags.")
	OwnerUnreadable  = define("blocked.owner-unreadable", "Its tags cannot be read.")
	OwnerStore       = define("blocked.owner-store",
		"Store %1 tagged it for %2 of %3. If you have that store, open it with --store.")
	OwnerThisStore   = define("blocked.owner-this-store", "This store tagged it for %1 of %2.")
	OwnerTags        = define("blocked.owner-tags", "It is tagged %1.")
	OwnerNone        = define("blocked.owner-none", "It has no tags of Reclaim.")
	UncertainRenamed = defineRow("blocked.uncertain-renamed", "uncertain, renamed",
		"The template has another %1 now, and the earlier create of %2 is still open. To finish it: %3. To let it go: %4")
	AnotherOneNow = defineRow("blocked.another-one-now", "another one now",
		"Yours is gone, and another one has its name: yours had %1, this one has %2.")
	Retagged = defineRow("blocked.retagged", "in another store", "It now carries the tags of store %1.")
	TagGone  = defineRow("blocked.tag-gone", "its tag is gone",
		"It no longer carries the one-time tag of your deploy, so nothing shows that it is yours.")
	ReadDenied       = defineRow("blocked.read-denied", "may not read it", "Reading it is not allowed: %1. Allow that, then plan again. reclaim policy prints all that a deploy needs.")
	AnswerUnreadable = defineRow("blocked.answer-unreadable", "strange answer", "Reclaim does not understand the answer: %1.")
	ReadFailed       = defineRow("blocked.read-failed", "no answer", "It could not be read: %1. Plan again, or deploy the rest.")
	ImpossibleValue  = defineRow("blocked.impossible-value", "strange answer",
		"AWS returned a value that is not possible. That is not drift, so nothing is sent. Plan again, or deploy the rest.")
	CannotDo       = defineRow("blocked.cannot-do", "cannot be done", "This cannot be done: %1.")
	PartUnreadable = defineRow("blocked.part-unreadable", "cannot change it safely",
		"Changing %1 would overwrite a setting that cannot be read. Allow the read, then plan again.")
	OldOneMustStay = defineRow("blocked.old-one-must-stay", "old one must stay",
		"It must be replaced (%1). UpdateReplacePolicy keeps the old one, and the new one needs the same name. Change the name.")
	OldOneKeepsPart = defineRow("blocked.old-one-keeps-part", "old one must stay",
		"It must be replaced (%1). UpdateReplacePolicy keeps the old one, and the new one needs its %2. Give the new one another %2.")
	NewNameUnchecked  = defineRow("blocked.new-name-unchecked", "no answer", "Could not check whether the new name is free: %1.")
	ChooseAnotherName = define("blocked.choose-another-name", "Choose another name.")
	LetGoBefore       = defineRow("blocked.let-go-before", "you let it go before", "%1 was yours once, and was let go.")
	NameOfEarlierOne  = defineRow("blocked.name-of-earlier-one", "had that name before",
		"It had the object %1 before, which was retained. Choose another name, or return to that one with %2")
	UseOldAgain = define("blocked.use-old-again",
		"Choose another name, or use it again: run %1, which leaves %2 unmanaged, then deploy with %3")
	SecretName = defineRow("blocked.secret-name", "secret in its name",
		"Its %1 comes from a NoEcho value or a secret, which its ID would show in outputs, logs and the store. Remove NoEcho, or use another name.")
	WaitsForBlocked     = defineRow("blocked.waits-for-blocked", "waits for %1", "It waits for %1, which is blocked.")
	WaitsForReplacement = defineRow("blocked.waits-for-replacement", "waits for %1",
		"%1 must be replaced first. Plan again after this deploy.")
	NowInList = defineRow("blocked.now-in-list", "in a list of %2",
		"%2 now lists %1 in its %3, and would lose it. To leave it to %2: %4")
	AlsoInList = defineRow("blocked.also-in-list", "in a list of %4",
		"%1 is the resource %2, and %4 lists it in its %3 too. Take it out of one of them.")
	Renamed       = defineRow("blocked.renamed", "renamed", "The template renames %3 to %2. Both mean %1.")
	RenamedFrom   = defineRow("blocked.renamed-from", "renamed from %2", "%1 is still recorded as %2.")
	KeepRenamed   = define("blocked.keep-renamed", "To keep it, undo the rename, or run %1 and then deploy with %2")
	RemoveRenamed = define("blocked.remove-renamed", "To remove it, first deploy without %1.")
	WaitsForTwin  = defineRow("blocked.waits-for-twin", "waits for %1",
		"An interrupted deploy may have created one just like it for %1. Recover that first.")
	WantsSnapshot = defineRow("blocked.wants-snapshot", "wants a snapshot",
		"The template asks for a snapshot before the deletion, and Reclaim cannot take one of %1.")
	NothingToTellBy = defineRow("blocked.nothing-to-tell-by", "not sure it is yours",
		"It has no ID of its own and no recorded settings, so it is not deleted. Delete it by hand, or set DeletionPolicy: Retain.")
	EditedSince = defineRow("blocked.edited-since", "somebody changed its %1",
		"Somebody changed its %1, and it has no ID of its own, so it is not deleted. "+
			"Delete it by hand, deploy to restore it first, or set DeletionPolicy: Retain.")
)
