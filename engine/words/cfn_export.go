package words

// What keeps a template from going to CloudFormation.
var (
	CFNExportType = define("leave.type",
		"CloudFormation cannot import the type %1. Move the resource to a stack that stays in Reclaim, or remove it")
	CFNExportUnlistedAttribute = define("leave.unlisted-attribute",
		"%1 uses Fn::GetAtt %2.%3, but CloudFormation's registry does not list %3 as an attribute of %4. Use Ref, a "+
			"documented attribute or the property's own value, and deploy the stack")
	CFNExportNested = define("leave.nested",
		"A nested stack cannot be exported. Move its resources into this stack, or into a separate stack")
	CFNExportOpenAPI  = define("leave.openapi", "An HTTP API with a Body cannot be exported. Declare its routes as resources")
	CFNExportSchedule = define("leave.schedule",
		"CloudFormation imports a schedule by name without its group, so it probably cannot find a schedule outside "+
			"the default group (not confirmed on AWS)")
	CFNExportRecreate = define("leave.recreate",
		"CloudFormation cannot import a custom resource, so the handler would receive a second Create request")
	CFNExportGap = define("leave.gap",
		"IAM's size limit leaves no room for a temporary copy of this policy, so the %1 would lack these permissions "+
			"until CloudFormation creates the policy again")
	CFNExportRefers = define("leave.refers",
		"This resource refers to %1, which CloudFormation can create only after it has imported this resource. "+
			"Replace the reference with a parameter that has the same value")
	CFNExportStackID = define("leave.stack-id",
		"%1 is built from AWS::StackId, which will change, and that change would replace the resource. Write the "+
			"current value into the template instead")
	CFNExportShared = define("leave.shared",
		"This resource and %1 are the same physical resource, which CloudFormation can import only once. Remove one "+
			"of them")
	CFNExportTransforms = define("leave.transforms",
		"The template uses AWS::LanguageExtensions or AWS::Include, which CloudFormation cannot expand during an "+
			"import. Replace them with their expanded result")
	CFNExportSecretText = define("leave.secret-text",
		"%1 contains literal text that may be a secret. The store keeps only a hash of that text, so Reclaim cannot "+
			"send the template to CloudFormation. Move each literal value into a parameter without a default, and use "+
			"NoEcho for a secret. Then deploy the stack, so that Reclaim stores the template again")
	CFNExportNothing = define("leave.nothing", "The stack has no resource that CloudFormation could import")
	CFNExportTooMany = define("leave.too-many",
		"The template has %1 resources, and a CloudFormation stack allows %2. Split the stack")
	CFNExportOverLimit = define("leave.over-limit",
		"CloudFormation allows at most %1 %2, and there are %3. Remove some, and deploy")
	CFNExportStackName = define("leave.stack-name",
		"A CloudFormation stack name must start with a letter, and contain only letters, digits and hyphens. Rename "+
			"the stack to %1 in reclaim.yaml, and deploy it with %2")
	CFNExportExportName = define("leave.export-name",
		"A CloudFormation export name can contain only letters, digits, colons and hyphens, and at most %2 "+
			"characters. Rename the export of the output %1, also in the stacks that import it, and deploy")
	CFNExportTooLong = define("leave.too-long", "The template has %1 bytes, and CloudFormation allows %2. Split the stack")
)

// What an export relies on, although nobody has seen it on AWS.
var (
	CFNExportUntried = define("leave.untried",
		"The export has never been run on AWS. Begin with a stack that you can afford to lose")
	CFNExportUnconfirmedCopy = define("leave.doubt-copy",
		"that CloudFormation can create these inline policies again while temporary copies provide their permissions: %1")
	CFNExportUnconfirmedCreate = define("leave.doubt-create",
		"that the handlers of these custom resources accept a second Create request: %1")
	CFNExportUnconfirmedSecret = define("leave.doubt-secret",
		"that CloudFormation keeps the values of these secrets (the export checks their versions afterwards): %1")
	CFNExportUnconfirmedSAM = define("leave.doubt-sam", "that the first sam deploy changes nothing. It may update the locations of code")
)

