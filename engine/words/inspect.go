package words

// What to do about a stack that stays in CloudFormation.
var (
	InspectRetry     = define("inspect.retry", "The rollback ran out of time or credentials, so it may succeed as it is")
	InspectRepair    = define("inspect.repair", "Repair what the rollback failed at, then continue it")
	InspectSkip      = define("inspect.skip", "Or skip %1")
	InspectSkipMarks = define("inspect.skip-marks", "CloudFormation marks a skipped resource complete, whatever its state. Repair it before the next update")
	InspectSkipRead  = define("inspect.skip-read", "The list is what the events show as failed during the rollback")
	InspectSkipLater = define("inspect.skip-later", "Left out, since they depend on a skipped one: %1. A second round may need them")
	InspectRollBack  = define("inspect.roll-back", "Deploy a corrected template with --disable-rollback (CDK: --no-rollback), or roll the stack back")
	InspectNeverGood = define("inspect.never-stable", "This stack was never stable, so a rollback deletes its resources and may delete the stack")
	InspectDelete    = define("inspect.delete", "Remove what blocks the delete, then delete the stack")
	InspectDeleteNew = define("inspect.delete-first", "The stack cannot be updated. Delete it before you create it again")
	InspectAwaitsSet = define("inspect.awaits-change-set", "The stack has no resources until a change set is executed. "+
		"List those, and see what one would do with reclaim review %1 --change-set NAME")
	InspectRetain     = define("inspect.retain", "Or delete %1 without %2")
	InspectRetained   = define("inspect.retain-leaves", "No stack will know of these any more: %1")
	InspectRetainDeep = define("inspect.retain-nested", "This addresses the nested stack. Delete %1 again afterwards")
	InspectProtected  = define("inspect.protected", "Turn the stack's termination protection off first")
	InspectByHand     = define("inspect.answer-by-hand", "Wait for the handler, or answer in its place with the ResponseURL from its log: "+
		"https://repost.aws/knowledge-center/cloudformation-lambda-resource-delete")
)

// What a read shows of such a stack.
var (
	InspectNotFound    = define("inspect.not-found", "It was not found by its ID, which does not prove that it is gone")
	InspectUnreadable  = define("inspect.unreadable", "It could not be read: %1")
	InspectNoReader    = define("inspect.no-reader", "Reclaim cannot read this type")
	InspectOnlyHandler = define("inspect.custom", "Only its handler knows a custom resource")
	InspectNoSettings  = define("inspect.no-settings", "It exists, but its settings in the template are not known")
	InspectCopyEdited  = define("inspect.copy-edited", "Its copies differ. This one is not as the template says: %1")
	InspectCannotTell  = define("inspect.cannot-tell", "No read shows the settings that the update changed")
	InspectMangled     = define("inspect.mangled", "CloudFormation shows ? in place of characters outside ASCII")
	InspectWhichOne    = define("inspect.which-template", "It is compared with CloudFormation's template, taken to be the one from before the update")
	InspectSkipSafe    = define("inspect.skip-safe", "It is already as before, so a skip leaves nothing to repair")
	InspectSkipUnsure  = define("inspect.skip-unsure", "After a skip, check that these are as before, since they could not be compared: %1")
	InspectSkipGone    = define("inspect.skip-gone",
		"The rollback cannot restore it. Create it again and continue. After a skip, CloudFormation still believes that it exists")
	InspectSkipDiffers = define("inspect.skip-differs", "After a skip, set these as they were before: %1")
	InspectBlocked     = define("inspect.blocked", "Its delete is still blocked: %1")
	InspectNoBlocker   = define("inspect.no-blocker", "No blocker shows. Reclaim checks contents, attachments and deletion protection")
	InspectDeleteGone  = define("inspect.delete-gone", "It is gone, so it should no longer block the delete")
	InspectExportUsed  = define("inspect.export-used", "The export %1 blocks a delete. It is imported by %2")
	InspectInTheWay    = define("inspect.in-the-way", "%1 has the name that the template gives it, and is no leftover of this stack. The next create fails too")
	InspectCollides    = define("inspect.collides", "The template fixes its name, so the next create fails with \"already exists\". "+
		"Delete it, or take it in with a change set that has --import-existing-resources")
	InspectOnlyCosts    = define("inspect.only-costs", "Its name was generated, so it blocks nothing. It may cost money")
	InspectNoProof      = define("inspect.no-proof", "Nothing proves that it is the same object, and not a later one with its name")
	InspectOwnerUnknown = define("inspect.owner-unknown", "Another stack may have it: %1")
	InspectWaitsUntil   = define("inspect.waits-until", "CloudFormation waits for an answer until %1")
	InspectHandler      = define("inspect.handler", "Its handler is %1")
	InspectHandlerGone  = define("inspect.handler-gone", "Its handler %1 does not exist, so no answer will come")
	InspectLog          = define("inspect.log", "Its log is in %1")
	InspectLogSecret    = define("inspect.log-secret", "The log is not shown, since the stack's custom resources may have secrets")
)

// Notes on the reading itself.
var (
	InspectOnlyReads     = define("inspect.only-reads", "refused by Reclaim itself: this command only reads")
	InspectPartUnread    = define("inspect.part-unread", "Not read: %1 (%2)")
	InspectUnbound       = define("inspect.unbound", "Reclaim cannot evaluate all of the template of %1, and compares only the rest: %2")
	InspectImportUnbound = define("inspect.import-unbound", "Reclaim refuses a part of the template of %1, which the notes name")
	InspectOlderUnread   = define("inspect.older-unread", "The events of %1 were read back to %2. --orphans reads all")
	InspectShowsRoot     = define("inspect.shows-root", "%1 is a nested stack. This is its top stack")
	InspectNoCause       = define("inspect.no-cause", "The cause of %1 is not known: neither the stack nor an event that was read gives one")
	InspectMoving        = define("inspect.moving", "The stack changed while it was read. Inspect it again")
	InspectImportAttr    = define("inspect.import-attribute", "an import may ask for the attributes of %1")
	InspectImportUnsure  = define("inspect.import-unread", "not everything could be read, and an import must find every resource")
)
