package exposure

import (
	"slices"
	"testing"

	"reclaim/engine/support/lists"
)

func TestAGuardThatIsFoundByItsNameShowsNoValue(t *testing.T) {
	r := Resource{ID: "R", Old: params(t, `{"AuthToken":{"$sensitive":"h"},"KmsKey":"mine","TlsKey":"mine"}`),
		New: params(t, `{"KmsKey":"alias/aws/s3"}`)}
	want := []string{"wider on not set", "wider own key alias/aws/s3", "wider on not set"}
	if got := lists.Map(WeakenedGuards(nil, r), brief); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyADocumentWithAllItsPathsInSightCanBeRead(t *testing.T) {
	for body, want := range map[string]bool{
		`null`:                                   true,
		`{"paths":{"/a":{"get":{}}}}`:            true,
		`"{\"paths\":{}}"`:                       true,
		`{"paths":{"/a":{"$ref":"#/b"}},"b":{}}`: true,
		`"paths: {}"`:                            false,
		`{"$sensitive":"h"}`:                     false,
		`{"paths":{"$sensitive":"h"}}`:           false,
		`{"paths":{"/a":{"$ref":"other.json"}}}`: false,
	} {
		if got := CanReadRoutes(params(t, `{"Body":`+body+`}`)["Body"]); got != want {
			t.Errorf("%s: got %t", body, got)
		}
	}
}
