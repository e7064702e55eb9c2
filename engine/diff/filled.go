package diff

import (
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Filled is what a service filled in on a new object, as sorted keyed hashes: a read may repeat a secret (S29, S32).
// It covers Loose params, whose schemas do not say what the service fills in.
type Filled []string

const (
	maxFilled = 1000 // hashes; more might not fit into a record
	hashChars = 12
	keyCheck  = "" // its hash shows whether the key is still the same
)

// KeepsFilled reports whether the type needs a read to learn what the service fills in, and the result can be recorded.
func KeepsFilled(schema *resource.Schema, s value.Sealer) bool {
	return s.HasKey() && slices.ContainsFunc(schema.Params, func(f resource.Field) bool { return f.Loose })
}

// FilledIn returns what a read shows beyond the recorded params; nil where that cannot be kept.
func FilledIn(schema *resource.Schema, recorded value.Map, obs *resource.Observation, s value.Sealer) Filled {
	if !KeepsFilled(schema, s) {
		return nil
	}
	texts := []string{keyCheck}
	for i := range schema.Params {
		f := &schema.Params[i]
		path := value.Path("").Child(f.Name)
		if _, unread := gapInside(obs.Gaps, path); unread || recorded[f.Name].HasSensitive() || recorded[f.Name].HasReference() {
			texts = append(texts, f.Name)
		} else if f.Loose && !value.Equal(recorded[f.Name], obs.Params[f.Name]) {
			eachScalar(f, path, obs.Params[f.Name], func(_ value.Path, text string) { texts = append(texts, text) })
		}
	}
	if len(texts) > maxFilled {
		return nil
	}
	for _, f := range Compare(Input{Schema: schema, Desired: recorded, Recorded: recorded, Observed: obs, Sealer: s}).Fields {
		if f.Keep && !f.Outside && !f.Observed.HasSensitive() && len(texts) < maxFilled {
			texts = append(texts, entryText(f.Path, f.Observed))
		}
	}
	return Filled{}.with(s, texts)
}

// entryText stands for entries that the service put into a map. No write repeats them: it may derive them from ours, or refuse them.
// Unlike the other hashes it stays valid after an update, because it has the exact path and never one of our values.
func entryText(path value.Path, v value.Value) string {
	return "entry " + string(path) + "=" + v.String()
}

// Except stops tracking these params, because the service may fill them in again after an update.
func (f Filled) Except(s value.Sealer, params []string) Filled {
	if !f.has(s, keyCheck) {
		return nil
	}
	return f.with(s, params)
}

func (f Filled) with(s value.Sealer, texts []string) Filled {
	f = slices.Clone(f)
	for _, text := range texts {
		f = append(f, shortHash(s, text))
	}
	slices.Sort(f)
	return slices.Compact(f)
}

func (f Filled) has(s value.Sealer, text string) bool {
	return len(f) > 0 && s.HasKey() && slices.Contains(f, shortHash(s, text))
}

func shortHash(s value.Sealer, text string) string { return s.Sum([]byte(text))[:hashChars] }

// subscript matches [3] and [Key="a"] in a path. Hashes leave them out, because services reorder lists.
var subscript = regexp.MustCompile(`\[(?:"(?:[^"\\]|\\.)*"|[^\]"])*\]`)

// eachScalar visits the scalars in v that a user can set and that are no secret, each as "path=value".
func eachScalar(f *resource.Field, path value.Path, v value.Value, visit func(path value.Path, text string)) {
	switch {
	case f.ReadOnly || f.Sensitive || v.Sensitive() || isEmpty(v):
	case v.Kind() == value.List:
		for i, item := range v.Items() {
			eachScalar(elem(f), path.At(i), item, visit)
		}
	case v.Kind() == value.Object:
		for name, m := range v.Fields() {
			if len(f.Fields) == 0 || f.Lookup(name) != nil { // services add members that are newer than the schema
				eachScalar(member(f, name), path.Child(name), m, visit)
			}
		}
	default:
		visit(path, subscript.ReplaceAllString(string(path), "")+"="+v.Reveal())
	}
}

// markAddedLater marks the last field as set outside where it holds a value that the new object did not have.
func (w *walker) markAddedLater(p place) {
	last, s := &w.fields[len(w.fields)-1], w.compare.sealer
	if last.Outside || !p.f.Loose || p.f == loose || p.f.Default.IsSet() || p.hidden() ||
		!w.atCreate.has(s, keyCheck) || w.atCreate.has(s, p.path.Top()) {
		return
	}
	later, inList := false, true
	eachScalar(p.f, p.path, p.read, func(path value.Path, text string) {
		if !w.atCreate.has(s, text) {
			later, inList = true, inList && strings.Contains(string(path), "[")
		}
	})
	if later {
		last.Outside, last.ListGrew, last.Folded = true, inList, false
		last.explain(words.FieldLater.With())
	}
}
