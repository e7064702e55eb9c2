// Package value represents the data of templates, records and reads.
//
// A [Value] is immutable JSON that can also be unknown until deploy time, or sensitive. Printing or encoding a sensitive value writes a
// marker, so it cannot leak by accident; [Value.Reveal] returns its text. A [Sealer] replaces secrets with keyed hashes for storage.
// No function but Reveal and those built on it may give out a secret's text. Start with Value in value.go, then json.go and seal.go.
package value

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Kind says which shape a Value has.
type Kind uint8

const (
	// Absent is the zero Value: not set at all. It is different from Null and from an empty string.
	Absent Kind = iota
	Null
	Bool
	Number // decimal text as written; compare with EqualNumber
	String
	List
	Object
	// Unknown waits for something that does not exist yet; Waits names what, and Parts has the text that is known around it.
	Unknown
	// Hash is all that is left of a sensitive value after Seal: a keyed hash of it.
	Hash
)

// String returns the kind as a word for messages.
func (k Kind) String() string {
	return [...]string{"absent", "null", "boolean", "number", "string", "list", "object", "unknown", "sensitive"}[k]
}

// Value is immutable: every change makes a new one. The zero Value is Absent.
type Value struct {
	kind      Kind
	sensitive bool
	unmarked  bool   // see AsUnmarked
	text      string // Bool: "true"/"false"; Number, String, Hash: the text
	data      any    // List: []Value; Object: Map; Unknown: awaited; of a sensitive value: **hidden
}

// hidden is the content of a sensitive value. It is behind two pointers because fmt ignores Formatter for unexported fields and %p, and
// follows one pointer.
type hidden struct {
	text    string
	data    any
	secrets []string // the secrets that a text was made of
}

func (v Value) content() (text string, data any) {
	if h, ok := v.data.(**hidden); ok {
		return (*h).text, (*h).data
	}
	return v.text, v.data
}

// Map is a JSON object: property name to value. A key that is missing is Absent.
type Map map[string]Value

// Of converts decoded JSON, ints, []string, map[string]string, Value and Map. It panics on other types.
func Of(v any) Value {
	switch v := v.(type) {
	case nil:
		return Value{kind: Null}
	case Value:
		return v
	case Map:
		return OfMap(v)
	case bool:
		return Value{kind: Bool, text: strconv.FormatBool(v)}
	case string:
		return Value{kind: String, text: v}
	case int:
		return Num(strconv.Itoa(v))
	case int32:
		return Num(strconv.FormatInt(int64(v), 10))
	case int64:
		return Num(strconv.FormatInt(v, 10))
	case json.Number:
		return Num(string(v))
	case float64:
		return Num(strconv.FormatFloat(v, 'f', -1, 64))
	case []Value:
		return ListOf(v...)
	case []string:
		return ListOf(mapItems(v, of)...)
	case []any:
		return ListOf(mapItems(v, of)...)
	case map[string]string:
		return OfMap(mapFields(v, of))
	case map[string]any:
		return OfMap(mapFields(v, of))
	}
	panic("value.Of: unsupported type")
}

func of[T any](v T) Value { return Of(v) }

// Num makes a Number from decimal text, kept as written.
func Num(text string) Value { return Value{kind: Number, text: text} }

// ListOf makes a List. It keeps v; do not change it afterwards.
func ListOf(v ...Value) Value {
	if v == nil {
		v = []Value{}
	}
	return Value{kind: List, data: v}
}

// OfMap makes an Object. It keeps m; do not change it afterwards.
func OfMap(m Map) Value {
	if m == nil {
		m = Map{}
	}
	return Value{kind: Object, data: m}
}

// Wait makes an Unknown that waits for the named attributes ("OrdersRole.Arn").
func Wait(refs ...string) Value {
	return Value{kind: Unknown, data: awaited{refs: append([]string{}, refs...)}}
}

// HashOf makes the Hash value that Seal leaves; text is the keyed hash itself.
func HashOf(text string) Value { return Value{kind: Hash, sensitive: true, text: text} }

// Kind returns the shape.
func (v Value) Kind() Kind { return v.kind }

// IsSet reports whether the value is anything but Absent.
func (v Value) IsSet() bool { return v.kind != Absent }

// IsNil reports whether the value is Absent or Null. Stored JSON has null for both.
func (v Value) IsNil() bool { return v.kind == Absent || v.kind == Null }

// IsScalar reports whether the value is a String, Number or Bool.
func (v Value) IsScalar() bool { return v.kind == String || v.kind == Number || v.kind == Bool }

// Sensitive reports whether the value itself is marked; see HasSensitive for what is inside.
func (v Value) Sensitive() bool { return v.sensitive }

// AsSensitive marks v and its children as sensitive. Absent stays Absent.
func (v Value) AsSensitive() Value {
	text, data := v.content()
	switch d := data.(type) {
	case []Value:
		data = mapItems(d, Value.AsSensitive)
	case Map:
		data = mapFields(d, Value.AsSensitive)
	}
	switch v.kind {
	case Absent:
		return v
	case Hash: // has no text of its own
		return v
	case Unknown: // its known parts may be the secret
		return Value{kind: Unknown, sensitive: true, data: awaited{refs: v.refs()}}
	}
	h := &hidden{text, data, v.secrets()}
	return Value{kind: v.kind, sensitive: true, unmarked: v.unmarked, data: &h}
}

// Reveal returns the text of a String, Number, Bool or Hash, sensitive or not. It is the only way to a sensitive
// text, so that every use can be found.
func (v Value) Reveal() string {
	text, _ := v.content()
	return text
}

