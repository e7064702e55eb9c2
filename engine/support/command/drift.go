package command

// DriftMode says what a deploy does with an outside change of a value that the template sets and has not edited.
type DriftMode string

// The values of the key drift in reclaim.yaml. The zero DriftMode means that the user has not chosen.
const (
	DriftKeep DriftMode = "keep"
	DriftUndo DriftMode = "undo"
)

// Flag returns the flag that chooses the mode for one resource.
func (m DriftMode) Flag() string { return "--" + string(m) + "-drift" }
