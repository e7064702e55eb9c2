package template

import (
	"testing"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func TestAMalformedPolicyIsFoundOffline(t *testing.T) {
	for text, want := range map[string]words.Code{
		`{"Version": "2012-10-17", "Statement": {"Effect": "Deny", "NotAction": ["*", "s3:Get*"]}}`: "",

		`{"Version": "2024-01-01"}`:                     words.PolicyValue,
		`{"Statement": [{"Effect": "allow"}]}`:          words.PolicyValue,
		`{"Statements": []}`:                            words.PolicyMember,
		`{"Statement": {"Resources": "*"}}`:             words.PolicyMember,
		`{"Statement": [{"Action": ["s3.GetObject"]}]}`: words.PolicyAction,
	} {
		doc, err := value.ParseJSON([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		if got := words.Messages(policyProblems(doc, true)); want == "" && len(got) > 0 || want != "" && !got.Has(want) {
			t.Errorf("%s: got %v, want %q", text, got, want)
		}
	}
}
