package command

import "slices"

// DriftMode says what a deploy does with an outside change of a value that the template sets and has not edited.
type DriftMode string

// The values of the key drift in reclaim.yaml. The zero DriftMode means that the user has not chosen.
const (
	DriftKeep DriftMode = "keep"
	DriftUndo DriftMode = "undo"
)

// Keeps reports whether a deploy leaves such a change alone, which is the default.
func (m DriftMode) Keeps() bool { return m != DriftUndo }

// Flag returns the flag that chooses the mode for one resource.
func (m DriftMode) Flag() string { return "--" + string(m) + "-drift" }

// DriftFlags override the drift setting for one plan. Each value is a name, a type or a pattern.
type DriftFlags struct {
	KeepDrift []string `json:"keepDrift,omitempty"`
	UndoDrift []string `json:"undoDrift,omitempty"`
}

// ChoosesDrift reports whether either flag is set.
func (f DriftFlags) ChoosesDrift() bool { return len(f.KeepDrift)+len(f.UndoDrift) > 0 }

// OverriddenBy returns the flags with later choices, each of which replaces an earlier choice for the same name.
func (f DriftFlags) OverriddenBy(later DriftFlags) DriftFlags {
	isChosenAgain := func(name string) bool {
		return slices.Contains(later.KeepDrift, name) || slices.Contains(later.UndoDrift, name)
	}
	return DriftFlags{
		KeepDrift: append(slices.DeleteFunc(slices.Clone(f.KeepDrift), isChosenAgain), later.KeepDrift...),
		UndoDrift: append(slices.DeleteFunc(slices.Clone(f.UndoDrift), isChosenAgain), later.UndoDrift...),
	}
}
