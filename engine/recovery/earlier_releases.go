package recovery

import (
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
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

// disownedByEarlierRelease stands in for Tombstone.Disowned, which releases up to f96a5876 expressed only in
// Tombstone.Note.
func disownedByEarlierRelease(t *record.Tombstone) bool {
	return words.CodeOfOldNote(t.Note) == words.Disowned
}
