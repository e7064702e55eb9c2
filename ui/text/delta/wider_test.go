package delta

import (
	"slices"
	"testing"

	"reclaim/engine/model/value"
)

func TestWiderFindsWhatIsNewlyAllowed(t *testing.T) {
	const (
		get     = `{"Effect":"Allow","Action":"s3:GetObject","Resource":"b/x"}`
		anyGet  = `{"Effect":"Allow","Action":"S3:get*","Resource":"b/*"}`
		guarded = `{"Effect":"Allow","Action":"s3:GetObject","Resource":"b/x","Condition":{"Bool":{"k":"true"}}}`
		deny    = `{"Effect":"Deny","Action":"s3:*","Resource":"*"}`
		notTwo  = `{"Effect":"Allow","NotAction":["iam:*","sts:*"],"Resource":"*"}`
		notOne  = `{"Effect":"Allow","NotAction":"iam:*","Resource":"*"}`
	)
	trusts := func(who string) string { return `{"Effect":"Allow","Action":"a:b","Principal":{"AWS":"` + who + `"}}` }
	policy := func(statements string) value.Value {
		return value.ListOf(value.Of(`{"Statement":[` + statements + `]}`))
	}
	for why, c := range map[string]struct {
		old, new string
		want     []Permission
	}{
		"reordered":               {get + "," + deny, deny + "," + get, nil},
		"narrower":                {anyGet, get, nil},
		"a new condition":         {get, guarded, nil},
		"a new deny":              {get, get + "," + deny, nil},
		"wildcards":               {get, anyGet, []Permission{{Action: "S3:get*", Resource: "b/*"}}},
		"a condition is removed":  {guarded, get, []Permission{{Action: "s3:GetObject", Resource: "b/x"}}},
		"a deny is removed":       {get + "," + deny, get, []Permission{{Action: "s3:*", Resource: "*", Denied: true}}},
		"an exception is removed": {notTwo, notOne, []Permission{{Action: "all but iam:*", Resource: "*"}}},
		"anyone":                  {trusts("me"), trusts("*"), []Permission{{Action: "a:b", Principal: "*"}}},
	} {
		if got := Wider(policy(c.old), policy(c.new)); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", why, got, c.want)
		}
	}
}
