package resource

import (
	"context"

	"reclaim/engine/model/value"
)

// Normalized spells params as records do. It ignores errors: code that is not built yet changes no key.
func Normalized(ctx context.Context, cloud Cloud, typ string, params value.Map) value.Map {
	p, _ := cloud.Provider(typ)
	if e, ok := p.(Expander); ok {
		if full, _ := e.Expand(ctx, params); full != nil {
			return full
		}
	}
	return params
}
