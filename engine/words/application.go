package words

// These messages are about applications from the Serverless Application Repository.
var (
	ApplicationBadLocation = define("application.bad-location", "%1 must be a value such as %2, but is %3")
	ApplicationNotConstant = define("application.not-constant",
		"%1 can use only the template's parameters and mappings, and not a resource, a condition or a loop's variable")
	ApplicationImport = define("application.import",
		"a stack with an application from the Serverless Application Repository cannot be imported")
	ApplicationDenied = define("application.denied",
		"access was denied. Check the ApplicationId, and that the application is shared with this account. You need "+
			"%1 on the application. For a pipeline, run reclaim init again, and have its setup template deployed. AWS "+
			"responded: %2")
	ApplicationMissing = define("application.missing",
		"the Serverless Application Repository does not have that application or version. Check ApplicationId and "+
			"SemanticVersion. AWS responded: %1")
	ApplicationExpired = define("application.expired",
		"the repository's copy of the template has expired. Run the command again to request a new copy")
	ApplicationNotReady = define("application.not-ready",
		"the repository did not prepare the template within %1. Run the command again")
	ApplicationDownload = define("application.download-failed",
		"the template could not be downloaded (%1), for example because its link has expired. Run the command again")
	ApplicationCodeUnreadable = define("application.code-unreadable",
		"Lambda cannot read the application's code from the Serverless Application Repository's bucket %1. Check that "+
			"you have s3:GetObject on that bucket. Then deploy a template with the wanted SemanticVersion, which "+
			"requests a new copy of the code")
)

// HintLeaveInCloudFormation goes with ApplicationImport.
const HintLeaveInCloudFormation = "Keep this stack in CloudFormation, and deploy the other stacks with --exclusively"
