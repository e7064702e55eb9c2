package move

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// revisionlessOf returns a signature of the params that do not refer to a revision, or "" if no param refers to one. A
// renamed task definition is a new object, so the service that is renamed with it never has equal params. The signature
// is weak evidence, because two workers of one cluster can differ only in their task definitions.
func revisionlessOf(schema *resource.Schema, sealed value.Map, usesRevision func(value.Value) bool) string {
	references := lists.Filter(sealed.Keys(), func(param string) bool { return usesRevision(sealed[param]) })
	if len(references) == 0 {
		return ""
	}
	return digest(schema.Type, sealed.Without(references...))
}

// usesRecordedRevision returns a function that reports whether a value refers to a revision that a record depends on.
func (d *detector) usesRecordedRevision(r *record.Record, records *state.Stack) func(value.Value) bool {
	return func(v value.Value) bool {
		return slices.ContainsFunc(r.DependsOn, func(ref record.Ref) bool {
			return d.mentionsRevision(v, records.Generation(ref))
		})
	}
}

// usesDeclaredRevision is like usesRecordedRevision for a template's resource, whose revisions may not exist yet.
func (d *detector) usesDeclaredRevision(s *Stack, r *template.Resource) func(value.Value) bool {
	return func(v value.Value) bool {
		return slices.ContainsFunc(r.DependsOn, func(id string) bool {
			awaitsRevision := slices.Contains(plan.Awaited(v), id) && s.Graph.Resource(id).Schema.Revision
			return awaitsRevision || d.mentionsRevision(v, d.current[s.address(id)])
		})
	}
}

// mentionsRevision reports whether a dependency is a revision that a value refers to. dependency may be nil.
func (d *detector) mentionsRevision(v value.Value, dependency *record.Record) bool {
	if dependency == nil {
		return false
	}
	p, known := d.env.Cloud.Provider(dependency.Type)
	return known && p.Schema().Revision && state.Mentions(v, dependency)
}
