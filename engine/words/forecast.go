package words

const bringBack = "Remove %1 and its uses in one deploy, and add them in the next. That this fails is not confirmed for every type."

// Why CloudFormation would refuse an update.
var (
	FailsStatus    = defineRow("fails.status", "it is %1", "CloudFormation refuses an ordinary update of a stack that is %1. To see why, and what it accepts: reclaim inspect %2")
	FailsFixedName = defineRow("fails.fixed-name", "its name %1 is fixed",
		"CloudFormation creates the new one first, and the old one still has the name %1. Give it another name, or undo the edit.")
	FailsFixedValue = defineRow("fails.fixed-value", "its %1 is fixed",
		"CloudFormation creates the new one first, and two cannot have the same %1. Change that too, undo the edit, "+
			"or remove it in one deploy and add it in the next.")
	FailsOverlap = defineRow("fails.overlap", "its %1 overlaps",
		"CloudFormation creates the new one first, and its %1 overlaps the old one's. Choose one that does not, or remove the old one in a "+
			"deploy of its own.")
	FailsOwnName = defineRow("fails.own-name", "it has that name already",
		"It has the name %1 already, but writing that out makes CloudFormation create a new one first. Undo the edit, or choose another name.")
	FailsOnlyCase = defineRow("fails.only-case", "it has that name already",
		"The service ignores upper and lower case, so the old one still has the name %1. Undo the edit, or choose another name.")
	FailsNameInUse = defineRow("fails.name-in-use", "%2 has that name",
		"%2 has the name %1 until this update is over. Choose another, or free it in a deploy of its own.")
	FailsGoneNamed = defineRow("fails.gone-named", "it is gone",
		"%1 no longer exists, so it cannot be updated. Remove it in one deploy and add it in the next, or change both its logical ID and a "+
			"property that identifies it (%2). With only another ID, the clean-up would delete the new one.")
	FailsBlocked   = defineRow("fails.blocked", "its delete is blocked", "CloudFormation deletes the old one first, but %1.")
	FailsTemplate  = defineRow("fails.template", "%1", "CloudFormation refuses this: %2.")
	FailsTwin      = defineRow("fails.twin", "same %2 as %1", "%1 has the same %2, and only one of them can. Change one, or remove it.")
	FailsNameTaken = defineRow("fails.name-taken", "the name %1 is taken",
		"Something outside the stack has the name %1. Choose another. If that one is yours, import it instead: set DeletionPolicy: Retain, "+
			"create a change set with --import-existing-resources, and review that with --change-set.")
	FailsNewNameTaken = defineRow("fails.new-name-taken", "the name %1 is taken",
		"Something outside the stack has the name %1. Choose another. If that one is yours, import it under a new logical ID: leave this "+
			"resource as it was, add one with that name and DeletionPolicy: Retain, create a change set with --import-existing-resources, "+
			"and review that with --change-set. Switch to it in a later deploy.")
	FailsNameHeld = defineRow("fails.name-held", "%2 still has its name",
		"%2 has the name %1, and CloudFormation creates before it deletes. Choose another name, or keep the logical ID.")
	FailsPlaceHeld = defineRow("fails.place-held", "%1 is still there",
		"It cannot exist beside the old %1, and CloudFormation creates before it deletes. So the create fails, or the clean-up takes away "+
			"what both declare. Keep the old one under its logical ID, or remove it in a deploy of its own.")
	FailsTakenEarlier = defineRow("fails.taken-earlier", "%1 comes too early",
		"%1 has the same %2, and its stack is deployed first. So its create fails, or this stack then takes away what both declare. "+
			"Deploy this stack's change by itself first.")
	FailsListed = defineRow("fails.listed", "%1 loses it too",
		"%1 has it in %2 too, and CloudFormation deletes last. So the update fails, or the clean-up takes away what both declare. "+
			"Keep this resource, or remove it in one deploy and add it to the list in the next.")
	FailsGone = defineRow("fails.gone", "it is gone",
		"%1 no longer exists, so it cannot be updated. Remove it in one deploy and add it in the next. Another logical ID is safe only if "+
			"the new one gets another physical ID, as with a generated name.")
	FailsUsesGone = defineRow("fails.uses-gone", "it needs %1, gone",
		"It needs the %2 of %1, which no longer exists. "+bringBack)
	FailsParentGone  = defineRow("fails.parent-gone", "it needs %1, gone", "It needs %1, which no longer exists. "+bringBack)
	FailsNoAttribute = defineRow("fails.no-attribute", "%1 has no %2", "It needs the %2 of %1, which has none without %3.")
	FailsTakesTwin   = defineRow("fails.takes-twin", "%1 loses it too",
		"It gives up what %1 declares too. The update may succeed, but then neither has it. Edit %1 in the next deploy to put it back.")
	FailsExportGoes = defineRow("fails.export-goes", "goes, but %1 imports it",
		"An export cannot go while it is imported. First deploy %1 without the import (CDK: with --exclusively). If that needs a new "+
			"export of this stack, keep the old export and its resource for one more deploy of both instead (CDK: exportValue). "+
			"If you only moved or renamed the resource, keep its logical ID (CDK: overrideLogicalId).")
	FailsExportChanges = defineRow("fails.export-changes", "changes; %1 imports it",
		"An export cannot change while it is imported. Export the new value under another name, and keep this one until %1 uses that. "+
			"If its resource is replaced, add the new resource beside the old one instead.")
	FailsExportTaken = defineRow("fails.export-taken", "%1 exports that name",
		"The stack %1 exports %2, and a region has each name once. Choose another, or first deploy %1 without it.")
	FailsExportName = defineRow("fails.export-name", "its name is not valid",
		"An export's name may have only letters, digits, colons and hyphens. Choose another.")
	FailsExportHeld = defineRow("fails.export-held", "%1 still exports it",
		"It moves from the output %1 to %2, but the old one keeps the name until the update ends. "+
			"Choose another name, or remove the export in a deploy of its own.")
	FailsPolicy     = defineRow("fails.policy", "stack policy denies it", "The stack policy denies %1 on it. A deploy would have to override that policy.")
	FailsOtherType  = defineRow("fails.other-type", "it changes its type", "It is a %1, and CloudFormation changes no type. Give it another logical ID.")
	FailsOtherToken = defineRow("fails.other-token", "its handler changes", "CloudFormation does not change a ServiceToken. Give it another logical ID.")
	FailsNoSnapshot = defineRow("fails.no-snapshot", "it has no snapshots", "CloudFormation refuses the DeletionPolicy Snapshot for %1. Use Retain or Delete.")
	FailsLacksValue = defineRow("fails.lacks-value", "%1", "It uses a value from outside the template, but %1.")
)

