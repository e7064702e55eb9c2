package words

// These messages are about loading reclaim.yaml.
var (
	NotHiddenFromGit   = define("project.not-hidden-from-git", "Do not commit %1, which may contain secrets. Git could not be made to ignore it: %2")
	ProjectOfOtherUser = define("project.of-other-user",
		"%1 lies above this repository and belongs to another user, who could make Reclaim run any command. "+
			"Add a reclaim.yaml to the repository, or change the file's owner")
	ProjectSkipped = define("project.skipped",
		"Continuing without %1, because the file has errors. The guards (protection settings) saved in the store "+
			"still apply. The first error is: %2")
	ProjectMayChooseCredentials = define("project.may-choose-credentials",
		"%1 has errors, and may set the stack's role or profile. Correct the file, or pass --role-arn or --profile to "+
			"destroy or repair the stack without it")
)
