package template

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// A template that CloudFormation deploys may have what Reclaim refuses. A lenient binding keeps the rest of it usable.

// setAside turns the problems of a lenient binding into the graph's Refused, by resource. Only those of the parameters stay, since
// the user's own values may be their cause.
func (b *binder) setAside() {
	if !b.Lenient {
		return
	}
	b.problems = slices.DeleteFunc(b.problems, func(p Problem) bool {
		steps := value.Path(p.Where).Steps()
		if len(steps) > 0 && steps[0].Name == "Parameters" && b.parent == nil {
			return false
		}
		id := strings.TrimSuffix(b.prefix, "/")
		if len(steps) > 1 && steps[0].Name == "Resources" {
			id = b.prefix + steps[1].Name
		}
		if _, known := b.refused[id]; !known {
			b.refused[id] = p
		}
		return true
	})
}
