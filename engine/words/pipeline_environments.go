package words

// These messages belong to reclaim init, and are about a repository with several environments.
var (
	InitAfterUnknown = define("init.after-unknown",
		"--after %1: this repository has no such environment on %2. First run init with --environment %1")
	InitAfterPreview = define("init.after-preview",
		"the environment preview deploys pull requests, so it cannot follow or precede another. Omit --after, or name "+
			"another environment")
	InitAfterItself = define("init.after-itself",
		"--after %1 would make the environment %2 wait for itself. Name an environment that deploys earlier")
	InitLongChain = define("init.long-chain",
		"--after %1 would put more than %2 environments in a row, and GitHub would never start the last. Let two "+
			"environments follow the same one")
	InitAfterOldWorkflow = define("init.after-old-workflow",
		"%1 does not report which commit it has deployed, so %2 would wait for ever. Delete that file, run init with "+
			"--environment %3, and repeat this command")
	InitKeptWait = define("init.kept-wait",
		"%1 does not wait for %2, and init does not overwrite a workflow that you may have edited. Delete that file, "+
			"and repeat this command")
	InitCommonStack = define("init.common-stack",
		"the environment %1 already deploys the stack %2 to the account %3. Environments that share an account need "+
			"different stacks. Pass other stacks, or another account with --scope")
	InitUnknownStacks = define("init.unknown-stacks",
		"the environment %1 also uses the account %2, and %3 does not list its stacks. First run init with "+
			"--environment %1")
	InitStoreOfAccount = define("init.store-of-account",
		"the environment %1 uses the same account, with the store %2, and environments in one account share their store. "+
			"Omit --store and RECLAIM_STORE, and remove any other store from reclaim.yaml")
	InitSharesAccount = define("init.shares-account",
		"%1 shares its account and its store with %2. The roles of each can reach the other's resources, so a deploy "+
			"to one can change or delete those of the other. Only separate accounts prevent that.")
	InitWaits = define("init.waits",
		"%1 plans and deploys a commit once %2 has deployed it. In an incident, start a run with the input %3.")
	InitStages = define("init.stages",
		"The app has the stages %1. To deploy a commit to each only after it has succeeded in the one before, give each "+
			"stage its own environment:")
)