// What keeps a deployed stack from going there now.
var (
	CFNExportWhichExport = define("leave.which-export",
		"export needs --to-cloudformation, because this command moves a stack to CloudFormation. To write the store "+
			"as JSON instead: %1")
	CFNExportLocal       = define("leave.local", "%1 has only local files, which CloudFormation cannot manage")
	CFNExportNotDeployed = define("leave.not-deployed", "%1 has no complete deploy whose template could be exported. Deploy it first")
	CFNExportLayered     = define("leave.layered",
		"%1 was restored from several templates, so none of them describes the whole stack. Deploy it first")
	CFNExportProducerLocked = define("leave.producer-locked",
		"The stack uses an output of %1, so %1 must be exported first. Another run has locked %1, so try again when "+
			"that run has ended")
	CFNExportNoSource    = define("leave.no-source", "the template of run %1 cannot be used: %2. Deploy the stack first")
	CFNExportStackExists = define("leave.namesake",
		"CloudFormation already has a stack named %1, so the export cannot create a stack with that name")
	CFNExportOnTrial = define("leave.on-trial",
		"CloudFormation still manages this stack, because its import is unfinished. To export the stack, finish the "+
			"import first: %1. To end the trial instead, which leaves the stack to CloudFormation and deletes nothing: %2")
	CFNExportInspected = define("leave.inspected",
		"the export of %1 is unfinished, so do not update, delete or create that stack yourself. Its resources still "+
			"exist. To see how to continue or cancel the export: %2")
	CFNExportHalfBack = define("leave.half-back",
		"The rollback of %1 is unfinished. Finish it, or deploy the release that you want. To see the commands: %2")
	CFNExportUnreviewed = define("leave.unreviewed",
		"This review uses the template of run %1. These resources are not in that template, so they are not "+
			"reviewed: %2")
	CFNExportUnfinished = define("leave.unfinished-record",
		"A run did not finish creating, updating or deleting this resource. Deploy the stack first")
	CFNExportDiffers = define("leave.differs",
		"This resource differs from the last complete deploy: %1. CloudFormation would not notice the difference, so "+
			"deploy the stack first")
	CFNExportExportUnfinished = define("leave.export-unfinished",
		"An incomplete deploy has added or changed the export %1. Deploy the stack first")
	CFNExportExportOutdated = define("leave.export-outdated",
		"The exported output %1 would get a different value in CloudFormation, and stack %2 imports it. Deploy both "+
			"stacks together first")
	CFNExportNoSSM = define("leave.no-ssm",
		"CloudFormation resolves the template parameter %1 even if nothing uses it, and the SSM parameter %2 does "+
			"not exist. Create the SSM parameter, or remove the template parameter")
	CFNExportNoBootstrap = define("leave.no-bootstrap",
		"CloudFormation accepts a CDK template only in an account and Region that are bootstrapped for the CDK. Run "+
			"cdk bootstrap")
	CFNExportNoSecret = define("leave.no-secret",
		"The store has only a hash of the parameter %1. Pass the value that the last deploy used")
	CFNExportAskSecret = define("leave.ask-secret",
		"the store has only a hash of the parameter %1. Pass the value that the last deploy used, with --parameters "+
			"%2")
	CFNExportWrongSecret = define("leave.wrong-secret",
		"The value that you passed for the parameter %1 differs from the last deploy's value. Pass the deployed "+
			"value, or deploy the new value first")
	CFNExportCancelFirst = define("leave.cancel-first",
		"The stack cannot be deployed while this export is unfinished. Cancel the export, deploy, and export again")
	CFNExportParameter = define("leave.parameter",
		"an export keeps the stack's parameter values, so you can pass only NoEcho parameters, and %1 is not one")
	CFNExportBlocked = define("leave.blocked",
		"This resource may differ from what was deployed, and deploying it is blocked: %1")
	CFNExportProducer = define("leave.producer",
		"The stack uses an output of %1, and CloudFormation cannot read Reclaim's outputs. Export %1 first")
	CFNExportExportChanges = define("leave.export-changes",
		"Stack %2 imports the export %1, which is built from %3. The value of %3 can change when the stack moves to "+
			"CloudFormation. Write the output's current value into the template instead, and deploy")
	CFNExportImportGone = define("leave.import-gone",
		"The stack's last deploy uses the %1, which CloudFormation would not find. Deploy a template without that "+
			"value first")
	CFNExportTrialValue = define("leave.trial-value",
		"The stack uses the %1, whose current value exists only in Reclaim, because the import of %2 is unfinished. "+
			"Remove the reference from the template and deploy. Alternatively, finish the import of %2, and then export "+
			"both stacks. To finish the import: %3")
	CFNExportOverwrite = define("leave.overwrite",
		"CloudFormation updates the resources that it imports, which can undo these values that were set outside the "+
			"template: %1. To keep the values, write them into the template and deploy")
	CFNExportUnread = define("leave.unread", "The resource cannot be read: %1")
	CFNExportGone   = define("leave.gone",
		"The resource is gone, or a different resource now has its name or ID")
	CFNExportNoRecord = define("leave.no-record", "The resource is not deployed")
	CFNExportNoID     = define("leave.no-id", "AWS does not return the resource's %1, which CloudFormation needs to import it")
	CFNExportRefused  = define("leave.refused", "%1 cannot be exported, because it has %2. Nothing was changed")
	CFNExportNoSuchID = define("leave.no-such-id", "%1 %2: the stack has no %3 of that name")
)

