package words

// What keeps a template from going to CloudFormation.
var (
	LeaveType     = define("leave.type", "CloudFormation cannot import the type %1. Move it to a stack that stays, or remove it")
	LeaveNested   = define("leave.nested", "A nested stack cannot be exported. Move its resources into this stack, or into one of their own")
	LeaveOpenAPI  = define("leave.openapi", "An HTTP API with a Body cannot be exported. Declare its routes as resources")
	LeaveSchedule = define("leave.schedule",
		"An import names a schedule without its group, so it is unlikely to find one outside the default group (not confirmed on AWS)")
	LeaveRecreate = define("leave.recreate",
		"CloudFormation cannot import a custom resource, so its handler would get a second Create")
	LeaveGap = define("leave.gap",
		"IAM has no room for a copy of this policy, so the %1 would lack these rights until CloudFormation has created it again")
	LeaveRefers  = define("leave.refers", "It refers to %1, which CloudFormation can only create after the import. Pass that value as a parameter")
	LeaveStackID = define("leave.stack-id",
		"%1 is made from AWS::StackId, which will change, and a change replaces the resource. Write its present value instead")
	LeaveShared     = define("leave.shared", "It is the same object as %1, and CloudFormation imports an object once. Remove one of them")
	LeaveTransforms = define("leave.transforms",
		"The template uses AWS::LanguageExtensions or AWS::Include, which an import cannot expand. Write the result out")
	LeaveSecretText = define("leave.secret-text",
		"The template has a secret as text, and the store keeps only its hash. Use a dynamic reference, or a NoEcho parameter without a default")
	LeaveNothing   = define("leave.nothing", "The stack has no resource that CloudFormation could import")
	LeaveTooMany   = define("leave.too-many", "The template has %1 resources, and a stack of CloudFormation takes %2. Split the stack")
	LeaveOverLimit = define("leave.over-limit", "CloudFormation takes at most %1 %2, and there are %3. Reduce them, and deploy")
	LeaveStackName = define("leave.stack-name", "CloudFormation takes only letters, digits and hyphens in a stack's name, and a letter first. "+
		"List the stack as %1 in reclaim.yaml, in place of its present name, and deploy that with %2")
	LeaveExportName = define("leave.export-name", "CloudFormation takes only letters, digits, colons and hyphens in an export's name, and at most %2. "+
		"Rename the export of the output %1, also in its importers, and deploy")
	LeaveTooLong = define("leave.too-long", "The template has %1 bytes, and CloudFormation takes %2. Split the stack")
)

// What an export relies on, although nobody has seen it on AWS.
var (
	LeaveUntried   = define("leave.untried", "No export has been run on AWS. Begin with a stack that you can afford to lose")
	LeaveDoubtCopy = define("leave.doubt-copy",
		"that CloudFormation creates an inline policy while its copy stands in: %1")
	LeaveDoubtCreate = define("leave.doubt-create", "that the handler accepts a second Create: %1")
	LeaveDoubtSecret = define("leave.doubt-secret",
		"that an update leaves a secret's value alone, so the export compares its version: %1")
	LeaveDoubtSAM = define("leave.doubt-sam", "that the first sam deploy changes nothing. It may update the locations of code")
)

