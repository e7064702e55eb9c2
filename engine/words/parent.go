package words

// Parents, their children, and the members of their lists.
var (
	ParentLost = defineRow("parent.lost", "%1 is not yours",
		"This resource is part of %1, which no longer belongs to this stack.")
	ParentUnread = defineRow("parent.unread", "cannot read its parent",
		"Could not check that the parent resource still belongs to this stack: %1. Plan again when the parent can be "+
			"read.")
	RemoveFromOthers = define("parent.remove-from-others",
		"This resource is also attached to other resources. Remove it from them manually.")
	ToDropRecord = define("parent.to-drop-record",
		"To drop the record, so that Reclaim stops tracking this resource: %1")
	OfOtherStack = define("parent.of-other-stack", "%1 of stack %2")
	HasChildren  = defineRow("parent.has-children", "needed by %2",
		"%1 must be deleted first, but %2 cannot exist without it. Remove %2 in a separate deploy, then deploy this template.")
	OrRename = define("parent.or-rename", "Or use another name for the new resource, which avoids downtime.")
	OrChange = define("parent.or-change",
		"Or use another %1 for the new resource, so that both can exist at once. That avoids downtime.")
	LeavesList = defineRow("parent.leaves-list", "moves out of a list",
		"%2 removes an entry from its %3, and %1 declares that same entry as a separate resource. Reclaim cannot do "+
			"both in one deploy, so it changes neither resource. Undo the move, or deploy once without %1 and then add "+
			"it. The entry is missing in AWS between those two deploys.")
	OnlyTypeChanged = defineRow("parent.only-type-changed", "same name, other type",
		"%1 is recorded with the type %2. To keep that resource under its new type, run %3, then deploy with %4")
)

// MemberExists stops an update that would overwrite an object that the stack does not own.
var MemberExists = define("member-exists",
	"the update adds %1, but at least one of these entries already exists and does not belong to this stack, so "+
		"nothing was sent. Delete the existing entry in AWS, or remove it from the template")
