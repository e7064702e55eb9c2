package describe

import (
	"fmt"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// KeptDrift is the row of a resource under DRIFT THAT STAYS: somebody has changed the resource in AWS, and the deploy
// keeps those values. That is no change, so a review's sections and counts omit it. A resource that is also
// edited has another row for that.
type KeptDrift struct {
	Of      *Entry
	Summary string // "memory stays 512 (template: 128)"
	Warning string // says which of the values open access, or is ""

	changes []Change
}

// KeptDrift returns the resources whose outside changes stay. Those that open access come first.
func (r *Review) KeptDrift() []KeptDrift {
	all := lists.Map(r.Resources(func(it *plan.Item) bool { return len(it.KeptDrift()) > 0 }), KeptDriftOf)
	opening := lists.Filter(all, KeptDrift.OpensAccess)
	return append(opening, slices.DeleteFunc(all, KeptDrift.OpensAccess)...)
}

// OpensAccess reports whether one of the kept values opens access or drops a protection.
func (k KeptDrift) OpensAccess() bool { return k.Warning != "" }

// KeptDriftOf describes the kept values of one resource.
func KeptDriftOf(e *Entry) KeptDrift {
	it := e.Item()
	k := KeptDrift{Of: e, changes: lists.Map(it.KeptDrift(), keptChange)}
	var kept mentions
	for i := range k.changes {
		c := &k.changes[i]
		kept = append(kept, c.asWhole(c.Row)...)
		if isRepeated := i+1 < len(k.changes) && k.changes[i+1].Why == c.Why; isRepeated {
			c.Why = ""
		}
		c.Why = e.Stack.Names.In(c.Why)
	}
	k.Summary = kept.merged().String()
	for _, why := range it.Why {
		if why.Code == words.KeptOpensAccess {
			k.Warning = why.String()
			k.Summary = "opens access: " + k.Summary
		}
	}
	return k
}

// Lines is the diff from the deployed values to the live values.
func (k KeptDrift) Lines(all bool) []Line { return Lines(k.changes, all) }

// keptChange describes a kept field as the change that somebody has made.
func keptChange(f diff.Field) Change {
	c := DriftChange(f.Path, f.Recorded, shownRead(&f))
	c.Why = f.Reason
	switch {
	case isChecksum(f.Path):
		c.Row = "other code"
	case f.By == diff.ByCloud: // It is derived from the template's value, so there is nothing to compare it with.
		c.Row = c.Label + " changed"
	case f.Observed.Sensitive():
		c.Row = rowLabel(c.steps) + " stays as set outside (hidden)"
	case c.hasPlainSides():
		c.Row = fmt.Sprintf("%s stays %s%s (template: %s)", rowLabel(c.steps), c.New, units[f.Path], c.Old)
	}
	return c
}

// hasPlainSides reports whether the old and the new value are both short scalars, and neither is secret.
func (c Change) hasPlainSides() bool {
	isPlain := func(v value.Value) bool {
		text, isScalar := v.Str()
		return isScalar && !v.Sensitive() && isShort(text)
	}
	old, new := c.sides()
	return isPlain(old) && isPlain(new)
}
