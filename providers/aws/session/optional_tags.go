package session

import (
	"maps"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// BucketTags returns the tags for a new bucket of Reclaim's own.
func (s *Session) BucketTags() map[string]string {
	if s.bucketTags == nil {
		return nil
	}
	return s.bucketTags()
}

// WithOptionalTags calls create with a list of tags, each with a Key and a Value. If AWS refuses that call,
// WithOptionalTags repeats it once with an unset value instead of the list. An organization's policy may require the
// tags, but a role in another organization may lack the permission to set them.
//
// If the second call is denied too, the tags are probably required, so the first error is the one to fix.
func WithOptionalTags(tags map[string]string, create func(list value.Value) error) error {
	if len(tags) == 0 {
		return create(value.Value{})
	}
	var list []any
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		list = append(list, map[string]string{"Key": key, "Value": tags[key]})
	}
	taggedErr := create(value.Of(list))
	if !refusedAs(taggedErr, resource.AccessDenied, resource.Rejected) {
		return taggedErr
	}
	err := create(value.Value{})
	if refusedAs(err, resource.AccessDenied) {
		return taggedErr
	}
	return err
}

// refusedAs reports whether the service has refused a call with one of the kinds, and no attempt can have taken effect.
func refusedAs(err error, kinds ...resource.Kind) bool {
	e := Typed(err)
	return slices.Contains(kinds, e.Kind) && e.Code != "" && e.Executed == resource.No
}
