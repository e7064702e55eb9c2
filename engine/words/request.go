package words

// Which template or stack a request means.
var (
	UsingListed       = define("request.using-listed", "using stack %1 from %2")
	UsingStacks       = define("request.using-stacks", "using %1 from %2")
	UsingRecorded     = define("request.using-recorded", "using %1, the template of stack %2")
	UsingOnlyTemplate = define("request.using-only-template", "using %1, the only template here")
	UsingAsSAM        = define("request.using-as-sam", "using %1, as the SAM CLI would")
	UsingKept         = define("request.using-kept", "using %1, from which the stack was deployed")
	UsingConfigEnv    = define("request.using-config-env", "using the [%1] settings of %2")
	UsingVariables    = define("request.using-variables", "using %1 from the environment")
	NameListed        = define("request.name-listed", "specify a template FILE or a STACK from %1: %2")
	NameFileOrStack   = define("request.name-file-or-stack", "specify a template FILE or a STACK: %1")
	NameFileNoneHere  = define("request.name-file-none-here", "specify a template FILE: this folder has none")
	NameFileLike      = define("request.name-file-like", "specify a template FILE. Try: %1")
	NameFileAmong     = define("request.name-file-among", "specify a template FILE: %1")
	NameFileInFolder  = define("request.name-file-in-folder",
		"%1 is a folder with no cdk.json or manifest.json: specify a template FILE in it")
	NameFileOfStack = define("request.name-file-of-stack",
		"specify the template of stack %1. On the command line, replace %1 with: %2")
	NameStack    = define("request.name-stack", "specify a STACK: %1")
	NameAllOrOne = define("request.name-all-or-one",
		"with --yes, specify %1 to deploy all of its stacks, or specify a STACK: %2")
	NoKnownTemplate = define("request.no-known-template", "Reclaim does not know which template this stack uses. Next: %1")
	BadStackName    = define("request.bad-stack-name",
		"invalid stack name %1: use letters, digits, '.', '_' and '-'. Set the name with --stack")
	BadCloudFormationName = define("request.bad-cloudformation-name",
		"%1 is not the name or ID of a CloudFormation stack. For an app, specify its reclaim.yaml or its CDK folder")
	ListedOtherwise = define("request.listed-otherwise",
		"%1 sets the template of stack %2 to %3, not %4. To deploy %4 as a separate stack, pass another name to "+
			"--stack")
	CannotRenameStack = define("request.cannot-rename-stack",
		"%1 is an existing stack, not a template, and --stack cannot rename a stack. Omit --stack")
)

// Flags that do not fit the request.
var (
	FlagsOfCDK = define("flag.of-cdk",
		"--context and --exclusively are for CDK apps. A template takes --parameters NAME=VALUE")
	WatchNeedsSources = define("flag.watch-needs-sources",
		"watch needs a template, or the folder that contains cdk.json. It does not accept a plan file or a "+
			"synthesized assembly")
	OfflineOnlyReads = define("flag.offline-only-reads",
		"--offline works only with commands that only read the store, such as status")
	ConfigEnvOfSeveral = define("flag.config-env-of-several",
		"--config-env applies to one template. Specify its FILE or STACK")
	TagsAfterwards = define("flag.tags-afterwards",
		"%1  # run this afterwards, so that the other stacks do not get these tags")
	FlagsOfUnattended = define("flag.of-unattended",
		"--on-failure and --all-or-nothing are ignored, because you decide interactively")
	FlagFitsNone         = define("flag.fits-none", "%1 %2 matches none of the stacks: %3")
	FlagFitsSeveral      = define("flag.fits-several", "%1 %2 matches several stacks: %3. Write STACK:%2")
	OrderOfNoReplacement = define("flag.order-of-no-replacement",
		"%1: only an approval to replace a resource can have a suffix such as =delete-first")
	BadOrder          = define("flag.bad-order", "%1: expected PATTERN or PATTERN=%2")
	ContextOfAssembly = define("flag.context-of-assembly",
		"--context cannot change a synthesized assembly. Specify the folder that contains cdk.json")
	TakeOverTwice = define("flag.take-over-twice", "--take-over lists %1 twice, with different physical IDs")
	OtherRegion   = define("flag.other-region", "%1 is in %2, but --region says %3. Omit --region")
	AsOfTemplate  = define("flag.as-of-template",
		"--as-of uses the stored template of run %1, which belongs to stack %2, not to %3. Omit %3")
	AsOfParameters = define("flag.as-of-parameters",
		"--as-of uses the parameters of the run that you specify, and cannot reset one to its default. To change a "+
			"parameter, pass its value with --parameters")
	AsOfPresent  = define("flag.as-of-present", "%1  # to continue with the current template")
	AsOfSettings = define("flag.as-of-settings",
		"--as-of uses the settings of the run that you specify, and does not accept --tags or --config-env")
	ThrowawaySaved = define("flag.throwaway-saved", "--throwaway cannot change a saved plan. Next: %1")
	FollowOffline  = define("flag.follow-offline", "--offline cannot watch a run on another machine")
)

