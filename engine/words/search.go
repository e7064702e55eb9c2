package words

// Searches that did not see everything, and creates that failed without a clear result.
var (
	CheckLeftUnread   = define("check.left-unread", "%1; %2 could not be read")
	CheckPartial      = define("check.partial", "%1; incomplete: %2")
	SearchingLeftover = define("searching-leftover", "%1; checking that the failed request did not create a resource")
	CreateEndedWith   = define("create-ended-with", "The create ended with: %1")
)

// Objects that carry a resource's tags and have no record.
var (
	SearchFailed = define("search.failed",
		"could not search AWS for resources of this stack that are missing from the store. If the store is an older "+
			"copy, the deploy may create duplicates. The search needs tag:GetResources, iam:ListRoles and, for a schedule, "+
			"scheduler:ListSchedules: %1")
	SeveralTagged = defineRow("search.several", "%1 candidates",
		"%1 resources in AWS are tagged as this resource: %2. Choose the one that the stack should manage with "+
			"--take-over %3=PHYSICAL")
	NewerTagged = defineRow("search.newer", "the store may be old",
		"In AWS, %1 is tagged as this resource, but the store records %2, so the store may be an older copy. To "+
			"create a new resource, remove the reclaim:* tags from %1. To manage %1 instead, remove %2 from the store "+
			"with this command, and then plan again: %3")
)
