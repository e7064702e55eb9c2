package workspace

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode"

	"reclaim/engine/input/template"
	"reclaim/engine/model/access"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Types describes the resource types that a template can use.
type Types struct {
	Lookup func(typ string) (*resource.Schema, bool)
	Names  func() []string // all, sorted
	Native func() []string // those with their own provider, sorted
	Slow   func() []string // those with a type-specific wait, sorted
	Wait   func(typ string) resource.Wait
	// Refused says why an existing type is not supported. It returns "" for an unknown type.
	Refused func(typ string) string
	// Actions returns the IAM actions for "create", "read", "update", "delete" and "list".
	Actions func(typ string) map[string][]string
	// Permissions returns what IAM must allow for some stacks.
	Permissions func(access.Usage) []access.Statement
	// PlannerMay reports whether a role that only plans may have an IAM action on every resource.
	PlannerMay func(action string) bool
	// PrivateName returns the schema by whose names a planner's reads of a type are limited, if they are.
	PrivateName func(typ string) (*resource.Schema, bool)
}

// Schemas returns the schemas of the named types.
func (t Types) Schemas(names []string) []*resource.Schema {
	var out []*resource.Schema
	for _, name := range names {
		if schema, ok := t.Lookup(name); ok {
			out = append(out, schema)
		}
	}
	return out
}

// Unknown returns those of the types that have no schema, sorted and without repeats.
func (t Types) Unknown(types []string) []string {
	return lists.Filter(slices.Compact(slices.Sorted(slices.Values(types))), func(typ string) bool {
		_, isKnown := t.Lookup(typ)
		return !isKnown
	})
}

// Generic returns the types that go through Cloud Control.
func (t Types) Generic() []string {
	native := t.Native()
	return lists.Filter(t.Names(), func(name string) bool { return !slices.Contains(native, name) })
}

// Data names the data that is lost when a resource of this type is deleted, or returns "".
func (t Types) Data(typ string) string {
	if schema, ok := t.Lookup(typ); ok && schema.DataBearing {
		return schema.Data
	}
	return ""
}

// Find searches by parts of a name, ignoring case: "bucket", "s3 bucket", "S3::Bucket".
// best is "" unless one match stands out. others are the remaining matches, native types first.
func (t Types) Find(query string) (best string, others []string) {
	if resource.IsCustom(query) { // Custom types are in no list.
		return query, nil
	}
	parts := strings.FieldsFunc(strings.ToLower(query), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	if len(parts) == 0 {
		return "", nil
	}
	native := t.Native()
	for _, name := range slices.Concat(native, t.Generic()) {
		if strings.EqualFold(name, query) {
			return name, nil
		}
		lower := strings.ToLower(name)
		if !slices.ContainsFunc(parts, func(p string) bool { return !strings.Contains(lower, p) }) {
			others = append(others, name)
		}
	}
	if len(others) == 1 {
		return others[0], nil
	}
	best = cmp.Or(soleWithSuffix(native, query), soleWithSuffix(others, query))
	return best, slices.DeleteFunc(others, func(n string) bool { return n == best })
}

func soleWithSuffix(names []string, suffix string) string {
	suffix = "::" + strings.ToLower(suffix)
	names = lists.Filter(names, func(n string) bool { return strings.HasSuffix(strings.ToLower(n), suffix) })
	if len(names) != 1 {
		return ""
	}
	return names[0]
}

// NotFound explains why Find has no match.
func (t Types) NotFound(query string) error {
	if why := t.Refused(query); why != "" {
		return words.TypeNotSupported.With(query, why)
	}
	if near := template.NearestType(query, t.Names()); near != "" {
		return words.TypeMisspelt.With(query, near)
	}
	return words.TypeNoneFits.With(query)
}

// AllLocal reports whether none of the types needs AWS.
func (t Types) AllLocal(types []string) bool {
	return !slices.ContainsFunc(types, func(typ string) bool {
		schema, ok := t.Lookup(typ)
		return !ok || !schema.Local
	})
}

// AnyCloudType returns one type that needs an account, which makes OpenCloud connect to AWS.
func (t Types) AnyCloudType() []string {
	for _, name := range t.Native() {
		if schema, ok := t.Lookup(name); ok && !schema.Local {
			return []string{name}
		}
	}
	return nil
}

// Usable reports whether the type's schema is built in or can be fetched from AWS.
func (t Types) Usable(typ string) bool {
	_, known := t.Lookup(typ)
	return known || strings.HasPrefix(typ, "AWS::")
}

// Outdated returns the resource types that the template problems in err are about, because their built-in schemas may
// be too old. It returns nil if a newer schema could not help: a problem is unrelated to types, or is about a type with
// a native provider.
func (t Types) Outdated(err error) []string {
	problems, _ := errors.AsType[template.Problems](err)
	types := problems.OfTypes()
	if slices.ContainsFunc(types, func(typ string) bool { return slices.Contains(t.Native(), typ) }) {
		return nil
	}
	return types
}

// SchemaTimeout limits how long fetching resource schemas from AWS may take.
const SchemaTimeout = 20 * time.Second
