package resource

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// Exclusive is a uniqueness constraint on a param other than the key, such as a target group's name or a subnet's CIDR
// block. A second object with that value cannot be created until the first object releases it.
type Exclusive struct {
	Param string
	// Within lists the params that scope the constraint, such as a subnet's VPC. An object need not set them.
	Within []string `json:",omitempty"`
	// Clash reports whether two objects violate the constraint. If Clash is nil, equal values of Param violate it.
	Clash func(a, b value.Map) bool `json:"-"`
	// Canonical normalizes params that have several forms, such as a name or an ARN. It may be nil.
	Canonical func(value.Map) value.Map `json:"-"`
}

// Contested returns the param that prevents two objects from existing together, or "". Unknown values never conflict.
func (s *Schema) Contested(a, b value.Map) (param string) {
	for _, e := range s.exclusives() {
		if s.contests(e, a, b) {
			return e.Param
		}
	}
	return ""
}

// UniqueName returns a string that identifies an object by its name, for a type whose key is an ID or an ARN. For
// example, a Lambda alias is identified by its name and its function. The result is "" if the type has no unique name,
// or part of the name is unknown.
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
	lacksParent := len(e.Within) > 0 && len(parts) == 0 // Cloud Map, for example, can name the parent in DnsConfig.
	parts[e.Param] = params[e.Param]
	if lacksParent || params[e.Param].IsNil() || value.OfMap(parts).HasUnknown() {
		return ""
	}
	sum := value.DigestMap(parts)
	return s.Type + " " + string(sum[:])
}

// namesObject reports whether a constraint identifies an object for life. A value that an update can pass to another
// object, such as a listener rule's priority, does not.
func (s *Schema) namesObject(e Exclusive) bool {
	return e.Clash == nil && s.isCreateOnly(e.Param)
}

func (s *Schema) isCreateOnly(name string) bool {
	param := s.Param(name)
	return param != nil && (param.Mode == Immutable || param.Mode == KeyParam)
}

// CreateOnly returns the subset of params that no update can change.
func (s *Schema) CreateOnly(params value.Map) value.Map {
	fixed := value.Map{}
	for name, v := range params {
		if s.isCreateOnly(name) && !v.IsNil() {
			fixed[name] = v
		}
	}
	return fixed
}

// Footprint returns an object's create-only params if they include an Exclusive value, such as a subnet's CIDR block,
// and otherwise nil. Two objects with equal footprints cannot exist together, and differ only in updatable params.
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

// exclusives returns the type's uniqueness constraints, including its natural key.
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

// IsBlockedByUser reports whether the service refuses to delete an object while an object of type typ refers to it.
func (s *Schema) IsBlockedByUser(typ string) bool {
	return slices.ContainsFunc(s.BlockingUsers, func(holder string) bool { return typ == holder || strings.HasPrefix(typ, holder+"::") })
}
