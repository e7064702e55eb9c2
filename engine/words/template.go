package words

// What a template asks for and does not get.
var (
	SignalsNotAwaited = define("template.signals-not-awaited",
		"%1 waits for no signals: its CreationPolicy is for CloudFormation, which does not know the stack")
	InstancesNotReplaced = define("template.instances-not-replaced",
		"A change to %1 would be made at once: its UpdatePolicy is not carried out, and running instances stay as they are")
	AliasMovedAtOnce  = define("template.alias-moved-at-once", "%1 moves to the new version at once: its UpdatePolicy is not carried out")
	PatternNotChecked = define("template.pattern-not-checked",
		"the AllowedPattern of %1 is not checked: it is written for another kind of regular expression")
	KeptInPlace = defineRow("template.kept-in-place", "needs an upgrade",
		"Changing %1 needs a replacement, but its UpdatePolicy asks for an upgrade in place. Upgrade it in AWS, then deploy again.")
	LikelyMistake    = define("template.likely-mistake", "%1 deploys, but will not work: %2. %3")
	MayBeRefused     = define("template.may-be-refused", "%1 may fail to deploy: %2. %3")
	KeyTwice         = define("template.key-twice", "the key %1 appears twice, at lines %3 and %2: the last one counts")
	RuleNotChecked   = define("template.rule-not-checked", "the rule %1 is not checked: it needs what is not known here")
	ParametersNeeded = define("template.parameters-needed", "what depends on %1 is not checked. A first plan needs --parameters %2")
)
