package resource

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// Conceal marks the values of a read as sensitive if they repeat, or are Derived from, a secret in the known params. The
// provider cannot do that, because it does not know which params came from secrets.
func (s *Schema) Conceal(read value.Map, known ...value.Map) value.Map {
	if !slices.ContainsFunc(known, func(m value.Map) bool { return suppliesSecret(value.OfMap(m)) }) {
		return read
	}
	return s.concealDerived(s.concealRepeated(read, known), known)
}

func suppliesSecret(v value.Value) bool { return v.HasSecret() || v.AwaitsReference() }

// concealRepeated marks the outputs that repeat a secret param of the same name.
func (s *Schema) concealRepeated(read value.Map, known []value.Map) value.Map {
	for _, o := range s.Outputs {
		for _, m := range known {
			sent := value.OfMap(m)
			for step := range strings.SplitSeq(o.Name, ".") {
				sent = sent.Get(step)
			}
			if v := read[o.Name]; v.Kind() == value.String && suppliesSecret(sent) && !slices.Contains(s.Key, o.Name) {
				read = read.With(o.Name, v.AsSensitive())
			}
		}
	}
	return read
}

func (s *Schema) concealDerived(read value.Map, known []value.Map) value.Map {
	for name, from := range s.Derived {
		v, ok := read[name]
		secret := slices.ContainsFunc(from, func(param string) bool {
			return slices.ContainsFunc(known, func(m value.Map) bool { return m[param].HasSensitive() })
		})
		if ok && secret {
			read = read.With(name, v.AsSensitive())
		}
	}
	return read
}