// Why a service would refuse what an update sends.
var (
	FailsInvalid        = defineRow("fails.invalid", "%1", "AWS refuses this value (%2).")
	FailsRefused        = defineRow("fails.refused", "its service refuses this", "Its service refuses this update: %1.")
	FailsSeveralIndexes = defineRow("fails.several-indexes", "%1 indexes at once",
		"CloudFormation creates or deletes one index in an update, and this has %1. Deploy them one at a time. A new name counts as two.")
	FailsSignIn = defineRow("fails.sign-in", "its sign-in is fixed",
		"Cognito does not change the %1 of a user pool. Undo the edit, or add a second pool and move the users.")
	FailsPoolAttribute = defineRow("fails.pool-attribute", "%1 is fixed",
		"A user pool can only gain attributes that are not required, and keeps the others as they are. Undo the edit of %1.")
	FailsVisibility = defineRow("fails.visibility", "visibility too short",
		"Lambda refuses a queue whose VisibilityTimeout (%1) is less than the function's Timeout (%2). Raise that of the queue.")
	FailsRuntime = defineRow("fails.runtime", "%1 is retired", "Lambda gives no further function the runtime %1. Use a newer one.")
	FailsNoRoom  = defineRow("fails.no-room", "too much for one %1",
		"The inline policies of its %1 would have at least %2 characters, and IAM takes %3. Move statements into a managed policy.")
	FailsTooLarge = defineRow("fails.too-large", "too many %2", "Its template has %1 %2, and CloudFormation takes %3. Split the stack.")
)

// Why CloudFormation may refuse an update.
var (
	ForecastMayFail     = defineRow("forecast.may-fail", "FAILS if replaced", "If it is replaced, the update fails, because its name is fixed.")
	ForecastMayBeDenied = defineRow("forecast.may-be-denied", "FAILS if replaced", "If it is replaced, the update fails, because the stack policy denies that.")
	ForecastTagsGone    = defineRow("forecast.tags-gone", "tagging it may FAIL", "The stack's new tags update it too. That may fail, because it is gone.")
	ForecastTagsDenied  = defineRow("forecast.tags-denied", "tagging it may FAIL",
		"The stack's new tags update it too. That may fail, because the stack policy denies Update:Modify on it.")
	ForecastStaysInTheWay = defineRow("forecast.stays-in-the-way", "creating %1 may FAIL",
		"%1 has the same %2, and this one stays. So that create fails, unless the type overwrites what is there.")
	ForecastAwaitsLeftOut = defineRow("forecast.awaits-left-out", "DependsOn may FAIL",
		"It depends on %1, whose condition is false. CloudFormation may refuse that. Remove the DependsOn, or give both one condition.")
	ForecastSameVersion = defineRow("forecast.same-version", "publishing may FAIL",
		"%1 keeps its code and configuration. If %2 has those already, Lambda publishes no other version, and the update fails. "+
			"Edit the function too, such as its Description.")
)

