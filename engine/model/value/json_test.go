package value

import (
	"encoding/json"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestAppendTextMatchesJSONMarshal(t *testing.T) {
	for _, s := range []string{"", "orders", "one\ntwo\n", "\n", "a\tb", `"quoted" \`, "<b>&", "é\u2028\u202e", "\xff\x00\x7f", "\n\xff",
		"role\x1faws\x1forders", "\x1f\t",
		strings.Repeat("x\n", 300)} {
		want, err := json.Marshal(s)
		if err != nil {
			t.Fatal(err)
		}
		if got := string(AppendText([]byte("["), s)); got != "["+string(want) {
			t.Errorf("%q: got %s, want [%s", s, got, want)
		}
	}
}

func TestSealedValuesSurviveJSON(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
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

// ParseJSON reads outside documents, so it ignores our markers.
func TestParsedDocumentsHaveNoMarkers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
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
