package words

// Why a REST API's stage outlives the deployment that it serves.
var (
	StageKeepsServing = defineRow("stage.keeps-serving", "its stage keeps serving",
		"The stage %1 keeps serving this deployment, because %2. Reclaim only stops tracking the deployment. To take "+
			"the stage offline for all its users, run: %3")
	StageOfOtherStack = define("stage.of-other-stack", "the stack %1 also uses the stage")
	StageOfCFNStack   = define("stage.of-cloudformation",
		"the stage has CloudFormation's tags, so another stack may use it")
	StageOfCanary     = define("stage.of-canary", "the canary deployment %1 needs the stage")
	StageWasShared    = define("stage.was-shared", "another stack used the stage when the plan was made")
	ManagedByRevision = define("managed.by-deployment", "the StageName of %1")
	StageUnread       = define("stage.unread",
		"Reclaim cannot tell whether deleting this deployment takes the stage %1 offline: %2")
	RollbackKeepsStage = defineRow("back.keeps-stage", "stage would go offline",
		"The stage %1 serves this deployment, so deleting the deployment would take the API offline. To give the "+
			"stage a deployment of the earlier template, roll back with --undo-updates=true, or deploy that template.")
	RollbackLeavesStage = define("back.stage-keeps-release",
		"%1 stays in the stack, because the stage %2 still serves that deployment. To point the stage back, roll back with "+
			"--undo-updates=true, or deploy the earlier template")
	StageChangedOutside = define("stage.changed-outside",
		"NOT LIVE: the stage %1 is gone, or serves a deployment that this stack does not manage, so Reclaim left it "+
			"alone. To switch the stage, give this deployment a new logical ID, and deploy.")
	RunStageOutdated = define("run.stage-outdated",
		"%1. The stage %2 may still serve a deployment that the template no longer has. The removal of that "+
			"deployment switches the stage")
)

// What happens to a setting that a parent or a Region has only once.
var (
	SettingTaken = defineRow("setting.taken", "%1 is already set",
		"%2 already has a value for %1, which this stack has not set. Creating the resource would overwrite that value.")
	LogRoleLeft = defineRow("setting.log-role-left", "leaves the log role",
		"The Region's APIs log through %1, which another stack or team has set. Reclaim sets this template's role "+
			"only if that role is unset or deleted.")
	LogRoleNotSet = define("setting.log-role-not-set",
		"The Region's APIs still log through %1, which another stack or team has set. To switch all of them to this "+
			"template's role, run: %2")
	LogRoleStays = defineRow("setting.log-role-stays", "the log role stays",
		"All APIs of the Region use this setting, so it stays as it is. Reclaim only stops tracking it.")
	ByOtherStackOrTeam = define("setting.managed-by", "another stack or team")
)

// RoutesUnread is the error of the call that lists an API's routes or methods.
var RoutesUnread = define("api.routes-unread", "the API's routes could not be listed: %1")