// Why a change was not checked.
var (
	ForecastUnknownType  = defineRow("forecast.unknown-type", "not checked", "Reclaim does not know the type %1, so only the two templates were compared.")
	ForecastRefused      = defineRow("forecast.refused", "not checked", "Only the two templates were compared: %1.")
	ForecastNoOld        = defineRow("forecast.no-old", "not checked", "The deployed template does not say what it was.")
	ForecastNestedUnread = defineRow("forecast.nested-unread", "not checked", "Its new template cannot be read, so anything in it may change.")
	ForecastNameUnread   = defineRow("forecast.name-unread", "not checked", "Whether its name is free is not known: %1")
	ForecastPartRefused  = defineRow("forecast.part-refused", "not checked", "CloudFormation may refuse this, as Reclaim does: %1")
	ForecastRuleOpen     = defineRow("forecast.rule-open", "not checked", "Whether it is met is not known here. If it is not, the update fails.")
	ForecastValueUnread  = defineRow("forecast.value-unread", "a value is not read", "The %1 could not be read. If one is missing, the update fails.")
	ForecastNoPolicy     = defineRow("forecast.no-policy", "its policy is not read", "The stack policy may deny the update, and could not be read: %1.")
	ForecastStacksUnread = defineRow("forecast.stacks-unread", "is the name right?",
		"The stacks with a similar name could not be listed: %1. If you do mean a new stack, add --allow %2.")
	ForecastExportUnread    = defineRow("forecast.export-unread", "not checked", "Whether another stack exports %1 could not be read. If one does, the update fails.")
	ForecastImportersUnread = defineRow("forecast.importers-unread", "not checked", "If a stack imports %1, the update fails. That could not be read: %2.")
	ForecastExportMayChange = defineRow("forecast.export-may-change", "may change; imported", "%1 may change. If it does, the update fails, because %2 imports it.")
	ChangeSetOtherAction    = defineRow("change-set.other-action", "not checked", "The change set has the action %1, which the templates do not explain.")
	ForecastExportMoves     = defineRow("forecast.export-moves", "moves to another stack",
		"It moves from the output %1 to %2. That fails if it is imported, or if the old stack has not given it up by then.")
	ForecastHalfUpdated = defineRow("forecast.half-updated", "rows may be wrong",
		"CloudFormation may show the failed template as the deployed one, so rows may be wrong or missing, even a loss of data. "+
			"For a forecast to rely on, roll the stack back first.")
	ForecastOtherStack = defineRow("forecast.other-stack", "did you mean %2?",
		"CloudFormation has no stack %1, but it has %2. If you do mean a new stack, add --allow %1.")
)

