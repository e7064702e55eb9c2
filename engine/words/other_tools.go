package words

// Files with parameters or settings, in YAML.
var (
	DataSecondDocument = define("data.second-document", "a second YAML document begins here. Keep only one")
	DataNeedsQuotes    = define("data.needs-quotes", "YAML does not read this as text. Put it in quotes")
	DataKeyTwice       = define("data.key-twice", "this key is there twice. Keep only one")
	DataBadAlias       = define("data.bad-alias", "the file's aliases cannot be expanded. Write the values out")
)

// The parameter files of CodePipeline and Git sync.
var (
	FileStackPolicy = define("parameter.stack-policy",
		"it has a StackPolicy. Write what that denies under never: for the stack in reclaim.yaml, and take it out of the file")
	FileUnknownKey    = define("parameter.file-key", "%1 is no key of a CodePipeline or Git sync file. Move it under the parameters, or remove it")
	FileOtherTemplate = define("parameter.other-template", "%1 is for the template %2, not for %3. Name that template, or correct template-file-path")
)

// What becomes of the keys of cdk.json and samconfig.toml.
var (
	SettingsFollowed = define("settings.followed", "%1 gives %2")
	SettingsUnused   = define("settings.unused", "%1 sets %2, which Reclaim does not use")
	SettingRollback  = define("settings.rollback", "%1 (to roll back, add --on-failure rollback --undo-updates)")
	SettingInvalid   = define("settings.invalid", "%1: %2")
	SettingWants     = define("settings.wants", "expected %1")

	SettingsPassedOver = define("settings.passed-over", "%1 gives %2, which was not used: your other AWS settings lead to %3, where the app belongs")
	SettingsUnclear    = define("settings.unclear", "the app belongs to %1. With %2 of %3, calls go to %4; without, to %5. "+
		"Choose with --profile and --region. Nothing was changed")
	SettingNeedsVariable = define("settings.needs-variable", "%1 sets %2, which Reclaim does not read. Set %3 to the same value, or remove the key")
	SettingPlugin        = define("settings.plugin", "%1 sets plugin, which may give cdk other credentials than Reclaim would use. "+
		"Say which account you mean, with --profile, --role-arn, or scope: in reclaim.yaml")
	SettingUserBuild = define("settings.user-build", "%1 sets build, which only an app's own cdk.json may do. Move the key there")

	OutputsWritten   = define("settings.outputs-written", "wrote the outputs to %1")
	OutputsWithheld  = define("settings.outputs-withheld", "%1 lacks the outputs that are secret or not known: %2")
	OutputsUnwritten = define("settings.outputs-unwritten", "warning: the outputsFile %1 is out of date: %2")

	ConfigOnlyPlans = define("samconfig.only-plans",
		"%1 sets no_execute_changeset, so only a saved plan can be deployed. Nothing was changed. Next: %2")
	NoSigning = defineRow("guard.no-signing", "the code's signature",
		"Reclaim cannot carry out signing_profiles, so it uploads the code unsigned. To have it signed, deploy what sam package writes.")
	NoEncryption = defineRow("guard.no-encryption", "your key for the code",
		"Reclaim cannot carry out kms_key_id, so it uploads the code without that key. To use the key, deploy what sam package writes.")
)
