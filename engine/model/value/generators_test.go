package value

import (
	"pgregory.net/rapid"
)

// texts are tricky strings: markers, separators, escapes and look-alikes of other kinds.
var texts = rapid.OneOf(rapid.StringN(0, 8, 24), rapid.SampledFrom([]string{
	"", "true", "null", "0", "1e3", "a.b", "[0]", `"`, "\x1b[2J", "é", "$sensitive", "$unknown", "$plain", "(sensitive)", "no-key",
}))

// numbers draws valid JSON numbers.
var numbers = rapid.OneOf(
	rapid.Map(rapid.Int64(), func(n int64) string { return Of(n).Reveal() }),
	rapid.StringMatching(`-?(0|[1-9][0-9]{0,24})(\.[0-9]{1,6})?([eE][+-]?[0-9]{1,3})?`),
)

// plainValues are representable in JSON.
func plainValues() *rapid.Generator[Value] {
	return tree(rapid.OneOf(
		rapid.Just(Of(nil)),
		rapid.Map(rapid.Bool(), func(b bool) Value { return Of(b) }),
		rapid.Map(numbers, Num),
		rapid.Map(texts, func(s string) Value { return Of(s) }),
	), 3)
}

// anyValues may be sensitive or unknown, as a whole or in parts.
func anyValues() *rapid.Generator[Value] {
	leaf := rapid.OneOf(plainValues(), rapid.Map(rapid.SliceOfN(texts, 0, 3), func(refs []string) Value { return Wait(refs...) }))
	return tree(rapid.Custom(func(t *rapid.T) Value {
		v := leaf.Draw(t, "leaf")
		if rapid.Bool().Draw(t, "sensitive") {
			v = v.AsSensitive()
		}
		return v
	}), 2)
}

func tree(leaf *rapid.Generator[Value], depth int) *rapid.Generator[Value] {
	if depth == 0 {
		return leaf
	}
	below := tree(leaf, depth-1)
	return rapid.OneOf(leaf,
		rapid.Map(rapid.SliceOfN(below, 0, 3), func(l []Value) Value { return ListOf(l...) }),
		rapid.Map(rapid.MapOfN(texts, below, 0, 3), func(m map[string]Value) Value { return OfMap(m) }))
}