// What else a row of a forecast says.
var (
	ForecastMayChange      = defineRow("forecast.may-change", "may change", "It changes only if a value that is not known here turns out to differ.")
	ForecastHandlerDecides = defineRow("forecast.handler-decides", "its handler decides", "Its handler decides what the update does.")
	ForecastMayLose        = define("forecast.may-lose", "If it is replaced, the new one starts empty, without what this one has: %1.")
	ForecastDriftMayLose   = define("forecast.drift-may-lose",
		"If the update overwrites the drift of %1, it loses data: %2. To prevent that, write the present value into the template.")
	ForecastUnreadMayLose  = define("forecast.unread-may-lose", "Its %1 could not be read. If somebody has changed that, the update may lose data: %2.")
	ForecastUnknownMayLose = defineRow("forecast.unknown-may-lose", "not checked", "Its new %1 is not known here, so the update may lose data: %2.")
	ForecastUnknownMayOpen = defineRow("forecast.unknown-may-open", "not checked", "Its new %1 is not known here, so the update may open access.")
	ForecastHiddenMayOpen  = defineRow("forecast.hidden-may-open", "not checked",
		"A value that is not known here may open it to everyone, or allow all actions of a service.")
	ForecastHiddenOpens = defineRow("forecast.hidden-opens", "opens access",
		"A value that is not shown here opens it to everyone, or allows all actions of a service.")
	ForecastMayBeDeleted = defineRow("forecast.may-be-deleted", "may be deleted",
		"Its new condition cannot be decided here. If that is false, the update deletes it, with any data in it.")
	ForecastMayLeave = defineRow("forecast.may-leave", "may leave the stack",
		"Its new condition cannot be decided here. If that is false, it leaves the stack and is retained.")
	ForecastGiveHidden   = define("forecast.give-hidden", "CloudFormation hides the parameter %1. To find out, give it with --parameters %1=….")
	ForecastMayBeInPlace = define("forecast.may-be-in-place",
		"CloudFormation's reference of %1 says which edits replace it. If this one does not, --allow %2 excuses it.")
	ForecastSecretMayStay = define("forecast.secret-may-stay", "The NoEcho value that you give may be the deployed one, which CloudFormation hides.")
	ForecastEchoes        = define("forecast.echoes", "CloudFormation will show its value to all who may describe the stack.")
	ForecastUnprotects    = define("forecast.unprotects", "cdk deploy turns the protection off, because the app does not set terminationProtection to true.")
	ForecastNestedUnkept  = define("forecast.nested-unkept", "If this nested stack is removed later, CloudFormation deletes it with its resources.")
	ForecastLosesLater    = define("forecast.loses-later", "If this edit does go through, it loses data: %1.")
	ForecastHasPolicy     = defineRow("forecast.has-policy", "may FAIL or overwrite",
		"%1 has a policy that this stack does not declare. The update fails, or replaces all of it. Copy what is needed, and delete that one.")
	ForecastUnlisted = defineRow("forecast.unlisted", "its %1 may FAIL",
		"CloudFormation's registry lists only these values for %1: %2. Use one of them. If AWS accepts yours by now, excuse the row.")
	ForecastHasAlready  = define("forecast.has-already", "Somebody has made this edit of %1 already.")
	ForecastRetained    = defineRow("forecast.retained", "stays, in no stack", "It stays, as its deployed DeletionPolicy says. CloudFormation forgets it.")
	ForecastOldRetained = define("forecast.old-retained", "%1 stays, as the UpdateReplacePolicy says. CloudFormation forgets it.")
	ForecastLeftBehind  = defineRow("forecast.left-behind", "will be left behind",
		"CloudFormation tries to delete %2, fails, and forgets it. %3 If you do want it deleted: %1.")
	ForecastKeepRemoved  = define("forecast.keep-removed", "To keep it safely, deploy DeletionPolicy: Retain before you remove it.")
	ForecastKeepReplaced = define("forecast.keep-replaced", "To keep it safely, set UpdateReplacePolicy: Retain.")
	ForecastLatePolicy   = define("forecast.late-policy",
		"A removal goes by the deployed DeletionPolicy, so the new %1 comes too late. Deploy it first, while the condition is still true.")
	ForecastOtherPolicy = define("forecast.other-policy",
		"Its DeletionPolicy does not apply to a replacement. To keep the old one's data, set UpdateReplacePolicy: %1.")
	ForecastDeletesNew = defineRow("forecast.deletes-new", "deletes the new %1",
		"It is gone, but %1 gets its %2, by which the clean-up deletes. So the update succeeds, and %1 is gone too. "+
			"Remove this one in a deploy of its own first.")
	ForecastResolvedAgain = defineRow("forecast.resolved-again", "an SSM value differs",
		"SSM has another value for %1 than the resource, and an update reads it again.")
	ForecastMayResolveAgain = defineRow("forecast.may-resolve-again", "an SSM value differs",
		"SSM has another value for %1 than the resource. Nobody has edited this one, but any update of the stack may read that again.")
	ForecastUncompared = defineRow("forecast.uncompared", "an SSM value may differ",
		"An update reads %1 from SSM again, and no read tells whether the resource has that value.")
	ForecastStaysGone   = define("forecast.stays-gone", "To get a new one, remove it and its uses in one deploy, and add them in the next.")
	ForecastGoneAlready = defineRow("forecast.gone-already", "gone already", "It is gone already.")
	ForecastRenamedTo   = defineRow("forecast.renamed-to", "seems renamed to %1",
		"It seems renamed to %1, which an update creates as a new one. To keep this one, keep its logical ID, or first rename it with a "+
			"stack refactor (cdk refactor, or aws cloudformation create-stack-refactor).")
	ForecastRenamedFrom   = defineRow("forecast.renamed-from", "in place of %1", "It seems to be %1 under another ID. An update creates a new one, unless a stack refactor renames that first.")
	ForecastMayStayBehind = defineRow("forecast.may-stay-behind", "its data is not in %1",
		"%1 seems to take its place. What is in this one (%2) stays behind.")
	ForecastStartsWithout = defineRow("forecast.starts-without", "lacks the data of %1",
		"It seems to take the place of %1, and starts empty. What is in that one (%2) stays behind.")
	ForecastReverts      = defineRow("forecast.reverts", "gets its values back", "The deploy reverts its drift.")
	ForecastCreatedAgain = defineRow("forecast.created-again", "gone; made again", "It is gone, and a deploy that reverts drift creates it again.")

	ChangeSetOverrules = define("change-set.overrules", "The change set says %1, where the templates alone suggest %2.")
	ChangeSetUnsure    = defineRow("change-set.unsure", "the change set is unsure",
		"The change set cannot tell whether a value of it changes. By the templates and the reads, all stay.")
	ChangeSetInPlace = define("change-set.in-place", "The change set calls a replacement conditional, but the type's handler makes this edit in place.")
	ChangeSetImports = defineRow("change-set.imports", "imported", "The change set imports it as it is. CloudFormation compares no values then.")
	ChangeSetLists   = defineRow("change-set.lists", "by the change set", "The change set lists a change of its %1.")
)

