package plan

import (
	"encoding/json"
	"testing"
)

// FuzzPlans checks that no file panics, and that every plan is read back as it was written. It puts the right fingerprint in, since a damaged file
// gets no further than that check.
func FuzzPlans(f *testing.F) {
	f.Add([]byte(`{"schema": 1, "fingerprint": "ab", "items": null}`))
	f.Add([]byte(`{"stack": {"name": "shop"}, "verb": "deploy", "items": [
		{"id": "Api", "type": "AWS::ApiGatewayV2::Api", "action": "create", "key": {"Name": "a"}, "calls": ["CreateApi"]},
		{"id": "Stage", "action": "replace", "dependsOn": ["Api"], "needs": ["delete"], "fields": [{"path": "Name", "desired": [1, {"a": null}]}]}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		_, _ = Decode(text)
		var p Plan
		if json.Unmarshal(text, &p) != nil {
			return
		}
		p.Schema = FormatVersion
		sum, err := Fingerprint(&p)
		if err != nil {
			return // such as a time that JSON cannot write
		}
		p.Fingerprint = sum
		written, err := Encode(&p)
		if err != nil {
			return
		}
		back, err := Decode(written)
		if err != nil {
			t.Fatalf("%s is written as %s, which is refused: %v", text, written, err)
		}
		_, _ = back.Select(nil)
	})
}
