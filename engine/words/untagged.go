package words

// ShowsNoTags is for an accepted upsert whose object has no tags at all, so that nothing says whose it is.
var ShowsNoTags = defineRow("finding.shows-no-tags", "shows no tags",
	"The create was accepted, but it shows none of the tags that were sent. Either the endpoint drops them, as moto does, or somebody "+
		"made one of this name a moment earlier, whose settings may now be gone.")
