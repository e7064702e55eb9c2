package forecast

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file compares a resource's declarations in the deployed and the new template, as CloudFormation does.
//
// For example, the user changes the key of the table Carts. That is the table's own edit. An SSM parameter has the
// value !Ref Carts in both templates. The replacement gives the table another name, so the parameter gets an edit too,
// which "follows" Carts.
//
// Start at compare. It evaluates both templates with the present values of Ref and Fn::GetAtt, so that any difference
// is an own edit. It then asks oddsOf which of the references the update changes. update turns the edits into the row's
// action.

// An edit is a property or an attribute that gets another value, or may.
type edit struct {
	name       string
	isProperty bool
	own        bool     // the template says something else; otherwise only a referenced resource changes
	sure       bool     // the value changes for certain
	follows    []string // the resources whose changes reach it
	mangled    bool     // the only difference is in characters that GetTemplate returns as "?", so it is no edit
	reread     bool     // the template is the same, but reads an SSM parameter again
	hidden     bool     // its values may not be shown
	unseen     bool     // a part that needs a NoEcho value is edited

	// before and after are what people read. unmoved is the new template's value if nothing that it uses changed.
	before, after, unmoved value.Value
}

func (e edit) path() value.Path { return value.Path("").Child(e.name) }

// odds say whether a value changes.
type odds int

const (
	stays odds = iota
	mayChange
	changes
)

// attributesBefore returns the present value of a Ref (attr is "") or an Fn::GetAtt. An attribute is known only once
// its resource has been read.
func (f *forecaster) attributesBefore(id, attr string) (value.Value, bool) {
	listed, exists := f.believed[id]
	if !exists || attr == "" {
		return value.Of(listed.Physical), exists
	}
	live := f.live[id]
	if live == nil || live.Object == nil {
		return value.Value{}, false
	}
	schema, _ := f.env.Schemas(listed.Type) // It has been read, so it has one.
	v, known := plan.AttributeOf(schema, live.Declared, schema.Conceal(live.Object.Output, live.Declared), attr)
	return v, known && !v.IsNil()
}

// attributesAfter leaves unknown what the update may change.
func (f *forecaster) attributesAfter(id, attr string) (value.Value, bool) {
	if !f.stays(id, attr) {
		return value.Value{}, false
	}
	return f.attributesBefore(id, attr)
}

// attributesForNames is attributesAfter, but also knows the values that the template sets for a new resource, such as
// the function's name in /aws/lambda/${Function}. Edits do not use it, because they recognize a reference to a new
// resource by its unknown value.
func (f *forecaster) attributesForNames(id, attr string) (value.Value, bool) {
	r := f.rows[id]
	if r == nil || r.schema == nil || !r.takesName() {
		return f.attributesAfter(id, attr)
	}
	v, known := plan.AttributeOf(r.schema, r.foreseen, nil, attr)
	return v, known && !v.HasHash()
}

func (f *forecaster) stays(id, attr string) bool {
	return f.oddsOf(template.Use{ID: id, Attr: attr}) == stays
}

// withPlaceholders returns attributes that give a text such as ${Role.Arn} for a value that stays but was not read. As
// an unknown value, it would look like a change.
func withPlaceholders(attributes template.AttributeFunc, stays func(id, attr string) bool) template.AttributeFunc {
	return func(id, attr string) (value.Value, bool) {
		v, known := attributes(id, attr)
		if !known && stays(id, attr) {
			return value.Of(exposure.Mention(words.Join(".", id, attr))), true
		}
		return v, known
	}
}

func always(string, string) bool { return true }

// oddsOf says whether the update gives a reference another value.
func (f *forecaster) oddsOf(use template.Use) odds {
	r := f.rows[use.ID]
	switch {
	case r == nil, r.Action == action.Noop:
		return stays
	case r.isNewToStack():
		return changes
	case r.Action == action.Replace && identifies(use.Attr) && !r.keepsName():
		return changes
	case r.Action == action.Replace, r.MayBeReplaced():
		return mayChange
	case use.Attr == "":
		return stays
	case r.schema == nil:
		return mayChange
	}
	return r.oddsOfAttribute(use.Attr)
}

// identifies reports whether an attribute is a Ref, an ARN or an ID.
func identifies(attr string) bool {
	return attr == "" || strings.HasSuffix(attr, "Arn") || strings.HasSuffix(attr, "Id")
}

