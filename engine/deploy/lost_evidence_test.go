package deploy

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

func TestLostEvidenceIsListedInPlainText(t *testing.T) {
	got := physicals([]record.Evidence{{Type: "T", ID: "Route", Nonce: "n", Key: resource.Key{"RouteId": "r", "ApiId": "a"}}})
	if want := "T Route one-time tag n ApiId=a RouteId=r"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
