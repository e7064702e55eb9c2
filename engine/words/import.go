package words

// Why a CloudFormation stack is not taken over.
var (
	ImportNoStack   = define("import.no-stack", "CloudFormation has no stack %1 here. Check the name, --region and --profile. A deleted stack is found only by its ID")
	ImportNested    = define("import.nested", "%1 is a nested stack. Import its parent, %2")
	ImportUnstable  = define("import.unstable", "stack %1 is %2. Let CloudFormation finish, or repair the stack there first. reclaim inspect explains it")
	ImportProtected = define("import.protected",
		"stack %1 has termination protection. Turn it off in CloudFormation for the last step, once the resources are recorded")
	ImportExportUsed = define("import.export-used", "the export %1 is imported by %2. Take over the stacks that import it first, or in the same command")
	ImportOutputRead = define("import.output-read", "stack %1 reads an output of this one in CloudFormation. Finish its import first, or in the same command")
	ImportNameTaken  = define("import.name-taken", "Reclaim already manages a stack named %1 here, and an import keeps the stack's name. "+
		"Compare their resources' IDs. If they are the same, as in a backup from before an export, drop the records with state forget. "+
		"Destroy Reclaim's only if it is an unwanted copy with other IDs. Then import again")
	ImportFileExists   = define("import.file-exists", "%1 exists and is not the stack's template. Move it, or choose another folder with --out")
	ImportNoEcho       = define("import.no-echo", "CloudFormation hides the parameter %1. Give its present value with --parameters %2=…")
	ImportParameter    = define("import.parameter", "an import keeps the stack's parameters, and %1 is not one of its NoEcho parameters")
	ImportAttribute    = define("import.attribute", "CloudFormation does not show this attribute. Give it with --attribute %1.NAME=VALUE")
	ImportNotCustom    = define("import.not-custom", "--attribute %1: the stack has no such custom resource. Write ID.NAME=VALUE")
	ImportUnmatched    = define("import.unmatched", "the stack and its template disagree about %1. Update the stack in CloudFormation first")
	ImportNotFound     = define("import.not-found", "cannot find %1 (%2) by its ID %3. If it was deleted, remove it from the stack first")
	ImportOwned        = define("import.owned", "%1 (%2) already belongs to %3")
	ImportDiffers      = define("import.differs", "a deploy would change %1. %2")
	ImportCheckSecrets = define("import.check-secrets", "First check the NoEcho values that you gave.")
	ImportAllowDrift   = define("import.allow-drift", "Undo any drift, or accept it with --allow-drift %1")
	ImportAfterTrial   = define("import.after-trial",
		"An ended trial has left its updates in place. Accept them, and any drift, with --allow-drift %1")
	ImportUnfit = define("import.unfit", "No flag accepts %1. Mend what the plan shows, or remove that from CloudFormation's stack with Retain, "+
		"and take it over after the import.")
	ImportOutput      = define("import.output", "the output %1 would not keep the value that it has in CloudFormation")
	ImportPartMissing = define("import.part-missing",
		"the Body of %2 declares %1, but the API does not have it. Deploy an edit of that Body with CloudFormation, which puts it back, and import again")
	ImportPartShared = define("import.openapi", "%1 and %2 are one object, and Reclaim gives each route its own integration. "+
		"Write it out for each route in the Body of %3, deploy that with CloudFormation, and import again")
)

