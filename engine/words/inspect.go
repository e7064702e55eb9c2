package words

// What to do about a stack that stays in CloudFormation.
var (
	InspectRetry = define("inspect.retry",
		"The rollback timed out or its credentials expired, so it may succeed if you continue it")
	InspectRepair = define("inspect.repair",
		"Repair the resources that failed to roll back, then continue the rollback")
	InspectSkip      = define("inspect.skip", "Or skip %1")
	InspectSkipMarks = define("inspect.skip-marks",
		"CloudFormation marks a skipped resource as complete, regardless of its state. Repair that resource before "+
			"the next update")
	InspectSkipRead = define("inspect.skip-read",
		"Reclaim chose the resources to skip from the stack's events: they are the resources that failed during the "+
			"rollback")
	InspectSkipLater = define("inspect.skip-later",
		"These resources are not in the list to skip, because they depend on a skipped resource: %1. You may need "+
			"to skip them in a second attempt")
	InspectRollBack  = define("inspect.roll-back", "Deploy a corrected template with --disable-rollback (CDK: --no-rollback), or roll the stack back")
	InspectNeverGood = define("inspect.never-stable", "This stack was never stable, so a rollback deletes its resources and may delete the stack")
	InspectDelete    = define("inspect.delete", "Remove what blocks the delete, then delete the stack")
	InspectDeleteNew = define("inspect.delete-first", "The stack cannot be updated. Delete it before you create it again")
	InspectAwaitsSet = define("inspect.awaits-change-set",
		"The stack has no resources until a change set is executed. List the change sets, and preview one with "+
			"reclaim review %1 --change-set NAME")
	InspectRetain     = define("inspect.retain", "Or delete %1 without %2")
	InspectRetained   = define("inspect.retain-leaves", "No stack will manage these resources any more: %1")
	InspectRetainDeep = define("inspect.retain-nested",
		"This command deletes only the nested stack. Delete %1 again afterwards")
	InspectProtected = define("inspect.protected", "Turn the stack's termination protection off first")
	InspectByHand    = define("inspect.answer-by-hand",
		"Wait for the handler, or send the response yourself to the ResponseURL from its log: "+
			"https://repost.aws/knowledge-center/cloudformation-lambda-resource-delete")
)

// What a read shows of such a stack.
var (
	InspectNotFound = define("inspect.not-found",
		"The resource was not found by its ID, but that does not prove that it is gone")
	InspectUnreadable  = define("inspect.unreadable", "The resource could not be read: %1")
	InspectNoReader    = define("inspect.no-reader", "Reclaim cannot read this type")
	InspectOnlyHandler = define("inspect.custom",
		"Reclaim cannot read a custom resource, because only its handler knows its state")
	InspectNoSettings = define("inspect.no-settings",
		"The resource exists, but Reclaim cannot determine its properties from the template")
	InspectCopyEdited = define("inspect.copy-edited",
		"AWS keeps a separate copy of this resource for each resource that it is attached to. This copy does not "+
			"match the template: %1")
	InspectCannotTell = define("inspect.cannot-tell",
		"AWS does not return the properties that the update changed, so Reclaim cannot tell whether they have their "+
			"old or their new values")
	InspectMangled  = define("inspect.mangled", "CloudFormation returns ? instead of non-ASCII characters")
	InspectWhichOne = define("inspect.which-template",
		"Reclaim compares the resource with the template that CloudFormation returns, and assumes that this is the "+
			"template from before the update")
	InspectSkipSafe = define("inspect.skip-safe",
		"The resource already has its previous properties, so you can skip it without repairing anything")
	InspectSkipUnsure = define("inspect.skip-unsure",
		"After you skip the resource, check that these properties have their previous values, because Reclaim could "+
			"not compare them: %1")
	InspectSkipGone = define("inspect.skip-gone",
		"The rollback cannot restore this resource. Create it again, and continue the rollback. If you skip it "+
			"instead, CloudFormation assumes that it still exists")
	InspectSkipDiffers = define("inspect.skip-differs",
		"After you skip the resource, restore the previous values of these properties: %1")
	InspectBlocked   = define("inspect.blocked", "The resource still cannot be deleted: %1")
	InspectNoBlocker = define("inspect.no-blocker",
		"Reclaim found nothing that blocks the delete. It checks contents, attachments and deletion protection")
	InspectDeleteGone = define("inspect.delete-gone",
		"The resource is gone, so it should no longer block deleting the stack")
	InspectExportUsed = define("inspect.export-used", "The export %1 prevents deleting the stack, because %2 imports it")
	InspectInTheWay   = define("inspect.in-the-way",
		"%1 already has the name that the template specifies, but this stack did not create it. The next attempt to "+
			"create the resource will fail too")
	InspectCollides = define("inspect.collides",
		`The template specifies the resource's name, so the next create fails with "already exists". Delete the `+
			"resource, or import it with a change set that has --import-existing-resources")
	InspectOnlyCosts = define("inspect.only-costs",
		"The resource has a generated name, so it blocks nothing, but it may cost money")
	InspectNoProof = define("inspect.no-proof",
		"Reclaim cannot prove that the stack created this resource. It could be a newer resource with the same name")
	InspectOwnerUnknown = define("inspect.owner-unknown", "The resource may belong to another stack: %1")
	InspectWaitsUntil   = define("inspect.waits-until", "CloudFormation waits for the handler's response until %1")
	InspectHandler      = define("inspect.handler", "Its handler is %1")
	InspectHandlerGone  = define("inspect.handler-gone",
		"The handler %1 does not exist, so CloudFormation will get no response")
	InspectLog       = define("inspect.log", "Its log is in %1")
	InspectLogSecret = define("inspect.log-secret",
		"The log is not shown, because the stack's custom resources may contain secrets")
)

// Notes on the reading itself.
var (
	InspectOnlyReads  = define("inspect.only-reads", "Reclaim refused this call, because this command is read-only")
	InspectPartUnread = define("inspect.part-unread", "Not read: %1 (%2)")
	InspectUnbound    = define("inspect.unbound",
		"Reclaim cannot evaluate part of the template of %1, so it does not compare that part with AWS: %2")
	InspectImportUnbound = define("inspect.import-unbound",
		"Reclaim does not support part of the template of %1; see the notes")
	InspectOlderUnread = define("inspect.older-unread",
		"Only the events of %1 since %2 were read. Pass --orphans to read all events")
	InspectShowsRoot = define("inspect.shows-root", "%1 is a nested stack, so this report shows its root stack")
	InspectNoCause   = define("inspect.no-cause",
		"The cause of %1 is unknown, because neither the stack nor the events that were read contain a reason")
	InspectMoving     = define("inspect.moving", "The stack changed while Reclaim was reading it. Inspect it again")
	InspectImportAttr = define("inspect.import-attribute",
		"an import may ask you for the Fn::GetAtt values of the custom resource %1")
	InspectImportUnsure = define("inspect.import-unread",
		"some resources could not be read, and an import must find every resource")
)
