package diff

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// table has values that the service normalizes, raises or turns off.
var table = &resource.Schema{Type: "Test::Table", Identity: resource.Named, Key: []string{"Name"}, Params: []resource.Field{
	{Name: "Expiry", Type: resource.TObject, Equal: resource.OffIsNil, Fields: []resource.Field{
		{Name: "Attribute", Type: resource.TString}, {Name: "Enabled", Type: resource.TBool}}},
	{Name: "Key", Type: resource.TString, Equal: resource.KMSKey},
	{Name: "Warm", Type: resource.TInt, Equal: resource.AtLeast},
	{Name: "Serve", Type: resource.TObject, Equal: resource.EmptyIsNil, Fields: serve},
	{Name: "Routes", Type: resource.TMap, Elem: &resource.Field{Type: resource.TObject, Fields: serve}},
	{Name: "Password", Type: resource.TString, Sensitive: true, Unfilled: true},
}}

// serve has a limit with no default.
var serve = []resource.Field{{Name: "Metrics", Type: resource.TBool, Default: value.Of(false)}, {Name: "Burst", Type: resource.TInt, Unfilled: true}}

func TestValuesThatAServiceNormalizes(t *testing.T) {
	const key = "arn:aws:kms:eu-west-1:111122223333:key/"
	for why, c := range map[string]struct {
		desired, recorded, observed string
		want                        []string
	}{
		"disabled equals absent": {desired: `{"Expiry":{"Attribute":"at","Enabled":false}}`, want: []string{"Expiry match"}},
		"disabled ignores its other members": {desired: `{"Expiry":{"Attribute":"at","Enabled":false}}`,
			observed: `{"Expiry":{"Enabled":false}}`, want: []string{"Expiry match"}},
		"disabled as text equals absent":   {desired: `{"Expiry":{"Enabled":"false"}}`, want: []string{"Expiry match"}},
		"no Enabled member means disabled": {desired: `{"Expiry":{"Attribute":"at"}}`, want: []string{"Expiry match"}},
		"a disabled setting needs no removal": {recorded: `{"Expiry":{"Attribute":"at","Enabled":true}}`,
			observed: `{"Expiry":{"Enabled":false}}`},
		"enabled in the cloud only": {desired: `{"Expiry":{"Attribute":"at","Enabled":false}}`,
			observed: `{"Expiry":{"Attribute":"at","Enabled":true}}`, want: []string{"Expiry differs"}},
		"enabled in the template only": {desired: `{"Expiry":{"Attribute":"at","Enabled":true}}`, observed: `{"Expiry":{"Enabled":false}}`,
			want: []string{"Expiry differs"}},
		"enabled is compared by member": {desired: `{"Expiry":{"Attribute":"at","Enabled":true}}`,
			observed: `{"Expiry":{"Attribute":"until","Enabled":true}}`, want: []string{"Expiry.Attribute differs", "Expiry.Enabled match"}},
		"a dropped enabled setting is removed": {recorded: `{"Expiry":{"Attribute":"at","Enabled":true}}`,
			observed: `{"Expiry":{"Attribute":"at","Enabled":true}}`, want: []string{"Expiry removed (removed)"}},
		"an unknown Enabled is unknown": {desired: `{"Expiry":{"Attribute":"at","Enabled":{"$unknown":["A.B"]}}}`,
			observed: `{"Expiry":{"Enabled":false}}`, want: []string{because("Expiry unknown", words.FieldWaits.With("A.B"))}},
		"a key's ID is its ARN": {desired: `{"Key":"a1-b2"}`, observed: `{"Key":"` + key + `a1-b2"}`,
			want: []string{"Key match"}},
		"another key differs": {desired: `{"Key":"a1"}`, observed: `{"Key":"` + key + `a1-b2"}`,
			want: []string{"Key differs"}},
		"an alias is its ARN": {desired: `{"Key":"alias/orders"}`, observed: `{"Key":"arn:aws:kms:eu-west-1:111122223333:alias/orders"}`,
			want: []string{"Key match"}},
		"an alias against a key is unverified": {desired: `{"Key":"alias/orders"}`, recorded: `{"Key":"alias/orders"}`,
			observed: `{"Key":"` + key + `a1"}`, want: []string{"Key unverified (alias)"}},
		"an alias that the template changed is written": {desired: `{"Key":"alias/orders"}`, recorded: `{"Key":"alias/old"}`,
			observed: `{"Key":"` + key + `a1"}`, want: []string{"Key changed (changed)"}},
		"an empty key differs":                            {desired: `{"Key":"a1"}`, observed: `{"Key":""}`, want: []string{"Key differs"}},
		"more than asked for is enough":                   {desired: `{"Warm":4000}`, observed: `{"Warm":12000}`, want: []string{"Warm match"}},
		"as much as asked for is enough, written as text": {desired: `{"Warm":"4000"}`, observed: `{"Warm":4000}`, want: []string{"Warm match"}},
		"less than asked for differs":                     {desired: `{"Warm":4000}`, observed: `{"Warm":3999}`, want: []string{"Warm differs"}},
		"a missing number differs":                        {desired: `{"Warm":4000}`, want: []string{"Warm differs (missing)"}},
		"an undeclared limit is shown": {desired: `{"Serve":{"Metrics":true}}`, observed: `{"Serve":{"Metrics":true,"Burst":0}}`,
			want: []string{"Serve.Metrics match", "Serve.Burst unverified by cloud (unfilled)"}},
		"a limit in an undeclared object is shown": {observed: `{"Serve":{"Metrics":false,"Burst":0}}`,
			want: []string{because("Serve unverified by cloud", words.FieldWithin.With("Burst", words.FieldUnfilled.With()))}},
		"a limit in a map is shown": {observed: `{"Routes":{"GET /a":{"Burst":0}}}`,
			want: []string{because("Routes unverified by cloud", words.FieldWithin.With("GET /a: Burst", words.FieldUnfilled.With()))}},
		"a nested value that is not the default is shown": {observed: `{"Serve":{"Metrics":true}}`,
			want: []string{because("Serve unverified by cloud", words.FieldWithin.With("Metrics", words.FieldNotDefault.With(false)))}},
		"a nested default is folded": {observed: `{"Serve":{"Metrics":false}}`,
			want: []string{"Serve unverified by cloud folded (filled)"}},
		"a dropped limit is removed": {recorded: `{"Serve":{"Burst":5}}`, observed: `{"Serve":{"Burst":5}}`,
			want: []string{"Serve removed (removed)"}},
		"an undeclared secret is reported without its value": {observed: `{"Password":"hunter2"}`,
			want: []string{"Password unverified by cloud (unfilled)"}},
		"an undeclared number is folded": {observed: `{"Warm":12000}`,
			want: []string{"Warm unverified by cloud folded (filled)"}},
	} {
		t.Run(why, func(t *testing.T) {
			res := Compare(Input{Schema: table, Desired: obj(t, c.desired), Recorded: obj(t, c.recorded), Sealer: sealer(t),
				Observed: &resource.Observation{Params: obj(t, c.observed)}})
			var got []string
			for _, f := range res.Fields {
				if f.By == ByCloud && f.Path == "Expiry" {
					continue // off by default, so not shown
				}
				got = append(got, formatField(f))
			}
			if d := cmp.Diff(c.want, got); d != "" {
				t.Errorf("(-want +got):\n%s", d)
			}
		})
	}
	if Equal(&table.Params[2], value.Of(5), value.Of(7), sealer(t)) != true || Equal(&table.Params[2], value.Of(7), value.Of(5), sealer(t)) {
		t.Error("AtLeast must accept only an observed value above the desired one")
	}
}

