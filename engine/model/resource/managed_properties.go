package resource

import (
	"slices"

	"reclaim/engine/model/value"
)

// Managed is a part of a resource that something else moves. A deploy leaves it alone until the template edits it.
type Managed struct {
	Path value.Path `json:"path"`
	By   string     `json:"by"` // what moves it, in words that follow "managed by"
	// RecordOnly is set if not even an edit of the path is sent. Only the plan of an automatic rollback sets it, and
	// that plan runs in the process that made it.
	RecordOnly bool `json:"-"`
}

// Manages reports whether something else moves a path, or a part of it.
func Manages(managed []Managed, path value.Path) bool {
	return slices.ContainsFunc(managed, func(m Managed) bool { return m.Path.Overlaps(path) })
}

// ManagedProperties is one way in which a stack lets the service move params of a type, as a scalable target moves a service's count of tasks.
type ManagedProperties struct {
	// Through is the type of the resource that asks for it. It is "" where the object's own params do.
	Through string
	// To names what moves the params: "auto scaling".
	To string
	// Paths returns the params that are handed over, if any. own has the object's params and outputs, and through the params of
	// one resource of type Through, which may be about another object. Both may have unknown values.
	Paths func(own, through value.Map) []value.Path
	// RejectsEdits says whether the service rejects an update of these params. It is "" if the service accepts one.
	RejectsEdits Tri
}

// AnyDrift is the Path of a Managed that keeps every outside change of a resource. Its By says why. It overlaps no
// property, because kept values, unlike managed values, are still compared and reported.
const AnyDrift value.Path = "*"

// DriftKeptBy returns why a resource's outside changes are kept, or "" if a deploy undoes them.
func DriftKeptBy(managed []Managed) string {
	for _, m := range managed {
		if m.Path == AnyDrift {
			return m.By
		}
	}
	return ""
}
