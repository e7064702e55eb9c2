package words

// Searches that did not see everything, and creates that failed without a clear result.
var (
	CheckLeftUnread   = define("check.left-unread", "%1; %2 could not be read")
	CheckPartial      = define("check.partial", "%1; incomplete: %2")
	SearchingLeftover = define("searching-leftover", "%1; checking that it left nothing behind")
	CreateEndedWith   = define("create-ended-with", "The create ended with: %1")
)
