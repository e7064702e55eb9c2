package words

// deployEarlier is the way back that works where no rollback does.
const deployEarlier = "Check out the app's earlier templates, and deploy them together"

// What one stack has from another.
var (
	ImporterStays = define("export.importer-stays",
		"the export %1 would change or go, and stack %2 would not follow: %3")
	ExporterBehind     = define("export.not-deployed-yet", "%1 needs an output of %2 that is not deployed yet. Deploy it, then repeat this command. Next: %3")
	ImporterKeepsIt    = define("export.importer-keeps-it", "its template still imports it")
	ImporterUnplanned  = define("export.importer-unplanned", "it has no plan yet")
	ImporterUnselected = define("export.importer-unselected", "only a deploy of all of it takes the new value, so leave out --only")
	ImporterMoves      = define("export.importer-moves", "its resources move to %1. Release that move first, with the export as it was")
	ImporterStuck      = define("export.importer-cannot-go-back", "%1 cannot go back. "+deployEarlier)
	ImporterUnapproved = define("export.importer-unapproved", "%1 is blocked or not approved")
	ImportUnticked     = define("export.source-unticked", "%1 needs values from %2. Tick that too, keep it if it was only renamed, or untick all of %1")
	ImportCycle        = define("export.cycle",
		"stack %2 imports the export %1, and %3 in turn depends on %2, so neither can go first: take one import out of its template and deploy that")
	ImportDeletedFirst = define("export.deleted-first",
		"%3 must be deleted first, and stack %2 uses it by the %1, whose value would not stay. "+
			"Give %4 a name or an address range that is free, or take the import out of %2 and deploy that first")
	ExportGoesBack = define("export.goes-back",
		"stack %2 imports the export %1, which would change or go. "+deployEarlier+", or roll back: %3")
	ExportNeedsTemplates = define("export.needs-earlier-templates",
		"stack %2 imports the export %1, which would change or go. "+deployEarlier)
	ImportGoesBack = define("export.import-goes-back",
		"the earlier deploy needs a value that stack %1 no longer exports. Roll that stack back first, and then repeat this command: %2")
	BackToUnfinished = define("export.back-to-unfinished",
		"this goes back only to a release that stack %1 has never completed. To go back before it: %2")
	RetainedAfterwards = define("export.retained-afterwards", "%1 Then it is retained, not deleted.")
	ExportStaysGone    = define("export.stays-gone",
		"%1 cannot go back, so neither can the stacks that import it. %2 "+deployEarlier)
	ExportCause     = define("export.cause", "the %1 changes or goes with %2, and stack %3 imports it")
	EditOfOutputs   = define("export.edit-of-outputs", "the edit of the outputs")
	WeakUserOutside = define("export.weak-user", "stack %2 reads the %1, which changes or goes. It is not in this deploy, and keeps the old value until it is deployed")
	WeakUserLoses   = define("export.weak-user-loses",
		"stack %2 reads the %1, and is not in this deploy. The old object does not wait for it: add that stack to move it first")
	UserInterrupted   = define("export.user-interrupted", "%3 is deleted first, and stack %2 uses it by the %1. For a moment there is none")
	FormerInterrupted = define("export.former-stack-interrupted",
		"%2 is deleted first, and stack %1 still uses it as before the move. For a moment there is none")
	ImportKept       = define("export.import-kept", "stack %2 no longer offers this value of the %1. Only stacks that have had it still get it")
	UsedByOtherStack = defineRow("export.still-used", "%2 still uses it",
		"It stays because stack %2 may still use it by the %1. Deploy %2 first, or roll it back if this stack goes back.")
	UsedByFormerStack = defineRow("export.former-stack-uses", "%1 still uses it",
		"Stack %1 still uses it, as before a move between stacks. Deploy %1 first.")
	RunKeepsWayBack   = define("run.keeps-way-back", "kept for a rollback until stack %1 has this release too")
	RunAwaitsStacks   = define("run.awaits-stacks", "until %1 and the other stacks have moved on")
	RunKeepsForOthers = define("run.keeps-for-others", "%1. Kept until the other stacks have moved on: %2")
	RunIsLive         = define("run.is-live", "%1. The release is live. Left to clean up: %2")
	StacksBrought     = define("project.stacks-brought", "%1 is not deployed yet, and has what %2 imports, so it is included")
)
