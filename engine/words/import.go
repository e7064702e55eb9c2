package words

// Why a CloudFormation stack is not taken over.
var (
	ImportNoStack = define("import.no-stack",
		"CloudFormation has no stack %1 in this account and Region. Check the name, --region and --profile. To find "+
			"a deleted stack, use its stack ID")
	ImportNested   = define("import.nested", "%1 is a nested stack. Import its parent, %2")
	ImportUnstable = define("import.unstable",
		"stack %1 is %2. Wait for CloudFormation to finish, or repair the stack in CloudFormation first. reclaim "+
			"inspect explains the stack's state")
	ImportProtected = define("import.protected",
		"stack %1 has termination protection. Turn it off in CloudFormation before the import's last step, which "+
			"deletes the CloudFormation stack")
	ImportExportUsed = define("import.export-used",
		"the exported output %1 is used by %2. Import those stacks from CloudFormation first, or in the same command")
	ImportOutputRead = define("import.output-read",
		"the CloudFormation stack %1 reads an output of this stack. Finish importing %1 first, or import both stacks "+
			"in one command")
	ImportNameTaken = define("import.name-taken",
		"Reclaim already manages a stack named %1 in this account and Region, so it cannot import another stack with "+
			"that name. Compare the physical IDs in Reclaim's stack with those in CloudFormation's stack. If the IDs are "+
			"the same, Reclaim's records are outdated, as in a backup from before an export: drop the records with state "+
			"forget. Destroy Reclaim's stack only if it is an unwanted copy with different IDs. Then import again")
	ImportFileExists = define("import.file-exists", "%1 exists and is not the stack's template. Move it, or choose another folder with --out")
	ImportNoEcho     = define("import.no-echo",
		"CloudFormation hides the parameter %1. Pass its current value with --parameters %2=…")
	ImportParameter = define("import.parameter",
		"an import keeps the stack's parameter values, so you can pass only NoEcho parameters, and %1 is not one")
	ImportAttribute = define("import.attribute",
		"CloudFormation does not return this attribute. Pass it with --attribute %1.NAME=VALUE")
	ImportNotCustom = define("import.not-custom",
		"--attribute %1: the stack has no such custom resource. Write ID.NAME=VALUE, where ID is the custom "+
			"resource's logical ID")
	ImportUnmatched = define("import.unmatched",
		"the stack's resources do not match its template for %1. Update the stack in CloudFormation first")
	ImportNotFound     = define("import.not-found", "cannot find %1 (%2) by its ID %3. If it was deleted, remove it from the stack first")
	ImportOwned        = define("import.owned", "%1 (%2) already belongs to %3")
	ImportDiffers      = define("import.differs", "a deploy would change %1. %2")
	ImportCheckSecrets = define("import.check-secrets", "First check the NoEcho values that you passed.")
	ImportAllowDrift   = define("import.allow-drift", "Undo any drift, or accept it with --allow-drift %1")
	ImportAfterTrial   = define("import.after-trial",
		"The resources still have the updates that Reclaim deployed during an earlier trial (an import that was "+
			"not finished). Accept them, and any drift, with --allow-drift %1")
	ImportUnfit = define("import.unfit",
		"No flag accepts the difference in %1. Fix the problem that the plan shows. Alternatively, remove that "+
			"resource from the CloudFormation stack with DeletionPolicy: Retain, import the stack, and then take over "+
			"the resource separately.")
	ImportOutput = define("import.output",
		"the output %1 would not keep the value that it has in CloudFormation. Other stacks may rely on that value, "+
			"so the import is refused")
	ImportPartMissing = define("import.part-missing",
		"the Body of %2 declares %1, but the API does not have it. To restore it, make any edit to that Body and "+
			"deploy with CloudFormation. Then import again")
	ImportPartShared = define("import.openapi",
		"%1 and %2 are the same integration in AWS, but Reclaim creates a separate integration for each route. "+
			"Declare an integration for each route in the Body of %3, deploy that with CloudFormation, and import again")
)

