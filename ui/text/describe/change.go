package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/delta"
)

// Change is one setting of a resource, as it is now and as it will be.
type Change struct {
	Field    *diff.Field
	Label    string // "memory"
	Old, New string // None where there is no value
	Row      string // "memory 128 → 512"
	Why      string // why it is drift, unverified, blocked or not known yet
	Wider    string // a sentence about what it newly allows, or ""
	Drift    bool   // it undoes what somebody changed outside Reclaim
	Long     bool   // Old and New do not fit on a line: show Diff

	broad bool // it allows all actions, or anyone
}

// Changes lists what an item changes. For a create, these are all its settings.
func Changes(it *plan.Item) []Change {
	if it.Action == action.Create {
		var out []Change
		for _, name := range it.Desired.Keys() {
			out = append(out, ChangeOf(&diff.Field{Path: value.Path("").Child(name), Verdict: diff.Differs, Desired: it.Desired[name]}))
		}
		return out
	}
	if it.Why.Has(words.FinishesOnly) { // its fields differ only from the incomplete record
		return nil
	}
	out := FieldChanges(it.Fields)
	for i := range out {
		// After an interrupted write, a difference from the record may be our own.
		if c := &out[i]; it.Status == record.Created && it.Action != action.Adopt && drifted(c.Field) {
			c.Drift, c.Why = true, "somebody changed it since the last deploy"
			if was := Value(c.Field.Recorded); isShort(was) && was != c.New {
				c.Why += ", which set " + was
			}
		}
	}
	return out
}

// FieldChanges lists the fields that differ, or may differ once they are known.
func FieldChanges(fields []diff.Field) []Change {
	out := pick(fields, func(f *diff.Field) bool {
		return f.Verdict == diff.Differs || f.Verdict == diff.Changed || f.Verdict == diff.Removed || f.Verdict == diff.Unknown
	})
	hasContent := slices.ContainsFunc(out, func(c Change) bool {
		return c.Field.Path.Top() == "Code" && !isChecksum(c.Field.Path) || c.Field.Path == "Content"
	})
	return slices.DeleteFunc(out, func(c Change) bool { return hasContent && isChecksum(c.Field.Path) })
}

// Unverified lists the template's settings that no read could confirm.
func Unverified(fields []diff.Field) []Change {
	return pick(fields, func(f *diff.Field) bool {
		return f.Verdict == diff.Unverified && !f.Folded && !f.Outside && f.ManagedBy == ""
	})
}

// BlockedFields lists the settings that may not be read, or that came back with an impossible value.
func BlockedFields(fields []diff.Field) []Change {
	return pick(fields, func(f *diff.Field) bool { return f.Verdict == diff.Blocked || f.Verdict == diff.Invalid })
}

// Diff compares the two values line by line. Unless all is set, equal parts are folded.
func (c Change) Diff(all bool) []Line {
	old, new := sides(c.Field)
	return Diff(old, new, all)
}

// Label is what people call a setting.
func Label(path value.Path) string { return words.Setting(string(path)) }

// Observed is a field's value as it was read. A tag is reduced to its value, since its label has the key.
func Observed(f *diff.Field) string {
	if f.Path == "RetentionInDays" && f.Verdict == diff.Differs && !IsSet(f.Observed) {
		return "forever"
	}
	return Value(tagValue(f.Observed))
}

// MayBeSecret reports a value to show only on request: a variable that somebody else added may contain a secret.
func MayBeSecret(f *diff.Field) bool {
	return f.Outside && f.Path.Top() != "Tags" && !PlainProperty(f)
}

// PlainProperty reports a field that is a whole property with a single value.
func PlainProperty(f *diff.Field) bool {
	_, scalar := f.Observed.Str()
	return scalar && f.Path.Top() == string(f.Path)
}

var units = map[value.Path]string{"RetentionInDays": " days"}

func pick(fields []diff.Field, match func(*diff.Field) bool) []Change {
	return lists.Map(lists.Where(fields, match), ChangeOf)
}

func isChecksum(p value.Path) bool { return p == "CodeSha256" || p == "Sha256" || p == "Code.Sha256" }

// sides takes the recorded value as the old one where a read does not return it.
func sides(f *diff.Field) (old, new value.Value) {
	old, new = f.Observed, f.Desired
	if !IsSet(old) && (f.Verdict == diff.Changed || f.Verdict == diff.Removed) {
		old = f.Recorded
	}
	if f.Path == "Code" && new.Get("ZipFile").IsSet() && (old.Get("ZipFile").IsSet() || !IsSet(old)) {
		return old.Get("ZipFile"), new.Get("ZipFile")
	}
	if strings.HasSuffix(string(f.Path), "]") {
		return tagValue(old), tagValue(new)
	}
	return old, new
}

