package template

import (
	"testing"

	"reclaim/engine/model/value"
)

// These follow recordings of the real CloudFormation; its manual is stricter.

func TestAConditionMayHaveAnyName(t *testing.T) {
	g := bind(t, `
Conditions: {is-prod: !Equals [a, a], "AWS::NoValue": !Not [!Condition is-prod]}
Resources:
  Kept: {Type: Test::Any, Condition: is-prod}
  Left: {Type: Test::Any, Condition: "AWS::NoValue"}
`)
	if g.Resource("Kept") == nil || g.Resource("Left") != nil {
		t.Errorf("Kept is %v and Left is %v", g.Resource("Kept"), g.Resource("Left"))
	}
}

func TestAPropertyWhoseTextIsNoValueIsLeftOut(t *testing.T) {
	g := bind(t, `
Parameters: {Doc: {Type: String, Default: "AWS::NoValue"}}
Resources: {R: {Type: Test::Any, Properties: {Doc: !Ref Doc}}}
`)
	if got := resolve(t, g, "R", nil); len(got) > 0 {
		t.Errorf("the properties are %v", got)
	}
}

func TestATrustPolicyMayWriteItsEffectInAnyCase(t *testing.T) {
	for written, want := range map[string]string{
		`{"Statement": [{"Effect": "DENY"}, {"Effect": "Maybe"}]}`: `{"Statement": [{"Effect": "Deny"}, {"Effect": "Maybe"}]}`,
		`{"Statement": {"Effect": "allow"}}`:                       `{"Statement": {"Effect": "Allow"}}`,
		`{}`:                                                       `{}`,
	} {
		doc, _ := value.ParseJSON([]byte(written))
		usual, _ := value.ParseJSON([]byte(want))
		if got := withUsualEffects(doc); !value.Equal(got, usual) {
			t.Errorf("%s became %v", written, got)
		}
	}
}
