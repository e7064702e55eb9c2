package words

// Files with parameters or settings, in YAML.
var (
	DataSecondDocument = define("data.second-document",
		"a second YAML document begins here. Keep only one document in the file")
	DataNeedsQuotes = define("data.needs-quotes", "YAML does not read this value as a string. Put it in quotes")
	DataKeyTwice    = define("data.key-twice", "this key appears twice. Keep only one")
	DataBadAlias    = define("data.bad-alias", "the file's YAML aliases cannot be expanded. Replace them with their values")
)

// The parameter files of CodePipeline and Git sync.
var (
	FileStackPolicy = define("parameter.stack-policy",
		"the file has a StackPolicy, which Reclaim does not read. In reclaim.yaml, add the operations that the "+
			"policy denies to the stack's never: list. Then remove StackPolicy from the file")
	FileUnknownKey = define("parameter.file-key",
		"%1 is not a valid key in a CodePipeline or Git sync file. Move it under the parameters, or remove it")
	FileOtherTemplate = define("parameter.other-template",
		"%1 is for the template %2, not for %3. Specify that template, or correct template-file-path")
)

// What becomes of the keys of cdk.json and samconfig.toml.
var (
	SettingsFollowed = define("settings.followed", "%1 sets %2")
	SettingsUnused   = define("settings.unused", "%1 sets %2, which Reclaim does not use")
	SettingRollback  = define("settings.rollback", "%1 (to roll back, add --on-failure rollback)")
	SettingInvalid   = define("settings.invalid", "%1: %2")
	SettingWants     = define("settings.wants", "expected %1")

	SettingsPassedOver = define("settings.passed-over",
		"%1 sets %2, which was not used. Your other AWS settings were used instead, because they point to the app's "+
			"account and Region, %3")
	SettingsUnclear = define("settings.unclear",
		"Reclaim cannot tell which AWS settings to use. The app belongs to %1. The setting %2 in %3 points to %4, "+
			"but your other AWS settings point to %5. Choose with --profile and --region. Nothing was changed")
	SettingNeedsVariable = define("settings.needs-variable", "%1 sets %2, which Reclaim does not read. Set %3 to the same value, or remove the key")
	SettingPlugin        = define("settings.plugin",
		"%1 sets plugin. Reclaim does not load CDK plugins, so it may use different credentials from cdk. Specify "+
			"the account with --profile, --role-arn, or scope: in reclaim.yaml")
	SettingUserBuild = define("settings.user-build",
		"%1 sets build, which is allowed only in an app's own cdk.json. Move the key there")

	OutputsWritten   = define("settings.outputs-written", "wrote the outputs to %1")
	OutputsWithheld  = define("settings.outputs-withheld", "%1 omits these outputs, which are secret or unknown: %2")
	OutputsUnwritten = define("settings.outputs-unwritten", "warning: the outputsFile %1 is out of date: %2")

	ConfigOnlyPlans = define("samconfig.only-plans",
		"%1 sets no_execute_changeset, so only a saved plan can be deployed. Nothing was changed. Next: %2")
	NoSigning = defineRow("guard.no-signing", "the code's signature",
		"Reclaim does not support signing_profiles, so it uploads the code unsigned. To deploy signed code, deploy "+
			"the template that sam package writes.")
	NoPluginStep = defineRow("guard.no-plugin-step", "its plugin's protection",
		"Reclaim does not %1, so the new API would go live without the protection of the plugin %2.")
	NoAccessLog = defineRow("guard.no-access-log", "its access log",
		"Reclaim does not apply provider.logs.restApi, so the new API would log no requests until you set its stage's access log.")
	NoEncryption = defineRow("guard.no-encryption", "your key for the code",
		"Reclaim does not support kms_key_id or a deployment bucket's sseKMSKeyId, so it uploads the code without "+
			"that key. To use the key with SAM, deploy the template that sam package writes.")
)