// Str returns the text of a String, Number or Bool that is not sensitive, and whether there was one.
func (v Value) Str() (string, bool) {
	if v.sensitive || !v.IsScalar() {
		return "", false
	}
	return v.text, true
}

// IsTrue reports whether the value is true, as a boolean or as the string CloudFormation also takes.
func (v Value) IsTrue() bool { return (v.kind == Bool || v.kind == String) && v.Reveal() == "true" }

// IsFalse is IsTrue for false. A value that is absent or unknown is neither.
func (v Value) IsFalse() bool { return (v.kind == Bool || v.kind == String) && v.Reveal() == "false" }

// Int returns a Number or numeric String as an integer.
func (v Value) Int() (int64, bool) {
	if v.kind != Number && v.kind != String {
		return 0, false
	}
	text := v.Reveal()
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return n, true
	}
	d, ok := parseDecimal(text)
	if !ok || d.exp < 0 || len(d.digits)+d.exp > 19 { // no int64 is longer
		return 0, false
	}
	n, err := strconv.ParseInt(d.sign+"0"+d.digits+strings.Repeat("0", d.exp), 10, 64)
	if err != nil {
		return 0, false
	}
	return n, true
}

// Items returns the elements of a List, else nil. Do not change them.
func (v Value) Items() []Value {
	_, data := v.content()
	items, _ := data.([]Value)
	return items
}

// AsList is Items where a single value stands for a list of one, as in a policy.
func (v Value) AsList() []Value {
	if v.kind == List || v.IsNil() {
		return v.Items()
	}
	return []Value{v}
}

// Fields returns the members of an Object, else nil. Do not change them.
func (v Value) Fields() Map {
	_, data := v.content()
	fields, _ := data.(Map)
	return fields
}

// Get returns the member of an Object, Absent when there is none.
func (v Value) Get(key string) Value { return v.Fields()[key] }

// Waits returns what the Unknowns in v wait for, sorted, without repeats.
func (v Value) Waits() []string {
	if !v.HasUnknown() { // much cheaper than the walk
		return nil
	}
	var out []string
	v.Walk("", func(_ Path, e Value) bool {
		if e.kind == Unknown {
			out = append(out, e.refs()...)
		}
		return true
	})
	slices.Sort(out)
	return slices.Compact(out)
}

// HasUnknown reports whether v or anything inside it is Unknown.
func (v Value) HasUnknown() bool { return v.any(func(e Value) bool { return e.kind == Unknown }) }

// HasSensitive reports whether v or anything inside it is sensitive.
func (v Value) HasSensitive() bool { return v.any(func(e Value) bool { return e.sensitive }) }

// HasHash reports whether v or anything inside it is a Hash.
func (v Value) HasHash() bool { return v.any(func(e Value) bool { return e.kind == Hash }) }

func (v Value) any(ok func(Value) bool) bool {
	if ok(v) {
		return true
	}
	_, data := v.content()
	switch d := data.(type) {
	case []Value:
		return slices.ContainsFunc(d, func(e Value) bool { return e.any(ok) })
	case Map:
		for _, e := range d {
			if e.any(ok) {
				return true
			}
		}
	}
	return false
}

// Walk calls visit for v and, where visit returns true, for everything inside it, in sorted order.
func (v Value) Walk(at Path, visit func(Path, Value) bool) {
	if !visit(at, v) {
		return
	}
	_, data := v.content()
	switch d := data.(type) {
	case []Value:
		for i, e := range d {
			e.Walk(at.At(i), visit)
		}
	case Map:
		for _, k := range d.Keys() {
			d[k].Walk(at.Child(k), visit)
		}
	}
}

// Equal reports whether both have the same shape and text. Sensitivity takes no part; a Hash equals only the same
// Hash; an Unknown equals nothing, not even itself. Numbers are equal when they are the same number.
func Equal(a, b Value) bool {
	if a.kind != b.kind || a.kind == Unknown {
		return false
	}
	switch a.kind {
	case Absent, Null:
		return true
	case Number:
		return EqualNumber(a.Reveal(), b.Reveal())
	case List:
		return slices.EqualFunc(a.Items(), b.Items(), Equal)
	case Object:
		return maps.EqualFunc(a.Fields(), b.Fields(), Equal)
	default:
		return a.Reveal() == b.Reveal()
	}
}

// Equal lets cmp.Equal and cmp.Diff compare Values in tests.
func (v Value) Equal(o Value) bool { return v.sensitive == o.sensitive && Equal(v, o) }

// Keys returns the names in m, sorted.
func (m Map) Keys() []string {
	keys := make([]string, 0, len(m)) // preallocated, unlike slices.Sorted: this runs for thousands of maps
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}

// Text returns the text of member key where it is a plain String, Number or Bool; otherwise "".
func (m Map) Text(key string) string {
	text, _ := m[key].Str()
	return text
}

// With returns a copy of m with key set to v; an Absent v removes it.
func (m Map) With(key string, v Value) Map {
	c := make(Map, len(m)+1)
	maps.Copy(c, m)
	if v.IsSet() {
		c[key] = v
	} else {
		delete(c, key)
	}
	return c
}

// Without returns a copy of m without the named keys; m itself where none is named.
func (m Map) Without(keys ...string) Map {
	if len(keys) == 0 {
		return m
	}
	c := maps.Clone(m)
	for _, k := range keys {
		delete(c, k)
	}
	return c
}
