package resource

import (
	"slices"

	"reclaim/engine/model/value"
)

// Managed is a path of a resource that something other than Reclaim changes, such as an autoscaler. A deploy keeps the
// live value until the template edits that path.
type Managed struct {
	Path value.Path `json:"path"`
	By   string     `json:"by"` // completes the phrase "managed by"
	// RecordOnly is set if not even an edit of the path is sent. A plan that has it is a rollback, which runs in the
	// process that made it, or a run finds it again.
	RecordOnly bool `json:"-"`
}

// Manages reports whether a path overlaps one of the managed paths.
func Manages(managed []Managed, path value.Path) bool {
	return slices.ContainsFunc(managed, func(m Managed) bool { return m.Path.Overlaps(path) })
}

// ManagedProperties is a rule under which a stack lets AWS change some params of a type. For example, a scalable target
// changes an ECS service's DesiredCount.
type ManagedProperties struct {
	// Through is the type of the resource that enables the changes, or "" if the object's own params enable them.
	Through string
	// To names what changes the params, such as "auto scaling".
	To string
	// Paths returns the managed paths, if any. own has the object's params and outputs. through has the params of one
	// resource of type Through, which may refer to a different object. Both may contain unknown values.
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
