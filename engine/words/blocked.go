package words

// Why a change is blocked, and the way out.
var (
	OldOneHalfDeleted = defineRow("blocked.old-one-half-deleted", "old one is going",
		"An earlier deploy replaced %1 and began to delete it. Deploy the template of that deploy again to finish "+
			"the delete. You can then deploy this template, which creates the resource again.")
	OldResourceStillExists = defineRow("blocked.old-one-in-the-way", "old one still there",
		"An earlier deploy replaced %1, but has not deleted it yet. To delete the old resource, deploy the "+
			"template of that deploy again. To use the old resource again instead: %2")
	InStack = defineRow("blocked.in-stack", "in stack %3",
		"%1 belongs to the resource %2 of stack %3. If you mean a different resource, use another name.")
	MayBeRenamed = define("blocked.may-be-renamed",
		"If %1 was only renamed to %2, add --move %1=%2, and a --move for each other logical ID that has changed.")
	MeantThatStack = define("blocked.meant-that-stack", "If you meant to deploy that stack, add %1.")
	CDKNameFlag    = define("blocked.cdk-name-flag",
		"If the CDK generated this name, set its feature flag %1 to true in cdk.json, which gives each stack its own name.")
	NamedTwice = defineRow("blocked.named-twice", "named twice",
		"%1 and %2 have the same physical name in the template. Change one of the names.")
	CreateUnchecked = defineRow("blocked.create-unchecked", "no response",
		"An earlier deploy did not finish creating this resource, and Reclaim could not check whether the resource "+
			"exists. Plan again.")
	IDMissing = defineRow("blocked.idmissing", "ID is missing",
		"The store does not have this resource's physical ID, so Reclaim neither creates nor deletes this "+
			"resource. To make Reclaim forget the resource, without changing AWS: %1")
	NothingToTakeOver = defineRow("blocked.nothing-to-take-over", "not found",
		"You asked to take over %1, which does not exist. Correct the ID, or omit --take-over to create the resource.")
	ParentMissing = defineRow("blocked.parent-missing", "parent is missing",
		"%1 already exists, but this stack does not manage it. It depends on %2, which this plan would create. If "+
			"%2 exists too, take over all of these resources with --take-over.")
	NameTaken = defineRow("blocked.name-taken", "the name is taken",
		"%1 already exists, and nothing shows that it belongs to this stack.")
	NameTakenByRetained = define("blocked.retained-namesake",
		"An earlier run retained a resource with that name, so this is probably the same resource.")
	NameTakenByLetGo = define("blocked.let-go-namesake",
		"During an earlier recovery, you told Reclaim to stop managing (let go) a resource with that name.")
	MadeByLambda = define("blocked.made-by-lambda",
		"Lambda probably created it: Lambda creates a missing log group when a function logs, even for the last "+
			"lines of a deleted function.")
	TakeOverLoses   = define("blocked.take-over-loses", "A take-over applies the template, which loses %1.")
	TakeOverWith    = define("blocked.take-over-with", "To take it over: %1")
	OwnerUntaggable = define("blocked.owner-untaggable", "This resource type has no tags.")
	OwnerUnreadable = define("blocked.owner-unreadable", "The resource's tags cannot be read.")
	OwnerStore      = define("blocked.owner-store",
		"The resource's tags say that it is %2 of stack %3, managed from another state store, %1. If you have that "+
			"store, open it with --store.")
	OwnerThisStore = define("blocked.owner-this-store",
		"The resource's tags say that it was deployed from this store, as %1 of stack %2.")
	OwnerTags        = define("blocked.owner-tags", "It is tagged %1.")
	OwnerNone        = define("blocked.owner-none", "The resource has no Reclaim tags.")
	UncertainRenamed = defineRow("blocked.uncertain-renamed", "uncertain, renamed",
		"The template now describes a different resource (the %1 has changed), but Reclaim does not know yet "+
			"whether an earlier deploy created %2. To finish that create: %3. To stop tracking the earlier "+
			"resource: %4")
	AnotherOneNow = defineRow("blocked.another-one-now", "another one now",
		"Your resource is gone, and a different resource now has its name: yours had %1, and this one has %2.")
	Retagged = defineRow("blocked.retagged", "in another store",
		"The resource's tags now say that it is managed from another state store, %1.")
	TagGone = defineRow("blocked.tag-gone", "its tag is gone",
		"The resource no longer has the tag reclaim:nonce, which your deploy set to identify it, so nothing shows "+
			"that the resource belongs to this stack.")
	ReadDenied = defineRow("blocked.read-denied", "may not read it",
		"You do not have permission to read this resource: %1.")
	GrantPermission = define("blocked.grant-permission",
		"Grant the permission, then plan again. reclaim policy prints all the permissions that a deploy needs.")
	AnswerUnreadable = defineRow("blocked.answer-unreadable", "invalid response",
		"Reclaim does not understand AWS's response: %1.")
	ReadFailed = defineRow("blocked.read-failed", "no response",
		"The resource could not be read: %1. Plan again, or deploy the other resources.")
	ImpossibleValue = defineRow("blocked.impossible-value", "invalid response",
		"AWS returned an invalid value for this resource, so Reclaim cannot compare it with the template and does "+
			"not change it. Plan again, or deploy the other resources.")
	CannotDo       = defineRow("blocked.cannot-do", "cannot be done", "Reclaim cannot make this change: %1.")
	PartUnreadable = defineRow("blocked.part-unreadable", "cannot change it safely",
		"Changing %1 would overwrite a property that Reclaim cannot read. Grant the read permission, then plan again.")
	OldOneMustStay = defineRow("blocked.old-one-must-stay", "old one must stay",
		"The resource must be replaced (%1). UpdateReplacePolicy retains the old resource, but the new resource "+
			"needs the same name. Change the name.")
	OldOneKeepsPart = defineRow("blocked.old-one-keeps-part", "old one must stay",
		"The resource must be replaced (%1). UpdateReplacePolicy retains the old resource, but the new resource "+
			"needs the same %2. Use another %2 for the new resource.")
	NewNameUnchecked = defineRow("blocked.new-name-unchecked", "no response",
		"Could not check whether the new name is free: %1.")
	ChooseAnotherName = define("blocked.choose-another-name", "Choose another name.")
	LetGoBefore       = defineRow("blocked.let-go-before", "you let it go before",
		"%1 used to belong to this stack, but Reclaim was told to stop managing it.")
	NameOfEarlierOne = defineRow("blocked.name-of-earlier-one", "had that name before",
		"This logical ID used to refer to %1, which was retained. Choose another name, or use the retained resource "+
			"again with %2")
	UseOldAgain = define("blocked.use-old-again",
		"Choose another name, or use the old resource again. To use the old resource, run %1, which leaves %2 "+
			"unmanaged. Then deploy with %3")
	SecretName = defineRow("blocked.secret-name", "secret in its name",
		"The property %1 comes from a NoEcho value or a secret, which the resource's ID would reveal in outputs, "+
			"logs and the store. Remove NoEcho, or use another name.")
	WaitsForBlocked     = defineRow("blocked.waits-for-blocked", "waits for %1", "This change waits for %1, which is blocked.")
	WaitsForReplacement = defineRow("blocked.waits-for-replacement", "waits for %1",
		"%1 must be replaced first. Plan again after this deploy.")
	NowInList = defineRow("blocked.now-in-list", "in a list of %2",
		"%2 now lists %1 in its property %3, so deleting this resource would also remove that entry from %2. To "+
			"keep the entry and let %2 manage it: %4")
	AlsoInList = defineRow("blocked.also-in-list", "in a list of %4",
		"%1 is declared as the resource %2, and also in the property %3 of %4. Remove one of the two declarations.")
	Renamed = defineRow("blocked.renamed", "renamed",
		"The template renames %3 to %2. Both logical IDs refer to the same resource, %1.")
	RenamedFrom = defineRow("blocked.renamed-from", "renamed from %2",
		"The resource %1 is still recorded under its old logical ID, %2.")
	KeepRenamed = define("blocked.keep-renamed",
		"To keep the resource, undo the rename, or run %1 and then deploy with %2")
	RemoveRenamed           = define("blocked.remove-renamed", "To remove the resource, first deploy the template without %1.")
	WaitsForIdenticalCreate = defineRow("blocked.waits-for-twin", "waits for %1",
		"An interrupted deploy may have created a resource for %1 with the same properties as this resource, and "+
			"Reclaim could not tell the two apart. First resolve %1 with the recover command.")
	WantsSnapshot = defineRow("blocked.wants-snapshot", "wants a snapshot",
		"The template asks for a snapshot before the delete, but Reclaim cannot take a snapshot of %1. Take the "+
			"snapshot yourself, and change the Snapshot policy to Delete or Retain.")
	NothingToTellBy = defineRow("blocked.nothing-to-tell-by", "not sure it is yours",
		"Reclaim does not delete this resource, because it has no unique ID or stored properties that prove it is "+
			"the resource that you deployed. Delete the resource manually, or set DeletionPolicy: Retain.")
	EditedSince = defineRow("blocked.edited-since", "somebody changed its %1",
		"Somebody changed its %1, and the resource has no unique ID that proves it is yours, so Reclaim does not "+
			"delete it. Delete the resource manually, or set DeletionPolicy: Retain. You can also undo that change "+
			"with a deploy, and then delete the resource.")
)
