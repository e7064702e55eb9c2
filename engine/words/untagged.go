package words

// ShowsNoTags is for an accepted upsert whose object has no tags at all, so that nothing says whose it is.
var ShowsNoTags = defineRow("finding.shows-no-tags", "shows no tags",
	"AWS accepted the create, but the resource has none of the tags that were sent. Either the endpoint drops "+
		"tags, as moto does, or someone created a resource with this name a moment earlier, and its properties may "+
		"have been overwritten.")