// What else an export changes.
var (
	CFNExportStackIDUsed = define("leave.stack-id-used",
		"AWS::StackId changes. These resources keep the old ID until their next update: %1")
	CFNExportShownSecrets = define("leave.shown-secrets",
		"CloudFormation will show the values of these secret parameters, because they lack NoEcho: %1")
	CFNExportNotCompared = define("leave.not-compared",
		"CloudFormation has begun to import the resources, so this review does not check for drift. To check for "+
			"drift after the export: %1")
	CFNExportOfIncomplete = define("leave.of-incomplete",
		"This review uses the template of run %1, which did not finish. An export needs a complete deploy.")
	CFNExportSetOutside = define("leave.set-outside", "These values are set outside the template, and an update by CloudFormation can remove them: %1")
	CFNExportLeftAlone  = define("leave.left-alone",
		"These values may differ from the template, because Reclaim does not change them. An update by "+
			"CloudFormation can reset them: %1")
	CFNExportProtection = define("leave.protection", "The CloudFormation stack gets termination protection.")
	CFNExportGuardsEnd  = define("leave.guards-end",
		"These guards (protections set in reclaim.yaml) no longer apply after the export: %1. For similar protection "+
			"in CloudFormation, set a stack policy or rollback triggers yourself.")
	CFNExportUsersStay = define("leave.users-stay",
		"These stacks stay in Reclaim, so CloudFormation will not stop you from changing or removing the outputs "+
			"that they import: %1")

	CFNExportTrialOrphans = define("leave.trial-orphans",
		"These resources remain from an earlier trial import. No stack manages them, so they are not exported: %1. "+
			"If your template declares them, CloudFormation would create them again. Run a plan before the export to see "+
			"how to manage them again.")
)

