package value

import (
	"encoding/json"
	"testing"
)

// FuzzValues checks that no document from outside passes for a hash or an unknown, and that any is stored as it came.
func FuzzValues(f *testing.F) {
	f.Add([]byte(`{"a": [1.50, -2e400, "é\ud83d", true, null], "b": {}}`))
	for _, marked := range []Value{HashOf("h"), Wait("A.Arn"), Wait("A").AsSensitive()} {
		text, err := json.Marshal(marked)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		_ = new(Value).UnmarshalJSON(text) // a damaged store must not make it panic
		v, err := ParseJSON(text)
		if err != nil {
			return
		}
		if v.HasHash() || v.HasUnknown() || v.HasSensitive() {
			t.Fatalf("%s is read as %v", text, v)
		}
		stored, err := v.MarshalJSON()
		if err != nil {
			t.Fatal(err)
		}
		var back Value
		if err := back.UnmarshalJSON(stored); err != nil || !Equal(v, back) || Digest(v) != Digest(back) {
			t.Fatalf("%s is stored as %s and comes back as %v, %v", text, stored, back, err)
		}
	})
}
