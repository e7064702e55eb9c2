package words

// Why something that left the template stays in AWS.
var (
	GoesWithParent  = defineRow("goes-with-parent", "goes with its parent", "AWS deletes it only with its parent. Only its record is dropped.")
	RemovalIgnored  = define("removal-ignored", "AWS keeps %1, which the template no longer sets; to change it, set a value")
	DeleteProtected = define("delete-protected",
		"%1 protects it from deletion, so nothing is sent; turn that off in the template and deploy, then delete it")
)
