package resource

import (
	"slices"

	"reclaim/engine/model/value"
)

// Witness is a readable value that the service derives from unreadable params, such as the hash of a function's code. If
// the witness changes although Reclaim did not write those params, they have drifted (S84). The zero value means that
// the type has no witness.
type Witness struct {
	// Name is the param or output that is the witness. A template may set such a param instead of its first sources, as
	// with a state machine's definition.
	Name string
	// Sources are the params that it is derived from, the main ones first.
	Sources []string
	// Member is set if the witness is derived from only that member of the first source, as a REST API's policy is from its OpenAPI
	// document. While the template has no such member, the witness is an ordinary param.
	Member string
}

// For returns the witness of an object with these params. It is the zero Witness if they lack the Member.
func (w Witness) For(params value.Map) Witness {
	if w.Member != "" && params[w.Sources[0]].Get(w.Member).IsNil() {
		return Witness{}
	}
	return w
}

// Names returns the witness and its sources.
func (w Witness) Names() []string {
	if w.Name == "" {
		return nil
	}
	return append([]string{w.Name}, w.Sources...)
}

// Covers reports whether a path lies in the witness or in one of its sources.
func (w Witness) Covers(path value.Path) bool {
	return w.Name != "" && (path.Top() == w.Name || w.HasSource(path))
}

// HasSource reports whether a path lies in one of the sources.
func (w Witness) HasSource(path value.Path) bool { return slices.Contains(w.Sources, path.Top()) }

// In returns the witness's value in a read. obs may be nil.
func (w Witness) In(obs *Observation) value.Value {
	switch {
	case obs == nil:
		return value.Value{}
	case obs.OutsideWitness.IsSet():
		return obs.OutsideWitness
	case obs.Params[w.Name].IsSet():
		return obs.Params[w.Name]
	}
	return obs.Output[w.Name]
}

// Spread adds the witness and all its sources to managed, if managed includes any part of them. They represent one
// value, so a deploy cannot keep one of them and write another.
func (w Witness) Spread(managed []Managed) []Managed {
	i := slices.IndexFunc(managed, func(m Managed) bool { return w.Covers(m.Path) })
	if i < 0 {
		return managed
	}
	for _, name := range w.Names() {
		isListed := slices.ContainsFunc(managed, func(m Managed) bool { return m.Path == value.Path(name) })
		if !isListed {
			managed = append(slices.Clip(managed), Managed{Path: value.Path(name), By: managed[i].By})
		}
	}
	return managed
}
