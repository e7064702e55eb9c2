package words

// The state file of a Serverless Framework package.
var (
	PackageMissing   = define("serverless.missing", "%1 does not exist. Run serverless package first")
	PackageNotConfig = define("serverless.not-a-template",
		"%1 is not a template. For the Serverless Framework, run serverless package, and specify the folder %2")
	PackageSetting    = define("serverless.bad-setting", "%1 is missing, or does not have the form that Reclaim knows")
	PackageBadPointer = define("serverless.bad-pointer", "this $ref points to nothing in the file")
	PackageEndless    = define("serverless.endless-pointers",
		"the file's $ref pointers form a cycle, or expand to more than a template may contain")
	PackageUndeclared = define("serverless.undeclared-parameter",
		"provider.stackParameters sets %1, but the template has no such parameter")
	PackageOtherFile = define("serverless.other-file",
		"this value refers to a file that serverless deploy would upload. Reclaim uploads only the archives of "+
			"functions and layers")
)

// Hints for problems in the state file.
const (
	HintPackageAgain  = "Check serverless.yml, and run serverless package again"
	HintPackagePlugin = "Remove the plugin that adds the file, such as one that splits the stack"
)

// The archives of a package.
var (
	ArchiveMissing = define("serverless.archive-missing",
		"the archive %1 is neither in the package's folder, nor at the path in package.artifact")
	ArchiveAmbiguous = define("serverless.archive-ambiguous",
		"several archives have the name %1: %2. Give each archive its own name")
	ArchiveExtension  = define("serverless.archive-extension", "the name of the archive %1 must end in .zip or .jar")
	ArchiveUnreadable = define("serverless.archive-unreadable",
		"%1 is not a readable zip archive: %2. Run serverless package again")
	ArchiveHasOwnFiles = define("serverless.archive-has-store",
		"%1 contains Reclaim's own files, which may hold keys and secrets. Add %2 to package.patterns in "+
			"serverless.yml, and run serverless package again")
)

// Deploying a package.
var (
	PackageOfOtherStack = define("serverless.other-stack",
		"%1 was packaged for %2 in %3, not for %4 in %5. Run serverless package with that stack's --stage and "+
			"--region. Nothing was changed")
	PackageUnapplied = define("serverless.unapplied", "Reclaim does not apply %1. AWS keeps what it has now")
	PackagePlugins   = define("serverless.plugins",
		"Reclaim deploys what plugins have added to the package, but does not run their steps of a deploy: %1")
	PackageSkipsStep = define("serverless.skipped-step",
		"Reclaim does not %1, because the plugin %2 does that only during serverless deploy. Replace the plugin as "+
			"docs/how-to/serverless.md describes")
	PackageOutdated = define("serverless.outdated",
		"%1 is older than %2 and lacks your latest edit, so nothing was planned. Run serverless package first, or "+
			"touch %3 if the package is current")
	PackagePassedOver = define("serverless.passed-over",
		"%1 is only the template of a Serverless package, so a deploy would upload no code and apply no "+
			"settings. To deploy the package, specify its folder, %2")
	InitOfPackage = define("init.serverless",
		"init does not write pipelines for the Serverless Framework. The manual has one to copy, in "+
			"docs/how-to/serverless.md")
)