// oddsOfAttribute is oddsOf for a resource that is updated in place.
func (r *row) oddsOfAttribute(attr string) odds {
	output := r.schema.Output(attr)
	for _, e := range lists.Filter(r.edits, func(e edit) bool { return e.isProperty }) {
		moves := output != nil && (slices.ContainsFunc(output.Follows, e.path().Overlaps) || (output.Unstable && e.name != r.schema.TagParam))
		switch {
		case e.name == attr && e.sure:
			return changes
		case e.name == attr, moves:
			return mayChange
		}
	}
	return stays
}

// compareRow returns what differs between a resource's two declarations.
func (f *forecaster) compareRow(r *row) []edit {
	properties := f.compare(r.old.WrittenProperties, r.next.WrittenProperties)
	for i := range properties {
		properties[i].isProperty = true
	}
	return append(properties, f.compare(r.old.WrittenAttributes, r.next.WrittenAttributes)...)
}

// A side evaluates a part of one template.
type side func(template.AttributeFunc) map[string]template.Written

// compare evaluates both sides with the present values. What differs then is edited, and the rest may follow other resources.
func (f *forecaster) compare(old, next side) (edits []edit) {
	was := old(f.attributesBefore)
	unmoved := next(f.attributesBefore)
	names := slices.Concat(lists.SortedKeys(was), lists.SortedKeys(unmoved))
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		e := edit{name: name, own: was[name].Form != unmoved[name].Form}
		e.mangled = e.own && cfn.MayShowAs(unmoved[name].Form, was[name].Form)
		e.own = e.own && !e.mangled
		e.unseen = e.own && !slices.Equal(was[name].HiddenForms, unmoved[name].HiddenForms)
		e.sure = e.own && (!mayBeRespelled(was[name].Value, unmoved[name].Value) || differsWhereKnown(was[name].Value, unmoved[name].Value))
		for _, use := range unmoved[name].Uses {
			odds := f.oddsOf(use)
			e.sure = e.sure || odds == changes
			if odds != stays && !slices.Contains(e.follows, use.ID) {
				e.follows = append(e.follows, use.ID)
			}
		}
		if e.own || e.mangled || len(e.follows) > 0 {
			edits = append(edits, e)
		}
	}
	if len(edits) == 0 {
		return nil
	}
	// Evaluate again, for the values that people read.
	was = old(withPlaceholders(f.attributesBefore, always))
	unmoved = next(withPlaceholders(f.attributesBefore, always))
	after := next(withPlaceholders(f.attributesAfter, f.stays))
	for i := range edits {
		e := &edits[i]
		e.before = was[e.name].Value
		e.unmoved = unmoved[e.name].Value
		e.after = after[e.name].Value
		e.sure = e.sure || (e.own && (!e.before.IsSet() || !e.after.IsSet()))
	}
	return edits
}

// mayBeRespelled reports whether two values that are written differently may be equal. An attribute that nobody has read may be what
// the other side writes out, or another name for the attribute that it uses. Those of two resources are taken to differ.
func mayBeRespelled(a, b value.Value) bool {
	ofOtherResources := a.HasUnknown() && b.HasUnknown() && !slices.Equal(plan.Awaited(a), plan.Awaited(b))
	differInUnknowns := a.HasUnknown() != b.HasUnknown() || !slices.Equal(a.Waits(), b.Waits()) // A missing value waits for nothing.
	return differInUnknowns && !ofOtherResources
}

// differsWhereKnown reports whether two values differ whatever their unknown parts turn out to be, as when a variable is edited beside
// one that has a NoEcho value.
func differsWhereKnown(old, next value.Value) bool {
	switch {
	case old.Kind() == value.Object && next.Kind() == value.Object:
		keys := slices.Concat(old.Fields().Keys(), next.Fields().Keys())
		return slices.ContainsFunc(keys, func(key string) bool { return differsWhereKnown(old.Get(key), next.Get(key)) })
	case old.Kind() == value.List && next.Kind() == value.List:
		return !slices.EqualFunc(old.Items(), next.Items(), func(a, b value.Value) bool { return !differsWhereKnown(a, b) })
	case old.IsSet() != next.IsSet():
		return true
	case old.IsScalar() && next.IsScalar():
		return cfn.Mangle(old.Reveal()) != cfn.Mangle(next.Reveal())
	}
	return false
}

