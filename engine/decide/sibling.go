package decide

import (
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Alike reports whether only params tell objects of a type apart: the service assigns the ID, and there are no tags.
func Alike(s *resource.Schema) bool { return s.Identity == resource.Assigned && !s.Taggable() }

// EqualCreate reports whether r is an unresolved create with the same sealed params. A second one must wait, or the two could not be told
// apart (S13).
func EqualCreate(r *record.Record, s *resource.Schema, params value.Map) bool {
	return r.Type == s.Type && r.Status == record.Creating && r.Intent != nil &&
		r.Intent.MaybeExecuted() && value.DigestMap(r.Intent.Params) == value.DigestMap(params)
}
