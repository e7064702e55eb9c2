package words

// Plans that read only a part of a stack.
var (
	NoRefresh = define("refresh.skipped",
		"This plan did not check for drift: it read only the resources that you edited, and their dependents.")
	NotRead     = defineRow("refresh.not-read", "not read", "You did not edit this resource, so it was not read.")
	NotSelected = defineRow("refresh.not-selected", "not read",
		"--only does not select this resource, so it was not read.")
	UsesForeign = defineRow("refresh.uses-foreign", "%1 is not yours",
		"This resource uses %1, which no longer belongs to this stack. Run a plan without --no-refresh to see what "+
			"to do.")
	UsesUnread = defineRow("refresh.uses-unreadable", "cannot read %1", "This resource uses %1, which cannot be read: %2.")
)
