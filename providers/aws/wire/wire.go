// Package wire has helpers for reading values into requests and out of responses.
//
// They never fill in a default or a zero. Most reveal secrets, so use [Shown] and [Conceal] for text that users see.
package wire

import (
	"bytes"
	"encoding/json"
	"errors"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Set reports whether v is neither absent nor null.
func Set(v value.Value) bool { return !v.IsNil() }

// Empty reports whether v is absent, null, "", [] or {}.
func Empty(v value.Value) bool {
	switch v.Kind() {
	case value.String:
		return v.Reveal() == ""
	case value.List:
		return len(v.Items()) == 0
	case value.Object:
		return len(v.Fields()) == 0
	default:
		return !Set(v)
	}
}

// Name returns the text of a scalar, sensitive or not, or else "". For requests only.
func Name(v value.Value) string {
	if v.IsScalar() {
		return v.Reveal()
	}
	return ""
}

// Strings returns the strings of a list, or nil if it is absent. An empty list is not nil.
func Strings(v value.Value) []string {
	if v.Kind() != value.List {
		return nil
	}
	out := make([]string, 0, len(v.Items()))
	for _, e := range v.Items() {
		out = append(out, Name(e))
	}
	return out
}

// Document returns a JSON param as text. It avoids HTML escapes, which would count against the size limits of policies.
func Document(v value.Value) (string, error) {
	if v.Kind() == value.String {
		return v.Reveal(), nil
	}
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(QuotePolicyNumbers(v).Plain()); err != nil {
		return "", err
	}
	return strings.TrimSuffix(b.String(), "\n"), nil
}

// SameDocument reports whether two TJSON values are the same JSON, whichever way each is written.
func SameDocument(a, b value.Value) bool {
	return value.Equal(QuotePolicyNumbers(Parsed(a)), QuotePolicyNumbers(Parsed(b)))
}

// Parsed decodes a string that contains JSON, and returns other values unchanged.
func Parsed(v value.Value) value.Value {
	if v.Kind() != value.String {
		return v
	}
	if doc, err := value.ParseJSON([]byte(v.Reveal())); err == nil {
		return doc
	}
	return v
}

// Shown returns text for display, with secrets masked.
func Shown(v value.Value) string {
	if s, ok := v.Str(); ok {
		return s
	}
	return v.String()
}

// Tags returns the tags of a list of {Key, Value} or of a map. A tag whose name is only a hash is left out.
func Tags(v value.Value) map[string]string {
	tags := map[string]string{}
	for name, e := range v.Fields() {
		tags[name] = Name(e)
	}
	for _, e := range v.Items() {
		if name := e.Get("Key"); name.IsScalar() {
			tags[name.Reveal()] = Name(e.Get("Value"))
		}
	}
	return tags
}

// TagList is the reverse of Tags for types that write tags as a list, sorted by name.
func TagList(tags map[string]string) value.Value {
	list := make([]value.Value, 0, len(tags))
	for _, name := range slices.Sorted(maps.Keys(tags)) {
		list = append(list, value.OfMap(value.Map{"Key": value.Of(name), "Value": value.Of(tags[name])}))
	}
	return value.ListOf(list...)
}

// TagChange returns the tags to set and to remove. It removes only recorded tags, and ignores ownership and system tags (S4, S26).
// observed is nil if the tags could not be read.
func TagChange(desired, recorded, observed map[string]string) (set map[string]string, remove []string) {
	set = map[string]string{}
	for name, text := range desired {
		have, ok := observed[name]
		if !resource.IsMark(name) && (!ok || have != text) {
			set[name] = text
		}
	}
	for _, name := range slices.Sorted(maps.Keys(recorded)) {
		_, wanted := desired[name]
		_, seen := observed[name]
		mayExist := seen || observed == nil
		if !wanted && !resource.IsMark(name) && mayExist {
			remove = append(remove, name)
		}
	}
	return set, remove
}

// Pick returns the named params.
func Pick(params value.Map, names []string) value.Map {
	out := value.Map{}
	for _, n := range names {
		out[n] = params[n]
	}
	return out
}

// Whole refuses params with a hashed or unknown value, which cannot be sent (S15).
func Whole(operation string, params value.Map) error {
	v := value.OfMap(params)
	if !v.HasHash() && !v.HasUnknown() {
		return nil
	}
	return &resource.Error{
		Kind:     resource.Rejected,
		Op:       operation,
		Executed: resource.No,
		Err:      errors.New("a secret or unknown value is not available; pass the template and its parameters again"),
	}
}

// Conceal masks the secrets of params in err, because services quote what they refuse (S32).
func Conceal(err error, params value.Map) error {
	e, ok := errors.AsType[*resource.Error](err)
	if !ok || e.Err == nil || resource.Interrupted(err) {
		return err
	}
	text := value.OfMap(params).Mask(e.Err.Error(), "(sensitive)")
	if text == e.Err.Error() {
		return err
	}
	c := *e
	c.Err = errors.New(text)
	return &c
}

// Time reads a time: seconds or milliseconds since 1970, or text. As in CloudFormation, text without a zone is in UTC.
// It returns the zero time for anything else.
func Time(v value.Value) time.Time {
	if n, err := strconv.ParseFloat(v.Reveal(), 64); err == nil {
		if n < 1e11 { // as milliseconds that would be before 1974
			n *= 1000
		}
		return time.UnixMilli(int64(math.Round(n))).UTC()
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05", "2006-01-02T15:04Z07:00", "2006-01-02T15:04", time.DateOnly} {
		if at, err := time.Parse(layout, v.Reveal()); err == nil {
			return at.UTC()
		}
	}
	return time.Time{}
}

// Like returns v, marked as sensitive if origin is.
func Like(origin, v value.Value) value.Value {
	if origin.Sensitive() {
		return v.AsSensitive()
	}
	return v
}

// Compact returns m without its empty members.
func Compact(m value.Map) value.Map {
	m = maps.Clone(m)
	maps.DeleteFunc(m, func(_ string, v value.Value) bool { return Empty(v) })
	return m
}

// Index returns the items of a list by the text of one member.
func Index(list value.Value, member string) value.Map {
	items := value.Map{}
	for _, item := range list.Items() {
		items[Name(item.Get(member))] = item
	}
	return items
}

// Object returns an object with one member.
func Object(name string, v any) value.Value { return value.OfMap(value.Map{name: value.Of(v)}) }
