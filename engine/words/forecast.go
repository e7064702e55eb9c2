package words

// Why CloudFormation would refuse an update.
var (
	FailsStatus    = defineRow("fails.status", "it is %1", "CloudFormation does not update a stack that is %1. To see why it is: reclaim inspect %2")
	FailsFixedName = defineRow("fails.fixed-name", "its name %1 is fixed",
		"CloudFormation creates the new one first, and the old one still has the name %1. Give it another name, or undo the edit.")
	FailsFixedValue = defineRow("fails.fixed-value", "its %1 is fixed",
		"CloudFormation creates the new one first, and two cannot have the same %1. Change that too, or undo the edit.")
	FailsTwin      = defineRow("fails.twin", "same %2 as %1", "%1 has the same %2, and only one of them can. Change one, or remove it.")
	FailsNameTaken = defineRow("fails.name-taken", "the name %1 is taken", "Something outside the stack has the name %1. Choose another, or import that one.")
	FailsNameHeld  = defineRow("fails.name-held", "%2 still has its name",
		"%2 has the name %1, and CloudFormation creates before it deletes. Choose another name, or keep the logical ID.")
	FailsPlaceHeld = defineRow("fails.place-held", "%1 is still there",
		"It cannot exist beside the old %1, and CloudFormation creates before it deletes. So the create fails, or the clean-up takes away "+
			"what both declare. Keep the logical ID, or remove the old one in a deploy of its own.")
	FailsGone     = defineRow("fails.gone", "it is gone", "%1 no longer exists, so it cannot be updated. Give it another logical ID to create it again.")
	FailsUsesGone = defineRow("fails.uses-gone", "it needs %1, gone",
		"It needs the %2 of %1, which no longer exists. That this fails is not confirmed for every type.")
	FailsExportGoes = defineRow("fails.export-goes", "goes, but %1 imports it",
		"An export cannot go while it is imported. First deploy %1 without the import.")
	FailsExportChanges = defineRow("fails.export-changes", "changes; %1 imports it",
		"An export cannot change while it is imported. Export the new value under another name, and keep this one until %1 uses that.")
	FailsExportTaken = defineRow("fails.export-taken", "%1 exports that name",
		"The stack %1 exports %2, and a region has each name once. Choose another, or first deploy %1 without it.")
	FailsPolicy     = defineRow("fails.policy", "the policy denies it", "The stack policy denies %1 on it. A deploy would have to override that policy.")
	FailsOtherType  = defineRow("fails.other-type", "it changes its type", "It is a %1, and CloudFormation changes no type. Give it another logical ID.")
	FailsOtherToken = defineRow("fails.other-token", "its handler changes", "CloudFormation does not change a ServiceToken. Give it another logical ID.")
	FailsLacksValue = defineRow("fails.lacks-value", "%1", "It uses a value from outside the template, but %1.")
)

// Why a change was not checked.
var (
	ForecastUnknownType  = defineRow("forecast.unknown-type", "not checked", "Reclaim does not know the type %1, so only the two templates were compared.")
	ForecastRefused      = defineRow("forecast.refused", "not checked", "Only the two templates were compared: %1.")
	ForecastNoOld        = defineRow("forecast.no-old", "not checked", "The deployed template does not say what it was.")
	ForecastNestedUnread = defineRow("forecast.nested-unread", "not checked", "Its new template cannot be read, so anything in it may change.")
	ForecastNameUnread   = defineRow("forecast.name-unread", "not checked", "Whether its name is free is not known: %1")
	ForecastOtherStack   = defineRow("forecast.other-stack", "did you mean %2?",
		"CloudFormation has no stack %1, but it has %2. If you do mean a new stack, add --allow %1.")
)

