package cloudcontrol

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/registry"
)

// describeConditional describes the properties that are both write-only and conditionally create-only. A handler
// compares their previous and desired values, but under Cloud Control the previous state is a read, which lacks them.
// So the handler takes an unchanged value for an edit, and does not notice a removal.
func describeConditional(t *registry.Type, s *resource.Schema) {
	names := lists.Filter(t.MaybeCreateOnly, func(name string) bool { return slices.Contains(t.WriteOnly, name) })
	if t.Name == "AWS::RDS::DBInstance" {
		s.Origins = names
	}
	s.MayStay = lists.Filter(names, func(name string) bool { return s.Replica == nil || name != string(s.Replica.Source) })
}
