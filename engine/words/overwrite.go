package words

// Changes that overwrite a run which the checkout lacks.
var (
	OverwritesCommit = define("overwrite.commit", "%1 deployed %2. Your checkout lacks that: pull, or this change overwrites it.")
	OverwritesBranch = define("overwrite.branch",
		"%1 deployed %2 from %3. Your checkout lacks that: merge it, or ask %1 before this change overwrites it.")
	OverwritesFiles = define("overwrite.files",
		"%1 deployed uncommitted files in run %2. Your checkout lacks them: ask %1 before this change overwrites them.")
	OverwritesRollback  = define("overwrite.rollback", "%1 rolled this resource back in run %2. Ask %1 before this change overwrites that.")
	OverwritesParameter = define("overwrite.parameter",
		"%1 deployed another value of the parameter %2. Ask %1 before this change overwrites it.")
	OverwritesSeparateDeploy = define("overwrite.separate-deploy",
		"This change also takes back what %1 deployed in run %2. To keep that, leave this change out, and deploy a revert "+
			"of the release.")
	OverwritesPullFirst = define("overwrite.pull-first", "overwrites what %1 deployed: pull first")
	OverwritesAskFirst  = define("overwrite.ask-first", "overwrites what %1 deployed: ask %1 first")
	GitFailed           = define("overwrite.unchecked", "git failed, so this plan cannot recognize a revert, or somebody's deploy that it overwrites: %1")
	OfMissingDeploy     = define("overwrite.of-missing-deploy", "A deploy that your checkout lacks made this resource, so --yes does not remove it.")
	WatchOverwrites     = define("overwrite.watch",
		"watch holds back %1, which would overwrite what somebody deployed. Pull their changes, or overwrite them with an ordinary deploy")
)
