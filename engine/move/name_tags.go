package move

import (
	"path"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// pathless holds digests of a resource's params that leave out the construct path in its Name tag. The CDK tags VPC
// resources with that path, so a rename also changes the tag. Both fields are "" if no Name tag contains a "/".
type pathless struct {
	settings     string // a digest of the params without the tag
	withLastPart string // also includes the last path element, which distinguishes the Elastic IPs of two subnets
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
