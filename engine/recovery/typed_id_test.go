package recovery

import (
	"slices"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

func TestAnIDIsAcceptedAsTheAWSCLIPrintsIt(t *testing.T) {
	scope := resource.Scope{Account: "123456789012", Region: "eu-west-1"}
	byID := &resource.Schema{Key: []string{"Id"}}
	route := &resource.Schema{Key: []string{"ApiId", "RouteId"}}
	api := resource.Key{"ApiId": "a1"}
	name := resource.Key{"Id": "/shop/mail"}
	for _, c := range []struct {
		schema *resource.Schema
		known  resource.Key
		typed  string
		want   []string // after the literal ID, if the type's key has one part
	}{
		{route, api, "r1", []string{"a1|r1"}},
		{route, api, `"r1",`, []string{"a1|r1"}},
		{route, api, "a2|r1", []string{"a2|r1"}},
		{route, nil, "r1", nil},
		{route, api, `""`, nil},
		{byID, nil, "/hostedzone/Z1", []string{"Z1"}},
		{byID, nil, "arn:aws:kms:eu-west-1:123456789012:key/k1", []string{"k1"}},
		{byID, nil, "arn:aws:kms:us-east-1:123456789012:key/k1", nil},
		{byID, nil, "arn:aws:kms:eu-west-1:999999999999:key/k1", nil},
		{byID, name, "/shop/mail", nil},
		{byID, name, "arn:aws:logs:eu-west-1:123456789012:log-group:/shop/mail:*", []string{"/shop/mail", "mail"}},
	} {
		want := c.want
		if c.schema == byID {
			want = append([]string{c.typed}, want...)
		}
		keys, err := possibleKeys(c.schema, c.known, scope, "", c.typed)
		if got := lists.Map(keys, c.schema.Physical); !slices.Equal(got, want) || (err != nil) != (want == nil) {
			t.Errorf("%s: got %q and %v, want %q", c.typed, got, err, want)
		}
	}
}
