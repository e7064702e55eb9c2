package value

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// Markers in stored JSON. Templates may not use the first two as an object's only key. The third wraps a read object that does.
const (
	markSensitive = "$sensitive" // keyed hash, or "" when the value was never sealed
	markUnknown   = "$unknown"   // what it waits for
	markPlain     = "$plain"     // the object itself
	markParts     = "$parts"     // beside markUnknown: the known text and its gaps
)

// MarshalJSON writes {"$sensitive": HASH} and {"$unknown": […]} markers, never a secret's text. Seal first, or the hash is empty.
func (v Value) MarshalJSON() ([]byte, error) {
	switch {
	case v.kind == Hash:
		return json.Marshal(map[string]string{markSensitive: v.text})
	case v.kind == Unknown && v.sensitive:
		return json.Marshal(map[string]any{markSensitive: "", markUnknown: v.refs()})
	case v.kind == Unknown && len(v.Parts()) > 1:
		return json.Marshal(map[string]any{markUnknown: v.refs(), markParts: v.Parts()})
	case v.kind == Unknown:
		return json.Marshal(map[string]any{markUnknown: v.refs()})
	case v.sensitive:
		return json.Marshal(map[string]string{markSensitive: ""})
	case v.kind == List:
		return json.Marshal(v.Items())
	case v.kind == Object && marksOnly(v.Fields()):
		return json.Marshal(map[string]Map{markPlain: v.Fields()})
	case v.kind == Object:
		return json.Marshal(v.Fields())
	default:
		return marshalPlain(v)
	}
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

func marshalPlain(v Value) ([]byte, error) {
	switch v.kind {
	case Bool:
		return []byte(v.text), nil
	case Number:
		if json.Valid([]byte(v.text)) {
			return []byte(v.text), nil
		}
		return json.Marshal(v.text)
	case String, Hash:
		return json.Marshal(v.text)
	default:
		return []byte("null"), nil
	}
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

// parseScalar reads a JSON string or number. Most values are one, and a decoder for each would be the largest cost of
// loading records.
func parseScalar(b []byte) (Value, bool) {
	switch {
	case len(b) == 0:
		return Value{}, false
	case b[0] == '"':
		var s string
		err := json.Unmarshal(b, &s)
		return Value{kind: String, text: s}, err == nil
	case b[0] == '-', b[0] >= '0' && b[0] <= '9':
		return Num(string(bytes.TrimSpace(b))), json.Valid(b)
	}
	return Value{}, false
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
