package cloudcontrol

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/registry"
	"reclaim/providers/aws/wire"
)

// clearedByEmpty has the lists of which CloudFormation's property reference says that only [] clears them.
var clearedByEmpty = map[string][]string{
	"AWS::ECS::Service": {
		"CapacityProviderStrategy", "LoadBalancers", "PlacementConstraints", "PlacementStrategies", "ServiceRegistries", "VolumeConfigurations",
	},
}

// describeRemovals notes in a schema what AWS does with the params that an update leaves out.
func describeRemovals(t *registry.Type, s *resource.Schema) {
	kept := t.KeptIfRemoved()
	for i := range s.Params {
		f := &s.Params[i]
		f.Sticky = slices.Contains(kept, f.Name) && !f.Shared && !isResetByDefault(*f)
		f.ClearedByEmpty = slices.Contains(clearedByEmpty[t.Name], f.Name)
	}
}

// isResetByDefault reports whether a patch sends a default for the field or for one of its members, instead of a removal.
func isResetByDefault(f resource.Field) bool {
	return wire.Set(f.Default) || slices.ContainsFunc(f.Fields, func(m resource.Field) bool { return wire.Set(m.Default) })
}
