package words

// Plans that read only a part of a stack.
var (
	NoRefresh = define("refresh.skipped",
		"This plan did not check for drift: it read only the resources that you edited, and their dependents.")
	NotRead     = defineRow("refresh.not-read", "not read", "You did not edit this resource, so it was not read.")
	NotSelected = defineRow("refresh.not-selected", "not read",
		"--only does not select this resource, so it was not read.")
	DeniedButUnedited = defineRow("refresh.denied-unedited", "not compared",
		"Reclaim is not allowed to read this resource: %1. The deploy leaves the resource alone, because you did not "+
			"edit it and its drift is kept.")
	DeniedNotCompared = define("refresh.not-compared",
		"These unedited resources were not compared with AWS, because Reclaim is not allowed to read them: %1.")
	UsesForeign = defineRow("refresh.uses-foreign", "%1 is not yours",
		"This resource uses %1, which no longer belongs to this stack. Run a plan without --no-refresh to see what "+
			"to do.")
	UsesUnread = defineRow("refresh.uses-unreadable", "cannot read %1", "This resource uses %1, which cannot be read: %2.")
)
