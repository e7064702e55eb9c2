package words

// Parents, their children, and the members of their lists.
var (
	ParentLost   = defineRow("parent.lost", "%1 is not yours", "It is part of %1, which is no longer yours.")
	ParentUnread = defineRow("parent.unread", "cannot read its parent",
		"Could not check that its parent is still yours: %1. Plan again when the parent can be read.")
	RemoveFromOthers = define("parent.remove-from-others", "Remove it from its other targets by hand.")
	ToDropRecord     = define("parent.to-drop-record", "To drop the record: %1")
	OfOtherStack     = define("parent.of-other-stack", "%1 of stack %2")
	HasChildren      = defineRow("parent.has-children", "needed by %2",
		"%1 must be deleted first, but %2 cannot exist without it. Remove %2 in a separate deploy, then deploy this template.")
	OrRename   = define("parent.or-rename", "Or give the new one another name, which leaves no gap.")
	OrChange   = define("parent.or-change", "Or give the new one another %1 that can exist beside the old one, which leaves no gap.")
	LeavesList = defineRow("parent.leaves-list", "moves out of a list",
		"%1 is the same object that %2 removes from its %3, so neither changes. Undo the move, or deploy once without %1 and then add it. "+
			"The object is missing between those two deploys.")
	OnlyTypeChanged = defineRow("parent.only-type-changed", "same object, other type",
		"%1 is recorded as %2. To keep it under the new type, run %3, then deploy with %4")
)

// MemberExists stops an update that would write over a stranger's object.
var MemberExists = define("member-exists",
	"the update adds %1, and at least one of these exists and is not yours; nothing was sent. Remove it, or take it out of the template")
