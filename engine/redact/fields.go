package redact

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

func placeOf(path value.Path) (at place) {
	for _, step := range path.Steps() {
		if !step.Bracketed {
			at = append(at, step.Name)
		}
	}
	return at
}

// field hides the values of a comparison.
func (h *hider) field(f diff.Field) diff.Field {
	at := placeOf(f.Path)
	hide := func(v value.Value) value.Value { return h.value(at, v) }
	if strings.HasSuffix(string(f.Path), "].Name") && f.Observed.IsScalar() { // as in Environment[0].Name
		hide = h.shown
	}
	f.Normalized = hide(f.Normalized)
	f.Observed = hide(f.Observed)
	f.Desired = hide(f.Desired)
	f.Recorded = hide(f.Recorded)
	f.Added = lists.Map(f.Added, hide)
	h.itemKeys(f.Path)
	return f
}

// withoutStrings hides every string of the edits of unread resources. A plan's Disclosure does not cover those edits,
// so it would not withhold a key that they replace.
func withoutStrings(edits map[string][]diff.Field) map[string][]diff.Field {
	edits = maps.Clone(edits)
	for id, fields := range edits {
		edits[id] = lists.Map(fields, func(f diff.Field) diff.Field {
			h := hider{numbered: true}
			hide := func(v value.Value) value.Value {
				hasText := v.Kind() == value.String || v.Kind() == value.Unknown
				if !hasText || v.Sensitive() {
					return v
				}
				return value.Of(h.hide(v.String()))
			}
			f.Recorded = f.Recorded.Rewrite(hide)
			f.Desired = f.Desired.Rewrite(hide)
			return f
		})
	}
	return edits
}

// itemKeys hides the values that identify list items in a path.
func (h *hider) itemKeys(path value.Path) {
	for _, step := range path.Steps() {
		isName := slices.Contains(nameMembers, step.Field) || strings.HasSuffix(step.Field, "Name")
		if step.Field != "" && !isName { // Mask.path masks what is hidden here, as in Subscription[Endpoint=…].
			h.text(place{step.Field}, step.Name)
		}
	}
}

// path masks the values that identify list items.
func (m *Mask) path(path value.Path) value.Path {
	list, item, found := strings.Cut(string(path), "[")
	if !found {
		return path
	}
	return value.Path(list + "[" + m.Text(item))
}

// access hides the condition values and the description of a change of access. An approver needs all the rest.
func (h *hider) access(c exposure.Change) exposure.Change {
	for _, text := range []*string{&c.Subject, &c.Ports, &c.Peer, &c.Old, &c.New} {
		*text = h.mask.nameParameters(*text)
	}
	for _, texts := range []*[]string{&c.Principals, &c.Actions, &c.Resources, &c.ExistingData} {
		*texts = lists.Map(*texts, h.mask.nameParameters)
	}
	c.Condition = exposure.FormatConditions(lists.Map(c.Conditions(), h.condition))
	c.Note = h.text(nil, c.Note)
	return c
}