// The notes and errors of a forecast.
var (
	ChangeSetLacks        = define("change-set.lacks", "the templates suggest %2 of %1, but the change set has none")
	ForecastRetags        = define("forecast.retags", "the stack's tags change, and with them those of its resources: %1")
	ForecastProtects      = define("forecast.protects", "the stack gets termination protection")
	ForecastOutputsChange = define("forecast.outputs-change", "outputs that are new or change: %1")
	ForecastOutputsGo     = define("forecast.outputs-go", "outputs that go: %1")
	ForecastExportsGo     = define("forecast.exports-go", "exports that go: %1")
	ForecastNestedPolicy  = define("forecast.nested-policy", "the nested stack %1 gets the DeletionPolicy %2")
	ForecastDefaultUnused = define("forecast.default-unused", "the Default of %1 is edited, but the stack keeps its deployed value. To change that, give the deploy a value for %1")
	ForecastNewStack      = define("forecast.new-stack", "CloudFormation has no stack %1 in %2/%3, so all of it would be new. If it should exist, check the name, the account and the region")
	ForecastSimilarStacks = define("forecast.similar-stacks", "stacks with a similar name: %1")
	ForecastRestUnchecked = define("forecast.rest-unchecked", "a part of the template was not checked: %1")
	ForecastNotAnswered   = define("forecast.not-answered", "could not read the %1, so what uses that may change")
	ForecastNoDrift       = define("forecast.no-drift", "could not check %1 for drift. reclaim inspect %2 says why")

	ReviewMacros = define("review.macros", "%1 has macros, such as SAM, and to expand them is a write. "+
		"Create a change set, as sam deploy --no-execute-changeset does, and give it: reclaim review %2 --change-set NAME")
	ReviewNested       = define("review.nested", "%1 is nested in %2. Review that one, with its template")
	ReviewLookupRole   = define("review.lookup-role", "Its lookup role %1 cannot be assumed: %2")
	ReviewBesideOrphan = defineRow("review.beside-orphan", "a trial left one", "A trial of Reclaim has left %1 behind, as %2. "+
		"CloudFormation does not know that one, so it creates a second, or fails if the name is fixed. "+
		"To keep the first, import the stack again, deploy with the suggested --take-over, and export it.")
	ReviewAfterTrial = define("review.after-trial", "A trial of Reclaim has deployed to %1 without CloudFormation. "+
		"The trial's code and settings stay until a deploy changes them, and may show as drift.")
	ReviewRenamedOnTrial = define("review.renamed-on-trial", "CloudFormation has not seen a trial's renames, so the template must use these logical IDs: %1")
	ReviewOwnStack       = define("review.own-stack", "CloudFormation has no stack %1, but Reclaim manages one. To see what a deploy would change: %2")
	ChangeSetObsolete    = define("change-set.obsolete", "the stack has been updated since the change set %1 was made. Create another")
	ChangeSetExecuted    = define("change-set.executed", "the change set %1 has been executed already. Create another, or see how the stack is now: reclaim inspect %2")
	ChangeSetUnusable    = define("change-set.unusable", "the change set %1 says nothing yet of what an update would do. It is %2")
)
