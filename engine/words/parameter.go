package words

// Parameters that were written as for another tool.
var (
	ParameterQuoted = define("parameter.quoted", "warning: the quotes around the value of %1 are part of that value")
	ParameterJoined = define("parameter.joined",
		"warning: the value of %1 seems to include another parameter. Pass each NAME=VALUE as a separate argument")
	ParameterVariable = define("parameter.variable", "warning: the environment variable %1 is ignored. Rename it to %2")
)

// The template that sam build writes.
var (
	BuildPassedOver = define("sam-build.passed-over",
		"%1 is the source template, so the code of %2 lacks what sam build adds. To use the built template, %3")
	BuildNeeded = define("sam-build.needed",
		"%1 is a source template, in which %2 has a BuildMethod. Run %3. Then, to use the built template, %4")
	BuildSwitchInFile    = define("sam-build.not-listed", "specify %1 as the stack's template in %2")
	BuildSwitchByCommand = define("sam-build.switch", "begin with %1")
	BuildOutdated        = define("sam-build.outdated",
		"%1 is older than %2 and lacks your latest edit, so nothing was planned. Run sam build first, or touch the "+
			"built template if it is current%3")
	BuildPartial = define("sam-build.partial",
		"%1 is only a part of a build: the code of %2 was not built, and would lack its dependencies. Run sam "+
			"build for all functions, or set SkipBuild: true in the Metadata of one that needs no build%3")
	BuildMissing = define("sam-build.missing", "%1 does not exist. Run sam build first")
)

// samconfig.toml.
var (
	ConfigMissing        = define("samconfig.missing", "--config-env needs a samconfig.toml, .yaml or .yml, in this folder or beside the template")
	ConfigEnvNotDeployed = define("samconfig.not-deployed",
		"the store has no stack for the environment %1 of %2. To list the stacks, run: %3")
	ConfigEnvMissing = define("samconfig.no-environment", "%1 has no environment %2. It has: %3")
	ConfigNoTemplate = define("samconfig.no-template",
		"%1 refers to the template %2, which does not exist. Build it, or correct template_file")
	ConfigUndeclared   = define("samconfig.undeclared", "%1 sets a value for %2, but the template has no such parameter%3")
	ConfigUnusedValues = define("samconfig.unused-values",
		"the template has no parameter for %2 of the values under parameter_overrides in %1. Check their names and "+
			"quotes. The values are not shown, because they may be part of a secret")
	ConfigSignsNothing = define("samconfig.signs-nothing",
		"warning: signing_profiles in %1 lists %2, which matches no resource. If that name is misspelt, Reclaim "+
			"deploys the resource's code unsigned")
	ConfigIgnored    = define("samconfig.ignored", "%1 sets %2, which Reclaim does not support")
	ConfigOverridden = define("samconfig.overridden",
		"%1 has another value for %2, which an earlier deploy has overridden. To use the file's value, pass it once "+
			"with --parameters")
	ConfigStackNamed = define("samconfig.stack-named",
		"%1 was not used, because you specified the stack's name in another way. To use the file, add --config-env %2")
	ConfigStackKnown = define("samconfig.stack-known",
		"%1 was not used, because the store already has the stack %2 for this template. To use the file, add "+
			"--config-env %3")
	ConfigOtherStack = define("samconfig.other-stack",
		"the samconfig environment [%1] is for the stack %2, but without an argument this command selects %3. To "+
			"select %2, specify its template: %4")
	ConfigNoDefault = define("samconfig.no-default", "%1 was not used, because it has no default environment. Choose one with --config-env")
)
