package state

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// NormalizeRecords normalizes the values that an earlier version of Reclaim recorded, such as a rule's protocol 6 into
// tcp. Template values are normalized too, so the old form would look like an edit. The store is updated when the
// record is next written. NormalizeRecords modifies the records in place, so call it right after Read.
func (s *Stack) NormalizeRecords(provider func(typ string) (resource.Provider, bool)) {
	for r := range s.All {
		p, supported := provider(r.Type)
		if !supported || p.Schema().Normalize == nil {
			continue
		}
		normalize := p.Schema().Normalize
		r.Params = normalizedParams(r.Params, normalize)
		r.Pending = normalizedParams(r.Pending, normalize)
		r.Output = normalizedParams(r.Output, normalize) // Cloud Control's outputs repeat params.
	}
}

// normalizedParams returns the recorded params with normalized values. It adds and drops no params, because a record
// may contain only some of them. It keeps a value if normalizing changes its number of hashed secrets, because
// normalize cannot know what a hash stands for.
func normalizedParams(recorded value.Map, normalize func(value.Map) value.Map) value.Map {
	if len(recorded) == 0 {
		return recorded
	}
	for name, now := range normalize(recorded) {
		was := recorded[name]
		differs := was.IsSet() && now.IsSet() && !value.Equal(was, now)
		if differs && countHashes(now) == countHashes(was) {
			recorded = recorded.With(name, now)
		}
	}
	return recorded
}
