package words

// These messages are about loading reclaim.yaml.
var (
	ProjectSkipped = define("project.skipped",
		"Continuing without %1, because the file has errors. The guards (protection settings) saved in the store "+
			"still apply. The first error is: %2")
	ProjectMayChooseCredentials = define("project.may-choose-credentials",
		"%1 has errors, and may set the stack's role or profile. Correct the file, or pass --role-arn or --profile to "+
			"destroy or repair the stack without it")
)