// What keeps a deployed stack from going there now.
var (
	LeaveWhichExport = define("leave.which-export",
		"export takes --to-cloudformation, which hands a stack to CloudFormation. To write the store as JSON: %1")
	LeaveLocal          = define("leave.local", "%1 has only local files, which CloudFormation cannot manage")
	LeaveNotDeployed    = define("leave.not-deployed", "%1 has no complete deploy whose template could be exported. Deploy it first")
	LeaveProducerLocked = define("leave.producer-locked", "It uses a value of %1, which must go first and is locked")
	LeaveNoSource       = define("leave.no-source", "the template of run %1 cannot be used: %2. Deploy the stack first")
	LeaveNamesake       = define("leave.namesake", "CloudFormation has a stack named %1 already, and an export keeps the stack's name")
	LeaveOnTrial        = define("leave.on-trial", "CloudFormation still manages this stack. An export needs the import finished first: %1. "+
		"To end the trial instead, which deletes nothing: %2")
	LeaveInspected = define("leave.inspected", "the export of %1 is unfinished, so do not update, delete or create that stack yourself. "+
		"Its resources exist. To go on or to cancel, see: %2")
	LeaveHalfBack   = define("leave.half-back", "The rollback of %1 is unfinished. Finish it, or deploy the release that you want. This shows how: %2")
	LeaveUnreviewed = define("leave.unreviewed", "This review goes by the template of run %1. These resources are not in that template, so they are not reviewed: %2")
	LeaveUnfinished = define("leave.unfinished-record", "A run has left it unfinished. Deploy the stack first")
	LeaveDiffers    = define("leave.differs",
		"It differs from the last complete deploy: %1. CloudFormation would not notice that, so deploy the stack first")
	LeaveExportUnfinished = define("leave.export-unfinished",
		"An incomplete deploy has added or changed the export %1. Deploy the stack first")
	LeaveExportOutdated = define("leave.export-outdated",
		"The export %1 would get another value, and stack %2 imports it. Deploy both stacks together first")
	LeaveNoSSM         = define("leave.no-ssm", "CloudFormation reads the parameter %1 even if nothing uses it, and SSM has no %2. Create that, or remove the parameter")
	LeaveNoBootstrap   = define("leave.no-bootstrap", "CloudFormation takes a CDK template only in an account and region with a CDK bootstrap. Run cdk bootstrap")
	LeaveNoSecret      = define("leave.no-secret", "The store has only a hash of the parameter %1. Give the value of the last deploy")
	LeaveAskSecret     = define("leave.ask-secret", "the store has only a hash of the parameter %1. Give the value of the last deploy with --parameters %2")
	LeaveWrongSecret   = define("leave.wrong-secret", "The value given for the parameter %1 is not that of the last deploy. Give that one, or deploy this one first")
	LeaveCancelFirst   = define("leave.cancel-first", "It cannot be deployed while this export is unfinished. Cancel the export, deploy, and export again")
	LeaveParameter     = define("leave.parameter", "an export keeps the stack's parameters, and %1 is not one of its NoEcho parameters")
	LeaveBlocked       = define("leave.blocked", "It may not be as deployed, and a deploy of it is blocked: %1")
	LeaveProducer      = define("leave.producer", "The stack uses a value of %1, and CloudFormation cannot see the store. Export that stack first")
	LeaveExportChanges = define("leave.export-changes",
		"Stack %2 imports the export %1, which is made from %3, and that ID can change. Write the output's present value instead, and deploy")
	LeaveImportGone = define("leave.import-gone", "As it was last deployed, the stack uses the %1, which CloudFormation would not find. "+
		"Deploy a template without that value first")
	LeaveTrialValue = define("leave.trial-value", "The stack uses the %1 as the trial of %2 has it, and CloudFormation does not have that value. "+
		"Take it out of the template and deploy. Or finish the trial, and then export both stacks. To finish it: %3")
	LeaveOverwrite = define("leave.overwrite", "CloudFormation updates what it imports, which can undo these values that are set outside the template: %1. "+
		"To keep them, write them into the template and deploy")
	LeaveUnread   = define("leave.unread", "It cannot be read: %1")
	LeaveGone     = define("leave.gone", "Its object is gone, or is another one than was deployed")
	LeaveNoRecord = define("leave.no-record", "It is not deployed")
	LeaveNoID     = define("leave.no-id", "AWS does not show its %1, by which an import names it")
	LeaveRefused  = define("leave.refused", "%1 cannot be exported as it is: it has %2. Nothing was changed")
	LeaveNoSuchID = define("leave.no-such-id", "%1 %2: the stack has no %3 of that name")
)