// Taking a stack over.
var (
	ImportFirst = define("import.first", "CloudFormation has a stack named %1, so a deploy would create its resources a second time. "+
		"To leave it out, name the other stacks (CDK: with --exclusively). To see what CloudFormation would change, use reclaim review. "+
		"Only for a second copy, add --ignore-cloudformation. To take the stack over, begin with: %2")
	NamesakeUnchecked = define("import.namesake-unchecked",
		"could not check whether CloudFormation has deployed %1 already. That needs access to cloudformation:DescribeStacks")
	ImportOtherStore = define("import.other-store", "%1 (%2) already belongs to store %3. Name that store with --store, "+
		"or move its stacks into this store with reclaim store move. If it is lost, rebuild the records from the deployed template with %4, end the trial with %5, and import again")
	LeftUnchecked = define("import.left-unchecked", "%1 was left to CloudFormation, which cannot be asked whether it still has the stack: %2. "+
		"Try again with access to cloudformation:DescribeStacks. If that stack is gone, or you want a second copy, add --ignore-cloudformation")
	ImportSavedAside        = define("import.saved-aside", "%1 is not the template that CloudFormation has now, so that is saved in the folder %2")
	ImportRecorded          = define("import.recorded", "taken over from CloudFormation")
	ImportNotTagged         = define("import.not-tagged", "taken over without Reclaim's tags: %1")
	ImportFinishedSincePlan = define("import.finished-since-plan",
		"the import of %1 was finished after this plan was made. The stack is no longer on trial, so a destroy now deletes its resources")
	ImportUnfinished = define("import.unfinished",
		"Until the import is finished, CloudFormation still manages this stack too. To finish it: %1. "+
			"Only until then, a destroy deletes nothing and leaves the stack to CloudFormation: %2")
	ImportLettingGo    = define("import.letting-go", "The import is unfinished, and CloudFormation may have deleted this stack or an importer already. To finish it: %1")
	ImportBesideOrphan = define("import.beside-orphan", "CloudFormation has created %1 a second time, and this import records that one. "+
		"The one of the earlier trial, %2, stays an orphan with its data. To use it instead, finish the import, and then plan with --take-over.")
	ImportStackTags   = define("import.stack-tags", "The stack keeps its tags (%1), and new resources get them too.")
	ImportLacksTags   = define("import.lacks-tags", "Some of the stack's tags are missing or have other values on %1. The next deploy sets them.")
	ImportPassedOver  = define("import.passed-over", "CloudFormation has no stack %1 in %2, so it is left out")
	ImportMeansFolder = define("import.means-folder", "%1. For the app in that folder, write ./%2")
	ImportLeftAlone   = define("import.left-alone", "These values may differ from the template, and a deploy leaves them alone: %1.")
	ImportUnchecked   = define("import.unchecked", "AWS does not show these values, so the template is trusted: %1.")

	ImportMangledLogic = define("import.mangled-logic", "There is a ? in %1 of %2, and CloudFormation shows one for each character outside ASCII. "+
		"That can be why the import is refused, so correct any such character there first.")
	ImportMaybeMangled = define("import.maybe-mangled", "There is a ? in %1, and CloudFormation shows one for each character outside ASCII. "+
		"If it stands for such a character, correct it in %2, or the import's last step will be blocked.")
)

// Letting go of it.
var (
	LetGoMoved           = define("let-go.moved", "CloudFormation changed the resources of %1 after the import. Run the import again")
	LetGoChangeSetFailed = define("let-go.change-set-failed", "CloudFormation refused the update that sets Retain: %1")
	LetGoWouldChange     = define("let-go.would-change", "setting Retain would also change %1. Update the stack in CloudFormation first")
	LetGoNotRetained     = define("let-go.not-retained", "stack %1 is %2 and still lacks Retain on some resource, so it was not deleted. Its events say why")
	LetGoNotDeleted      = define("let-go.not-deleted", "CloudFormation did not delete stack %1: %2")
	LetGoWaiting         = define("let-go.waiting", "waiting for CloudFormation")
	LetGoStopped         = define("let-go.stopped", "stopped before CloudFormation had let go. Run the same command again")
	LetGoLost            = define("let-go.lost", "the stack is deleted, but these resources are missing or cannot be read: %1")
	LetGoAgain           = define("let-go.again", "%1. To end the import all the same, run it again")
	LetGoDone            = define("let-go.done", "CloudFormation's stack is deleted, and every resource is still there")
	LetGoMangled         = define("let-go.mangled", "setting Retain would also change %1, probably because CloudFormation shows ? for each character "+
		"outside ASCII. Put those characters back in the template that the import has saved, and import again. "+
		"If none is missing, update the stack in CloudFormation first")
)

