package template

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// lacksSchema reports whether a resource needs a schema, and none has been found.
func (b *binder) lacksSchema(d *declared) bool {
	needsSchema := !d.badType && !d.makesNothing() && d.typ != stackType
	return needsSchema && b.schemas[d.typ] == nil
}

// types looks every type up, whether its resources exist or not.
func (b *binder) types() {
	for _, d := range b.Template.resources {
		if b.Schemas == nil || !b.lacksSchema(d) {
			continue
		}
		s, known := b.Schemas(d.typ)
		// A template from S3 must not touch this machine's files.
		if known && !(s.Local && b.remote()) {
			b.schemas[d.typ] = s
		}
	}
}

// reportUnknownTypes reports each type without a schema once, with the number of its resources. An unsupported type
// matters only if one of its resources exists. A misspelled type always matters, as it does in CloudFormation.
func (b *binder) reportUnknownTypes() {
	unknown := lists.Filter(b.Template.resources, b.lacksSchema)
	for _, ofType := range lists.GroupBy(unknown, func(d *declared) string { return d.typ }) {
		typ := ofType[0].typ
		kind, hint, message := b.typeProblem(typ)
		if kind == UnsupportedType {
			ofType = lists.Filter(ofType, func(d *declared) bool { return b.excluded[d.id] == "" && !b.mayBeExcluded(d) })
		}
		if len(ofType) == 0 {
			continue
		}
		at := len(b.problems)
		b.fail(ofType[0].typeNode, hint, message)
		b.problems.about(typ, at)
		b.problems.mark(at, kind)
		if at < len(b.problems) { // otherwise the list of problems is full
			b.problems[at].Count += len(ofType)
		}
	}
}

// mayBeExcluded reports whether a later Bind decides if a resource exists, for example once the Region is known.
// A lenient Bind has no later one.
func (b *binder) mayBeExcluded(d *declared) bool {
	isUndecided := d.condition != nil && b.conds[d.condition.text].Kind() == value.Unknown
	return !b.Lenient && (isUndecided || b.optionalStack)
}

// provisionalSchema accepts the properties of an unsupported resource that may still be excluded.
func provisionalSchema(d *declared) *resource.Schema {
	s := &resource.Schema{Type: d.typ}
	for _, n := range d.props.members() {
		s.Params = append(s.Params, resource.Field{Name: n.key, Type: resource.TAny})
	}
	return s
}