// Taking a stack over.
var (
	ImportFirst = define("import.first",
		"CloudFormation has a stack named %1, so a deploy would create its resources a second time. To skip this "+
			"stack, specify the other stacks (CDK: with --exclusively). To see what CloudFormation would change, use "+
			"reclaim review. If you do want a second copy, add --ignore-cloudformation. To import the stack, begin with: "+
			"%2")
	CFNNameUnchecked = define("import.namesake-unchecked",
		"could not check whether CloudFormation has already deployed %1. The check needs the permission "+
			"cloudformation:DescribeStacks")
	ImportOtherStore = define("import.other-store",
		"%1 (%2) already belongs to store %3. Select that store with --store, or move its stacks into this store "+
			"with reclaim store move. If that store is lost, rebuild the records from the deployed template with %4, "+
			"cancel the earlier import with %5, and import again. If an export or an ended trial has left the tags "+
			`behind, remove the tags that begin with "reclaim:" from the stack's resources, and import again`)
	LeftUnchecked = define("import.left-unchecked",
		"%1 was returned to CloudFormation, and Reclaim cannot check whether CloudFormation still has the stack: %2. "+
			"Try again with the permission cloudformation:DescribeStacks. If that stack is gone, or you want a second "+
			"copy, add --ignore-cloudformation")
	ImportAttributePlaceholder = define("import.attribute-placeholder", "--attribute %1 is still the placeholder %2. Type its value")
	ImportSavedOutsideGit      = define("import.saved-outside-git",
		"git now ignores %1, because a deployed template may contain secrets. To commit it, check it and run: %2")
	ImportSavedAside = define("import.saved-aside",
		"%1 differs from CloudFormation's current template, so CloudFormation's template is saved in the folder %2")
	ImportRecorded          = define("import.recorded", "imported from CloudFormation")
	ImportNotTagged         = define("import.not-tagged", "imported without Reclaim's tags: %1")
	ImportFinishedSincePlan = define("import.finished-since-plan",
		"the import of %1 was finished after this plan was made. CloudFormation no longer manages the stack, so a "+
			"destroy now deletes its resources")
	ImportUnfinished = define("import.unfinished",
		"Until the import is finished, CloudFormation still manages this stack too. To finish the import: %1. To "+
			"cancel it instead, destroy the stack, which for now deletes nothing and leaves the stack to CloudFormation: "+
			"%2")
	ImportLettingGo = define("import.letting-go",
		"The import is unfinished, and CloudFormation may already have deleted this stack or one that imports its "+
			"outputs. To finish the import: %1")
	ImportBesideOrphan = define("import.beside-orphan",
		"CloudFormation has created %1 again, and this import records the new resource. The resource from the "+
			"earlier trial import, %2, still exists with its data, but no stack manages it. To use %2 instead, finish "+
			"the import, and then plan with --take-over.")
	ImportStackTags           = define("import.stack-tags", "The stack keeps its tags (%1), and new resources get them too.")
	ImportEndsServerlessReads = define("import.serverless-readers",
		"warning: once the import has deleted the CloudFormation stack %1, other Serverless services can no longer "+
			"read its outputs with ${cf:…} or through Compose. Convert those services first, or pass --keep-stack")
	ImportLacksTags = define("import.lacks-tags",
		"Some of the stack's tags are missing or different on %1. The next deploy sets them.")
	ImportPassedOver  = define("import.passed-over", "CloudFormation has no stack %1 in %2, so the import skips that stack")
	ImportMeansFolder = define("import.means-folder", "%1. To import the app in that folder, write ./%2")
	ImportLeftAlone   = define("import.left-alone",
		"These values may differ from the template. A deploy does not change them, because they are kept drift, "+
			"ignored, or managed by something else: %1.")
	ImportEndsHooks = define("import.ends-hooks",
		"CloudFormation Hooks, including Control Tower's proactive controls, do not check Reclaim's deploys. Only hooks "+
			"that target Cloud Control still apply, and only to the types that Reclaim deploys through Cloud Control.")
	ImportUnchecked = define("import.unchecked",
		"AWS does not return these values, so Reclaim assumes that they match the template: %1.")

	ImportMangledLogic = define("import.mangled-logic",
		"%1 of %2 contains a ?, which CloudFormation returns instead of each non-ASCII character. That may be why "+
			"the import is refused, so first restore any such character in %2.")
	ImportMaybeMangled = define("import.maybe-mangled",
		"%1 contains a ?, which CloudFormation returns instead of each non-ASCII character. If the ? stands for such "+
			"a character, restore the character in %2. Otherwise Reclaim will refuse to finish the import.")
)

