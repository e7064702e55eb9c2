package value

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
)

// Markers in stored JSON. Templates may not use the first two as an object's only key. The third wraps a read object that does.
const (
	markSensitive = "$sensitive" // keyed hash, or "" when the value was never sealed
	markUnknown   = "$unknown"   // what it waits for
	markPlain     = "$plain"     // the object itself
	markParts     = "$parts"     // beside markUnknown: the known text and its gaps
)

// MarshalJSON writes {"$sensitive": HASH} and {"$unknown": […]} markers, never a secret's text. Seal first, or the hash is empty.
func (v Value) MarshalJSON() ([]byte, error) { return appendJSON(make([]byte, 0, 64), v), nil }

// appendJSON appends what encoding/json would write, byte for byte, because the fingerprints of stored plans depend on it.
// That package would check a nested value again at each level, which was the largest cost of writing records and plans.
func appendJSON(b []byte, v Value) []byte {
	switch {
	case v.kind == Hash, v.kind == Unknown, v.sensitive:
		return append(b, mustSucceed(json.Marshal(markerOf(v)))...)
	case v.kind == List:
		return appendItems(b, v.Items())
	case v.kind == Object && marksOnly(v.Fields()):
		b = append(b, `{"`+markPlain+`":`...)
		return append(appendMembers(b, v.Fields()), '}')
	case v.kind == Object:
		return appendMembers(b, v.Fields())
	case v.kind == Bool, v.kind == Number && json.Valid([]byte(v.text)):
		return append(b, v.text...)
	case v.kind == String, v.kind == Number:
		return appendString(b, v.text)
	default:
		return append(b, "null"...)
	}
}

// markerOf returns the object that stands for a sensitive or unknown value.
func markerOf(v Value) map[string]any {
	switch {
	case v.kind == Hash:
		return map[string]any{markSensitive: v.text}
	case v.kind != Unknown:
		return map[string]any{markSensitive: ""}
	case v.sensitive:
		return map[string]any{markSensitive: "", markUnknown: v.refs()}
	case len(v.Parts()) > 1:
		return map[string]any{markUnknown: v.refs(), markParts: v.Parts()}
	default:
		return map[string]any{markUnknown: v.refs()}
	}
}

func appendItems(b []byte, items []Value) []byte {
	b = append(b, '[')
	for i, item := range items {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendJSON(b, item)
	}
	return append(b, ']')
}

func appendMembers(b []byte, m Map) []byte {
	b = append(b, '{')
	for i, name := range m.Keys() {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(appendString(b, name), ':')
		b = appendJSON(b, m[name])
	}
	return append(b, '}')
}

func appendString(b []byte, text string) []byte {
	if !isVerbatim(text) {
		return append(b, mustSucceed(json.Marshal(text))...)
	}
	b = append(b, '"')
	b = append(b, text...)
	return append(b, '"')
}

// isVerbatim reports whether a text is printable ASCII that encoding/json does not escape.
func isVerbatim(text string) bool {
	for _, c := range []byte(text) {
		switch c {
		case '"', '\\', '<', '>', '&':
			return false
		}
		if c < ' ' || c > '~' {
			return false
		}
	}
	return true
}

// marksOnly reports whether an object would be taken for a marker.
func marksOnly(m Map) bool {
	for k := range m {
		switch k {
		case markSensitive, markUnknown, markPlain:
		case markParts:
			if !m[markUnknown].IsSet() {
				return false
			}
		default:
			return false
		}
	}
	return len(m) > 0
}

// UnmarshalJSON reads what MarshalJSON writes. Sensitive parts come back as Hash values.
func (v *Value) UnmarshalJSON(b []byte) error {
	if plain, ok := parseScalar(b); ok {
		*v = plain
		return nil
	}
	raw, err := decode(b)
	if err != nil {
		return fmt.Errorf("read value: %w", err)
	}
	*v = build(raw, true)
	return nil
}

// decode reads one JSON document.
func decode(b []byte) (any, error) {
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.UseNumber()
	var raw any
	if err := dec.Decode(&raw); err != nil {
		return nil, err
	}
	if _, err := dec.Token(); err != io.EOF {
		return nil, errors.New("more than one value")
	}
	return raw, nil
}

// parseScalar reads a JSON string, number, boolean or null. Most values are one, and a decoder for each would be the largest cost of
// loading records.
func parseScalar(b []byte) (Value, bool) {
	switch {
	case len(b) == 0:
		return Value{}, false
	case string(b) == "null":
		return Of(nil), true
	case string(b) == "true", string(b) == "false":
		return Of(b[0] == 't'), true
	case b[0] == '"':
		return parseString(b)
	case b[0] == '-', b[0] >= '0' && b[0] <= '9':
		return Num(string(bytes.TrimSpace(b))), json.Valid(b)
	}
	return Value{}, false
}

// parseString reads JSON that begins with a quote.
func parseString(b []byte) (Value, bool) {
	text, isClosed := strings.CutSuffix(string(b[1:]), `"`)
	if isClosed && isVerbatim(text) {
		return Value{kind: String, text: text}, true
	}
	var unescaped string
	err := json.Unmarshal(b, &unescaped)
	return Value{kind: String, text: unescaped}, err == nil
}

// ParseJSON reads one JSON document as a Value; markers are not interpreted.
func ParseJSON(b []byte) (Value, error) {
	raw, err := decode(b)
	if err != nil {
		return Value{}, fmt.Errorf("read JSON: %w", err)
	}
	return build(raw, false), nil
}

// build converts what encoding/json has decoded. With marks it turns markers back into the values that they stand for.
func build(raw any, marks bool) Value {
	switch r := raw.(type) {
	case json.Number:
		return Num(r.String())
	case []any:
		return ListOf(mapItems(r, func(e any) Value { return build(e, marks) })...)
	case map[string]any:
		if marks {
			if v, ok := fromMarker(r); ok {
				return v
			}
		}
		return OfMap(mapFields(r, func(e any) Value { return build(e, marks) }))
	default:
		return Of(raw)
	}
}

// fromMarker decodes a sensitive, unknown or wrapped value.
func fromMarker(r map[string]any) (Value, bool) {
	hash, sensitive := r[markSensitive].(string)
	waits, unknown := r[markUnknown].([]any)
	plain, object := r[markPlain].(map[string]any)
	parts, partial := r[markParts].([]any)
	switch {
	case len(r) == 2 && unknown && partial:
		return Value{kind: Unknown, data: awaited{refs: decodeTexts(waits), parts: decodeParts(parts)}}, true
	case len(r) == 1 && sensitive:
		return HashOf(hash), true
	case len(r) == 1 && object:
		return OfMap(mapFields(plain, func(e any) Value { return build(e, true) })), true
	case len(r) == 1 && unknown:
		return Wait(decodeTexts(waits)...), true
	case len(r) == 2 && unknown && sensitive:
		return Wait(decodeTexts(waits)...).AsSensitive(), true
	}
	return Value{}, false
}

// Plain returns v as plain Go data for encoding/json and templates of request bodies: sensitive text included. Use it
// only where the result goes to the service.
func (v Value) Plain() any {
	switch v.kind {
	case Bool:
		return v.Reveal() == "true"
	case Number:
		return json.Number(v.Reveal())
	case String, Hash:
		return v.Reveal()
	case List:
		l := make([]any, len(v.Items()))
		for i, e := range v.Items() {
			l[i] = e.Plain()
		}
		return l
	case Object:
		m := make(map[string]any, len(v.Fields()))
		for k, e := range v.Fields() {
			m[k] = e.Plain()
		}
		return m
	default:
		return nil
	}
}
