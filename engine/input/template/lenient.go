package template

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// A template that CloudFormation deploys may have what Reclaim refuses. A lenient binding keeps the rest of it usable.

// gravity is the higher, the surer a deploy of CloudFormation's fails for the problem.
func (p Problem) gravity() int {
	switch {
	case p.StopsCloudFormation():
		return 2
	case p.Kind == InvalidValue:
		return 1
	}
	return 0
}

// setAside turns the problems of a lenient binding into the graph's Refused, by resource. Those of the parameters stay, since the user's
// own values may be their cause, and so do those that no deploy would get past. A parameter that SSM lacks is set aside like an export.
func (b *binder) setAside() {
	if !b.Lenient {
		return
	}
	b.problems = slices.DeleteFunc(b.problems, func(p Problem) bool {
		steps := value.Path(p.Where).Steps()
		ofParameter := len(steps) > 0 && steps[0].Name == "Parameters" && b.parent == nil
		isDeployed := b.Deployed != nil
		isBadInput := ofParameter && p.Kind != MissingOutsideValue
		if isBadInput || (!isDeployed && p.isRefusedByAll()) {
			return false
		}
		id := strings.TrimSuffix(b.prefix, "/")
		switch {
		case len(steps) > 1 && steps[0].Name == "Resources":
			id = b.prefix + steps[1].Name
		case len(steps) > 1:
			id = b.prefix + steps[0].Name + "." + steps[1].Name
		}
		if first, known := b.refused[id]; !known || p.gravity() > first.gravity() {
			b.refused[id] = p
		}
		return true
	})
}
