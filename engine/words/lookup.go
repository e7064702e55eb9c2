package words

// Lookups, exports and imports.
var (
	CannotAsk    = define("lookup.cannot-ask", "the template needs the %1, which cannot be read here")
	ExportSecret = define("lookup.export-secret",
		"the export %1 of stack %2 contains a secret, and the store keeps only its hash: pass the value as a "+
			"parameter")
	ExportTaken = define("export.taken",
		"stack %2 already has the export %1, and export names must be unique in an account and Region. Choose "+
			"another name")
	ExportInUse = define("export.in-use",
		"stack %2 imports the export %1, which this deploy would remove. Remove the import from the template of %2, "+
			"and deploy both stacks together, without --only. If %2 is no longer in the app, destroy it first")
	ExportMovesByRename = define("export.moves-by-rename",
		"the value of the export %1 would change, and stack %2 imports it. If %3 was only renamed, keep that "+
			"resource with %4")
	ExportMoves = define("export.moves",
		"stack %2 imports the export %1, whose value would change. Deploy both stacks together, without --only, or "+
			"export the new value under another name. If %2 is no longer in the app, destroy it first")
	AfterDestroy = define("export.after-destroy", "%1  # afterwards")
	AnswerMoved  = define("lookup.moved",
		"the %1 has changed since the plan was made, and the deploy uses the plan's value. To use the new value, "+
			"make a new plan")
	StackImported = define("export.stack-in-use",
		"stack %2 imports the export %1. Destroy %2 first, or remove the import from its template and deploy it. A "+
			"destroy removes all of a stack's exports, even with --only. To delete single resources, remove them from "+
			"the template")
	OtherImporters = define("export.other-importers", "Other importers: %1")
)