// While CloudFormation still has an imported stack.
var (
	TrialEnds = define("import.trial-ends",
		"CloudFormation still manages this stack, so this only drops Reclaim's records, and deletes nothing. The resources keep their updates. "+
			"If the trial has changed deletion policies, parameters or guards, CloudFormation does not have those changes. "+
			"Make them there before you remove or replace anything. "+
			"To delete the resources, finish the import first: %1")
	TrialParameters = define("import.trial-parameters",
		"An ended trial has deployed other parameters, which the import did not take over. To keep them, add --parameters %1")
	TrialKeepsParameters = define("import.trial-keeps-parameters", "%1  # keeps the values that the ended trial has deployed")
	TrialNoRollback      = define("import.trial-no-rollback", "the trial of %1 has ended, so its runs cannot be rolled back. The resources keep what was deployed. "+
		"To undo an update, take the stack on trial again, and then deploy the earlier template: %2")
	ImportOfImporters    = define("import.of-importers", "%1  # only needed to finish; it takes these importers out of CloudFormation")
	OnlyToFinish         = define("import.only-to-finish", "%1  # only needed to finish")
	TrialFinishes        = define("import.trial-finishes", "%1  # finishes the import; it deletes CloudFormation's stack")
	ImportAcceptsDrift   = define("import.accepts-drift", "%1  # the next deploy then sets those resources as its template says")
	TrialFinishUnblocks  = define("import.finish-unblocks", "%1  # only if you are done with the trial: it deletes CloudFormation's stack. Then plan again")
	TrialAgainToKeep     = define("import.trial-again-to-keep", "%1  # to keep it in Reclaim; a plan of a template that has it then shows how")
	TrialEndsAlone       = define("import.trial-ends-alone", "%1  # ends the trial instead of finishing the import; it deletes nothing")
	TrialNeedsNoApproval = define("import.trial-needs-no-approval",
		"Those approvals delete the resources of stacks that are not on trial. "+
			"To only end the trial, first take out their imports of any value that it has added or changed. Then destroy just these stacks: %1")
	TrialHoldsMove  = define("import.trial-holds-move", "A resource can leave a stack on trial only once its import is finished, so do that first.")
	TrialExportUsed = define("import.trial-export-used", "stack %2 imports the export %1, and CloudFormation's stack does not have that value. "+
		"Take it out of the template of %2 and deploy that, or finish the import: %3")
	TrialHeld = define("import.trial-held", "The trial of %3 cannot end while %2 imports %1, a value that CloudFormation does not have. "+
		"To end it, first deploy %2 without that import.")
	TrialUnfinishedHeld = define("import.unfinished-held",
		"Until the import is finished, CloudFormation still manages this stack too. %2 To finish the import: %1")
	TrialImportLost = define("import.trial-import-lost", "%1 imports %2 from %3, and CloudFormation does not have that value. "+
		"Before you deploy %1 there, take the import out, or give CloudFormation that value. Until then keep it in %3: nothing protects it after the trial")
	TrialIsOver = define("import.trial-is-over",
		"CloudFormation no longer has the stack %1, but its import is unfinished. Nothing was changed. Finish it first: %2")
	TrialLacksRecords = define("import.trial-lacks-records", "Reclaim has no record of what CloudFormation's stack has as %1. %2")
	TrialExportStays  = define("import.trial-export-stays", "this plan changes or ends the export %1, but CloudFormation goes on giving its own value to %2. "+
		"A stack follows only once you have imported and deployed it")
	TrialExportsUnchecked = define("import.trial-exports-unchecked", "could not check whether stacks in CloudFormation import %1: %2")
	TrialUnchecked        = define("import.trial-unchecked", "could not check whether CloudFormation's stack has got %1 since the import: %2")
	TrialOutdated         = define("import.trial-outdated", "the records may no longer match CloudFormation's stack. %1")
	TrialRecordAgain      = define("import.trial-record-again", "To go on with the trial, import again: %1. To end it, which deletes nothing: %2")
	TrialForget           = define("import.trial-forget", "this stack is on trial, so a deploy needs the record of each imported resource. "+
		"To give one up, or to use another object in its place, finish the import before you forget it: %1")
	TrialTakeOver = define("import.trial-take-over", "--take-over %1 has no effect, because %1 is %2. "+
		"To use another, finish the import first, and then plan with this flag again")
	TrialWayBack = define("import.trial-way-back", "to see the obstacles on the way back, of which the trial itself is one for now: %1")
	TrialRestart = define("import.trial-restart",
		"An import cannot replace the records after a deploy or a rebuild, or if CloudFormation's stack is a new one. "+
			"End the trial, which deletes nothing: %1. Then import again: %2")
	StaysInCloudFormation = defineRow("import.stays", "stays in CloudFormation", "It stays, and CloudFormation goes on managing it.")
	StaysRenamed          = defineRow("import.stays-renamed", "stays; undo the rename",
		"It stays, but CloudFormation knows it as %1. Undo the rename before you deploy there, or CloudFormation creates an empty one, and removes or reuses this one.")
	Disowned = defineRow("import.disowned", "stays as an orphan",
		"CloudFormation has removed or replaced it during the trial. If it still exists, it stays as an orphan.")
	RemadeSinceImport = defineRow("import.remade-since", "stays; made again",
		"A deploy made it again after the imported one was gone. It stays as an orphan, and CloudFormation's stack still names the old one.")
	AddedSinceImport = defineRow("import.added-since", "stays; added on trial",
		"A deploy added it after the import. It stays, and is listed as an orphan. "+
			"If you deploy the same template with CloudFormation, that creates a second one, or fails if the name is fixed.")
	ImporterOnTrial = define("import.importer-on-trial",
		"%1 cannot be removed, replaced or given other members during a trial. Leave that edit out of this release, or finish the import first: %2")
	StillInCloudFormation = defineRow("import.still-there", "finish the import first",
		"CloudFormation's stack may still count on it, so it stays as it is and goes on working. To remove or replace it, finish the import first: %1")
	OtherMembersOnTrial = defineRow("import.other-members", "finish the import first",
		"This edit adds or removes a member, such as a policy's role or a group's record, and CloudFormation's stack would not know. "+
			"Put additions into a new resource, or finish the import first: %1")
	NoteOfImported    = define("import.note", "CloudFormation still manages %1, and may have %2. Finish the import before you delete it: %3")
	MoveIntoNamesake  = define("import.move-in", "%1 cannot move to %2, because CloudFormation manages that stack. Take the stack over first: %3")
	MoveOutOfImported = define("import.move-out", "%1 cannot leave its stack while CloudFormation still manages that. Finish the import first: %2")
)