// Letting go of it.
var (
	LetGoMoved           = define("let-go.moved", "CloudFormation changed the resources of %1 after the import. Run the import again")
	LetGoChangeSetFailed = define("let-go.change-set-failed",
		"CloudFormation rejected the update that sets DeletionPolicy: Retain: %1")
	LetGoWouldChange = define("let-go.would-change",
		"the update that sets DeletionPolicy: Retain would also change %1, for example because an SSM parameter has a "+
			"new value. Update the stack in CloudFormation first, with its current template, and then run the import again")
	LetGoNotRetained = define("let-go.not-retained",
		"stack %1 is %2 and some of its resources still lack DeletionPolicy: Retain, so the stack was not deleted. "+
			"Its events show why")
	LetGoNotDeleted = define("let-go.not-deleted", "CloudFormation did not delete stack %1: %2")
	LetGoWaiting    = define("let-go.waiting", "waiting for CloudFormation")
	LetGoStopped    = define("let-go.stopped",
		"stopped before the CloudFormation stack was deleted. Run the same command again")
	LetGoLost = define("let-go.lost",
		"the CloudFormation stack is deleted, but these resources are missing or cannot be read: %1")
	LetGoAgain   = define("let-go.again", "%1. To finish the import anyway, run the command again")
	LetGoDone    = define("let-go.done", "the CloudFormation stack is deleted, and all of its resources still exist")
	LetGoMangled = define("let-go.mangled",
		"setting DeletionPolicy: Retain in the CloudFormation stack would also change %1. The likely cause is that "+
			"CloudFormation returns templates with a question mark instead of each non-ASCII character. Restore those "+
			"characters in the template that the import saved, and import again. If no character is missing, first "+
			"deploy your template with CloudFormation")
)

