package words

// What a template asks for and does not get.
var (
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

// Mistakes in a policy document.
var (
	PolicyMember = define("template.policy-member", "the policy has %1 where only these are allowed: %2")
	PolicyValue  = define("template.policy-value", "the policy's %1 is %2, and must be %3")
	PolicyAction = define("template.policy-action", "the action %1 is not written as service:Action")
)

// HintPolicy follows each of them.
const HintPolicy = "Correct it: AWS would refuse the policy"

// IncludedParameters refuses what CloudFormation does not include either.
var IncludedParameters = define("template.included-parameters", "an included file cannot declare parameters")

// HintOwnParameters goes with IncludedParameters.
const HintOwnParameters = "Move them into the template"

// Limits of dynamic references, exports and registry types.
var (
	ExportTwice   = define("template.export-twice", "the outputs %1 and %2 have the same export name")
	LateParameter = define("template.late-ssm-reference",
		"{{resolve:ssm:…}} is read before the deploy, so its name cannot come from the resource %1")
	SecureNotHere = define("template.ssm-secure-not-here", "{{resolve:ssm-secure:…}} is not allowed in %1 of %2")
	SecretAsName  = define("template.secret-as-name", "%1 identifies the resource and is stored, so it cannot be a secret")
	NoEchoAsName  = define("template.no-echo-as-name",
		"%1 is identified by its %2, so the secret or NoEcho value there cannot stay secret. Reclaim deploys such a resource only if it exists already. "+
			"Remove NoEcho, or use another name")
	SecretInLookup = define("template.secret-in-lookup", "%1 cannot take a NoEcho value, because the name that it asks for is stored")
	OutputSecret   = define("lookup.output-secret",
		"the %1 contains a secret, and the store keeps only its hash. Pass the value as a parameter")
	ImportStale = define("export.import-stale", "the %1 has changed or is gone. If this plan is a saved one, make a new one. "+
		"To go back to an earlier deploy, check out the app's earlier templates, and deploy them together")
)

// Nested stacks, macros and local code.
var (
	NestedTooDeep    = define("nested.too-deep", "stacks are nested more than %1 levels deep")
	NestedTooMany    = define("nested.too-many", "there are more than %1 nested stacks")
	NestedIDTooLong  = define("nested.id-too-long", "with the nested stacks around it, the ID has more than %1 characters")
	NestedURL        = define("nested.bad-url", "%1 is neither a file nor an object in S3")
	NestedUnreadable = define("nested.unreadable", "cannot read the nested template: %1")
	NestedNoOutput   = define("nested.no-output", "the nested stack %1 has no %2")
	NestedNotChecked = define("nested.not-checked", "the template of %1 is not checked here. A plan reads it from S3")
	NestedLate       = define("nested.value-too-late", "%1 must be known before the deploy, but it comes from the resource %2")
	TemplatePartial  = define("template.partial", "cannot plan without all of the template. Not read: %1")

	SAMWithoutTransform = define("macro.sam-not-declared", "%1 needs the SAM transform")
	MacroNotChecked     = define("macro.not-checked", "the result of %1 is not checked here. A plan asks CloudFormation for it")
	MacroLeftOver       = define("macro.not-expanded", "CloudFormation returned the template without expanding %1")
	MacroConsent        = define("macro.needs-consent", "only CloudFormation can expand %1. For that, planning creates an empty stack "+
		"with a change set in %2 and deletes it again. To allow it, add --transform, or write \"transform: cloudformation\" in reclaim.yaml")
	MacroQuestion = define("macro.question", "Only CloudFormation can expand %1. For that, planning creates an empty stack with a change "+
		"set in %2 and deletes it again. The change set never runs. Allow this for the project?")
	MacroExpanding  = define("macro.expanding", "expanding %1 through the temporary CloudFormation stack %2")
	MacroFailed     = define("macro.failed", "CloudFormation could not expand the template: %1")
	MacroNotPlanned = define("macro.not-planned", "the template, its code or its parameters changed after the plan was made. Plan again")
	MacroExecuted   = define("macro.executed", "its status is %1, so someone ran the change set. Check and delete it yourself")
	MacroCleaned    = define("macro.cleaned-up", "deleted the temporary CloudFormation stack %1, which an interrupted plan left behind")
	MacroNotCleaned = define("macro.not-cleaned-up", "could not delete the temporary CloudFormation stack %1: %2. The next plan tries again")

	OpenAPIPart = define("openapi.unsupported", "%1 is not supported in the Body of an HTTP API")

	CodeUnreadable = define("code.unreadable", "cannot package %1: %2")
	CodeNotBuilt   = define("code.not-built", "%1 has a BuildMethod, but Reclaim uploads code as it is. "+
		"Run sam build and deploy .aws-sam/build/template.yaml")
)
