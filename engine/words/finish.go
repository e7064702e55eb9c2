package words

const deployItsCommit = "Deploy from a checkout of its commit instead"

// Finishing a release from the store.
var (
	FinishWithFlag   = define("finish.with-flag", "--finish uses the stored templates and settings, so it cannot be combined with %1")
	FinishNoDeploy   = define("finish.no-deploy", "%1 is not a deploy of templates, so --finish cannot continue it. Next: %2")
	FinishIsNotSaved = define("finish.not-saved", "the plan of --finish cannot be deployed as a saved plan. Next: %1")
	FinishNoSuchPart = define("finish.no-such-part", "the release of %1 has no stack or stage %2; it has %3")
	FinishKeepsOnly  = define("finish.keeps-only", "the deploy of %1 was limited to %2, and --finish keeps that limit. Omit --only")
	FinishNotASecret = define("finish.not-a-secret",
		"--parameters %1: --finish accepts only secret parameters, and uses the stored values for the others")
	FinishRolledBack = define("finish.rolled-back",
		"the release was rolled back in %1, so it cannot be finished. To release it again, deploy it from a checkout")
	FinishNothingLeft = define("finish.nothing-left", "nothing is left to finish in the release of %1. Next: %2")

	FinishLacksPlan = define("finish.lacks-plan",
		"%1 cannot be finished from the store, which has no plan and settings for it. "+deployItsCommit)
	FinishLacksSource = define("finish.lacks-source", "%1 cannot be finished from the store, which lacks its templates. "+deployItsCommit)
	FinishHasMove     = define("finish.has-move",
		"%1 cannot be finished from the store, because %2 may move between stacks. "+deployItsCommit)

	FinishRepeatsNothing = define("finish.repeats-nothing",
		"AWS has failed or rolled back this deployment, and --finish does not send it again. Roll the release back, or deploy a fix.")
	FinishWillNotRepeat = define("finish.will-not-repeat",
		"If AWS has failed or rolled back the last deployment, --finish does not send it again.")

	FinishSkipsChanged    = define("finish.skips-changed", "%1 is left out, because a later run has changed it")
	FinishSkipsRolledBack = define("finish.skips-rolled-back", "%1 is left out, because the release was rolled back in its stage")
	FinishSkipsStage      = define("finish.skips-stage", "the stage %1 has not started, and is left out. To finish it too: %2")
)
