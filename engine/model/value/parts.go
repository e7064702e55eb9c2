package value

import (
	"encoding/json"
	"slices"
)

// Part is a piece of a text that is not known as a whole: either known text, or a gap.
type Part struct {
	Text  string
	Waits []string // of a gap; never nil there
}

// IsGap reports whether the part is not known yet.
func (p Part) IsGap() bool { return p.Waits != nil }

// MarshalJSON writes known text as a string, and a gap as the list of what it waits for.
func (p Part) MarshalJSON() ([]byte, error) {
	if p.IsGap() {
		return json.Marshal(p.Waits)
	}
	return json.Marshal(p.Text)
}

// awaited is the content of an Unknown.
type awaited struct {
	refs []string
	// parts only affect what is displayed or masked, so no equality check or digest reads them. They are nil if no text
	// is known, or if the value is sensitive.
	parts []Part
}

// Parts returns the pieces of an Unknown or of a plain scalar. A sensitive Unknown is one gap, and other values have no parts.
func (v Value) Parts() []Part {
	if text, ok := v.Str(); ok {
		return []Part{{Text: text}}
	}
	if v.kind != Unknown {
		return nil
	}
	a := v.data.(awaited)
	if a.parts == nil {
		return []Part{{Waits: a.refs}}
	}
	return a.parts
}

// OfParts joins parts. The result is a String if none is a gap, and otherwise an Unknown that keeps the known text for display.
func OfParts(parts ...Part) Value {
	refs := []string{}
	var joined []Part
	for len(parts) > 0 {
		if parts[0].IsGap() {
			refs = append(refs, parts[0].Waits...)
			joined = append(joined, parts[0])
			parts = parts[1:]
			continue
		}
		var text []byte
		for ; len(parts) > 0 && !parts[0].IsGap(); parts = parts[1:] {
			text = append(text, parts[0].Text...)
		}
		if len(text) > 0 {
			joined = append(joined, Part{Text: string(text)})
		}
	}
	slices.Sort(refs)
	switch {
	case len(joined) == 0:
		return Of("")
	case len(joined) > 1:
		return Value{kind: Unknown, data: awaited{refs: slices.Compact(refs), parts: joined}}
	case joined[0].IsGap():
		return Wait(slices.Compact(refs)...)
	default:
		return Of(joined[0].Text)
	}
}

// WithoutParts returns v with nothing left of each Unknown but what it waits for.
func (v Value) WithoutParts() Value {
	if !v.HasUnknown() {
		return v
	}
	return v.Rewrite(func(e Value) Value {
		if e.kind == Unknown {
			return Wait(e.refs()...)
		}
		return e
	})
}

// refs returns what an Unknown waits for.
func (v Value) refs() []string { return v.data.(awaited).refs }

// decodeParts reads what Part.MarshalJSON wrote.
func decodeParts(raw []any) []Part {
	var parts []Part
	for _, e := range raw {
		if waits, gap := e.([]any); gap {
			parts = append(parts, Part{Waits: decodeTexts(waits)})
			continue
		}
		text, _ := e.(string)
		parts = append(parts, Part{Text: text})
	}
	return parts
}

func decodeTexts(raw []any) []string {
	texts := make([]string, len(raw))
	for i, e := range raw {
		texts[i], _ = e.(string)
	}
	return texts
}
