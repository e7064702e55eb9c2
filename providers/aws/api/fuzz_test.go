package api

import (
	"net/http"
	"testing"

	"reclaim/engine/model/value"
)

// FuzzAnswers checks that no response panics, and that a decoded one has only plain, known values.
func FuzzAnswers(f *testing.F) {
	for _, seed := range []string{
		`{"Id":"7","Tags":["x"],"More":{"a":1.5e3,"b":null}}`,
		`{"__type":"com.amazonaws.shelf#NoSuchBook:http://shelf","message":"no"}`,
		`<R><GetResult><A><entry><key>a</key><value>1</value></entry></A><B><member>x</member></B></GetResult></R>`,
		`<Response><Errors><Error><Code>No</Code><Message>no</Message></Error></Errors></Response>`,
		`<InvalidChangeBatch><Messages><Message>a</Message><Message>b</Message></Messages></InvalidChangeBatch>`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		for _, p := range []Protocol{RESTJSON, RESTXML, Query("1")} {
			if p.refusal(http.Header{}, text) == nil {
				t.Fatal("a refusal is no error")
			}
			answer, err := p.decode(text)
			if v := value.OfMap(answer); err == nil && (v.HasUnknown() || v.HasHash()) {
				t.Fatalf("%q decodes to %v", text, v)
			}
		}
	})
}