// What else an export changes.
var (
	LeaveStackIDUsed  = define("leave.stack-id-used", "AWS::StackId changes. These keep the old one until their next update: %1")
	LeaveShownSecrets = define("leave.shown-secrets", "CloudFormation will show the values of these secret parameters, since they lack NoEcho: %1")
	LeaveNotCompared  = define("leave.not-compared",
		"CloudFormation has begun to take the resources, so this review does not check for drift. After the export, this shows any: %1")
	LeaveOfIncomplete = define("leave.of-incomplete", "This reviews the template of %1, which did not get through. An export needs a complete deploy.")
	LeaveSetOutside   = define("leave.set-outside", "These values are set outside the template, and an update by CloudFormation can remove them: %1")
	LeaveLeftAlone    = define("leave.left-alone",
		"These values may differ from the template, since a deploy leaves them alone. An update by CloudFormation can set them back: %1")
	LeaveProtection = define("leave.protection", "CloudFormation's stack gets termination protection.")
	LeaveGuardsEnd  = define("leave.guards-end", "These guards end: %1. Nothing takes their place, unless you set a stack policy or rollback triggers yourself.")
	LeaveUsersStay  = define("leave.users-stay", "CloudFormation will not protect the exports that these stacks use while they stay in Reclaim: %1")

	LeaveTrialOrphans = define("leave.trial-orphans", "These orphans of an earlier trial do not go along: %1. "+
		"If your template has them, CloudFormation would create them again. A plan before the export shows how to take them back.")
)

