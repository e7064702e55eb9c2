package move

import (
	"path"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// pathless has the likenesses of a resource whose Name tag is a path. The CDK tags a network's resources with that of their construct,
// so the tag changes with the very rename that is to be recognized. Both are "" without such a tag.
type pathless struct {
	settings     string // without the tag
	withLastPart string // also has the end of the path, which tells the addresses of two subnets apart
}

func pathlessOf(schema *resource.Schema, sealed value.Map) pathless {
	tags := sealed[schema.TagParam].Items()
	i := slices.IndexFunc(tags, func(tag value.Value) bool {
		return tag.Fields().Text("Key") == "Name" && strings.Contains(tag.Fields().Text("Value"), "/")
	})
	if i < 0 {
		return pathless{}
	}
	others := slices.Concat(tags[:i], tags[i+1:])
	settings := digest(schema.Type, sealed.With(schema.TagParam, value.ListOf(others...)))
	return pathless{settings: settings, withLastPart: within(path.Base(tags[i].Fields().Text("Value")), settings)}
}
