// Package exposed says which properties of a type open access to it, grant permissions, or protect its data.
//
// Names, values and defaults are those of AWS's resource schemas and of CloudFormation's template reference. A test checks each path
// against the schemas.
package exposed

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/resource"
)

var tables = []map[string][]exposure.Rule{firewalls, permissions, public, signIns, protections}

// Rules returns the rules of a type, whose schema must have its params.
func Rules(s *resource.Schema) []exposure.Rule {
	var rules []exposure.Rule
	for _, table := range tables {
		rules = append(rules, table[s.Type]...)
	}
	for _, path := range policyPaths(s.Params, "", policyDepth) {
		if !hasPolicyAt(rules, path) {
			rules = append(rules, exposure.Policy{Path: path, Holders: policyHolders[s.Type]})
		}
	}
	for _, param := range s.Params {
		rule, ok := commonSwitches[param.Name]
		if ok && !slices.ContainsFunc(rules, func(r exposure.Rule) bool { return slices.Contains(r.Paths(), param.Name) }) {
			rule.Path = param.Name
			rules = append(rules, rule)
		}
	}
	return rules
}

func hasPolicyAt(rules []exposure.Rule, path string) bool {
	return slices.ContainsFunc(rules, func(rule exposure.Rule) bool {
		policy, ok := rule.(exposure.Policy)
		return ok && policy.Path == path
	})
}

// policyDepth is how deep in a type's properties a policy is looked for.
const policyDepth = 3

// policyPaths finds the places that can hold a policy document. AWS has hundreds of them, and has "Policy" in the name of each.
func policyPaths(fields []resource.Field, prefix string, depth int) []string {
	var paths []string
	for i := range fields {
		f := &fields[i]
		switch {
		case mayContainPolicy(f):
			paths = append(paths, prefix+f.Name)
		case depth > 1:
			paths = append(paths, policyPaths(f.Nested(), prefix+f.Name+".", depth-1)...)
		}
	}
	return paths
}

// mayContainPolicy reports whether a property is named like a policy, and is neither a reference to one nor a switch.
func mayContainPolicy(f *resource.Field) bool {
	refersToOne := slices.ContainsFunc([]string{"Name", "Names", "Arn", "Arns", "ARN", "Id", "Type"}, func(end string) bool {
		return strings.HasSuffix(f.Name, end)
	})
	simple := f.Type == resource.TBool || f.Type == resource.TInt || len(f.Enum) > 0
	return strings.Contains(f.Name, "Polic") && !refersToOne && !simple
}

// Types returns the types that have rules of their own, sorted.
func Types() []string {
	types := slices.Collect(maps.Keys(policyHolders))
	for _, table := range tables {
		types = slices.AppendSeq(types, maps.Keys(table))
	}
	slices.Sort(types)
	return slices.Compact(types)
}
