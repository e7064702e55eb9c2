package words

const bringBack = "Remove %1 and its references in one deploy, and add them back in the next. This failure " +
	"has not been confirmed for every resource type."

// Why CloudFormation would refuse an update.
var (
	FailsStatus = defineRow("fails.status", "it is %1",
		"CloudFormation rejects an ordinary update of a stack that is %1. To see why, and what you can do: reclaim "+
			"inspect %2")
	FailsFixedName = defineRow("fails.fixed-name", "its name %1 is fixed",
		"CloudFormation creates the new resource first, and the old resource still has the name %1. Use another "+
			"name, or undo the edit.")
	FailsFixedValue = defineRow("fails.fixed-value", "its %1 is fixed",
		"CloudFormation creates the new resource first, and two resources cannot have the same %1. Change that "+
			"property too, undo the edit, or remove the resource in one deploy and add it in the next.")
	FailsOverlap = defineRow("fails.overlap", "its %1 overlaps",
		"CloudFormation creates the new resource first, and its %1 overlaps that of the old resource. Choose a range "+
			"that does not overlap, or remove the old resource in a separate deploy.")
	FailsOwnName = defineRow("fails.own-name", "it has that name already",
		"The resource already has the name %1, but adding that name to the template makes CloudFormation create a "+
			"new resource first. Undo the edit, or choose another name.")
	FailsOnlyCase = defineRow("fails.only-case", "it has that name already",
		"The service ignores upper and lower case, so the old resource still has the name %1. Undo the edit, or "+
			"choose another name.")
	FailsNameInUse = defineRow("fails.name-in-use", "%2 has that name",
		"%2 keeps the name %1 until this update is over. Choose another name, or free the name in a separate deploy.")
	FailsGoneNamed = defineRow("fails.gone-named", "it is gone",
		"%1 no longer exists, so CloudFormation cannot update it. Remove the resource in one deploy and add it in "+
			"the next, or change both its logical ID and its %2. If you change only the logical ID, "+
			"CloudFormation's cleanup deletes the new resource.")
	FailsBlocked = defineRow("fails.blocked", "its delete is blocked",
		"CloudFormation deletes the old resource first, but %1.")
	FailsTemplate  = defineRow("fails.template", "%1", "CloudFormation rejects this: %2.")
	FailsDuplicate = defineRow("fails.twin", "same %2 as %1",
		"%1 has the same %2, which must be unique. Change or remove one of the two resources.")
	FailsNameTaken = defineRow("fails.name-taken", "the name %1 is taken",
		"A resource outside the stack has the name %1. Choose another name. If that resource is yours, import it "+
			"instead: set DeletionPolicy: Retain, create a change set with --import-existing-resources, and review that "+
			"with --change-set.")
	FailsNewNameTaken = defineRow("fails.new-name-taken", "the name %1 is taken",
		"A resource outside the stack has the name %1. Choose another name. If that resource is yours, import it "+
			"under a new logical ID: leave this resource unchanged, add a resource with that name and DeletionPolicy: "+
			"Retain, create a change set with --import-existing-resources, and review that with --change-set. Switch to "+
			"the imported resource in a later deploy.")
	FailsNameOccupied = defineRow("fails.name-held", "%2 still has its name",
		"%2 has the name %1, and CloudFormation creates before it deletes. Choose another name, or keep the logical ID.")
	FailsPlaceOccupied = defineRow("fails.place-held", "%1 is still there",
		"This resource cannot coexist with the old %1, and CloudFormation creates before it deletes. Either the "+
			"create fails, or both logical IDs refer to one physical resource, which the cleanup then deletes. "+
			"Keep the old logical ID, or remove the old resource in a separate deploy.")
	FailsTakenEarlier = defineRow("fails.taken-earlier", "%1 comes too early",
		"%1 has the same %2 as this resource, and is in a stack that is deployed first. Either creating %1 fails, "+
			"or both refer to one physical resource, which this stack's update then deletes. Deploy this stack's "+
			"change on its own first.")
	FailsListed = defineRow("fails.listed", "%1 loses it too",
		"The %2 property of %1 lists the same entry that this resource declares, and CloudFormation deletes this "+
			"resource last. Either the update fails, or that delete also removes the entry from %1. Keep this "+
			"resource, or remove it in one deploy and add the entry to %2 in the next.")
	FailsGone = defineRow("fails.gone", "it is gone",
		"%1 no longer exists, so it cannot be updated. Remove it in one deploy and add it in the next. Changing the "+
			"logical ID is safe only if the new resource gets a different physical ID, as it does with a generated name.")
	FailsUsesGone = defineRow("fails.uses-gone", "it needs %1, gone",
		"It needs the %2 of %1, which no longer exists. "+bringBack)
	FailsParentGone  = defineRow("fails.parent-gone", "it needs %1, gone", "It needs %1, which no longer exists. "+bringBack)
	FailsNoAttribute = defineRow("fails.no-attribute", "%1 has no %2",
		"This resource needs the attribute %2 of %1, which exists only if %3 is set.")
	FailsDeletesShared = defineRow("fails.takes-twin", "%1 loses it too",
		"This change removes something that %1 also declares. The update may succeed, but %1 then loses that item "+
			"too. To restore the item, edit %1 in the next deploy.")
	FailsExportGoes = defineRow("fails.export-goes", "goes, but %1 imports it",
		"An export cannot be removed while a stack imports it. First deploy %1 without the import (CDK: with "+
			"--exclusively). If %1 needs a new export of this stack first, deploy both stacks once while keeping "+
			"the old export and its resource (CDK: exportValue). If you only moved or renamed the resource, keep "+
			"its logical ID (CDK: overrideLogicalId).")
	FailsExportChanges = defineRow("fails.export-changes", "changes; %1 imports it",
		"An export cannot change while a stack imports it. Export the new value under another name, and keep this "+
			"export until %1 uses the new name. If the value changes because a resource is replaced, keep that "+
			"resource, and add the new resource under another logical ID.")
	FailsExportTaken = defineRow("fails.export-taken", "%1 exports that name",
		"The stack %1 already exports %2, and export names must be unique in a Region. Choose another name, or first "+
			"deploy %1 without that export.")
	FailsExportName = defineRow("fails.export-name", "its name is not valid",
		"An export name can contain only letters, digits, colons and hyphens. Choose another name.")
	FailsExportOccupied = defineRow("fails.export-held", "%1 still exports it",
		"The export name moves from the output %1 to %2, but the old output keeps the name until the update ends. "+
			"Choose another name, or remove the export in a separate deploy.")
	FailsPolicy = defineRow("fails.policy", "stack policy denies it",
		"The stack policy denies %1 on this resource. A deploy would have to override that policy.")
	FailsOtherType = defineRow("fails.other-type", "it changes its type",
		"The deployed resource has the type %1, and CloudFormation cannot change a resource's type. Use a new "+
			"logical ID.")
	FailsOtherToken = defineRow("fails.other-token", "its handler changes",
		"CloudFormation cannot change a ServiceToken. Use a new logical ID.")
	FailsLacksValue = defineRow("fails.lacks-value", "%1", "This resource uses a value from outside the template, but %1.")
)

