package words

// Why something that left the template stays in AWS.
var (
	GoesWithParent  = define("goes-with-parent", "AWS deletes it only together with its parent; only the record goes")
	RemovalIgnored  = define("removal-ignored", "AWS keeps %1, which the template no longer sets; to change it, set a value")
	DeleteProtected = define("delete-protected", "%1 protects it from deletion, so nothing is sent; turn that off in the template and deploy, then delete it")
)
