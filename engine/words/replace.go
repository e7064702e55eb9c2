package words

// Replacements that cannot be planned, and the ways back from one.
var (
	BackByForgetting = defineRow("replace.back-by-forgetting", "old one still there",
		"%1 was replaced and is not deleted yet. To use it again, run %2, then deploy the earlier template. "+
			"That leaves %3 unmanaged: delete it by hand afterwards.")
	OldOneWaits = defineRow("replace.old-one-waits", "old one stays",
		"This is the old one of a replacement. It stays while the new one is blocked.")
	PolicyChanges   = define("replace.policy-changes", "%1 from %2 to %3")
	ExportRecreated = define("export.recreated",
		"the export %1 comes from a resource that is created again. If its value changes, deploy the stacks that import it")
)