// getsSecret reports whether a given NoEcho value takes the place of the deployed one, which nobody can read.
func (e edit) getsSecret() bool {
	hidden := len(template.WithheldIn(e.after))
	return hidden < len(template.WithheldIn(e.before)) && e.after.HasSensitive()
}

func (e edit) isChange() bool { return e.own || e.reread || len(e.follows) > 0 }

func (r *row) editsProperties() bool {
	return slices.ContainsFunc(r.edits, func(e edit) bool { return e.isProperty })
}

func (r *row) editsProperty(name string) bool {
	return slices.ContainsFunc(r.edits, func(e edit) bool { return e.isProperty && e.name == name })
}

// update gives an existing resource its edits, and the action that they call for.
func (f *forecaster) update(r *row, edits []edit) {
	r.Fields = lists.Map(edits, f.field)
	r.edits = lists.Filter(edits, edit.isChange)
	if r.Type != r.old.Type {
		r.OldType = r.old.Type
		r.fail(words.FailsOtherType.With(r.OldType))
	} else if len(r.edits) == 0 {
		return
	}
	r.Act(action.Update, plan.ApprovalChange, words.ChangesSettings.With(words.Plural(len(r.edits), "property", "properties")))
	r.Desired = f.sealer.SealMap(f.paramsAfter(r))
	if !slices.ContainsFunc(r.edits, func(e edit) bool { return e.own || e.reread }) {
		for _, e := range r.edits {
			r.CausedBy = append(r.CausedBy, e.follows...)
		}
		r.CausedBy = slices.Compact(slices.Sorted(slices.Values(r.CausedBy)))
	}
	if !slices.ContainsFunc(r.edits, func(e edit) bool { return e.sure || e.reread }) {
		r.Also(words.ForecastMayChange.With())
	} else if slices.ContainsFunc(r.edits, edit.getsSecret) {
		r.Also(words.ForecastSecretMayStay.With())
	}
	if resource.IsCustom(r.Type) {
		r.leaveToHandler()
	} else {
		f.judgeReplacement(r)
	}
	r.explainRereads()
}

// field converts an edit to a diff.Field, whose old value is that of the deployed template.
func (f *forecaster) field(e edit) diff.Field {
	before, after := withMasks(e.before), withMasks(e.after)
	if e.hidden || isHidden(before) || isHidden(after) { // One side would give the other away.
		before, after = before.AsSensitive(), after.AsSensitive()
	}
	field := diff.Field{Path: e.path(), Verdict: diff.Changed, By: diff.ByConfig, Edited: e.own,
		Recorded: f.sealer.Seal(before), Desired: f.sealer.Seal(after)}
	switch {
	case !e.isChange():
		why := words.InspectMangled.With()
		field.Verdict = diff.Unverified
		field.Code = why.Code
		field.Reason = why.String()
	case !after.IsSet():
		field.Verdict = diff.Removed
	case after.HasUnknown():
		field.Verdict = diff.Unknown
	}
	if !e.own {
		field.Follows = e.follows
	}
	return field
}

// withMasks writes the stack's NoEcho values as CloudFormation shows them. As unknown ones they would read like changes.
func withMasks(v value.Value) value.Value {
	return v.Rewrite(func(part value.Value) value.Value {
		isWholeSecret := len(part.Waits()) == 1 && len(template.WithheldIn(part)) == 1 && len(part.Parts()) <= 1
		if isWholeSecret {
			return value.Of("****")
		}
		return part
	})
}

func isHidden(v value.Value) bool { return v.Sensitive() }

// leaveToHandler marks a custom resource whose handler gets an Update. It may answer with another ID and other attributes.
func (r *row) leaveToHandler() {
	for _, e := range lists.Filter(r.edits, func(e edit) bool { return e.isProperty }) {
		r.MaybeReplace = append(r.MaybeReplace, e.path())
		if e.name == resource.ServiceToken && e.sure {
			r.fail(words.FailsOtherToken.With())
		}
	}
	if len(r.MaybeReplace) > 0 {
		r.Also(words.ForecastHandlerDecides.With())
	}
}
