package words

// samconfig.toml.
var (
	ConfigMissing    = define("samconfig.missing", "--config-env needs a samconfig.toml, in this folder or beside the template")
	ConfigEnvMissing = define("samconfig.no-environment", "%1 has no environment %2. It has: %3")
	ConfigNoTemplate = define("samconfig.no-template", "%1 names the template %2, which does not exist. Build it, or correct template_file")
	ConfigIgnored    = define("samconfig.ignored", "%1 sets %2, which only CloudFormation can use")
	ConfigStackNamed = define("samconfig.stack-named", "%1 was not used, because the stack is named otherwise. To use it, add --config-env default")
	ConfigStackKnown = define("samconfig.stack-known",
		"%1 was not used, because the store already has the stack %2 of this template. To use it, add --config-env default")
	ConfigNoDefault = define("samconfig.no-default", "%1 was not used, because it has no default environment. Choose one with --config-env")
)
