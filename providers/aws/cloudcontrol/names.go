package cloudcontrol

import (
	"cmp"
	"context"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// usualNameLength is a name length that nearly every service accepts. Shorter limits come from quirks or the registry.
const usualNameLength = 63

// reservedStarts are refused at the start of a name by some services, such as Systems Manager. No schema's pattern says so reliably.
var reservedStarts = []string{"amazon", "amzn", "aws", "ssm"}

// nameRule says how to generate a missing name, so that a create with a lost response can be looked up.
// It is nil if the service assigns the identifier or the template must give the name.
func nameRule(s *resource.Schema, q quirk) *resource.NameRule {
	if q.given || !s.KeyByParams() {
		return nil
	}
	var param *resource.Field
	for _, k := range s.Key {
		if f := s.Param(k); !f.Required {
			if param != nil || f.Type != resource.TString {
				return nil
			}
			param = f
		}
	}
	if param == nil || len(param.Enum) > 0 {
		return nil
	}
	if isName := strings.HasSuffix(param.Name, "Name") || param.Name == q.nameKey; !isName {
		return nil
	}
	longest := cmp.Or(q.longest, usualNameLength)
	if param.Max != nil {
		longest = min(longest, int(*param.Max))
	}
	whole := resource.Field{Loose: true}
	if param.Pattern != "" { // treat an unanchored pattern as describing the whole name
		whole.Pattern = "^(?:" + param.Pattern + ")$"
	}
	// Take the first spelling that the pattern accepts.
	for _, rule := range []resource.NameRule{{}, {Lower: true}, {Under: true}, {Under: true, Lower: true}} {
		rule.Param = param.Name
		rule.Max = longest
		rule.NoDot = true
		rule.Reserved = reservedStarts
		rule.Lower = rule.Lower || q.fold || q.lower
		rule.Under = rule.Under || q.under
		if whole.Matches(sample(rule)) {
			return &rule
		}
	}
	return nil
}

// nestedName returns a Normalize that gives the name param the name from a nested property, so that none is generated beside it.
func nestedName(param, path string) func(value.Map) value.Map {
	holder, member, _ := strings.Cut(path, "/")
	return func(params value.Map) value.Map {
		name := params[holder].Get(member)
		if params[holder].Kind() == value.Unknown {
			name = params[holder]
		}
		if !params[param].IsNil() || name.IsNil() {
			return params
		}
		return params.With(param, name)
	}
}

// normalizing is the provider of a type whose schema has a Normalize.
type normalizing struct{ *provider }

// Expand implements resource.Expander.
func (p normalizing) Expand(_ context.Context, params value.Map) (value.Map, error) {
	return p.schema.Normalize(params), nil
}

// sample is a name of the greatest length that a rule makes.
func sample(r resource.NameRule) string {
	name := ("Stack-Resource" + strings.Repeat("x", r.Max))[:r.Max-9] + "-0a1b2c3d"
	if r.Lower {
		name = strings.ToLower(name)
	}
	if r.Under {
		name = strings.ReplaceAll(name, "-", "_")
	}
	return name
}
