package words

// MemberExists stops an update that would write over a stranger's object.
var MemberExists = define("member-exists",
	"the update adds %1, and at least one of these exists and is not yours; nothing was sent. Remove it, or take it out of the template")
