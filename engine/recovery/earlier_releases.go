package recovery

import (
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// SchemaFor returns the schema by which a record's object is recognized. r may be nil.
//
// Some types carry ownership tags although none of their properties sets tags. Earlier releases created those through a
// service that could send only properties, and protected the create with a token instead. Such an object is ours
// although it lacks our tags, so it is judged as if its type had no tags (S4).
func SchemaFor(r *record.Record, s *resource.Schema) *resource.Schema {
	hasOnlyOwnershipTags := s.HasTags() && s.Param(s.TagParam) == nil
	madeWithToken := r != nil && r.Intent != nil && r.Intent.Token != ""
	if !hasOnlyOwnershipTags || !madeWithToken || s.Tokened() {
		return s
	}
	untagged := *s
	untagged.Tags = resource.NoTags
	untagged.TagParam = ""
	return &untagged
}

// disownedByEarlierRelease stands in for Tombstone.Disowned, which early builds of version 0.1 expressed only in
// Tombstone.Note.
func disownedByEarlierRelease(t *record.Tombstone) bool {
	return words.CodeOfOldNote(t.Note) == words.Disowned
}

// AsFirstSent builds the create request of an intent as the version that stored the intent did. Version 0.3 added no
// name to the requests of some types, and a token protects only an identical request (S11).
func AsFirstSent(p resource.Provider, s value.Sealer, in *record.Intent, marks resource.Tags, params value.Map) resource.Create {
	named := CreateOf(in, marks, params)
	if in.Body == "" || BodyOf(p, s, named) == in.Body {
		return named
	}
	unnamed := named
	unnamed.Unnamed = true
	if BodyOf(p, s, unnamed) == in.Body {
		return unnamed
	}
	return named
}