// Why a service would refuse what an update sends.
var (
	FailsInvalid        = defineRow("fails.invalid", "%1", "AWS rejects this value (%2).")
	FailsRefused        = defineRow("fails.refused", "its service refuses this", "The service rejects this update: %1.")
	FailsSeveralIndexes = defineRow("fails.several-indexes", "%1 indexes at once",
		"CloudFormation can create or delete only one index in an update, and this update has %1. Deploy them one at "+
			"a time. Renaming an index is a delete and a create.")
	FailsSignIn = defineRow("fails.sign-in", "its sign-in is fixed",
		"Cognito cannot change the %1 of a user pool. Undo the edit, or add a second pool and migrate the users.")
	FailsKeyKind = defineRow("fails.key-kind", "%1 is fixed",
		"KMS cannot change the %1 of a key, and no deploy replaces the key. Undo the edit, or add a second key.")
	FailsPoolAttribute = defineRow("fails.pool-attribute", "%1 is fixed",
		"You can add optional attributes to a user pool, but you cannot change or remove existing attributes. Undo "+
			"the edit of %1.")
	FailsVisibility = defineRow("fails.visibility", "visibility too short",
		"Lambda rejects a queue whose VisibilityTimeout (%1) is less than the function's Timeout (%2). Increase the "+
			"queue's VisibilityTimeout.")
	FailsRuntime = defineRow("fails.runtime", "%1 is retired",
		"Lambda no longer accepts the runtime %1. Use a newer runtime.")
	FailsNoRoom = defineRow("fails.no-room", "too much for one %1",
		"The inline policies of its %1 would have at least %2 characters, and IAM allows %3. Move statements into a "+
			"managed policy.")
	FailsTooLarge = defineRow("fails.too-large", "too many %2",
		"The template has %1 %2, and CloudFormation allows %3. Split the stack.")
)

