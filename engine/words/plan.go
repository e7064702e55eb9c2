package words

// SecondOne warns of creates whose objects may exist already.
var SecondOne = define("plan.second-one",
	"%1 may already exist, and this plan creates a duplicate. To avoid that, use the --take-over flag that is "+
		"shown with the resource")

// Notes and errors of a whole plan.
var (
	BadRecord       = define("plan.bad-record", "record %1 cannot be used: %2")
	EntryUnmatched  = define("plan.entry-unmatched", "%1")
	AssetsUnchecked = define("plan.assets-unchecked", "%1")
	PlanLocked      = define("plan.locked", "locked by %3 on %4 (%2 %1, pid %5)")
	NotAPlan        = define("plan.not-aplan", "read plan: this is not a plan file")
	PlanVersion     = define("plan.version",
		"read plan: the file has format version %1, but this program reads %2; make the plan again")
	PlanDamaged = define("plan.damaged",
		"read plan %1: the file does not match its fingerprint, so it was changed or damaged; make the plan again")
)

// What a plan takes from the last deploy, and where it differs from it.
var (
	OtherTemplate = define("stack.other-template",
		"stack %1 was last deployed from %2; if this template is meant to be a separate stack, use another stack name")
	InRepository = define("stack.in-repository", "%1 in the repository %2")
	NameNeeded   = define("stack.name-needed",
		"stack %1 was last deployed from %2, but this command uses %3, which may be a different stack with the same "+
			"name. Nothing was changed. If it is a separate stack, use another stack name. If it is the same stack: %4")
	SourceQuestion = define("stack.source-question", "Stack %1 was last deployed from %2. Is this template the same stack?")
	OlderCopy      = define("store.older-copy",
		"this store is an older copy: it lacks %1 of %2, so it may not know all of your resources. If you have a "+
			"newer copy, restore that copy. Otherwise compare the plan with the event files (logs) of the missing runs, "+
			"and take over existing resources with --take-over ID=PHYSICAL. A deploy can make no other change until you "+
			"move those files away: %3")
	OlderCopyMoved = define("store.older-copy-moved",
		"this store is an older copy that lacks some runs, so Reclaim could create duplicates after you move the "+
			"store. If you have a newer copy, restore that copy. Otherwise take over the resources that the missing runs "+
			"created. Then move the event files (logs) of those runs to another folder: %1")
	ParametersKept     = define("parameter.kept", "parameter values kept from the last deploy: %1")
	ParametersImported = define("parameter.imported", "parameter values kept from the CloudFormation stack: %1")
	ParametersLeft     = define("parameter.reset", "reset to the default; the last deploy had %1")
	SecretNeeded       = define("parameter.secret-needed",
		"the last deploy set the NoEcho parameter %1, and the store keeps no secrets. Pass it again with "+
			"--parameters %1=…, or use its default with --reset-parameter %1")
	SecretListHashedWhole = define("parameter.secret-list-hashed-whole",
		"Entries that you removed from %1 stay in AWS, because an earlier version of Reclaim stored only one hash "+
			"for that whole secret list. Remove them manually.")
	DroppedEntryUnknown = define("parameter.dropped-entry-unknown",
		"The template drops an entry of %1 that came from a secret, and Reclaim cannot tell which entry in AWS that is. Remove the "+
			"old entry in AWS, and deploy again. To leave the list's other entries as they are, pass %2.")
	DroppedEntryUnread = define("parameter.dropped-entry-unread", "Its secret could not be read: %1")
	RotatedEntryStays  = define("parameter.rotated-entry-stays",
		"A secret in %1 has a new value, and the entry with its old value stays in force. Remove that entry in AWS.")
)

// Local files of another checkout.
var (
	OwnCopy    = defineRow("file.copy", "already here", "The file is already in this checkout, exactly as a deploy wrote it.")
	OutOfReach = defineRow("file.out-of-reach", "in another checkout",
		"The file belongs to another checkout. The next deploy writes a copy in this checkout.")
	OnOtherMachine = defineRow("file.elsewhere", "on another machine", "The file stays on the machine that wrote it.")
	NotComparable  = define("file.not-compared", "%1 is a file on another machine, so it was not compared")
)

// Plans that cover a part of a stack, or no longer fit it.
var (
	PlanOnlySome      = define("plan.only-some", "This plan changes only %1, and the resources that must change first or with it.")
	PlanNeedsTemplate = define("plan.needs-template",
		"the plan needs its template: %1. Run this command in a checkout that has the template, or plan again: %2")
	PlanOfOtherVerb  = define("plan.other-verb", "plan %1 is for a %2. Next: %3")
	PlanOfOtherStore = define("plan.other-store",
		"the plan was made with another store (ID %1; %2 has ID %3). Select that store with --store, or plan again")
	PlanOfOtherScope = define("plan.other-scope",
		"the plan is for %1, but this command targets %2. %3")
	PlanSecretDiffers = define("plan.secret-differs",
		"parameter %1 (NoEcho) differs from the value in the plan. Plans do not store secrets, so pass it again with "+
			"--parameters %2")
	LastPlanSecretDiffers = define("plan.last-secret-differs",
		"parameter %1 (NoEcho) differs from the value in the last plan. To change it: %2")
	SavedPlanStale       = define("plan.saved-stale", "the plan is stale: %1. Next: %2")
	TemplateChanged      = define("plan.template-changed", "the template %1 has changed")
	ParameterSetSince    = define("plan.parameter-set-since", "run %1 has since changed the parameter %2 of %3")
	ParameterChanged     = define("plan.parameter-changed", "parameter %1 was %2 and is now %3")
	SourcesChanged       = define("plan.sources-changed", "a nested template, local code or a stack tag has changed")
	PlanWasDeployed      = define("plan.was-deployed", "%1  # the saved plan is already deployed")
	PlanHasRun           = define("plan.has-run", "run %1 has already applied some or all of it")
	PlanLacksPolicyOrder = define("plan.lacks-policy-order",
		"an earlier version of Reclaim made it, so %1 does not wait for %2, which its policy refers to")
	NowIgnored = define("plan.now-ignored", "it changes %1 of %2, which reclaim.yaml now ignores")
)

// RunIsNoPlan is the error for a run's ID in the place of a plan's fingerprint.
var RunIsNoPlan = define("plan.is-a-run", "%1 is the ID of a run, not of a plan. Next: %2")

// PlanSendsDeleted is a reason for SavedPlanStale.
var PlanSendsDeleted = define("plan.sends-deleted",
	"its value of %1 refers to %2, which the stack %3 has deleted since")
