package native

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Tags says how a type is tagged.
type Tags struct {
	Read        Op   // returns them in its Items or in Tags; unset if they come with the object
	Add, Remove Op   // get the address with Tags or TagKeys
	Replace     Op   // instead of those two, where the service only takes the whole set
	List        bool // operations take a list of Key and Value, not a map
	Inline      bool // tags come with the object, and Read only confirms that there are none
	Fold        bool // the service compares names without case
	// Address converts key and outputs to the members that these operations need. The default is the type's address.
	Address func(ctx context.Context, object value.Map) (value.Map, error)
}

// tagAddress returns the members by which the tagging operations name an object.
func (t *Type) tagAddress(ctx context.Context, key resource.Key, output value.Map) (value.Map, error) {
	if t.Tags.Address == nil {
		return t.address(ctx, key)
	}
	return t.Tags.Address(ctx, Join(output, KeyParams(key)))
}

// ARNAs returns a Tags.Address that sends the output Arn as the given member.
func ARNAs(member string) func(context.Context, value.Map) (value.Map, error) {
	return func(_ context.Context, object value.Map) (value.Map, error) {
		return value.Map{member: object["Arn"]}, nil
	}
}