// Why CloudFormation may refuse an update.
var (
	ForecastMayFail = defineRow("forecast.may-fail", "FAILS if replaced",
		"If the resource is replaced, the update fails, because the resource has a custom name.")
	ForecastMayBeDenied = defineRow("forecast.may-be-denied", "FAILS if replaced",
		"If the resource is replaced, the update fails, because the stack policy denies the replacement.")
	ForecastTagsGone = defineRow("forecast.tags-gone", "tagging it may FAIL",
		"The stack's new tags also update this resource. That update may fail, because the resource is gone.")
	ForecastTagsDenied = defineRow("forecast.tags-denied", "tagging it may FAIL",
		"The stack's new tags also update this resource. That update may fail, because the stack policy denies "+
			"Update:Modify on it.")
	ForecastStaysInTheWay = defineRow("forecast.stays-in-the-way", "creating %1 may FAIL",
		"%1 has the same %2 as this resource, which is retained. Creating %1 fails, unless its type overwrites "+
			"existing resources.")
	ForecastAwaitsLeftOut = defineRow("forecast.awaits-left-out", "DependsOn may FAIL",
		"This resource depends on %1, whose condition is false. CloudFormation may reject that. Remove the "+
			"DependsOn, or use the same condition for both resources.")
	ForecastUnlistedAttribute = defineRow("forecast.unlisted-attribute", "GetAtt may FAIL",
		"CloudFormation's registry does not list %2 as an attribute of %3, so Fn::GetAtt %1.%2 will probably fail. "+
			"Use Ref, a documented attribute, or the property's own value.")
	ForecastSameVersion = defineRow("forecast.same-version", "publishing may FAIL",
		"The code and configuration of %1 do not change. If they are the same as in the version %2, Lambda does "+
			"not publish a new version, and the update fails. To avoid that, also edit the function, for example "+
			"its Description.")
)

// Why a change was not checked.
var (
	ForecastUnknownType = defineRow("forecast.unknown-type", "not checked", "Reclaim does not know the type %1, so only the two templates were compared.")
	ForecastRefused     = defineRow("forecast.refused", "not checked", "Only the two templates were compared: %1.")
	ForecastNoOld       = defineRow("forecast.no-old", "not checked",
		"The deployed template does not contain this resource's previous definition, so Reclaim cannot tell what "+
			"changes.")
	ForecastNestedUnread = defineRow("forecast.nested-unread", "not checked",
		"The nested stack's new template cannot be read, so any of its resources may change.")
	ForecastNameUnread = defineRow("forecast.name-unread", "not checked",
		"Could not check whether the resource's name is free: %1")
	ForecastPartRefused = defineRow("forecast.part-refused", "not checked",
		"Reclaim rejects this part of the template, and CloudFormation may reject it too: %1")
	ForecastRuleOpen = defineRow("forecast.rule-open", "not checked",
		"Reclaim cannot tell whether this rule is met. If it is not, the update fails.")
	ForecastValueUnread = defineRow("forecast.value-unread", "a value is not read",
		"The %1 could not be read. If such a value does not exist, the update fails.")
	ForecastNoPolicy     = defineRow("forecast.no-policy", "its policy is not read", "The stack policy may deny the update, and could not be read: %1.")
	ForecastStacksUnread = defineRow("forecast.stacks-unread", "is the name right?",
		"Could not list the stacks that have a similar name: %1. If you do mean a new stack, add --allow %2.")
	ForecastExportUnread = defineRow("forecast.export-unread", "not checked",
		"Could not check whether another stack exports %1. If one does, the update fails.")
	ForecastImportersUnread = defineRow("forecast.importers-unread", "not checked",
		"If a stack imports %1, the update fails. Reclaim could not check that: %2.")
	ForecastExportMayChange = defineRow("forecast.export-may-change", "may change; imported", "%1 may change. If it does, the update fails, because %2 imports it.")
	ChangeSetOtherAction    = defineRow("change-set.other-action", "not checked",
		"The change set lists the action %1 for this resource, but Reclaim finds no cause for that action in the "+
			"templates.")
	ForecastExportMoves = defineRow("forecast.export-moves", "moves to another stack",
		"The export moves from the output %1 to %2. The update fails if a stack imports the export, or if the old "+
			"stack still has the export when the new stack is deployed.")
	ForecastHalfUpdated = defineRow("forecast.half-updated", "rows may be wrong",
		"CloudFormation may report the failed update's template as the deployed template, so the forecast may be "+
			"wrong or miss changes, including data loss. For a reliable forecast, roll the stack back first.")
	ForecastOtherStack = defineRow("forecast.other-stack", "did you mean %2?",
		"CloudFormation has no stack %1, but it has %2. If you do mean a new stack, add --allow %1.")
)

