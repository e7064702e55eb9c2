package diff

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// invalid returns why a live value violates its schema, or the zero Message. The reason never contains the value. Loose
// schemas are too inexact to check.
func invalid(f *resource.Field, v value.Value) words.Message {
	standsForSecret := v.IsScalar() && v.HasReference() // See maskReferences.
	opaque := v.Kind() == value.Hash || v.Kind() == value.Unknown || standsForSecret
	if f.Loose || v.IsNil() || opaque {
		return words.Message{}
	}
	if f.Equal == resource.IAMPolicy {
		if document(v).Kind() != value.Object {
			return words.FieldNotPolicy.With()
		}
		return words.Message{}
	}
	if f.Equal == resource.EmptyIsNil && isEmpty(v) {
		return words.Message{}
	}
	switch f.Type {
	case resource.TString:
		return invalidString(f, v)
	case resource.TInt:
		return invalidInt(f, v)
	case resource.TBool:
		if v.Kind() != value.Bool && v.Reveal() != "true" && v.Reveal() != "false" {
			return words.FieldNotBoolean.With()
		}
	case resource.TList:
		return invalidList(f, v)
	case resource.TObject, resource.TMap:
		return invalidObject(f, v)
	case resource.TJSON:
		if document(v).Kind() == value.String {
			return words.FieldNotJSON.With()
		}
	}
	return words.Message{}
}

func invalidString(f *resource.Field, v value.Value) words.Message {
	if !v.IsScalar() {
		return words.FieldWrongKind.With(article(value.String), article(v.Kind()))
	}
	text := v.Reveal()
	spells := func(allowed string) bool {
		return allowed == text || (f.Equal == resource.FoldCase && strings.EqualFold(allowed, text))
	}
	if len(f.Enum) > 0 && !slices.ContainsFunc(f.Enum, spells) {
		return words.FieldNotAllowed.With(listAllowed(f.Enum))
	}
	if why := outOfRange(f, int64(utf8.RuneCountInString(text)), "length"); !why.IsZero() {
		return why
	}
	if !f.Matches(text) {
		return words.FieldPattern.With(f.Pattern)
	}
	return words.Message{}
}

func invalidInt(f *resource.Field, v value.Value) words.Message {
	n, ok := v.Int()
	if !ok {
		return words.FieldNotInteger.With()
	}
	if len(f.Ints) > 0 && !slices.Contains(f.Ints, n) {
		allowed := make([]string, len(f.Ints))
		for i, a := range f.Ints {
			allowed[i] = strconv.FormatInt(a, 10)
		}
		return words.FieldNotAllowed.With(listAllowed(allowed))
	}
	return outOfRange(f, n, "value")
}

func invalidList(f *resource.Field, v value.Value) words.Message {
	if v.Kind() != value.List {
		return words.FieldWrongKind.With(article(value.List), article(v.Kind()))
	}
	if why := outOfRange(f, int64(len(v.Items())), "length"); !why.IsZero() {
		return why
	}
	for i, e := range v.Items() {
		if f.ItemKey != "" && !e.Get(f.ItemKey).IsScalar() {
			return words.FieldItemWithoutKey.With(i, f.ItemKey)
		}
		if why := invalid(elem(f), e); !why.IsZero() {
			return words.FieldItem.With(i, why)
		}
	}
	return words.Message{}
}

func invalidObject(f *resource.Field, v value.Value) words.Message {
	if v.Kind() != value.Object {
		return words.FieldWrongKind.With(article(value.Object), article(v.Kind()))
	}
	for _, k := range v.Fields().Keys() {
		if why := invalid(member(f, k), v.Get(k)); !why.IsZero() {
			return words.FieldWithin.With(k, why)
		}
	}
	return words.Message{}
}

func outOfRange(f *resource.Field, n int64, what string) words.Message {
	switch {
	case f.Min != nil && n < *f.Min:
		return words.FieldBelow.With(what, *f.Min)
	case f.Max != nil && n > *f.Max:
		return words.FieldAbove.With(what, *f.Max)
	}
	return words.Message{}
}

// listAllowed lists up to six allowed values.
func listAllowed(allowed []string) string {
	if len(allowed) > 6 {
		return strings.Join(allowed[:6], ",") + "…"
	}
	return strings.Join(allowed, ",")
}

func article(k value.Kind) string {
	if k == value.Object {
		return "an " + k.String()
	}
	return "a " + k.String()
}
