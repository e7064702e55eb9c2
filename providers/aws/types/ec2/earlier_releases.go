package ec2

import (
	"slices"

	"reclaim/engine/model/resource"
)

// mirrorSourceOwner says that the account which a read gives for an inline rule's source group only repeats that group.
// A record that was made through Cloud Control may never have seen it, and would take it for somebody's change.
func mirrorSourceOwner(s *resource.Schema) {
	rules := s.Param(ingress.param())
	rule := *rules.Elem // The registry's schema shares it.
	rule.Fields = slices.Clone(rule.Fields)
	rule.Lookup(sourceOwner).Mirror = true
	rules.Elem = &rule
}
