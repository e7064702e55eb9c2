package words

// Why an approval does not count for an effect.
var (
	RunOtherEffect = define("run.other-effect",
		"It turns out to need %1 for something that the plan did not show. Plan again to see it.")
	RunOtherEffectReplaces = define("run.other-effect-replaces",
		"It turns out to need a replacement, but %1 was for the update that the plan showed. Deploy the edit that needs that approval "+
			"by itself, and then the rest.")
	ApprovalOutdated = define("approval.outdated", "%1 was for another change of it than the new plan has, so it no longer counts")
)

// Why an automatic rollback skips a step.
var (
	BackChangedEarlier = define("back.changed-earlier",
		"An earlier run has changed it since the last complete deploy, and an automatic rollback undoes only its own run.")
	BackInUse     = define("back.in-use", "The new object is in use and may have data or other users by now, so an automatic rollback does not leave it.")
	BackStaysWith = defineRow("back.stays-with", "stays with %1", "It is tied to the new %1, which stays in use.")
	BackNotListed = define("back.not-listed", "The plan did not list it among what a failure deletes.")
)

// ThrowawayUnread warns that nothing will prove whose data a custom resource works on.
var ThrowawayUnread = define("throwaway.unread", "%1 could not be read, so destroy --throwaway will not delete it unless you name it: %2")
