package record

import (
	"encoding/json"
	"reflect"
	"testing"
)

// FuzzRecords checks our own reader and writer of records against encoding/json.
func FuzzRecords(f *testing.F) {
	for _, r := range []Record{filled(f), {}, {ID: "Api", Gen: 1, Status: Created}} {
		text, err := r.Append(nil)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(string(text))
	}
	f.Fuzz(func(t *testing.T, text string) {
		same(t, text)
		r, err := Decode(text)
		if err != nil {
			return
		}
		ours, ourErr := r.Append(nil)
		theirs, theirErr := json.Marshal(&r)
		if (ourErr == nil) != (theirErr == nil) {
			t.Fatalf("%s is written with %v, but by encoding/json with %v", text, ourErr, theirErr)
		}
		if ourErr != nil {
			return
		}
		got, err := Decode(string(ours))
		if want, _ := decodeAny(string(theirs)); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("%s is written as\n%s, not as\n%s: %v", text, ours, theirs, err)
		}
	})
}
