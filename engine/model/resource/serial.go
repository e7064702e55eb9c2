package resource

import (
	"slices"

	"reclaim/engine/model/value"
)

// Serial names the object on which a service takes one change at a time (S39). The zero value names none.
type Serial struct {
	// Of is the kind of the shared object. Types that change the same object use the same text: "AWS::SQS::Queue".
	Of string
	// By lists the params or key parts that name it. A list param names one object per item.
	By []string
	// ReadBack is set where the service may acknowledge a create and drop it, so that only a read finishes the create.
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
