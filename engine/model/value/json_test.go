package value

import (
	"encoding/json"
	"testing"

	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
)

func TestSealedValuesSurviveJSON(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		v := keyed(t, "k").Seal(anyValues().Draw(t, "value"))
		var back Value
		if err := json.Unmarshal(marshal(t, v), &back); err != nil {
			t.Fatal(err)
		}
		if !alike(v, back) {
			t.Fatalf("%s came back as %s", marshal(t, v), marshal(t, back))
		}
		if Digest(v) != Digest(back) { // decisions and retries compare what was stored with what was not
			t.Fatalf("the digest of %v changed", v)
		}
	})
}

// The fingerprints of stored plans are hashes of this text.
func TestValuesAreWrittenAsEncodingJSONWritesTheirData(t *testing.T) {
	hard := rapid.OneOf(
		rapid.Map(rapid.SliceOfN(rapid.Byte(), 0, 3), func(b []byte) string { return string(b) }),
		rapid.SampledFrom([]string{"<", ">", "&", `"`, `\`, "/", "~", "\x7f", "\n", "\u2028", "é", "a b"}),
	)
	seeded.Check(t, func(t *rapid.T) {
		v := OfMap(Map{"tree": plainValues().Draw(t, "tree"), hard.Draw(t, "name"): Of(hard.Draw(t, "text"))})
		if v.any(func(e Value) bool { return marksOnly(e.Fields()) }) {
			t.Skip("such an object is wrapped")
		}
		if got, want := string(mustSucceed(v.MarshalJSON())), string(marshalData(t, v)); got != want {
			t.Fatalf("got %s, want %s", got, want)
		}
	})
}

// ParseJSON reads outside documents, so it ignores our markers.
func TestParsedDocumentsHaveNoMarkers(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		v := plainValues().Draw(t, "document")
		text := string(marshalData(t, v))
		got, err := ParseJSON([]byte(text))
		if err != nil || !alike(got, v) {
			t.Fatalf("%s was read as %v, %v", text, got, err)
		}
	})
	for why, text := range map[string]string{
		"nothing":             ``,
		"half a document":     `{"a":`,
		"two documents":       `{} {}`,
		"words after a value": `1 x`,
	} {
		if _, err := ParseJSON([]byte(text)); err == nil {
			t.Errorf("%s is accepted", why)
		}
		var v Value
		if err := v.UnmarshalJSON([]byte(text)); err == nil {
			t.Errorf("%s is accepted from a store", why)
		}
	}
}

// marshalData encodes v as a service would, without markers.
func marshalData(t *rapid.T, v Value) []byte { return marshal(t, v.Plain()) }
