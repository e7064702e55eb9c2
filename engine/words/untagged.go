package words

// ShowsNoTags is for an accepted upsert whose object has no tags at all, so that nothing says whose it is.
var ShowsNoTags = defineRow("finding.shows-no-tags", "shows no tags",
	"AWS accepted the create, but the resource has none of the tags that Reclaim sent, so it may not be yours. "+
		"The endpoint may drop tags, as the emulator moto does. Or someone created a resource with this name a "+
		"moment earlier, and the create may have overwritten its properties.")
