package words

// Objects that carry a resource's tags and have no record.
var (
	SearchFailed  = define("search.failed", "could not search for objects of this stack that the store does not know. If the store is an older copy, a create may make a second one. The search needs tag:GetResources and iam:ListRoles: %1")
	SeveralTagged = define("search.several", "%1 objects carry this resource's tags and no record tells them apart: %2. Choose one with --adopt %3=PHYSICAL")
	NewerTagged   = define("search.newer", "%1 carries this resource's tags, but the store records %2, so it may be an older copy. To reclaim it, forget the record and plan again: %3. To create another one instead, remove its reclaim:* tags")
)
