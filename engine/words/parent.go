package words

// Parents, their children, and the members of their lists.
var (
	ParentLost = defineRow("parent.lost", "%1 is not yours",
		"This resource is part of %1, which no longer belongs to this stack.")
	ParentUnread = defineRow("parent.unread", "cannot read its parent",
		"Could not check that the parent resource still belongs to this stack: %1. Plan again when the parent can be "+
			"read.")
	RemoveFromOthers = define("parent.remove-from-others",
		"Manually remove this resource from the other resources that it is attached to.")
	ToDropRecord = define("parent.to-drop-record",
		"To drop the record, so that Reclaim stops tracking this resource: %1")
	OfOtherStack = define("parent.of-other-stack", "%1 of stack %2")
	HasChildren  = defineRow("parent.has-children", "needed by %2",
		"%1 must be deleted first, but %2 cannot exist without it. Remove %2 in a separate deploy, then deploy this template.")
	OrRename = define("parent.or-rename", "Or use another name for the new resource, which avoids downtime.")
	OrChange = define("parent.or-change",
		"Or use another %1 for the new resource, so that both can exist at once. That avoids downtime.")
	LeavesList = defineRow("parent.leaves-list", "moves out of a list",
		"%1 is the same physical resource that %2 removes from its %3, so neither is changed. Undo the move, or "+
			"deploy once without %1 and then add it. The resource is missing between those two deploys.")
	OnlyTypeChanged = defineRow("parent.only-type-changed", "same name, other type",
		"%1 is recorded with the type %2. To keep that resource under its new type, run %3, then deploy with %4")
)

// MemberExists stops an update that would write over a stranger's object.
var MemberExists = define("member-exists",
	"the update adds %1, but at least one of them already exists and does not belong to this stack, so nothing "+
		"was sent. Delete the existing one, or remove it from the template")
