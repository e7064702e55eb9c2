package resource

import (
	"slices"

	"reclaim/engine/model/value"
)

// Witness is a value that the service derives from params which no read shows as they were sent, such as the hash of a function's code.
// It belongs to those params: it moves when we write them, and if it moves otherwise, they have drifted (S84).
// The zero Witness is that of a type without one.
type Witness struct {
	// Name is a param or an output. A template may set such a param in place of the first sources, as with a state machine's definition.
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

// In returns what a read shows of the witness. obs may be nil.
func (w Witness) In(obs *Observation) value.Value {
	switch {
	case obs == nil:
		return value.Value{}
	case obs.Params[w.Name].IsSet():
		return obs.Params[w.Name]
	}
	return obs.Output[w.Name]
}

// Spread returns managed with the witness and all its sources, if it has any part of them. They are one setting, and cannot be
// left alone separately.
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