// Types that a request asks about.
var (
	TypeNotSupported = define("type.not-supported", "type %1 is not supported. %2")
	TypeMisspelt     = define("type.misspelt", "there is no type %1. Did you mean %2?")
	TypeNoneFits     = define("type.none-fits", "no type has %1 in its name")
	TypeNotOffline   = define("type.not-offline",
		"Reclaim has no built-in schema for %1. The plan command fetches the schema from AWS")
	TypeSchemasUnread = define("type.schemas-unread", "could not fetch newer schemas of %1 from AWS: %2")
)

// Remarks while a request is served.
var (
	AppRunning           = define("app.running", "running the app of %1")
	AppRunningAndReading = define("app.running-and-reading", "running the app of %1, and meanwhile reading %2 in AWS")
	AppAndReading        = define("app.and-reading", "running the app, and reading AWS")
	ConsentSaved         = define("macro.consent-saved", "saving your approval in %1")
	PolicyWithoutStore   = define("policy.without-store",
		"warning: the store cannot be read, so this IAM policy may lack the permissions to delete resources that you "+
			"removed from the template: %1")
	RunUnwatchable = define("run.unwatchable", "other processes cannot watch this run: %1")
	NotRecovered   = define("run.not-recovered",
		"Reclaim does not recover interrupted operations automatically this time: %1")
)

// Credentials that may expire during a run.
var (
	CredentialsExpire     = define("credentials.expire", "the credentials expire at %1, in %2")
	CredentialsTooShort   = define("credentials.too-short", "warning: %1, and this plan takes at least %2")
	CredentialsMayBeShort = define("credentials.may-be-short", "%1, and this plan may take up to %2")
	CredentialsRenewal    = define("credentials.renewal",
		"%1. If the SDK cannot renew them, the run records its progress and stops. To renew them first: %2")
	CredentialsNeedCode = define("credentials.need-code",
		"%1. Reclaim then asks for a new MFA code, and the run waits for that code")
)

// Arguments and flags that do not go together.
var (
	ExpectedAssignment = define("flag.assignment", "%1 %2: expected ID or ID=VALUE")
	ExpectedDecision   = define("flag.decision", "--decide %1: expected ID=CHOICE or ID=CHOICE:PHYSICAL")
	SeveralTemplates   = define("flag.several-templates", "expected one template FILE or STACK, got %1 arguments")
	EmptyTemplate      = define("flag.empty-template", "expected a template FILE or STACK, got an empty argument")
	PlanIsNoTemplate   = define("flag.plan-as-template", "%1 is a saved plan, not a template. Next: %2")
	PlanAndTemplate    = define("flag.plan-and-template",
		"deploy takes FILE or --plan, not both, because a plan already specifies its template")
	PlanOfOtherStack = define("flag.plan-of-other-stack", "--stack says %1, but the plan is for %2. Nothing was changed")
	FlagNeedsNewPlan = define("flag.needs-new-plan", "%1 cannot change a saved plan: pass it to the plan command")
	SettingsNeedPlan = define("flag.settings-need-plan",
		"--tags and --config-env cannot change a saved plan: pass them to the plan command")
	ThrowawayOfApp = define("flag.throwaway-of-app",
		"--throwaway cannot be used to destroy an app by its file or folder. Instead, pass it a pattern for the "+
			"stack names, such as 'pr-7-*'")
	ThrowawayOfOther = define("flag.throwaway-of-other",
		"--throwaway specifies %1, but this command is for the stack %2. Nothing was changed")
	OnlyOfPattern = define("flag.only-of-pattern", "--only needs a single stack, but --throwaway specifies a pattern")
	ContextUnused = define("flag.context-unused",
		"--context has no effect, because Reclaim found the stack %1 in the store and did not run a CDK app")
)
