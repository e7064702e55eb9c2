package words

// A pipeline's deploy of a commit that is older than the deployed one.
var (
	OlderCommit = define("older-commit.refused",
		"This job cannot deploy commit %1, because a pipeline has deployed a newer commit to %2, in run %3.")
	OlderCommitRolledBack = define("older-commit.rolled-back",
		"This job cannot deploy commit %1, because it was rolled back in %2, and run %3 has replaced it.")
	OlderCommitStops    = define("older-commit.stops", "%1 To deploy the newest commit, start a new pipeline.\n%2")
	OlderCommitRollBack = define("older-commit.roll-back", "To undo the newer release instead:  %1")
	OlderCommitAsOf     = define("older-commit.as-of", "To return %1 to run %2:  %3")
)
