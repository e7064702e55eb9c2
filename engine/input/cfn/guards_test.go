package cfn

import (
	"slices"
	"testing"

	"reclaim/engine/model/record"
)

func TestAStackPolicyBecomesGuards(t *testing.T) {
	const allow = `{"Effect": "Allow", "Action": "Update:*", "Principal": "*", "Resource": "*"}`
	deny := func(members string) string {
		return `[` + allow + `, {"Effect": "Deny", "Principal": "*", ` + members + `}]`
	}
	for name, test := range map[string]struct {
		statements string
		want       []string
	}{
		"all is allowed": {allow, nil},
		"a Deny wins":    {deny(`"Action": ["Update:Replace"], "Resource": "LogicalResourceId/Ord*"`), []string{"never.replace Orders"}},
		"no Allow is a denial": {`{"Effect": "Allow", "NotAction": "Update:Delete", "Resource": "*"}`,
			[]string{"never.delete Jobs", "never.delete Net/Vpc", "never.delete Orders"}},
		"by type": {deny(`"Action": "Update:Modify", "Resource": "*", "Condition": {"StringLike": {"ResourceType": ["AWS::SQS::*"]}}`),
			[]string{"never.update Jobs"}},
		"an unknown condition": {deny(`"Action": "Update:Modify", "Resource": "LogicalResourceId/Jobs", "Condition": {"Odd": {"A": "b"}}`),
			[]string{"never.update Jobs"}},
		"a nested stack": {deny(`"Action": "Update:Modify", "NotResource": ["LogicalResourceId/Jobs", "LogicalResourceId/Orders"]`),
			[]string{"never.delete Net/Vpc", "never.replace Net/Vpc", "never.update Net/Vpc"}},
	} {
		policy, err := ParsePolicy(`{"Statement": ` + test.statements + `}`)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		top := &Stack{Policy: policy, Resources: map[string]Resource{
			"Jobs": {Type: "AWS::SQS::Queue"}, "Orders": {Type: "AWS::DynamoDB::Table"}, "Net": {Type: NestedType}}}
		nested := &Stack{Path: "Net/", Resources: map[string]Resource{"Vpc": {Type: "AWS::EC2::VPC"}}}
		var got []string
		for _, g := range Guards([]*Stack{top, nested}) {
			got = append(got, string(g.Key)+" "+g.Value)
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

func TestAStackWithoutAPolicyForbidsNothing(t *testing.T) {
	policy, err := ParsePolicy(" ")
	got := Guards([]*Stack{{Protected: true, Policy: policy, Resources: map[string]Resource{"Jobs": {Type: "AWS::SQS::Queue"}}}})
	if err != nil || !slices.Equal(got, record.Guards{record.Protection}) {
		t.Errorf("%v, %v", got, err)
	}
	if _, err := ParsePolicy(`{"Statement": 7}`); err == nil {
		t.Error("a number passes for a statement")
	}
}
