package exposure

import (
	"slices"
	"testing"
)

func TestConditionsSurviveBeingStored(t *testing.T) {
	want := []Condition{
		{Test: "StringEquals aws:ResourceTag/this and that", Values: []string{"a or b", "", `"c"`, "d and", "or"}},
		{Test: "(known later)"},
		{Test: "SourceArn", Values: []string{"x = y"}},
	}
	stored := Change{Condition: FormatConditions(want)}
	if got := stored.Conditions(); !slices.EqualFunc(got, want, Condition.equal) {
		t.Errorf("%s is read as %#v", stored.Condition, got)
	}
}

func TestARoleForAnyRepositoryReachesFurtherThanARoleForOne(t *testing.T) {
	for condition, want := range map[string]Reach{
		`{"StringEquals":{"host:sub":"repo:acme/shop:ref:main"}}`:                ToOutsiders,
		`{"StringLike":{"host:sub":"repo:acme/*"}}`:                              ToOutsiders,
		`{"StringLike":{"host:sub":["repo:acme/*","repo:*"]}}`:                   ToAnyTenant,
		`{"StringEquals":{"host:aud":"sts"}}`:                                    ToAnyTenant,
		`{"StringLike":{"host:aud":["*","x and StringEquals host:sub = acme"]}}`: ToAnyTenant,
	} {
		trust := `{"P":{"Statement":{"Effect":"Allow","Action":"sts:AssumeRoleWithWebIdentity",
			"Principal":{"Federated":"arn:aws:iam::123456789012:oidc-provider/host"},"Condition":` + condition + `}}}`
		got := Compare([]Rule{Policy{Path: "P"}}, Resource{ID: "R", New: params(t, trust)})
		if len(got) != 1 || got[0].Reach("123456789012") != want {
			t.Errorf("if %s: got %+v, want the reach %d", condition, got, want)
		}
	}
}
