package words

// What a delete finds in its way, or in its place.
var (
	MembersInTheWay = define("delete.members-in-the-way", "it cannot be deleted while it has what this stack did not add (%1), so nothing is sent. Remove that, or keep the resource with a Retain policy")
)
