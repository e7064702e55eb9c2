package cloudcontrol

import (
	"context"
	"slices"

	"reclaim/engine/model/resource"
)

// No patch can make some edits, because the handler passes more of the read on than the service accepts.
// Those edits go to the service's own API. Creates and all other edits still go through Cloud Control.

// directUpdate makes some edits of a type without Cloud Control.
type directUpdate interface {
	// takes reports whether the edit of a param is one of those.
	takes(p *provider, c resource.Change, param string) bool
	// calls returns the calls for a change that writes only such params.
	calls(p *provider, c resource.Change) ([]resource.Call, error)
}

var directUpdates = map[string]directUpdate{
	"AWS::ElasticLoadBalancingV2::Listener":     attributeUpdate{"Listener", listenerDefaults},
	"AWS::ElasticLoadBalancingV2::LoadBalancer": attributeUpdate{"LoadBalancer", loadBalancerDefaults},
	"AWS::ElasticLoadBalancingV2::TargetGroup":  attributeUpdate{"TargetGroup", targetGroupDefaults},
	"AWS::OpenSearchService::Domain":            domainUpdate{},
	proxyTargetGroupType:                        proxyTargetsUpdate{},
}

// splitDirect returns the direct calls of a change, and the change that is left for a patch.
func (p *provider) splitDirect(c resource.Change) (calls []resource.Call, rest resource.Change, err error) {
	direct, ok := directUpdates[p.schema.Type]
	if !ok {
		return nil, c, nil
	}
	own := c
	own.Write = nil
	rest = c
	rest.Write = nil
	for _, param := range c.Write {
		if direct.takes(p, c, param) {
			own.Write = append(own.Write, param)
			rest.Desired = rest.Desired.Without(param) // The patch must not repeat write-only parts of the new value.
		} else {
			rest.Write = append(rest.Write, param)
		}
	}
	if len(own.Write) > 0 {
		calls, err = direct.calls(p, own)
	}
	return calls, rest, err
}

// inSequence joins the patches and the direct calls. The patches come first, because a new option may need a new version or protocol.
// Each call but the last is awaited even under --no-wait, since the service takes one change at a time.
func inSequence(patches, direct []resource.Call) []resource.Call {
	calls := slices.Concat(patches, direct)
	for i := range len(calls) - 1 {
		run := calls[i].Run
		calls[i].Run = func(ctx context.Context) error { return run(resource.WithWaitOptions(ctx, resource.WaitOptions{})) }
	}
	return calls
}
