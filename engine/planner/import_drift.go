package planner

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
)

// This file finds the differences in an import that may not be drift. For example, a template takes an image ID from
// SSM, and the parameter has changed since CloudFormation's last deploy. The live value differs from the template's,
// but nobody has changed the resource, so a deploy must not keep it as drift. The same holds for a NoEcho parameter,
// whose deployed value CloudFormation does not reveal.

// unconfirmedInputs returns the paths at which an imported or rebuilt object differs from a value that comes from SSM or from a
// NoEcho parameter.
func unconfirmedInputs(g *template.Graph, r *template.Resource, in diff.Input) (paths []value.Path) {
	for _, f := range diff.Compare(in).Fields {
		if f.Verdict != diff.Differs || r.IsLiteral(f.Path) {
			continue
		}
		declared := value.OfMap(in.Desired).At(f.Path)
		isSecret := declared.HasSensitive() || (declared.IsNil() && f.Desired.HasSensitive())
		if isSecret || lacksSSMValue(g, f) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// lacksSSMValue reports whether a field's difference may come from an SSM parameter, or from one item of it. A list or
// document that still has the parameter's value differs for another reason.
func lacksSSMValue(g *template.Graph, f diff.Field) bool {
	desired := state.Scalars(f.Desired)
	live := state.Scalars(f.Observed)
	isLacking := func(part string) bool {
		return slices.ContainsFunc(desired, func(text string) bool { return strings.Contains(text, part) && !slices.Contains(live, text) })
	}
	return slices.ContainsFunc(g.Answers, func(a resource.Answered) bool {
		parts := strings.FieldsFunc(strings.Join(state.Scalars(a.Value), ","), func(c rune) bool { return c == ',' })
		isWholeList := len(parts) > 0 && slices.Equal(parts, desired)
		return a.Kind == resource.LookupParameter && (isWholeList || slices.ContainsFunc(parts, isLacking))
	})
}
