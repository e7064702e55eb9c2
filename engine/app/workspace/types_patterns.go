package workspace

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// AllowProblems checks the patterns under allow: in reclaim.yaml.
func (t Types) AllowProblems(allow project.Allow) template.Problems {
	return slices.Concat(t.PatternProblems(allow.Deletes, plan.ApprovalDelete), t.PatternProblems(allow.Replaces, plan.ApprovalReplace),
		t.PatternProblems(allow.Unguarded, plan.ApprovalUnguarded))
}

// PatternProblems is CheckPattern for a list in reclaim.yaml.
func (t Types) PatternProblems(patterns []project.Pattern, approval plan.Approval) (problems template.Problems) {
	for _, pattern := range patterns {
		if err := t.CheckPattern(pattern.Text, approval); err != nil {
			pattern.At.Text = err.Error()
			problems = append(problems, pattern.At)
		}
	}
	return problems
}

// CheckPattern rejects an approval pattern that can never match. A pattern that merely matches no current resource is
// valid.
func (t Types) CheckPattern(entry string, approval plan.Approval) error {
	pattern, order, ordered := strings.Cut(entry, "=")
	switch {
	case ordered && approval != plan.ApprovalReplace:
		return words.OrderOfNoReplacement.With(entry)
	case ordered && order != string(plan.DeleteFirst):
		return words.BadOrder.With(entry, plan.DeleteFirst)
	case !names.IsPattern(pattern) || strings.Contains(pattern, "*"):
		return nil
	}
	if _, ok := t.Lookup(pattern); !ok {
		return cmp.Or(template.CheckNotSAMType(pattern), t.NotFound(pattern))
	}
	return nil
}

// MatchesAnyType reports whether a pattern matches some resource type. Besides the built-in types, it accepts custom types and
// the template's own types, which may be newer than the built-in list.
func (t Types) MatchesAnyType(pattern string, g *template.Graph) bool {
	used := lists.Map(g.Resources, func(r *template.Resource) string { return r.Type })
	return resource.IsCustom(pattern) || slices.ContainsFunc(slices.Concat(used, t.Names()), names.Glob(pattern))
}
