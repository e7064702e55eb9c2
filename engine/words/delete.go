package words

// What a delete finds in its way, or in its place.
var (
	MembersInTheWay = define("delete.members-in-the-way",
		"it cannot be deleted while it has what this stack did not add (%1), so nothing is sent. "+
			"Remove that, or keep the resource with a Retain policy")
	CameBack       = define("delete.came-back", "deleted, and there is another one of that name now; it is left alone and listed as an orphan")
	NameTakenAgain = define("delete.name-taken-again", "another one of that name appeared right after")
	LeftToExpire   = define("delete.left-to-expire", "AWS cannot delete it while it is unconfirmed; it expires by itself and is listed as an orphan")
)