// An export under way.
var (
	CFNExportBegun = define("leave.begun",
		"%1 is being exported to CloudFormation, so nothing else may change it. To finish: %2. To keep it in Reclaim: %3")
	CFNExportDriftMeanwhile = define("leave.drift-meanwhile",
		"The export to CloudFormation is unfinished. Finish or cancel it before you change anything manually")
	CFNExportGoneMeanwhile = define("leave.gone-meanwhile",
		"This policy is missing. An export temporarily removes inline policies, and restores them when you finish or "+
			"cancel the export.")
	CFNExportNotBegun  = define("leave.not-begun", "%1 has no unfinished export, so there is nothing to cancel")
	CFNExportMovedAway = defineRow("leave.moved-away", "moved to %1",
		"Run %2 moved this resource to %1, which CloudFormation now manages, so this deploy would create a "+
			"duplicate. Is this template out of date? To move the resource back, import %3 first.")
	CFNExportEntrySource = defineRow("leave.entry-source", "%2 was exported",
		"The entry %1 under moved: in reclaim.yaml would move this resource from %2. CloudFormation now manages %2, "+
			"so this deploy would create a duplicate. To move the resource, import %2 first. To create a new resource, "+
			"remove the entry.")
	CFNExportTagsOfExport = defineRow("leave.tags-of-export", "in CloudFormation",
		"The resource has the tags of the CloudFormation stack %1 instead of Reclaim's tags, so it may have been "+
			"exported. Check whether this store is a copy from before that export.")
	CFNExportOlderStore = define("leave.older-store",
		"nothing was changed, because the CloudFormation stack %2 seems to manage %1 now: Reclaim's tags for this "+
			"store are gone. If this store is a copy from before an export, use the current store. Otherwise, make "+
			"Reclaim forget each resource that CloudFormation manages, including resources without tags. For example: %3")
	CFNExportListed = define("leave.listed",
		"nothing was changed, because the CloudFormation stack %2 manages %1, which this plan would delete. If this "+
			"store is a copy from before an export, use the current store. Otherwise, make Reclaim forget each resource "+
			"that CloudFormation manages. For example: %3")
	CFNExportOwnerUnchecked = define("leave.owner-unchecked",
		"the tags of %1 refer to the CloudFormation stack %2 instead of this store, and Reclaim cannot check whether "+
			"that stack exists: %3. Try again once cloudformation:DescribeStacks works")
	CFNExportNoStacks = define("leave.no-stacks", "this store has no stack to export in this account and Region. Next: %1")
	CFNExportKeptTags = define("leave.kept-tags",
		"The stack keeps these tags, which may be missing from your source files: %1. Pass them to your next "+
			"CloudFormation deploy. A deploy that specifies only other tags removes them.")
	CFNExportCancelImported = define("leave.cancel-imported",
		"Cancelling the export deletes the CloudFormation stack, which is not possible while %2 imports its output "+
			"%1. Finish this export, or first import those stacks into Reclaim: %3")
	CFNExportCancelBeside = define("leave.cancel-beside",
		"The CloudFormation stack with this name was not created by this export. To cancel the export and leave that "+
			"stack unchanged: %1")
	CFNExportEntriesPending = define("leave.entries-pending",
		"These entries under moved: in reclaim.yaml are not deployed yet: %1. CloudFormation does not read "+
			"reclaim.yaml, so it receives the resources under their old logical IDs. Deploy the moves first, or undo "+
			"them in the templates.")
	CFNExportUnchecked = define("leave.unchecked",
		"Reclaim could not check the template's SSM parameters: %1")
	CFNExportIfAnother = define("leave.if-another", "If this is a different resource, deploy with --move none")
	CFNExportNoDrift   = define("leave.no-drift",
		"%1 was exported to CloudFormation, so Reclaim has no records to compare. To check the CloudFormation stack "+
			"for drift: %2")
	CFNExportNoOutputs   = define("leave.no-outputs", "%1 was exported to CloudFormation, which now has its outputs. Next: %2")
	CFNExportHasExporter = define("leave.has-exporter",
		"CloudFormation now manages %1. Use CloudFormation to deploy the output that this stack needs, or import %1 "+
			"into Reclaim again")
	CFNExportFinished = define("leave.finished",
		"the export of %1 has finished, so the stack stays in CloudFormation. To import it again: %2")
	CFNExportTrialEnded = define("leave.trial-ended",
		"the trial import of %1 was ended with destroy, so only CloudFormation manages the stack")
	CFNExportCancelInstead = define("leave.cancel-instead", "%1  # instead, to keep the stack in Reclaim")
	CFNExportAlready       = define("leave.already", "%1 has already been exported to CloudFormation")
	CFNExportSince         = define("leave.since",
		"the stack was exported to CloudFormation after run %1, so you cannot roll back to that run or deploy it again")
	CFNExportSincePlan = define("leave.since-plan", "%1 was exported to CloudFormation after this plan was made. Plan again")
	CFNExportTooLate   = define("leave.too-late",
		"CloudFormation already manages all of %1, and Reclaim has dropped its records. To complete the export: %2")
	CFNExportStale = define("leave.stale",
		"another run has worked on %1 since this export was planned. Nothing was changed. Run the command again")
	CFNExportNotOurs = define("leave.stranger",
		"CloudFormation has a stack named %1 that this export did not create. That stack was not changed")
	CFNExportUnstable  = define("leave.unstable", "the CloudFormation stack is %1, and does not accept a change set")
	CFNExportSetFailed = define("leave.change-set-failed", "CloudFormation rejected the export step %1: %2")
	CFNExportWouldDo   = define("leave.would-change",
		"the export step %1 was not executed, because its change set contains unexpected changes: %2")
	CFNExportUndone     = define("leave.rolled-back", "the export step %1 failed, and the CloudFormation stack is %2: %3")
	CFNExportIncomplete = define("leave.incomplete",
		"the CloudFormation stack lacks a resource, an output or a tag that the export step %1 should have added")
	CFNExportNoCause  = define("leave.no-cause", "CloudFormation reports no reason")
	CFNExportReplaced = define("leave.replaced",
		"CloudFormation now uses the physical resource %2 for %1, instead of %3. Both resources exist, because of "+
			"the Retain policy")
	CFNExportNoCopy = define("leave.no-copy",
		"IAM rejected a temporary copy of %1: %2. To export without the copy, add %3 and accept that the policy's "+
			"permissions are missing for a short time")
	CFNExportNotBack   = define("leave.not-back", "the policy %1 may be missing, and could not be restored: %2")
	CFNExportNewSecret = define("leave.new-secret",
		"the secret %1 has a new value since the export began. The previous value has the version %2. If anything "+
			"still uses the previous value, restore it before you continue the export")
	CFNExportChanged      = define("leave.changed", "these properties of %1 changed during the export: %2")
	CFNExportNotReread    = define("leave.not-reread", "could not check whether the properties of %1 are unchanged: %2")
	CFNExportSecretUnread = define("leave.secret-unread", "could not check whether the secret %1 keeps its value: %2")
	CFNExportExportLacks  = define("leave.export-differs", "CloudFormation does not list the export %1 with the value that it has in the store")
	CFNExportExportNew    = define("leave.export-new",
		"the export %1 has a different value in CloudFormation. No stack in this store imports it")
	CFNExportExportInUse = define("leave.export-in-use",
		"the export %1 has a different value in CloudFormation, and stack %2 imports it. Cancel the export to "+
			"CloudFormation, write the output's current value into the template, and deploy")
	CFNExportUnrecorded = define("leave.unrecorded",
		"the CloudFormation stack contains %1, which Reclaim has no record of, so no stack would manage that "+
			"resource if you cancelled the export. Finish the export, or first remove the resource from the "+
			"CloudFormation stack")
	// CFNExportStays is stored in a tombstone, and a resumed export compares it. Rewording it would store the tombstone twice.
	CFNExportStays      = define("leave.stays", "CloudFormation has made %2 for %1. No stack has it, so it is an orphan")
	CFNExportFirstStays = define("leave.first-stays",
		"The handler of %1 returned the new ID %2 to CloudFormation. No stack manages the previous resource, %3, any "+
			"more, so it is an orphan")
	CFNExportWaitsIAM  = define("leave.waits-for-iam", "waiting for the IAM policies to propagate")
	CFNExportStopped   = define("leave.stopped", "stopped before the export finished. Run the same command again")
	CFNExportDone      = define("leave.done", "CloudFormation now manages every resource, and Reclaim no longer does")
	CFNExportCancelled = define("leave.cancelled", "the export is cancelled, and Reclaim still manages every resource")
)
