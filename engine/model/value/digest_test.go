package value

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
)

func TestADigestDoesNotDependOnTheOrderOfAMap(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		m := rapid.MapOfN(texts, anyValues(), 0, 20).Draw(t, "map")
		keys := rapid.Permutation(slices.Sorted(maps.Keys(m))).Draw(t, "order")
		again := Map{}
		for _, k := range keys {
			again[k] = m[k]
		}
		if DigestMap(m) != DigestMap(again) {
			t.Fatalf("%v has two digests", Map(m))
		}
	})
}

func TestADigestTellsValuesApart(t *testing.T) {
	list := []Value{
		{}, Of(true), Of("true"), Num("1"), Of("1"), Num("1.0"), ListOf(), ListOf(ListOf()), OfMap(nil), Of([]string{"a", "b"}),
		Of([]string{"a,b"}), Of([]string{`a","b`}), Of(map[string]string{"a": "b"}), Of(map[string]string{`a":"b`: ""}), Wait("R"), Wait("S"),
		HashOf("aa"), HashOf("bb"), Of("aa"), Of(map[string]string{"$sensitive": "aa"}), Of(map[string]any{"$unknown": []any{"R"}}), Of("null"),
		Of("\xff"), Of("\xfe"),
	}
	for i, a := range list {
		for _, b := range list[:i] {
			if Digest(a) == Digest(b) {
				t.Errorf("%s and %s have one digest", a, b)
			}
		}
	}
}
