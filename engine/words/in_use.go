package words

// Resources that a record still refers to.
var (
	InUse = defineRow("in-use.reader", "%1:%2 still uses it",
		"%3 is still in use: %2 of stack %1 refers to it in %4. Deploy %1 without that reference.")
	StreamInUse = defineRow("in-use.stream", "%1:%2 reads its stream",
		"This change closes the stream of %3, and %2 of stack %1 refers to that stream in %4. Change %2 first, or in the same command.")
	InUseByPin = defineRow("in-use.pinned", "%1:%2 still uses it",
		"%3 is still in use: the pinned %2 of stack %1 refers to it. Give %2 a new logical ID, and deploy %1.")
	InUseOverride    = define("in-use.override", "If the reference no longer matters, pass %1.")
	OldStaysInUse    = define("in-use.old-stays", "The old resource is not deleted yet.")
	RevisionInUse    = define("in-use.revision", "%1 is superseded, but a later deploy must delete it. %2")
	ReaderIsBlocked  = define("in-use.reader-blocked", "The change of %1 is blocked: %2")
	ReaderMustSwitch = define("in-use.must-switch", "%1 No such change is approved and able to run.")
	MembersAreLost   = define("in-use.members-lost", "These were added outside this stack, and are deleted with it: %1.")
	MembersSincePlan = define("in-use.members-since-plan",
		"These were added outside this stack, and the plan did not show that they would be deleted with it: %1. Plan again.")
	MembersAwaited = define("in-use.members-awaited", "checking whether these are still there: %1")
	MembersStay    = define("in-use.members-stay", "Nothing is deleted in AWS, because %1 has the same entries.")
	ItsID          = define("in-use.its-id", "its ID")
	SlotTaken      = defineRow("in-use.slot-taken", "would replace %1",
		"AWS has room for only one, and this resource would replace %1, which is not this stack's. Remove that one first, or remove this resource from the template.")
	AlsoDestroysReaders = define("in-use.also-destroys", "%1  # also destroys %2, which still refers to the resources")
	ReaderStays         = define("in-use.reader-stays",
		"the change of %1 at once ends what %3 of stack %2 refers to, but that stack would not be updated to match: %4")
)

// DeleteIsPermitted names another stack's permission for a resource that the plan deletes.
var DeleteIsPermitted = define("delete.permitted", "In the stack %1, %2 has a permission for it, so code there may still use it.")