// An export under way.
var (
	LeaveBegun = define("leave.begun",
		"%1 is being exported to CloudFormation, so nothing else may change it. To finish: %2. To keep it in Reclaim: %3")
	LeaveDriftMeanwhile = define("leave.drift-meanwhile",
		"The export to CloudFormation is unfinished. Finish or cancel it before you change anything by hand")
	LeaveGoneMeanwhile = define("leave.gone-meanwhile",
		"It is missing. An export removes inline policies for a while, and finishing or cancelling it puts those back.")
	LeaveNotBegun  = define("leave.not-begun", "%1 has no unfinished export, so there is nothing to cancel")
	LeaveMovedAway = defineRow("leave.moved-away", "moved to %1",
		"Run %2 moved it to %1, which CloudFormation has now, so this would create a second one. Is this template out of date? "+
			"To take it back, import %3 first.")
	LeaveEntrySource = defineRow("leave.entry-source", "%2 was exported",
		"The entry %1 under moved: would take it from %2, which CloudFormation has now, so this would create a second one. "+
			"To move it, import %2 first. For a new one, remove the entry.")
	LeaveTagsOfExport = defineRow("leave.tags-of-export", "in CloudFormation",
		"It has the tags of CloudFormation's stack %1 in place of yours, as after an export. Is this store an older copy?")
	LeaveOlderStore = define("leave.older-store", "this store's tags are gone from %1, and CloudFormation has the stack %2, "+
		"so nothing is deleted. If this store is a copy from before an export, use the current one. "+
		"Or drop the record of each resource that CloudFormation has, also of those without tags, as with: %3")
	LeaveOwnerUnchecked = define("leave.owner-unchecked", "the tags of %1 name CloudFormation's stack %2 in place of this store, "+
		"and CloudFormation cannot be asked whether that stack exists: %3. Try again once cloudformation:DescribeStacks works")
	LeaveNoStacks = define("leave.no-stacks", "this store has nothing to export in this account and region. Next: %1")
	LeaveKeptTags = define("leave.kept-tags", "The stack keeps its tags, but these may not be in your files: %1. "+
		"Give them to CloudFormation's next deploy, since one with other tags removes them.")
	LeaveCancelImported = define("leave.cancel-imported", "CloudFormation keeps the stack while its export %1 is imported by %2. "+
		"Finish this export, or first take the importers over: %3")
	LeaveCancelBeside   = define("leave.cancel-beside", "This export did not make CloudFormation's stack. To leave that alone and go on in Reclaim: %1")
	LeaveEntriesPending = define("leave.entries-pending", "Not deployed yet under moved: %1. CloudFormation gets the resources where they are now, "+
		"and does not read these entries. Deploy them first, or undo them in the templates.")
	LeaveUnchecked     = define("leave.unchecked", "A check has failed: %1")
	LeaveIfAnother     = define("leave.if-another", "If it is another resource, deploy with --move none")
	LeaveNoDrift       = define("leave.no-drift", "%1 has been handed to CloudFormation, so nothing is recorded to compare. This compares it there: %2")
	LeaveNoOutputs     = define("leave.no-outputs", "%1 has been handed to CloudFormation, which has its outputs now. Next: %2")
	LeaveHasExporter   = define("leave.has-exporter", "CloudFormation manages %1 now. Deploy the export there, or import again")
	LeaveFinished      = define("leave.finished", "the export of %1 has finished, so it stays in CloudFormation. To take it back: %2")
	LeaveTrialEnded    = define("leave.trial-ended", "the trial of %1 has ended, so it is in CloudFormation already")
	LeaveCancelInstead = define("leave.cancel-instead", "%1  # instead, to keep the stack in Reclaim")
	LeaveAlready       = define("leave.already", "%1 has been handed to CloudFormation already")
	LeaveSince         = define("leave.since", "the stack was handed to CloudFormation after run %1, so that run cannot be gone back to")
	LeaveSincePlan     = define("leave.since-plan", "%1 was handed to CloudFormation after this plan was made. Plan again")
	LeaveTooLate       = define("leave.too-late", "CloudFormation has all of %1, and the records are dropped. Only the end of the run is missing: %2")
	LeaveStale         = define("leave.stale", "another run has worked on %1 since the review. Nothing was changed. Run the command again")
	LeaveNotOurs       = define("leave.stranger", "CloudFormation has a stack named %1 that this export did not create. It was left alone")
	LeaveUnstable      = define("leave.unstable", "CloudFormation's stack is %1, and takes no change set")
	LeaveSetFailed     = define("leave.change-set-failed", "CloudFormation refused the step %1: %2")
	LeaveWouldDo       = define("leave.would-change", "the step %1 was not executed, because its change set is not as expected: %2")
	LeaveUndone        = define("leave.rolled-back", "the step %1 has failed, and CloudFormation's stack is %2: %3")
	LeaveIncomplete    = define("leave.incomplete", "CloudFormation's stack lacks a resource, an output or a tag that the step %1 was to bring")
	LeaveNoCause       = define("leave.no-cause", "it gives no reason")
	LeaveReplaced      = define("leave.replaced", "CloudFormation has %2 as %1, in place of %3. Both exist, because of Retain")
	LeaveNoCopy        = define("leave.no-copy", "IAM refused a copy of %1: %2. To go without its rights for a moment, add %3")
	LeaveNotBack       = define("leave.not-back", "the policy %1 may be missing, and could not be put back: %2")
	LeaveNewSecret     = define("leave.new-secret",
		"the secret %1 has a new value. The one before has the version %2. Put it back if it is in use, and then go on")
	LeaveChanged      = define("leave.changed", "these settings of %1 are not as they were before this run: %2")
	LeaveNotReread    = define("leave.not-reread", "could not check whether %1 has kept its settings: %2")
	LeaveSecretUnread = define("leave.secret-unread", "could not check whether the secret %1 keeps its value: %2")
	LeaveExportLacks  = define("leave.export-differs", "CloudFormation does not list the export %1 with the value that it has in the store")
	LeaveExportNew    = define("leave.export-new", "the export %1 has another value in CloudFormation. No stack of this store imports it")
	LeaveExportInUse  = define("leave.export-in-use",
		"the export %1 has another value in CloudFormation, and stack %2 imports it. Cancel, write the output's present value instead, and deploy")
	LeaveTagsStay   = define("leave.tags-stay", "%1 keeps Reclaim's tags. Remove those that begin with reclaim: by hand: %2")
	LeaveTagsLack   = define("leave.tags-lack", "%1 did not get Reclaim's tags back: %2")
	LeaveTagsFixed  = define("leave.tags-fixed", "its tags cannot be changed")
	LeaveUnrecorded = define("leave.unrecorded",
		"CloudFormation's stack has %1, which no record has. Finish the export, or remove that from the stack first")
	LeaveStays      = define("leave.stays", "CloudFormation has made %2 for %1. No stack has it, so it is an orphan")
	LeaveFirstStays = define("leave.first-stays", "The handler of %1 has given CloudFormation the ID %2. No stack has %3, so it is an orphan")
	LeaveWaitsIAM   = define("leave.waits-for-iam", "waiting until IAM has spread the policies")
	LeaveStopped    = define("leave.stopped", "stopped before the end. Run the same command again")
	LeaveDone       = define("leave.done", "CloudFormation manages every resource now, and Reclaim has let go")
	LeaveCancelled  = define("leave.cancelled", "the export is cancelled, and Reclaim still manages every resource")
)
