package words

// GoesWithParent says why a removal sends nothing.
var GoesWithParent = define("goes-with-parent", "AWS deletes it only together with its parent; only the record goes")
