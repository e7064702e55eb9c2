package words

// Why an approval does not count for an effect.
var (
	RunOtherEffect = define("run.other-effect",
		"This change turns out to have an effect that the plan did not show, so your approval %1 does not cover "+
			"it. Plan again to review that effect.")
	RunOtherEffectReplaces = define("run.other-effect-replaces",
		"AWS cannot make this change in place, so the resource must be replaced, but %1 approved only the update "+
			"that the plan showed. First deploy only the edit that needs that approval. Then deploy the remaining "+
			"edits.")
	ApprovalOutdated = define("approval.outdated",
		"%1 approved a different change from the one in the new plan, so that approval no longer applies")
)

// Why an automatic rollback skips a step.
var (
	RollbackChangedEarlier = define("back.changed-earlier",
		"This resource is not rolled back. An earlier run has changed it since the last complete deploy, and an "+
			"automatic rollback undoes only the run that failed.")
	RollbackStaysWith = defineRow("back.stays-with", "stays with %1",
		"This resource is not rolled back, because the new %1 stays in use and may need it.")
	RollbackNotListed = define("back.not-listed",
		"The automatic rollback does not delete this resource, because the plan that you approved did not say that "+
			"a rollback would delete it.")
)

// ThrowawayUnread warns that nothing will prove whose data a custom resource works on.
var ThrowawayUnread = define("throwaway.unread",
	"%1 could not be read, so destroy --throwaway will not delete it unless you approve it by name: %2")