func tagValue(v value.Value) value.Value {
	if len(v.Fields()) == 2 && v.Get("Key").IsSet() && v.Get("Value").IsSet() {
		return v.Get("Value")
	}
	return v
}

// drifted is true only where it is certain. AWS respells documents and names, so "not as recorded" proves drift only for plain values.
func drifted(f *diff.Field) bool {
	if f.Verdict != diff.Differs {
		return false
	}
	if value.Equal(f.Recorded, f.Desired) {
		return true
	}
	was, ok := f.Recorded.Str()
	now, also := f.Observed.Str()
	return ok && also && !strings.ContainsAny(was+now, "{[:") && !strings.EqualFold(was, now) && !value.EqualNumber(was, now)
}

// ChangeOf describes one field, whether it changes or not.
func ChangeOf(f *diff.Field) Change {
	old, new := sides(f)
	c := Change{Field: f, Label: Label(f.Path), Old: Value(old), New: Value(new), Why: f.Reason}
	if f.Path == "RetentionInDays" && !IsSet(old) {
		c.Old = "forever"
	}
	c.Long = !isChecksum(f.Path) && (isLong(old, c.Old) || isLong(new, c.New))
	if f.Code == words.FieldMissing || f.Code == words.FieldWaits {
		c.Why = "" // the values say that already
	}
	if f.Code == words.FieldChanged && IsSet(f.Recorded) && !IsSet(f.Observed) { // the diff is sound, so why no read shows it would only worry
		c.Why = words.FieldFromRecord.With().String()
	}
	switch f.Verdict {
	case diff.Unverified:
		c.Row = c.Label + " cannot be compared"
	case diff.Blocked:
		c.Row = c.Label + " cannot be read"
	case diff.Invalid:
		c.Row = c.Label + " has an impossible value"
	default:
		if !c.widen(old, new) {
			c.Row = c.summary(old, new)
		}
	}
	return c
}

func isLong(v value.Value, text string) bool { return !isShort(text) && v.Kind() != value.Unknown }

// summary is the row of a change that does not widen permissions.
func (c *Change) summary(old, new value.Value) string {
	unit := units[c.Field.Path]
	_, oldScalar := old.Str()
	_, newScalar := new.Str()
	switch {
	case c.Field.Verdict == diff.Unknown:
		return c.Label + " known during the deploy"
	case !IsSet(new):
		return c.Label + " removed"
	case isChecksum(c.Field.Path), c.Field.Path == "Code" && !newScalar, old.Sensitive(), new.Sensitive():
		return c.Label + " changes"
	case !IsSet(old) && (c.Long || !newScalar || strings.HasSuffix(c.Label, " "+c.New)):
		return "+ " + c.Label
	case !IsSet(old):
		return "+ " + c.Label + "=" + c.New + unit
	case oldScalar && newScalar && !c.Long:
		return c.Label + " " + c.Old + " → " + c.New + unit
	case delta.IsCode(old, new):
		added, gone, changed := delta.Count(delta.Lines(old, new))
		return c.Label + ": " + words.Count(max(added+changed, gone+changed, 1), "line")
	case newScalar && strings.Contains(c.Old+c.New, " ") && !strings.HasPrefix(c.New, "{"): // a part of a sentence says nothing
		return c.Label + " changes"
	}
	return c.Label + nestedSummary(changedLeaves(delta.Between("", old, new)))
}

// nestedSummary names the changes inside a list or document if they are few, and counts them otherwise.
func nestedSummary(leaves []delta.Node) string {
	if len(leaves) == 0 {
		return " changes"
	}
	if len(leaves) > 2 {
		return fmt.Sprintf(": %d changes", len(leaves))
	}
	var parts []string
	for _, n := range leaves {
		name, old, new := Label(value.Path(n.Name)), shorten(Value(n.Old)), shorten(Value(n.New))
		if len(n.Kids) > 0 {
			_, id, _ := strings.Cut(n.Name, "=")
			name, old, new = cmp.Or(id, name, "1 item"), "", ""
		}
		switch n.Op {
		case delta.Added:
			parts = append(parts, words.Join(" ", "+", name, new))
		case delta.Gone:
			parts = append(parts, words.Join(" ", "-", name, old))
		default:
			if old == new { // the difference was cut off
				return " changes"
			}
			parts = append(parts, words.Join(" ", name, old, "→", new))
		}
	}
	return " " + strings.Join(parts, " ")
}

// changedLeaves counts something that comes or goes as a whole once.
func changedLeaves(nodes []delta.Node) (out []delta.Node) {
	for _, n := range nodes {
		if n.Op == delta.Changed && len(n.Kids) > 0 {
			out = append(out, changedLeaves(n.Kids)...)
		} else if n.Op != delta.Same {
			out = append(out, n)
		}
	}
	return out
}
