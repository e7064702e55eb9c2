package cloudcontrol

import (
	"context"

	"reclaim/engine/model/resource"
)

// early returns what a running create has made, if the caller does not want to wait and the object carries our nonce.
func (p *provider) early(ctx context.Context, c resource.Create, s status) (resource.Created, bool) {
	enough := resource.WaitOptionsOf(ctx).Enough
	if enough == nil {
		return resource.Created{}, false
	}
	key, named := p.keyOf(s, c.Params)
	if !named {
		return resource.Created{}, false
	}
	o, err := p.Read(ctx, key)
	if err != nil || o.Owner[resource.TagNonce] != c.Tags[resource.TagNonce] || !enough(o.Output) {
		return resource.Created{}, false
	}
	return resource.Created{
		Key:      o.Key,
		Identity: o.Identity,
		Output:   p.schema.Conceal(o.Output, c.Params),
		ServedAt: o.ServedAt,
		Running:  s.event.Text("RequestToken"),
	}, true
}

// begun reports whether an update is under way and the caller does not want to wait for its end.
func begun(ctx context.Context, s status) bool {
	underWay := s.event.Text("Operation") == "UPDATE" && s.event.Text("OperationStatus") == "IN_PROGRESS"
	return underWay && resource.WaitOptionsOf(ctx).Enough != nil
}
