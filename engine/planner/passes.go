package planner

import "context"

// The sets of verbs that the table uses.
const (
	deploy     = verbDeploy
	restore    = verbRestore
	ofTemplate = deploy | restore
	undo       = verbUndoRun | verbUndoStack
	destroy    = verbDestroy | verbRemove
	all        = ofTemplate | undo | destroy
)

// passes has every step that follows the decisions about single resources, for every verb, in the order in which they
// run. The order of a plan's notes and edges is part of its fingerprint.
var passes = []pass{
	// Which items can run? Each pass sees what the earlier ones have blocked.
	row(phaseCheck, undo, (*maker).checkRollbackExports),
	row(phaseBlock, ofTemplate, (*maker).blockNamesOfOtherStacks),
	row(phaseBlock, ofTemplate, (*maker).blockNamedEarlier),
	row(phaseBlock, destroy, (*maker).keepForOthers),
	row(phaseBlock, all, (*maker).markIgnoredUses),
	row(phaseBlock, ofTemplate, (*maker).blockDeletesOfKeptTargets),
	row(phaseBlock, deploy, (*maker).blockUnpublishedDrift),
	row(phaseNote, ofTemplate, (*maker).hideKeptVariables),
	row(phaseBlock, deploy, (*maker).keepForPinned),
	row(phaseBlock, ofTemplate, (*maker).blockRecreatedRoles),
	row(phaseBlock, ofTemplate, (*maker).planEarlyDeletes),
	row(phaseBlock, ofTemplate, (*maker).blockClaimed),
	row(phaseBlock, ofTemplate, (*maker).keepForOthers),
	row(phaseBlock, all, (*maker).keepInUse),
	row(phaseBlock, verbRemove, (*maker).keepInService),
	row(phaseBlock, ofTemplate, (*maker).blockRenamed),
	row(phaseBlock, ofTemplate, (*maker).blockDoubleMembers),
	row(phaseBlock, ofTemplate, (*maker).markSuspectedMoves),
	row(phaseBlock, all, (*maker).obeyNever),
	row(phaseBlock, ofTemplate, (*maker).obeyGuardsOfMoves),
	row(phaseNote, ofTemplate, (*maker).noteForbiddenMoves),
	row(phaseBlock, restore|undo, (*maker).keepOutboundRules),
	row(phaseBlock, undo, (*maker).keepStages),
	row(phaseOrder, restore, (*maker).putAliasesFirst),
	row(phaseBlock, all, (*maker).blockDependents),
	row(phaseBlock, restore|undo, (*maker).keepWhole),
	row(phaseBlock, restore|undo, (*maker).blockDependents),

	// What does --yes approve, and what waits for what?
	row(phaseOrder, restore, (*maker).fitRecreated),
	row(phaseNote, restore, (*maker).adviseTakeOverByDeploy),
	row(phaseImply, ofTemplate, (*maker).markImpliedByYes),
	row(phaseOrder, ofTemplate, (*maker).groupChanges),
	row(phaseBlock, ofTemplate, (*maker).settleSharedMembers),
	row(phaseNote, ofTemplate, (*maker).relateAccess),
	row(phaseOrder, ofTemplate, (*maker).traceCauses),
	row(phaseRequire, ofTemplate, (*maker).guardHotfixes),
	row(phaseOrder, ofTemplate, (*maker).markSupportingResources),
	row(phaseOrder, ofTemplate, (*maker).holdMembers),
	row(phaseOrder, ofTemplate, (*maker).holdSourcesOfGuarded),
	row(phaseOrder, ofTemplate, (*maker).orderGroupRules),
	row(phaseOrder, ofTemplate, (*maker).orderDeployments),
	row(phaseOrder, ofTemplate, (*maker).groupWithUsers),
	row(phaseOrder, ofTemplate, (*maker).awaitPermissions),
	row(phaseOrder, ofTemplate, (*maker).markKeptAccess),
	row(phaseCheck, ofTemplate, (*maker).checkCloudFormation),
	row(phaseBlock, ofTemplate, (*maker).addDepartures),

	// What is the plan made from?
	row(phaseCheck, ofTemplate, (*maker).resolveOutputs),
	row(phaseNote, all, (*maker).labelItems),
	row(phaseNote, all|verbLeave, (*maker).describeStack),
	row(phaseNote, all, (*maker).noteReboots),
	row(phaseNote, all, (*maker).noteKeptOneWayValues),
	row(phaseNote, all|verbLeave, (*maker).addEarlyNotes),
	row(phaseNote, ofTemplate, (*maker).describeInputs),
	row(phaseNote, ofTemplate, (*maker).noteCodeThatStays),
	row(phaseNote, ofTemplate, (*maker).noteDrift),
	row(phaseNote, ofTemplate, (*maker).describeUploads),
	row(phaseNote, ofTemplate, (*maker).describeOtherStacks),
	row(phaseNote, ofTemplate, (*maker).compareWithLastDeploy),
	row(phaseCheck, ofTemplate, (*maker).checkMovesForNameConflicts),
	row(phaseCheck, ofTemplate, (*maker).checkMovesOutOfImports),
	row(phaseNote, ofTemplate, (*maker).markMovedItems),

	// What do earlier releases mean for the approvals?
	row(phaseRequire, deploy, func(m *maker, ctx context.Context) error { return m.holdRolledBack(ctx, m.plan) }),
	row(phaseNote, deploy, (*maker).noteLeftByRollback),
	row(phaseImply, deploy, func(m *maker, ctx context.Context) error { return m.markRevert(ctx, m.plan) }),
	row(phaseImply, deploy, (*maker).repeatUnfinishedMarks),

	// What else must the user know, and what does the plan mean for other stacks?
	row(phaseNote, ofTemplate, (*maker).annotate),
	row(phaseNote, ofTemplate, (*maker).describeStoredSource),
	row(phaseNote, ofTemplate, (*maker).addOutputs),
	row(phaseNote, ofTemplate, (*maker).noteMoves),
	row(phaseNote, all, (*maker).noteGuards),
	row(phaseNote, ofTemplate, (*maker).noteMissingAlarms),
	row(phaseNote, ofTemplate, (*maker).noteSearch),
	row(phaseNote, destroy, (*maker).noteInCloudFormation),
	row(phaseNote, destroy, (*maker).noteImportsFromReclaim),
	row(phaseNote, ofTemplate|verbDestroy, (*maker).noteLost),
	row(phaseNote, ofTemplate, (*maker).noteNotLive),
	row(phaseNote, ofTemplate, (*maker).noteRecreatedRoles),
	row(phaseNote, ofTemplate, (*maker).noteGroups),
	row(phaseNote, ofTemplate, (*maker).noteInit),
	row(phaseNote, ofTemplate, (*maker).noteNotices),
	row(phaseCheck, ofTemplate, (*maker).checkExports),
	row(phaseCheck, ofTemplate, (*maker).checkRepairedExports),
	row(phaseCheck, ofTemplate|verbDestroy, (*maker).reviewUsers),
	row(phaseNote, ofTemplate, (*maker).noteKeptImports),
	row(phaseNote, ofTemplate, (*maker).noteImportersInCloudFormation),
	row(phaseNote, verbUndoRun, (*maker).noteWhatStays),
	row(phaseBlock, all, (*maker).showVersionsOfDeleted),
	row(phaseCheck, ofTemplate, (*maker).stopIfNotFinal),

	// What does a rollback restore, and what does it leave?
	row(phaseCheck, restore, (*maker).checkRestoredImports),
	row(phaseCheck, restore, (*maker).checkSendsNoDeleted),
	row(phaseCheck, restore, (*maker).reviewChangedOutputs),
	row(phaseNote, restore, (*maker).describeRollback),
	row(phaseNote, restore, (*maker).noteRollbackTarget),
	row(phaseNote, restore|verbUndoStack, (*maker).noteKeptRecords),
	row(phaseNote, restore, (*maker).noteKeptHotfixes),
	row(phaseNote, restore, (*maker).noteKeptUpdates),
	row(phaseOrder, restore, (*maker).markKeepableData),
	row(phaseImply, restore, (*maker).markUndoneCreates),
	row(phaseNote, restore, (*maker).noteValuesThatStay),
	row(phaseNote, restore, (*maker).noteRecreated),
	row(phaseNote, restore, (*maker).noteLiveValues),
	row(phaseNote, restore, (*maker).noteUnfinishedRelease),

	// What may public text show?
	row(phaseNote, all|verbLeave, (*maker).disclose),

	// What depends on who plans?
	row(phaseImply, deploy, (*maker).chooseRevisions),
	row(phaseImply, deploy, (*maker).markOverwrites),
}
