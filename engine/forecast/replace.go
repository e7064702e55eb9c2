package forecast

import (
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/inspect"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file predicts whether CloudFormation replaces a resource or updates it in place:
//
//	a queue's QueueName            replaced          the registry says "always"
//	a table's KeySchema            replaced          the registry says "maybe", and DynamoDB has no call for the edit
//	a log group's LogGroupClass    may be replaced   only Reclaim's own schema calls it immutable
//
// The registry is CloudFormation's set of resource schemas. It has gaps, so Reclaim's schema is consulted too.
// losses.go says what becomes of the old resource.

// judgeReplacement adds each edited property that forces a replacement to r.Cause, and each that may force one to
// r.MaybeReplace. If there is a cause, it turns the row into a replacement.
func (f *forecaster) judgeReplacement(r *row) {
	rules := f.env.Stacks.Replacing(r.Type)
	immutable := f.immutableEdits(r)
	for _, e := range lists.Filter(r.edits, func(e edit) bool { return e.isProperty }) {
		forces := f.oddsWithin(e, rules.Always)
		mayForce := f.oddsWithin(e, rules.Maybe)
		isImmutable := slices.Contains(immutable, e.name)
		switch {
		case forces == changes, mayForce == changes && isImmutable:
			r.Cause = append(r.Cause, e.path())
		case forces == mayChange, mayForce != stays, isImmutable:
			r.MaybeReplace = append(r.MaybeReplace, e.path())
		}
	}
	if len(r.Cause) > 0 {
		r.replace(rules.DeleteFirst)
	}
}

func (r *row) replace(deleteFirst bool) {
	r.Act(action.Replace, plan.ApprovalReplace)
	r.MaybeReplace = nil
	r.Old = r.Physical
	r.Order = plan.CreateFirst
	if deleteFirst {
		r.Order = plan.DeleteFirst
	}
	r.Superseded = r.schema != nil && r.schema.Revision
	for i := range r.Fields {
		r.Fields[i].Immutable = slices.Contains(r.Cause, r.Fields[i].Path)
	}
}

// oddsWithin says whether an edit changes one of some places, which are written "Rules/*/Id".
func (f *forecaster) oddsWithin(e edit, places []string) (most odds) {
	for _, place := range places {
		steps := strings.Split(place, "/")
		if steps[0] != e.name {
			continue
		}
		before := valuesAt(e.before, steps[1:])
		after := valuesAt(e.after, steps[1:])
		isTouched := len(steps) == 1 || after.HasUnknown() || !before.Equal(after)
		isEdited := len(steps) == 1 || (!before.HasUnknown() && !before.Equal(valuesAt(e.unmoved, steps[1:])))
		switch {
		case e.sure && (isEdited || f.awaitsNew(after)):
			return changes
		case isTouched:
			most = mayChange
		}
	}
	return most
}

// awaitsNew reports whether a value is made of one that surely changes.
func (f *forecaster) awaitsNew(v value.Value) bool {
	return slices.ContainsFunc(v.Waits(), func(ref string) bool {
		id, attr, _ := strings.Cut(ref, ".")
		return f.oddsOf(template.Use{ID: id, Attr: attr}) == changes
	})
}

// valuesAt lists the values at a place, with every scalar as a text. An unknown value on the way stands for what lies in it.
func valuesAt(v value.Value, steps []string) value.Value {
	switch {
	case !v.IsSet():
		return value.ListOf()
	case len(steps) == 0 || v.Kind() == value.Unknown:
		return value.ListOf(inspect.AsTexts(v))
	case steps[0] != "*" && v.Kind() != value.List:
		return valuesAt(v.Get(steps[0]), steps[1:])
	case steps[0] == "*": // The registry also leaves the star out.
		steps = steps[1:]
	}
	var found []value.Value
	for _, item := range v.Items() {
		found = append(found, valuesAt(item, steps).Items()...)
	}
	return value.ListOf(found...)
}

// immutableEdits returns the edited properties that Reclaim itself could not change in place.
func (f *forecaster) immutableEdits(r *row) (names []string) {
	if r.schema == nil {
		return nil
	}
	for _, e := range r.edits {
		if param := r.schema.Param(e.name); param != nil && (param.Mode == resource.Immutable || param.Mode == resource.KeyParam) {
			names = append(names, e.name)
		}
	}
	if r.schema.Replaces != nil {
		names = append(names, lists.Map(r.schema.Replaces(f.paramsBefore(r), f.paramsAfter(r)), value.Path.Top)...)
	}
	return names
}

// keepsName reports whether the template names the resource, and nothing changes of what makes that name unique.
func (r *row) keepsName() bool {
	if r.schema == nil || r.schema.Name == nil || !r.Desired[r.schema.Name.Param].IsSet() {
		return false
	}
	parts := slices.Concat([]string{r.schema.Name.Param}, r.schema.Key, r.schema.Natural)
	return !slices.ContainsFunc(r.edits, func(e edit) bool { return slices.Contains(parts, e.name) })
}

// isSuperseded reports whether a removed resource is a revision, such as a Lambda version, and the new template has
// another revision of the same function or API.
func (f *forecaster) isSuperseded(r *row) bool {
	if r.schema == nil || !r.schema.Revision || r.old == nil {
		return false
	}
	of := r.old.WrittenProperties(f.attributesBefore)[r.schema.RevisionOf].Form
	return of != "" && slices.ContainsFunc(f.next.Resources, func(other *template.Resource) bool {
		return other.Type == r.Type && other.WrittenProperties(f.attributesBefore)[r.schema.RevisionOf].Form == of
	})
}
