package words

// deployEarlier is the advice for undoing a release when no rollback can.
const deployEarlier = "Check out the app's earlier templates, and deploy them together"

// What one stack has from another.
var (
	ImporterStays = define("export.importer-stays",
		"the export %1 would change or be removed, but stack %2 would not be updated to match: %3")
	ExporterBehind = define("export.not-deployed-yet",
		"%1 needs an output of %2 that is not deployed yet. Deploy that output, then repeat this command. Next: %3")
	ImporterKeepsIt    = define("export.importer-keeps-it", "its template still imports the export")
	ImporterUnplanned  = define("export.importer-unplanned", "that stack has no plan yet")
	ImporterUnselected = define("export.importer-unselected",
		"only a deploy of the whole stack picks up the new value, so omit --only")
	ImporterMoves = define("export.importer-moves",
		"its resources move to %1. Deploy that move first, without changing the export")
	ImporterStuck = define("export.importer-cannot-go-back",
		"%1 cannot be rolled back. "+deployEarlier)
	ImporterUnapproved = define("export.importer-unapproved", "%1 is blocked or not approved")
	ImportUnticked     = define("export.source-unticked",
		"%1 needs values from a change that is not ticked: %2. Tick that change too, or untick all of %1. If the "+
			"resource was only renamed, you can keep it instead")
	ImportOverwrites = define("export.source-overwrites", "%1 needs values from a change that is not ticked: %2. %3")
	ImportCycle      = define("export.cycle",
		"stack %2 imports the export %1, and %3 in turn depends on %2, so neither stack can be deployed first. "+
			"Remove one of the imports from its template, and deploy that stack")
	ImportDeletedFirst = define("export.deleted-first",
		"%3 must be deleted before %4 can be created, but stack %2 uses it through the %1, whose value would change. "+
			"Use a free name or address range for %4, or remove the import from %2 and deploy that stack first")
	ExportRollsBack = define("export.goes-back",
		"stack %2 imports the export %1, which would change or be removed. "+deployEarlier+", or roll back: %3")
	ExportNeedsTemplates = define("export.needs-earlier-templates",
		"stack %2 imports the export %1, which would change or be removed. "+deployEarlier)
	ImportRollsBack = define("export.import-goes-back",
		"the earlier deploy needs a value that stack %1 no longer exports. Roll that stack back first, and then repeat this command: %2")
	RollbackToUnfinished = define("export.back-to-unfinished",
		"this rollback returns to a version of the app that stack %1 never finished deploying. To roll back to the "+
			"version before that: %2")
	RetainedAfterwards = define("export.retained-afterwards", "%1 The resource is then retained instead of deleted.")
	ExportStaysGone    = define("export.stays-gone",
		"%1 cannot be rolled back, so neither can the stacks that import its values. %2 "+deployEarlier)
	ExportCause     = define("export.cause", "the %1 changes or is removed because of %2, and stack %3 imports it")
	EditOfOutputs   = define("export.edit-of-outputs", "a change to this stack's Outputs")
	WeakUserOutside = define("export.weak-user",
		"stack %2 reads the %1, which changes or is removed. That stack is not in this deploy, and keeps the old "+
			"value until you deploy it")
	UserInterrupted = define("export.user-interrupted",
		"%3 is deleted before its replacement is created, and stack %2 uses it through the %1. For a short time, the "+
			"resource does not exist")
	FormerInterrupted = define("export.former-stack-interrupted",
		"%2 is deleted before its replacement is created. Stack %1 has used it since before resources moved between "+
			"the two stacks. For a short time, the resource does not exist")
	ImportKept = define("export.import-kept",
		"this stack keeps the value of the %1 that it imported earlier, although stack %2 no longer exports that "+
			"value")
	UsedByOtherStack = defineRow("export.still-used", "%2 still uses it",
		"This resource is kept, because stack %2 may still use it through the %1. Deploy %2 first, or roll %2 back "+
			"if you are rolling back this stack.")
	UsedByFormerStack = defineRow("export.former-stack-uses", "%1 still uses it",
		"Stack %1 still uses this resource, because it has not been deployed since resources moved between the two "+
			"stacks. Deploy %1 first.")
	RunKeptForRollback = define("run.keeps-way-back", "kept in case of a rollback, until stack %1 has also been deployed")
	RunAwaitsStacks    = define("run.awaits-stacks", "until %1 and the other stacks have been updated")
	RunKeepsForOthers  = define("run.keeps-for-others",
		"%1. These resources are kept until the other stacks have been updated: %2")
	RunIsLive     = define("run.is-live", "%1. The release is live, but these resources are still to be deleted: %2")
	StacksBrought = define("project.stacks-brought",
		"stack %1 is included, because it is not deployed yet and stack %2 imports its outputs")
)
