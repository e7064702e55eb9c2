package template

import (
	"cmp"
	"maps"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file turns one resource's Properties into the params that Reclaim sends. It evaluates each property, drops those
// that are AWS::NoValue, checks the rest against the type's schema (coerce.go), and adds the stack's tags.

// properties evaluates a resource's properties and fits them to its schema.
func (e *evaluation) properties(r *Resource) value.Map {
	m := value.Map{}
	before := len(*e.problems)
	given := map[string]bool{}
	e.resourceType = r.Type
	for _, n := range r.declared.props.members() {
		res := e.resolved(e.eval(n))
		if text, _ := res.v.Str(); text == noValue { // CloudFormation drops such a property, so parameters have it as their default
			res.v = value.Value{}
		}
		given[n.key] = res.v.IsSet()
		if r.Schema == nil {
			continue
		}
		res.key = n.key
		f := e.param(r.Schema, n)
		if f != nil && emptyMeansNone(r.Schema, f) {
			res = withoutEmptyText(res)
		}
		if f == nil || !res.v.IsSet() || nativeToken(r, n) {
			continue
		}
		m[n.key] = e.fit(f, res)
		e.placeSecrets(r.Schema, n, m[n.key])
		e.warnOfSecretName(r, f, n, m[n.key])
		e.warnOfTagSelection(r, n, res)
		if n.key == r.Schema.TagParam {
			e.ownTags(r.Schema, n, m[n.key])
		}
	}
	if r.Schema != nil {
		e.required(r.declared.at(), r.Schema.Params, given)
		e.addStackTags(r, m)
	}
	if r.Schema != nil && r.Schema.Check != nil && len(*e.problems) == before {
		e.checkTogether(r, m)
	}
	e.problems.about(r.Type, before)
	return m
}

// emptyMeansNone reports whether CloudFormation takes "" for a property as AWS::NoValue. Templates use that as the
// default of an optional name, or of a log group's retention.
func emptyMeansNone(s *resource.Schema, f *resource.Field) bool {
	isOptionalNumber := f.Type == resource.TInt && f.Equal == resource.EmptyIsNil
	return !f.Required && (isOptionalNumber || isNameProperty(s, f))
}

// withoutEmptyText turns an empty string into AWS::NoValue, also in the branches of an undecided Fn::If.
func withoutEmptyText(r result) result {
	if r.v.Kind() == value.String && r.v.Reveal() == "" {
		r.v = value.Value{}
	}
	for i, branch := range r.either {
		r.either[i] = withoutEmptyText(branch)
	}
	return r
}

// checkTogether runs the type's check of how its properties combine.
func (e *evaluation) checkTogether(r *Resource, params value.Map) {
	for _, p := range r.Schema.Check(params) {
		if p.IfOwnStack.IsSet() && !slices.ContainsFunc(p.IfOwnStack.AsList(), r.isOwnStack) {
			continue
		}
		at := r.declared.props.get(p.Param)
		about := params[p.Param]
		if at == nil {
			at = r.declared.at()
			about = value.OfMap(params)
		}
		if at.has(opIf) && awaitsParameter(about) {
			continue // the check takes an unknown value as set, but it may be AWS::NoValue
		}
		switch {
		case p.Unsure:
			e.warnings = append(e.warnings, at.notice(r.ID, words.MayBeRefused.With(r.ID, p.Text, p.Hint)))
		case p.Warning:
			e.warnings = append(e.warnings, at.notice(r.ID, words.LikelyMistake.With(r.ID, p.Text, p.Hint)))
		case p.IsOwnRule, at.has(opIf) && about.HasUnknown():
			e.fail(at, cmp.Or(forgottenSub(at), p.Hint), words.PropertiesDisagree.With(p.Text))
		default:
			e.badOfKind(InvalidValue, at, cmp.Or(forgottenSub(at), p.Hint), words.PropertiesDisagree.With(p.Text))
		}
	}
}

// isOwnStack reports whether a value is the name or the ID of the stack that declares r.
func (r *Resource) isOwnStack(v value.Value) bool {
	return !v.HasUnknown() && (v.Equal(r.bound.pseudo["AWS::StackName"]) || v.Equal(r.bound.pseudo["AWS::StackId"]))
}

// at is where a missing property is reported.
func (d *declared) at() *node {
	if d.props != nil {
		return d.props
	}
	return d.node
}

// param returns the field of a top-level property; nil when the type has none or it is refused.
func (e *evaluation) param(s *resource.Schema, n *node) *resource.Field {
	if f := s.Param(n.key); f != nil {
		return f
	}
	if resource.IsCustom(s.Type) && s.Param(resource.ServiceToken) != nil {
		return &resource.Field{Name: n.key, Type: resource.TAny}
	}
	at := n.atKey()
	if reason, ok := s.Unsupported[n.key]; ok {
		e.fail(at, words.HintRemove+" "+n.key, words.UnsupportedProperty.With(n.key, s.Type, reason))
		return nil
	}
	hint := didYouMean(n.key, slices.Concat(fieldNames(s.Params), slices.Collect(maps.Keys(s.Unsupported))))
	if hint == "" && s.HasOutput(n.key) {
		hint = words.HintReadOnly
	}
	e.fail(at, hint, words.UnknownProperty.With(s.Type, quote(n.key)))
	return nil
}

func fieldNames(fields []resource.Field) []string {
	out := make([]string, len(fields))
	for i := range fields {
		out[i] = fields[i].Name
	}
	return out
}

// required reports missing required fields. An unknown value counts as given.
func (e *evaluation) required(at *node, fields []resource.Field, given map[string]bool) {
	for i := range fields {
		if fields[i].Required && !given[fields[i].Name] {
			e.fail(at, "Add "+fields[i].Name, words.MissingProperty.With(fields[i].Name))
		}
	}
}

// ownTags refuses ownership tags, which would be mistaken for evidence (S4).
func (e *evaluation) ownTags(s *resource.Schema, n *node, v value.Value) {
	names := v.Fields().Keys()
	for _, item := range v.Items() {
		names = append(names, item.Fields().Text("Key"))
	}
	for _, name := range names {
		if resource.IsMark(name) {
			e.fail(n, words.HintOtherName, words.ReservedTag.With(quote(name), s.Type))
		}
	}
}
