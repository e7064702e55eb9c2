package state

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Respell brings what an earlier release recorded into the form that its type has today, such as a rule's protocol 6 into tcp.
// A template is given that form too, so the old one would count as an edit. The store follows with the record's next write.
// It changes the records in place, so call it right after Read.
func (s *Stack) Respell(provider func(typ string) (resource.Provider, bool)) {
	for r := range s.All {
		p, supported := provider(r.Type)
		if !supported || p.Schema().Normalize == nil {
			continue
		}
		normalize := p.Schema().Normalize
		r.Params = respelled(r.Params, normalize)
		r.Pending = respelled(r.Pending, normalize)
		r.Output = respelled(r.Output, normalize) // Cloud Control's outputs repeat params.
	}
}

// respelled only rewrites values. It adds none and drops none, since a record may have just a part of the params. A value also stays if
// normalize has lost one of its hashes, because it cannot have known what that stands for.
func respelled(recorded value.Map, normalize func(value.Map) value.Map) value.Map {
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

func countHashes(v value.Value) (n int) {
	v.Walk("", func(_ value.Path, part value.Value) bool {
		if part.Kind() == value.Hash {
			n++
		}
		return true
	})
	return n
}
