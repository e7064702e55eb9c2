package resource

import "reclaim/engine/model/value"

// OneWay is a property that an update can raise, but normally not lower, such as a database's storage or engine version.
type OneWay struct {
	Path value.Path
	// Companions are the properties whose valid values depend on this property, as a parameter group depends on the
	// engine version.
	Companions []value.Path
	// Unset is set if AWS cannot undo the addition of the property either. It is the value of an object that never had one.
	Unset string
	// IsUnit is set if the property is the unit of its one companion. AWS keeps it once it is set, but takes any other unit.
	IsUnit bool
	// IsLower reports whether the value a is lower than the value b. It is nil for a list whose items can only be added.
	IsLower func(a, b string) bool
}