// While CloudFormation still has an imported stack.
var (
	TrialEnds = define("import.trial-ends",
		"CloudFormation still manages this stack, so this destroy deletes nothing: Reclaim only stops tracking the "+
			"resources. The resources keep the updates that Reclaim has made. If you changed deletion policies, "+
			"parameters, termination protection, the stack policy or rollback triggers in Reclaim, repeat those "+
			"changes in CloudFormation before you remove or replace anything. To delete the resources, finish the "+
			"import first: %1")
	TrialParameters = define("import.trial-parameters",
		"An earlier trial (an import that was not finished) deployed different parameter values, which this import "+
			"did not record. To keep those values, add --parameters %1")
	TrialKeepsParameters = define("import.trial-keeps-parameters",
		"%1  # keeps the parameter values that the earlier trial import deployed")
	TrialNoRollback = define("import.trial-no-rollback",
		"the trial of %1 has ended and only CloudFormation manages the stack, so Reclaim cannot roll back its runs. "+
			"The resources keep the updates that Reclaim deployed. To undo an update, deploy the earlier template after "+
			"you import the stack again: %2")
	ImportOfImporters = define("import.of-importers",
		"%1  # only needed to finish the import; it also imports the stacks that use these outputs")
	OnlyToFinish       = define("import.only-to-finish", "%1  # only needed to finish the import")
	TrialFinishes      = define("import.trial-finishes", "%1  # finishes the import; it deletes CloudFormation's stack")
	ImportAcceptsDrift = define("import.accepts-drift",
		"%1  # the next deploy then resets those resources to the template's values")
	TrialFinishUnblocks = define("import.finish-unblocks",
		"%1  # finishes the import and deletes CloudFormation's stack, so run it only if you are done with the "+
			"trial. Then plan again")
	TrialAgainToKeep = define("import.trial-again-to-keep",
		"%1  # to manage the resource with Reclaim again. Then plan a template that declares the resource")
	TrialEndsAlone = define("import.trial-ends-alone",
		"%1  # ends the trial instead, and leaves the stack to CloudFormation; it deletes nothing")
	TrialNeedsNoApproval = define("import.trial-needs-no-approval",
		"Those approvals would delete the resources of stacks that only Reclaim manages. Ending a trial (an "+
			"unfinished import) needs none of them. First make sure that those stacks import no output that the trial "+
			"added or changed. Then destroy only these stacks: %1")
	TrialStopsMove = define("import.trial-holds-move",
		"A resource cannot move out of a stack while CloudFormation still manages that stack, so finish the import first.")
	TrialExportUsed = define("import.trial-export-used",
		"stack %2 imports the export %1, whose current value exists only in Reclaim and would be lost when the trial "+
			"ends. Remove the Fn::ImportValue from the template of %2 and deploy %2, or finish the import from "+
			"CloudFormation: %3")
	TrialBlocks = define("import.trial-held",
		"The trial of %3 cannot end while %2 imports %1, because the current value exists only in Reclaim. To end "+
			"the trial, first deploy %2 without that Fn::ImportValue.")
	TrialUnfinishedBlocks = define("import.unfinished-held",
		"Until the import is finished, CloudFormation still manages this stack too. %2 To finish the import: %1")
	TrialImportLost = define("import.trial-import-lost",
		"%1 imports %2 from %3, and the current value exists only in Reclaim. Before you deploy %1 with "+
			"CloudFormation, remove that Fn::ImportValue, or export the value from a CloudFormation stack. Until then, "+
			"keep the export in %3. After the trial, nothing stops a deploy from removing the export")
	TrialIsOver = define("import.trial-is-over",
		"CloudFormation no longer has the stack %1, but its import is unfinished. Nothing was changed. Finish the "+
			"import first: %2")
	TrialLacksRecords = define("import.trial-lacks-records",
		"The CloudFormation stack contains %1, which Reclaim has no record of. %2")
	TrialExportStays = define("import.trial-export-stays",
		"this plan changes or removes the export %1, but CloudFormation keeps supplying its own value to %2. A "+
			"stack in CloudFormation gets the new value only after you import that stack and deploy it with Reclaim")
	TrialExportsUnchecked = define("import.trial-exports-unchecked", "could not check whether stacks in CloudFormation import %1: %2")
	TrialUnchecked        = define("import.trial-unchecked",
		"could not check whether %1 was added to the CloudFormation stack after the import: %2")
	TrialOutdated    = define("import.trial-outdated", "Reclaim's records may no longer match the CloudFormation stack. %1")
	TrialRecordAgain = define("import.trial-record-again",
		"To update the records and continue the trial, import again: %1. To end the trial, which deletes nothing: %2")
	TrialForget = define("import.trial-forget",
		"the import of this stack is unfinished, and until it is finished a deploy needs the record of each imported "+
			"resource. Finish the import before you forget a record: %1")
	TrialTakeOver = define("import.trial-take-over",
		"--take-over %1 has no effect, because %1 is already recorded as %2. To take over another resource, finish "+
			"the import first, and then plan with this flag again")
	TrialCheckExport = define("import.trial-way-back",
		"to see whether the stack could later be exported back to CloudFormation (for now, the unfinished import is "+
			"listed as an obstacle): %1")
	TrialRestart = define("import.trial-restart",
		"Repeating the import cannot update Reclaim's records, because the stack was deployed with Reclaim, rebuilt "+
			"in the store, or created again in CloudFormation. End the trial, which deletes nothing: %1. Then import again: %2")
	StaysInCloudFormation = defineRow("import.stays", "stays in CloudFormation",
		"The resource stays, and CloudFormation continues to manage it.")
	StaysRenamed = defineRow("import.stays-renamed", "stays; undo the rename",
		"The resource stays, but CloudFormation knows it as %1. Undo the rename before you deploy with "+
			"CloudFormation. Otherwise CloudFormation treats the new logical ID as a new, empty resource, and removes or "+
			"reuses the existing resource.")
	Disowned = defineRow("import.disowned", "stays as an orphan",
		"CloudFormation has removed or replaced it during the trial. If it still exists, it stays as an orphan.")
	RemadeSinceImport = defineRow("import.remade-since", "stays; made again",
		"A deploy created this resource again after the imported resource was deleted. The CloudFormation stack "+
			"still refers to the deleted resource, so this resource stays in AWS as an orphan that no stack manages.")
	AddedSinceImport = defineRow("import.added-since", "stays; added on trial",
		"A deploy added this resource after the import, so it stays in AWS as an orphan that no stack manages. If "+
			"you deploy the same template with CloudFormation, CloudFormation creates a duplicate, or fails if the "+
			"template specifies the resource's name.")
	ImporterOnTrial = define("import.importer-on-trial",
		"During a trial (an unfinished import), you cannot remove or replace %1, or change the list of resources "+
			"that it applies to. Leave that edit out of this release, or finish the import first: %2")
	StillInCloudFormation = defineRow("import.still-there", "finish the import first",
		"The CloudFormation stack may still depend on this resource, so it stays unchanged and keeps running. To "+
			"remove or replace it, finish the import first: %1")
	OtherMembersOnTrial = defineRow("import.other-members", "finish the import first",
		"This edit adds or removes a list entry, such as a policy's role or a record set group's record, and the "+
			"CloudFormation stack would not know about that. Put additions into a new resource, or finish the import "+
			"first: %1")
	TombstoneOfImported = define("import.note",
		"CloudFormation still manages the stack %1, and %2 may be one of its resources. Finish the import before you "+
			"delete %2: %3")
	MoveIntoCFNStack = define("import.move-in",
		"%1 cannot move to the stack %2, because CloudFormation manages %2. Import that stack first: %3")
	MoveOutOfImported = define("import.move-out",
		"%1 cannot move out of its stack while CloudFormation still manages that stack. Finish the import first: %2")
)
