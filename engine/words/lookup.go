package words

// Lookups, exports and imports.
var (
	CannotAsk    = define("lookup.cannot-ask", "the template needs the %1, which cannot be read here")
	ExportSecret = define("lookup.export-secret",
		"the export %1 of stack %2 is made of a secret, of which the store keeps only a hash: pass the value as a parameter")
	ExportTaken = define("export.taken",
		"the export %1 exists already, in stack %2: a name is exported once per account and region. Choose another one")
	ExportInUse = define("export.in-use",
		"stack %2 imports the export %1, which would go: deploy both stacks together and whole, with a template of %2 that no longer has this import. "+
			"If %2 has left the app, destroy it first")
	ExportMovesByRename = define("export.moves-by-rename",
		"the export %1 would have another value, and stack %2 imports it. If %3 is only renamed, keep it with %4")
	ExportMoves = define("export.moves",
		"stack %2 imports the export %1, which would have another value: deploy both stacks together and whole, or export the new value under another name. "+
			"If %2 has left the app, destroy it first")
	AfterDestroy = define("export.after-destroy", "%1  # afterwards")
	AnswerMoved  = define("lookup.moved",
		"the %1 has changed since the plan was made: the deploy goes by the plan. Make a new plan to take the new value")
	StackImported = define("export.stack-in-use",
		"stack %2 imports the export %1: destroy it first, or take the import out of its template and deploy it. "+
			"A destroy ends all exports, even with --only. To remove single resources, take them out of the template")
	OtherImporters = define("export.other-importers", "Other importers: %1")
)