// What else a row of a forecast says.
var (
	ForecastMayChange = defineRow("forecast.may-change", "may change",
		"The resource changes only if a value that Reclaim cannot determine turns out to be different.")
	ForecastHandlerDecides = defineRow("forecast.handler-decides", "its handler decides",
		"The custom resource's handler decides what the update does.")
	ForecastMayLose = define("forecast.may-lose",
		"If the resource is replaced, the new resource starts empty, without this data: %1.")
	ForecastDriftMayLose = define("forecast.drift-may-lose",
		"If the update overwrites the drift of %1, it loses data: %2. To prevent that, write the current value into "+
			"the template.")
	ForecastUnreadMayLose = define("forecast.unread-may-lose",
		"Its %1 could not be read. If someone has changed that property, the update may lose data: %2.")
	ForecastUnknownMayLose = defineRow("forecast.unknown-may-lose", "not checked",
		"Reclaim cannot determine the new value of %1, so the update may lose data: %2.")
	ForecastUnknownMayOpen = defineRow("forecast.unknown-may-open", "not checked",
		"Reclaim cannot determine the new value of %1, so the update may grant new access.")
	ForecastHiddenMayOpen = defineRow("forecast.hidden-may-open", "not checked",
		"A value that Reclaim cannot determine may make the resource public, or allow all actions of a service.")
	ForecastHiddenOpens = defineRow("forecast.hidden-opens", "opens access",
		"A value that is not shown, such as a NoEcho parameter, makes the resource public, or allows all actions "+
			"of a service.")
	ForecastMayBeDeleted = defineRow("forecast.may-be-deleted", "may be deleted",
		"Reclaim cannot evaluate the resource's new condition. If the condition is false, the update deletes the "+
			"resource and its data.")
	ForecastMayLeave = defineRow("forecast.may-leave", "may leave the stack",
		"Reclaim cannot evaluate the resource's new condition. If the condition is false, the resource is removed "+
			"from the stack and retained.")
	ForecastGiveHidden = define("forecast.give-hidden",
		"CloudFormation hides the parameter %1. For a complete forecast, pass its value with --parameters %1=….")
	ForecastMayBeInPlace = define("forecast.may-be-in-place",
		"Check in CloudFormation's documentation of %1 whether this edit causes a replacement. If it does not, "+
			"pass --allow %2.")
	ForecastSecretMayStay = define("forecast.secret-may-stay",
		"The resource may not change: the NoEcho value that you passed may equal the deployed value, which "+
			"CloudFormation hides.")
	ForecastEchoes = define("forecast.echoes",
		"CloudFormation will show the parameter's value to everyone who can describe the stack.")
	ForecastUnprotects = define("forecast.unprotects",
		"cdk deploy turns termination protection off, because the app does not set terminationProtection to true.")
	ForecastNestedUnkept = define("forecast.nested-unkept", "If this nested stack is removed later, CloudFormation deletes it with its resources.")
	ForecastLosesLater   = define("forecast.loses-later",
		"If you fix the failure and this edit succeeds, it loses data: %1.")
	ForecastHasPolicy = defineRow("forecast.has-policy", "may FAIL or overwrite",
		"%1 already has a policy that this stack does not declare. The update either fails or overwrites that "+
			"policy. Copy the statements that you need into the template, and delete the existing policy.")
	ForecastUnlisted = defineRow("forecast.unlisted", "its %1 may FAIL",
		"CloudFormation's registry lists only these values for %1: %2. Use one of them. If AWS now accepts your "+
			"value, pass the resource to --allow.")
	ForecastHasAlready = define("forecast.has-already", "%1 already has the new value in AWS.")
	ForecastRetained   = defineRow("forecast.retained", "stays, in no stack",
		"The resource stays in AWS because of its deployed DeletionPolicy. CloudFormation stops managing it.")
	ForecastOldRetained = define("forecast.old-retained",
		"%1 stays in AWS because of the UpdateReplacePolicy. CloudFormation stops managing it.")
	ForecastLeftBehind = defineRow("forecast.left-behind", "will be left behind",
		"CloudFormation tries to delete %2, fails, and stops managing it. %3 If you do want the resource deleted, "+
			"first resolve this: %1.")
	ForecastKeepRemoved  = define("forecast.keep-removed", "To keep it safely, deploy DeletionPolicy: Retain before you remove it.")
	ForecastKeepReplaced = define("forecast.keep-replaced", "To keep it safely, set UpdateReplacePolicy: Retain.")
	ForecastLatePolicy   = define("forecast.late-policy",
		"CloudFormation applies the deployed DeletionPolicy when it removes a resource, so the new %1 comes too "+
			"late. Deploy the policy first, while the condition is still true.")
	ForecastNoSnapshot = define("forecast.no-snapshot",
		"%1 has no snapshots, so CloudFormation treats the policy Snapshot as Delete.")
	ForecastRetainIgnored = define("forecast.retain-ignored",
		"CloudFormation ignores UpdateReplacePolicy: Retain for %1, because it must delete the old resource first.")
	ForecastOtherPolicy = define("forecast.other-policy",
		"DeletionPolicy does not apply to a replacement. To keep the old resource's data, set UpdateReplacePolicy: "+
			"%1.")
	ForecastDeletesNew = defineRow("forecast.deletes-new", "deletes the new %1",
		"This resource is gone, but %1 has the same %2, so CloudFormation's cleanup mistakes %1 for this resource. "+
			"The update succeeds, and then deletes %1. First remove this resource in a separate deploy.")
	ForecastResolvedAgain = defineRow("forecast.resolved-again", "an SSM value differs",
		"The value in SSM for %1 differs from the resource's value. An update reads SSM again, and applies the new "+
			"value.")
	ForecastMayResolveAgain = defineRow("forecast.may-resolve-again", "an SSM value differs",
		"The value in SSM for %1 differs from the resource's value. You have not edited this resource, but any "+
			"update of the stack may read SSM again and apply the new value.")
	ForecastUncompared = defineRow("forecast.uncompared", "an SSM value may differ",
		"An update reads %1 from SSM again, and Reclaim cannot check whether the resource already has that value.")
	ForecastStaysGone = define("forecast.stays-gone",
		"To create the resource again, remove it and its references in one deploy, and add them back in the next.")
	ForecastGoneAlready = defineRow("forecast.gone-already", "gone already", "The resource is already gone.")
	ForecastRenamedTo   = defineRow("forecast.renamed-to", "seems renamed to %1",
		"This resource seems to be renamed to %1, which an update creates as a new resource. To keep this resource, "+
			"keep its logical ID, or first rename it with a stack refactor (cdk refactor, or aws cloudformation "+
			"create-stack-refactor).")
	ForecastRenamedFrom = defineRow("forecast.renamed-from", "in place of %1",
		"This resource seems to be %1 under a new logical ID. An update creates a new resource, unless you first "+
			"rename %1 with a stack refactor.")
	ForecastMayStayBehind = defineRow("forecast.may-stay-behind", "its data is not in %1",
		"%1 seems to replace this resource. This resource's data (%2) is not copied.")
	ForecastStartsWithout = defineRow("forecast.starts-without", "lacks the data of %1",
		"This resource seems to replace %1, and starts empty. The old resource's data (%2) is not copied.")
	ForecastReverts      = defineRow("forecast.reverts", "gets its values back", "The deploy reverts the resource's drift.")
	ForecastCreatedAgain = defineRow("forecast.created-again", "gone; made again",
		"The resource is gone, and a deploy that reverts drift creates it again.")

	ChangeSetOverrules = define("change-set.overrules", "The change set says %1, although the templates alone suggest %2.")
	ChangeSetUnsure    = defineRow("change-set.unsure", "the change set is unsure",
		"The change set cannot tell whether this resource changes. According to the templates and the current "+
			"values, it does not.")
	ChangeSetInPlace = define("change-set.in-place",
		"The change set reports a conditional replacement, but the type's handler makes this edit in place.")
	ChangeSetImports = defineRow("change-set.imports", "imported",
		"The change set imports the existing resource. CloudFormation does not compare its properties during an "+
			"import.")
	ChangeSetLists = defineRow("change-set.lists", "by the change set", "The change set lists a change of its %1.")
)

