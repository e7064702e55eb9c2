package planner

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// Reclaim propagates stack tags to every taggable type, but CloudFormation does not. A missing stack tag is therefore
// not drift: the import omits the tag from the record, and the next deploy adds it.

// withoutMissingStackTags returns params without the stack tags that CloudFormation did not apply to the object.
func (im *Import) withoutMissingStackTags(schema *resource.Schema, params value.Map, obs *resource.Observation) value.Map {
	if !schema.HasTags() {
		return params
	}
	tags := params[schema.TagParam]
	wanted := tagsByKey(tags)
	present := tagsByKey(obs.Params[schema.TagParam])
	missing := lists.Filter(wanted.Keys(), func(key string) bool {
		text, isOfStack := im.Stacks[0].Tags[key]
		return isOfStack && wanted.Text(key) == text && !present[key].IsSet()
	})
	switch {
	case len(missing) == 0:
		return params
	case len(missing) == len(wanted):
		return params.Without(schema.TagParam)
	case tags.Kind() == value.List:
		stays := func(tag value.Value) bool { return !slices.Contains(missing, tag.Fields().Text("Key")) }
		return params.With(schema.TagParam, value.ListOf(lists.Filter(tags.Items(), stays)...))
	}
	for _, key := range missing {
		wanted = wanted.Without(key)
	}
	return params.With(schema.TagParam, value.OfMap(wanted))
}

// tagsByKey converts tags to a map. It accepts a map, or a list of Key and Value pairs.
func tagsByKey(tags value.Value) value.Map {
	if tags.Kind() != value.List {
		return tags.Fields()
	}
	byKey := value.Map{}
	for _, tag := range tags.Items() {
		byKey[tag.Fields().Text("Key")] = tag.Get("Value")
	}
	return byKey
}

// onlyAddsStackTags reports whether an item only adds the tags that withoutMissingStackTags omitted from its record.
func (im *Import) onlyAddsStackTags(it *plan.Item) bool {
	r := im.Graph.Resource(it.ID)
	if it.Action != action.Update || r == nil || len(im.Stacks[0].Tags) == 0 {
		return false
	}
	changes := lists.Filter(it.Fields, diff.Field.Changes)
	doesMore := func(f diff.Field) bool { return f.Path.Top() != r.Schema.TagParam || !f.Edited || f.Outside }
	return len(changes) > 0 && !slices.ContainsFunc(changes, doesMore)
}