func TestKnownServiceSpellings(t *testing.T) {
	check(t, map[string]compareCase{
		"CORS header names are sets without case, empty is absent, methods are exact": {schema: api,
			desired: `{"CorsConfiguration":{"AllowHeaders":["Content-Type","Authorization"],"AllowMethods":["GET","POST"],"MaxAge":86400}}`,
			observed: `{"CorsConfiguration":{"AllowHeaders":["authorization","content-type"],"AllowMethods":["get","POST"],
				"MaxAge":86400,"ExposeHeaders":[]}}`,
			want: []string{"CorsConfiguration.AllowHeaders match", "CorsConfiguration.AllowMethods differs", "CorsConfiguration.MaxAge match",
				"CorsConfiguration.ExposeHeaders unverified by cloud folded (filled)"}},
		"an empty CORS configuration is not the absence of one": {schema: api, desired: `{"CorsConfiguration":{}}`, observed: `{}`,
			want: []string{"CorsConfiguration differs (missing)"}},
		"Environment absent, {} and {Variables:{}} are equal": {schema: thing, desired: `{"Environment":{"Variables":{}}}`, observed: `{}`,
			want: []string{"Environment.Variables match"}},
		"S28: a case-insensitive key matches in any case": {schema: role, desired: `{"RoleName":"Orders"}`, observed: `{"RoleName":"orders"}`,
			want: []string{"RoleName match immutable"}},
		"S28: a case-sensitive key differs by case": {schema: group, desired: `{"LogGroupName":"G"}`, observed: `{"LogGroupName":"g"}`,
			want: []string{"LogGroupName differs immutable"}},
		"a name the service changed is a difference": {schema: api, desired: `{"Name":"example"}`, observed: `{"Name":"Imported on 2024-12-10"}`,
			want: []string{"Name differs"}},
		"one trailing :* does not count where the type says so": {schema: thing, desired: `{"Arn":"arn:x:g"}`, observed: `{"Arn":"arn:x:g:*"}`,
			want: []string{"Arn match"}},
		"a log group's defaults are folded": {schema: group, desired: `{"RetentionInDays":1}`,
			observed: `{"RetentionInDays":1,"LogGroupClass":"STANDARD","DataProtectionPolicy":{}}`,
			want: []string{"RetentionInDays match", "LogGroupClass unverified by cloud folded immutable (filled)",
				"DataProtectionPolicy unverified by cloud folded (filled)"}},
		"JSON documents compare by value": {schema: thing, desired: `{"Pattern":"{\"b\": 1.0, \"a\": []}"}`, observed: `{"Pattern":{"a":[],"b":1}}`,
			want: []string{"Pattern match"}},
	})
}