// The notes and errors of a forecast.
var (
	ChangeSetLacks = define("change-set.lacks",
		"the templates suggest a change to %1 (%2), but the change set does not list that change")
	ForecastRetags        = define("forecast.retags", "the stack's tags change, which also changes its resources' tags: %1")
	ForecastProtects      = define("forecast.protects", "the stack gets termination protection")
	ForecastOutputsChange = define("forecast.outputs-change", "outputs that are new or change: %1")
	ForecastOutputsGo     = define("forecast.outputs-go", "outputs that are removed: %1")
	ForecastExportsGo     = define("forecast.exports-go", "exports that are removed: %1")
	ForecastNestedPolicy  = define("forecast.nested-policy", "the nested stack %1 gets the DeletionPolicy %2")
	ForecastDefaultUnused = define("forecast.default-unused",
		"you edited the Default of %1, but the stack keeps its deployed value. To change the value, pass %1 to the "+
			"deploy")
	ForecastNewStack = define("forecast.new-stack",
		"CloudFormation has no stack %1 in %2/%3, so every resource would be created. If the stack should exist, "+
			"check the name, the account and the Region")
	ForecastSimilarStacks = define("forecast.similar-stacks", "stacks with a similar name: %1")
	ForecastRestUnchecked = define("forecast.rest-unchecked", "a part of the template was not checked: %1")
	ForecastNotAnswered   = define("forecast.not-answered", "could not read the %1, so resources that use it may change")
	ForecastNoDrift       = define("forecast.no-drift", "could not check %1 for drift. To see why, run reclaim inspect %2")

	ReviewMacros = define("review.macros",
		"%1 uses macros, such as SAM, and this read-only command cannot expand them. Create a change set, as sam "+
			"deploy --no-execute-changeset does, and review that: reclaim review %2 --change-set NAME")
	ReviewNested       = define("review.nested", "%1 is a nested stack of %2. Review %2 instead, with its template")
	ReviewLookupRole   = define("review.lookup-role", "The stack's CDK lookup role %1 cannot be assumed: %2")
	ReviewBesideOrphan = defineRow("review.beside-orphan", "a trial left one",
		"Reclaim created %2 for %1 during an import that was not finished. CloudFormation does not know that "+
			"resource, so it creates a duplicate, or fails if the name is fixed. To keep the existing resource, "+
			"import the stack into Reclaim again, deploy with the suggested --take-over, and export the stack to "+
			"CloudFormation.")
	ReviewAfterTrial = define("review.after-trial",
		"Reclaim updated %1 during an import that was not finished, and CloudFormation does not know about those "+
			"updates. The updated code and properties stay until a deploy changes them, and may show as drift.")
	ReviewRenamedOnTrial = define("review.renamed-on-trial",
		"CloudFormation does not know about the renames that Reclaim made during an unfinished import, so the "+
			"template must use these logical IDs: %1")
	ReviewOwnStack    = define("review.own-stack", "CloudFormation has no stack %1, but Reclaim manages one. To see what a deploy would change: %2")
	ChangeSetObsolete = define("change-set.obsolete",
		"the stack has been updated since the change set %1 was created. Create a new change set")
	ChangeSetExecuted = define("change-set.executed",
		"the change set %1 has already been executed, or its execution has started. Create a new change set, or "+
			"see the stack's current state: reclaim inspect %2")
	ChangeSetUnusable = define("change-set.unusable",
		"cannot review the change set %1, because CloudFormation has not created it successfully. Its status is %2")
)
