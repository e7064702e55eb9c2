package words

// Changes of the ownership tags.
var (
	TagsNotSet = define("tags.not-set",
		"could not set Reclaim's tags on these resources: %1. Reclaim manages the resources anyway, but needs the "+
			"tags to rebuild a lost store. Manually set the tags in parentheses, and set %2 on each resource")
	TagsNotRemoved = define("leave.tags-stay",
		`these resources still have Reclaim's tags: %1. Manually remove the tags that begin with "reclaim:"`)
	TagsFixed        = define("leave.tags-fixed", "the resource type's tags cannot be changed")
	TagsNeedARN      = define("tags.need-arn", "AWS's tagging API needs an ARN, and the resource type does not report one")
	TagsWouldUpdate  = define("tags.would-update", "tagging a resource of CloudFormation itself can update that resource")
	TagsNeedTemplate = define("tags.need-template",
		"The take-over is unfinished. Replacing the former owner's tags needs an update, which must repeat the "+
			"template's write-only values. To finish the take-over, run a deploy from the template.")
	TagsByUpdate = define("tags.by-update",
		"The former owner's tags must be replaced. If AWS's tagging API cannot do that, Reclaim sends an update, which "+
			"can restart a resource such as a database.")
	TagsFailureCleared = define("tags.failure-cleared",
		"The failed update changed only Reclaim's own tags after a move, so this run clears the failure.")
	ImportWritesDenied = define("import.writes-denied",
		"the CloudFormation stack %1 was not deleted, and the import remains a trial. Reclaim could not tag any of the "+
			"stack's resources, so these credentials probably cannot deploy them. Get the permissions that reclaim "+
			"policy lists, check that your organization allows the reclaim:* tags, and repeat the import. AWS denied "+
			"this request: %2")
)
