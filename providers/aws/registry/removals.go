package registry

import (
	_ "embed"
	"strings"
)

//go:embed removals.txt
var removalsText string

// KeptIfRemoved returns the top-level properties whose values stay when an update leaves them out, although it succeeds.
func (t *Type) KeptIfRemoved() []string { return t.removals("kept") }

// RefusedIfRemoved returns the top-level properties that no update may leave out once they have a value.
func (t *Type) RefusedIfRemoved() []string { return t.removals("refused") }

// removals returns the properties in the type's line for an outcome. A search is cheaper than parsing the whole table.
func (t *Type) removals(outcome string) []string {
	_, rest, _ := strings.Cut(removalsText, "\n"+t.Name+" "+outcome+" ")
	line, _, _ := strings.Cut(rest, "\n")
	return strings.Fields(line)
}
