package decide

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
)

// alignedPlace returns the subject's key and its desired params with one spelling of their place, such as a zone's ID.
func (s *Subject) alignedPlace(ctx context.Context, aligner resource.Aligner) (resource.Key, value.Map, error) {
	recorded := s.Desired
	if s.Record != nil {
		recorded = state.SentParams(s.Record)
	}
	return aligner.Align(ctx, s.keyToAlignWith(), recorded, s.Desired)
}

// keyToAlignWith returns the key whose spelling a resource should keep: its own, the one typed for a take-over, or that of
// the resource whose members it asks for, which may only have been renamed. It returns nil if there is none.
func (s *Subject) keyToAlignWith() resource.Key {
	schema := s.Provider.Schema()
	if s.Record != nil {
		return state.RecordedKey(s.Record)
	}
	if s.adopt != nil && *s.adopt != "" {
		if typed, err := schema.ParsePhysical(*s.adopt, ""); err == nil { // keyToRead reports the error.
			return typed
		}
	}
	want, _ := schema.KeyOf(s.Desired, "")
	records := s.shared.records.Records()
	if at := slices.IndexFunc(records, func(r record.Record) bool { return s.hasAnyOf(&r, want) }); at >= 0 {
		return records[at].Key
	}
	return nil
}
