package words

// What a plan says of code, and of other values that only a derived value shows.
var (
	UndoesRelease = defineRow("witness.undoes-release", "undoes another's release",
		"It runs other code than the last deploy has recorded, and this deploy undoes that release. "+
			"If something else is to release it, put this into reclaim.yaml: ignore: {%1: %2}")
	OverwritesRelease = defineRow("witness.overwrites-release", "overwrites a hotfix",
		"It runs other code than the last deploy has recorded, and this deploy replaces that release.")
	RevisionKeepsCode = define("witness.revision-keeps-code",
		"%1 was published with the code that %2 runs now, and keeps it. If that is not the template's code, publish a new version with your next release.")
	WouldPublishOther = defineRow("witness.would-publish-other", "needs its release",
		"Nothing was found. What it was to publish has changed since, so a retry would publish something else. "+
			"Deploy its release again, or let it go if you have reverted that.")
	AcceptedStays = define("witness.accepted-stays",
		"%1 is not as the template says: somebody changed it, and that was accepted. It is sent when the template edits it.")
	NoCallForEdit = defineRow("blocked.no-call", "cannot be sent",
		"The template gives %1 a new value, but no call can send that to this resource. Undo the edit, or rename the resource to replace it.")
)
