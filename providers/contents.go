package providers

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/contents"
)

// Count implements resource.Counter.
func (c *Cloud) Count(ctx context.Context, typ string, key resource.Key) resource.DataCount {
	schema, isKnown := Lookup(typ)
	if c.aws == nil || !isKnown {
		return resource.DataCount{}
	}
	return contents.Count(ctx, c.aws, typ, schema.Physical(key))
}
