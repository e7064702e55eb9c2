package words

import "strings"

// What a successful deploy leaves to do, and why a plan is no longer current.
var (
	StageNotLive = define("revision.stage-not-live",
		"NOT LIVE: a stage keeps serving the deployment %1, so callers do not get the edit of %2. %3")
	VersionNotLive = define("revision.version-not-live",
		"NOT LIVE: the published version %1 stays in use, so its callers do not get the edit of %2. %3")
	PublicationPinned = define("revision.pinned",
		"%1 is pinned. To publish the edit, give %1 a new logical ID. To end this caveat instead, list %2 under ignore:.")
	PublicationExported   = define("revision.pinned-by-output", "%1 is pinned. To publish the edit, give %1 a new logical ID.")
	PublishedWithNextEdit = define("revision.published-with-next-edit", "The next edit of what it copies publishes a new one.")
	PublishedByNextDeploy = define("revision.published-by-next-deploy", "The next deploy of stack %1 publishes a new one.")
	PublishedWithOwnCode  = define("revision.published-with-own-code",
		"The version declares the hash of its code, so only a deploy that gives the function that code publishes a new one.")
	EndsDiversion = define("revision.ends-diversion", "Removes the weight that sends every call to version %1.")
	EditNotLive   = define("revision.edit-not-live", "Callers of %1 do not get this change.")

	RoleCreatedAgain = define("role.created-again",
		"MAY BREAK: if the role %1 is created again under its old name, %2 can no longer decrypt its environment "+
			"variables. Give the role a new name, or switch %2 to another role and back.")

	RoleNeedsNewName = defineRow("role.needs-new-name", "needs a new name",
		"If this role were created again under its old name, %1 could no longer decrypt its environment variables. "+
			"Give the role a new name, or switch %1 to another role first.")

	CreatedEmpty = define("run.created-empty",
		"The new resource is empty, and the earlier data is still in the retained %1. To use that data instead, run "+
			"%2, and then deploy with %3. The new resource then stays in AWS, unmanaged.")

	OnlyLeavesOut = define("run.only-leaves-out", "--only left out the changes to %1, so those are not deployed.")

	PlanOvertaken = define("plan.overtaken", "another run has changed %1 in stack %2, so nothing was sent to that stack")
)

// WithCaveats adds the number of caveats to a result, if there are any: "deployed: 1 edit; 2 caveats".
func WithCaveats(result string, caveats int) string {
	if caveats == 0 {
		return result
	}
	return strings.TrimSuffix(result, ".") + "; " + Count(caveats, "caveat")
}

// WithoutCaveats removes the number that WithCaveats has added to a result.
func WithoutCaveats(result string, caveats int) string {
	return strings.TrimSuffix(result, WithCaveats("", caveats))
}
