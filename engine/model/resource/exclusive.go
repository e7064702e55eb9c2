package resource

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// Exclusive is something besides its key that only one object of a type can have at a time,
// such as a target group's name or a subnet's addresses. A second object cannot be created until the first gives it up.
type Exclusive struct {
	Param string
	// Within names the params that limit the rule, as a subnet's addresses are exclusive only within its VPC. They may be unset.
	Within []string `json:",omitempty"`
	// Clash reports whether two objects exclude each other. Where it is nil, they do if their Param is equal.
	Clash func(a, b value.Map) bool `json:"-"`
	// Canonical gives an object's params one spelling, where a value has several, such as a name and an ARN. It may be nil.
	Canonical func(value.Map) value.Map `json:"-"`
}

// Contested returns the param for which two objects cannot exist side by side, or "". An unknown value equals no other.
func (s *Schema) Contested(a, b value.Map) (param string) {
	for _, e := range s.exclusives() {
		if s.contests(e, a, b) {
			return e.Param
		}
	}
	return ""
}

// UniqueName returns a text that is equal for two sets of params if they name one object, although its key is an ID or an ARN: an alias
// is its name within its function. It is "" if the type has no such name, or a part of it is not known.
func (s *Schema) UniqueName(params value.Map) string {
	if len(s.Exclusive) == 0 || s.Sharing != nil {
		return ""
	}
	e := s.Exclusive[0]
	hasOtherParam := slices.ContainsFunc(s.Exclusive, func(other Exclusive) bool { return other.Param != e.Param })
	if hasOtherParam || !s.namesObject(e) {
		return ""
	}
	if e.Canonical != nil {
		params = e.Canonical(params)
	}
	parts := value.Map{}
	for _, name := range e.Within {
		if !params[name].IsNil() {
			parts[name] = params[name]
		}
	}
	lacksParent := len(e.Within) > 0 && len(parts) == 0 // Another param may name it, as DnsConfig does for a Cloud Map service.
	parts[e.Param] = params[e.Param]
	if lacksParent || params[e.Param].IsNil() || value.OfMap(parts).HasUnknown() {
		return ""
	}
	sum := value.DigestMap(parts)
	return s.Type + " " + string(sum[:])
}

// namesObject reports whether a rule says which object this is. What an update can hand on, such as a rule's priority, does not.
func (s *Schema) namesObject(e Exclusive) bool {
	return e.Clash == nil && s.isCreateOnly(e.Param)
}

func (s *Schema) isCreateOnly(name string) bool {
	param := s.Param(name)
	return param != nil && (param.Mode == Immutable || param.Mode == KeyParam)
}

// CreateOnly returns those of some params that no update can change.
func (s *Schema) CreateOnly(params value.Map) value.Map {
	fixed := value.Map{}
	for name, v := range params {
		if s.isCreateOnly(name) && !v.IsNil() {
			fixed[name] = v
		}
	}
	return fixed
}

// Footprint returns the create-only params of an object that has an exclusive place for life, as a subnet has its addresses, or nil.
// Two objects with one footprint cannot exist side by side, and an update turns one into the other.
func (s *Schema) Footprint(params value.Map) value.Map {
	fixed := s.CreateOnly(params)
	isFixed := func(name string) bool { return fixed[name].IsSet() }
	holdsForLife := func(e Exclusive) bool {
		hasParent := len(e.Within) == 0 || slices.ContainsFunc(e.Within, isFixed)
		return isFixed(e.Param) && hasParent && s.contests(e, params, params)
	}
	if s.Sharing != nil || !slices.ContainsFunc(s.Exclusive, holdsForLife) {
		return nil
	}
	return fixed
}

// exclusives adds the natural key to Exclusive.
func (s *Schema) exclusives() []Exclusive {
	if len(s.Natural) == 0 {
		return s.Exclusive
	}
	last := len(s.Natural) - 1
	return append(slices.Clone(s.Exclusive), Exclusive{Param: s.Natural[last], Within: s.Natural[:last]})
}

func (s *Schema) contests(e Exclusive, a, b value.Map) bool {
	if e.Canonical != nil {
		a = e.Canonical(a)
		b = e.Canonical(b)
	}
	differs := func(name string) bool {
		if a[name].IsNil() && b[name].IsNil() {
			return false
		}
		return a[name].HasUnknown() || !value.Equal(a[name], b[name])
	}
	if a[e.Param].IsNil() || slices.ContainsFunc(e.Within, differs) {
		return false
	}
	if e.Clash != nil {
		return e.Clash(a, b)
	}
	return !differs(e.Param)
}

// IsHeldBy reports whether the service refuses to delete an object while one of another type refers to it.
func (s *Schema) IsHeldBy(typ string) bool {
	return slices.ContainsFunc(s.HeldBy, func(holder string) bool { return typ == holder || strings.HasPrefix(typ, holder+"::") })
}
