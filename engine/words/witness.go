package words

// What a plan says of code, and of other values that only a derived value shows.
var (
	UndoesRelease = defineRow("witness.undoes-release", "undoes another's release",
		"The function runs different code from what the last deploy recorded, and this deploy overwrites that code. "+
			"If another tool releases the code, add this to reclaim.yaml: ignore: {%1: %2}")
	OverwritesRelease = defineRow("witness.overwrites-release", "overwrites a hotfix",
		"The function runs different code from what the last deploy recorded, and this deploy replaces that code.")
	RevisionKeepsCode = define("witness.revision-keeps-code",
		"%1 was published with the code that %2 runs now, and a published version cannot change. If that is not the "+
			"template's code, publish a new version with your next release.")
	WouldPublishOther = defineRow("witness.would-publish-other", "needs its release",
		"No published version was found. The source of the version, such as a function, may have changed since the "+
			"request, so a retry could publish different content. Deploy the same template and code again. If you have "+
			"reverted that change, choose let go, and Reclaim stops managing this version.")
	AcceptedStays = define("witness.accepted-stays",
		"%1 differs from the template, because someone chose to keep a change that was made outside Reclaim. Reclaim "+
			"applies the template's value when you next edit that property.")
	NoCallForEdit = defineRow("blocked.no-call", "cannot be sent",
		"The template changes %1, but no API call can apply that change to this resource. Undo the edit, or change "+
			"the logical ID to replace the resource.")
)
