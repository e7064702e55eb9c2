package words

// What a template asks for and does not get.
var (
	PatternNotChecked = define("template.pattern-not-checked",
		"the AllowedPattern of %1 is not checked, because it uses regular expression syntax that Reclaim does not "+
			"support")
	KeptInPlace = defineRow("template.kept-in-place", "needs an upgrade",
		"Reclaim can change %1 only by replacing the resource, but the UpdatePolicy asks for an in-place upgrade. "+
			"Upgrade the resource yourself in AWS, then deploy again.")
	LikelyMistake  = define("template.likely-mistake", "%1 will deploy, but probably will not work as intended: %2. %3")
	MayBeRefused   = define("template.may-be-refused", "%1 may fail to deploy: %2. %3")
	KeyTwice       = define("template.key-twice", "the key %1 appears twice, at lines %3 and %2: the last value is used")
	RuleNotChecked = define("template.rule-not-checked",
		"the rule %1 is not checked, because it needs values that Reclaim does not have")
	ParametersNeeded = define("template.parameters-needed",
		"values that depend on %1 are not checked. The first plan needs --parameters %2")
)

// SelectsByStackTag is a reason for LikelyMistake.
var SelectsByStackTag = define("template.selects-by-stack-tag",
	"its property %1 selects by the tag %2, which only CloudFormation can set, so no resource that Reclaim creates matches")

// HintSelectByOwnTag goes with SelectsByStackTag.
const HintSelectByOwnTag = "Unless the selected resources stay in CloudFormation, select them by a tag that you set"

// HintMacroNeedsValue goes with NestedLate.
const HintMacroNeedsValue = "The nested template's transform needs the value. " + HintPlainValue

// Mistakes in a policy document.
var (
	PolicyMember   = define("template.policy-member", "the policy has the key %1, but only these keys are allowed: %2")
	TemplateIsPipe = define("template.is-pipe", "%1 is a pipe, and a plan reads its template more than once. Save the template in a file")
	PolicyValue    = define("template.policy-value", "the policy's %1 is %2, and must be %3")
	PolicyAction   = define("template.policy-action", "the action %1 is not written as service:Action")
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
	SecretAsName  = define("template.secret-as-name",
		"%1 cannot be a secret, because it identifies the resource, and Reclaim stores it in plain text")
	NoEchoAsName = define("template.no-echo-as-name",
		"%1 is identified by its %2, so a secret or NoEcho value in that property cannot stay secret. Reclaim "+
			"therefore refuses to create the resource, although it still deploys one that already exists. Remove NoEcho, "+
			"or use another name")
	SecretInLookup = define("template.secret-in-lookup",
		"%1 cannot take a NoEcho value, because Reclaim stores the name that it looks up")
	OutputSecret = define("lookup.output-secret",
		"the %1 cannot be read, because it contains a secret and the store keeps only its hash. Pass the value as a "+
			"parameter")
	ImportStale = define("export.import-stale",
		"the %1, which this stack reads, has changed or is gone since the deploy was planned. If you are "+
			"deploying a saved plan, make a new plan. To return to an earlier deploy, check out the app's earlier "+
			"templates, and deploy them together")
)

// Nested stacks, macros and local code.
var (
	NestedTooDeep    = define("nested.too-deep", "stacks are nested more than %1 levels deep")
	NestedTooMany    = define("nested.too-many", "there are more than %1 nested stacks")
	NestedURL        = define("nested.bad-url", "%1 is neither a file nor an object in S3")
	NestedUnreadable = define("nested.unreadable", "cannot read the nested template: %1")
	NestedNoOutput   = define("nested.no-output", "the nested stack %1 has no %2")
	NestedNotChecked = define("nested.not-checked", "the template of %1 is not checked here. A plan reads it from S3")
	NestedLate       = define("nested.value-too-late", "%1 must be known before the deploy, but it comes from the resource %2")
	TemplatePartial  = define("template.partial", "cannot plan, because these parts of the template were not read: %1")

	SAMWithoutTransform = define("macro.sam-not-declared", "%1 needs the SAM transform")
	MacroNotChecked     = define("macro.not-checked",
		"the result of %1 is not checked here. A plan asks CloudFormation to expand it")
	MacroLeftOver = define("macro.not-expanded", "CloudFormation returned the template without expanding %1")
	MacroConsent  = define("macro.needs-consent",
		"only CloudFormation can expand %1. To do that, the plan creates an empty stack with a change set in %2, and "+
			`then deletes the stack. To allow this, add --transform, or write "transform: cloudformation" in reclaim.yaml`)
	MacroQuestion = define("macro.question",
		"Only CloudFormation can expand %1. To do that, the plan creates an empty stack with a change set in %2, and "+
			"then deletes the stack. The change set is never executed. Allow this for the project?")
	MacroExpanding  = define("macro.expanding", "expanding %1 through the temporary CloudFormation stack %2")
	MacroFailed     = define("macro.failed", "CloudFormation could not expand the template: %1")
	MacroNotPlanned = define("macro.not-planned", "the template, its code or its parameters changed after the plan was made. Plan again")
	MacroExecuted   = define("macro.executed",
		"its status is %1 instead of REVIEW_IN_PROGRESS, so someone may have executed the change set. Check the "+
			"stack, and delete it yourself")
	MacroCleaned    = define("macro.cleaned-up", "deleted the temporary CloudFormation stack %1, which an interrupted plan left behind")
	MacroNotCleaned = define("macro.not-cleaned-up", "could not delete the temporary CloudFormation stack %1: %2. The next plan tries again")

	OpenAPIPart = define("openapi.unsupported", "%1 is not supported in the Body of an HTTP API")

	CodeUnreadable = define("code.unreadable", "cannot package %1: %2")
	SAMRefuses     = define("sam.invalid", "SAM refuses %1: %2")
)
