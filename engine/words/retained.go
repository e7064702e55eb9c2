package words

var OldGoesWithParent = define("change.old-goes-with-parent",
	"AWS deletes %1 together with its parent resource, although its UpdateReplacePolicy retains it.")
