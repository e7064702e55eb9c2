package resource

import (
	"slices"

	"reclaim/engine/model/value"
)

// Serial identifies a shared object that accepts only one change at a time, so that the engine serializes the calls to
// it (S39). The zero value serializes nothing.
type Serial struct {
	// Of is the kind of the shared object. Types that change the same object use the same text: "AWS::SQS::Queue".
	Of string
	// By lists the params or key parts that identify the shared object. Each item of a list identifies one object.
	By []string
	// ReadBack is set if the service can acknowledge a create and then lose it, so that a read must confirm the create.
	ReadBack bool
}

// Objects returns the shared objects that a call on a resource may change. They are sorted, so that locking them in order cannot deadlock.
func (s Serial) Objects(key Key, params ...value.Map) []string {
	var out []string
	for _, by := range s.By {
		names := []value.Value{value.Of(key[by])}
		for _, m := range params {
			names = append(append(names, m[by]), m[by].Items()...)
		}
		for _, v := range names {
			if name, _ := v.Str(); name != "" || v.Kind() == value.Hash { // sealed names all share one lock
				out = append(out, s.Of+" "+name)
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
