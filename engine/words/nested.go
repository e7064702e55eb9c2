package words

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
