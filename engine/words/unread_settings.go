package words

// Settings that Reclaim has found, but does not apply.
var (
	SettingsUnread = define("settings.unread", "warning: %1 has settings that are not applied. %2")

	ParametersUnread = define("settings.parameters-unread", "%1 sets %2 for stack %3, but is not applied. %4")
)

// Why settings are not applied, and the remedy.
var (
	SettingsInOtherFolder = define("settings.other-folder",
		"Reclaim uses only the reclaim.yaml that is nearest to the current folder, so run Reclaim in %1")
	SettingsInLaterDocument = define("settings.later-document",
		"Reclaim reads only the first YAML document, so move the settings below line %1 into that document")
	SettingsMisnamed = define("settings.misnamed",
		"Reclaim reads only reclaim.yaml, so rename the file or move its settings there")
)