// What else a row of a forecast says.
var (
	ForecastMayChange      = defineRow("forecast.may-change", "may change", "It changes only if a value that is not known here turns out to differ.")
	ForecastHandlerDecides = defineRow("forecast.handler-decides", "its handler decides", "Its handler decides what the update does.")
	ForecastMayLose        = define("forecast.may-lose", "If it is replaced, the new one starts empty, without what this one has: %1.")
	ForecastMayBeInPlace   = define("forecast.may-be-in-place",
		"CloudFormation's reference of %1 says which edits replace it. If this one does not, --allow %2 excuses it.")
	ForecastSecretMayStay = define("forecast.secret-may-stay", "The NoEcho value that you give may be the deployed one, which CloudFormation hides.")
	ForecastEchoes        = define("forecast.echoes", "CloudFormation will show its value to all who may describe the stack.")
	ForecastMayFail       = define("forecast.may-fail", "If it is replaced, the update fails, because its name is fixed.")
	ForecastMayBeDenied   = define("forecast.may-be-denied", "If it is replaced, the update fails, because the stack policy denies that.")
	ForecastRetained      = defineRow("forecast.retained", "stays, in no stack", "It stays, as its deployed DeletionPolicy says. CloudFormation forgets it.")
	ForecastOldRetained   = define("forecast.old-retained", "%1 stays, as the UpdateReplacePolicy says. CloudFormation forgets it.")
	ForecastLeftBehind    = defineRow("forecast.left-behind", "will be left behind",
		"As it is now, its delete fails, and CloudFormation forgets it: %1")
	ForecastGoneAlready  = defineRow("forecast.gone-already", "gone already", "It is gone already.")
	ForecastRenamedTo    = defineRow("forecast.renamed-to", "seems renamed to %1", "It seems renamed to %1. CloudFormation knows no rename, and creates that as a new one.")
	ForecastRenamedFrom  = defineRow("forecast.renamed-from", "in place of %1", "It seems to be %1 under another ID. CloudFormation knows no rename, and creates a new one.")
	ForecastReverts      = defineRow("forecast.reverts", "gets its values back", "The deploy reverts its drift.")
	ForecastCreatedAgain = defineRow("forecast.created-again", "gone; made again", "It is gone, and a deploy that reverts drift creates it again.")

	ChangeSetOverrules = define("change-set.overrules", "The change set says %1, where the templates alone suggest %2.")
	ChangeSetUnsure    = defineRow("change-set.unsure", "the change set is unsure",
		"The change set cannot tell whether a value of it changes. By the templates and the reads, all stay.")
	ChangeSetInPlace = define("change-set.in-place", "The change set calls a replacement conditional, but the type's handler makes this edit in place.")
	ChangeSetLists   = defineRow("change-set.lists", "by the change set", "The change set lists a change of its %1.")
)

// The notes and errors of a forecast.
var (
	ChangeSetLacks          = define("change-set.lacks", "the templates suggest %2 of %1, but the change set has none")
	ForecastRetags          = define("forecast.retags", "the stack's tags change, and with them those of its resources: %1")
	ForecastOutputsChange   = define("forecast.outputs-change", "outputs that are new or change: %1")
	ForecastOutputsGo       = define("forecast.outputs-go", "outputs that go: %1")
	ForecastExportsGo       = define("forecast.exports-go", "exports that go: %1")
	ForecastExportUnread    = define("forecast.export-unread", "could not read whether another stack exports %1. If one does, the update fails")
	ForecastNewStack        = define("forecast.new-stack", "CloudFormation has no stack %1 in %2/%3, so all of it would be new. If it should exist, check the name, the account and the region")
	ForecastSimilarStacks   = define("forecast.similar-stacks", "stacks with a similar name: %1")
	ForecastStacksUnread    = define("forecast.stacks-unread", "could not list the stacks with a similar name: %1")
	ForecastRestUnchecked   = define("forecast.rest-unchecked", "a part of the template was not checked: %1")
	ForecastNotAnswered     = define("forecast.not-answered", "could not read the %1, so what uses that may change")
	ForecastNoPolicy        = define("forecast.no-policy", "could not read the stack policy, which may deny the update: %1")
	ForecastNoDrift         = define("forecast.no-drift", "could not check %1 for drift. reclaim inspect %2 says why")
	ForecastImportersUnread = define("forecast.importers-unread", "could not read who imports %1. If a stack does, the update fails: %2")
	ForecastExportMayChange = define("forecast.export-may-change", "the export %1 may change. If it does, the update fails, because %2 imports it")

	ReviewMacros = define("review.macros", "%1 has macros, such as SAM, and to expand them is a write. "+
		"Create a change set, as sam deploy --no-execute-changeset does, and give it: reclaim review %2 --change-set NAME")
	ReviewNested      = define("review.nested", "%1 is nested in %2. Review that one, with its template")
	ReviewOwnStack    = define("review.own-stack", "CloudFormation has no stack %1, but Reclaim manages one. To see what a deploy would change: %2")
	ChangeSetObsolete = define("change-set.obsolete", "the stack has been updated since the change set %1 was made. Create another")
	ChangeSetUnusable = define("change-set.unusable", "the change set %1 says nothing yet of what an update would do. It is %2")
)
