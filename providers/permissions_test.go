package providers_test

import (
	"slices"
	"testing"

	"reclaim/engine/model/access"
	"reclaim/providers"
)

func TestOnlyOneTypeLetsAPlannerReadSecrets(t *testing.T) {
	var revealing []string
	for _, typ := range providers.Names() {
		statements := access.NewPolicy(providers.Permissions(access.Usage{PlanOnly: true, Types: []string{typ}})).Statement
		has := func(action string, allows bool) bool {
			return slices.ContainsFunc(statements, func(s access.Statement) bool {
				return s.Allows() == allows && slices.Contains(s.Action, action)
			})
		}
		readsParameters := has("ssm:GetParameter", true) || has("ssm:GetParameters", true)
		if has("secretsmanager:GetSecretValue", true) || (readsParameters && !has("kms:Decrypt", false)) {
			revealing = append(revealing, typ)
		}
	}
	if !slices.Equal(revealing, []string{"AWS::MSK::BatchScramSecret"}) {
		t.Errorf("a planner of these types can read secrets: %q", revealing)
	}
}

func TestAPlannerAccessesOnlyStagedTemplatesAndEncryptedSecrets(t *testing.T) {
	t.Setenv("RECLAIM_ANSWER_BUCKET", "responses")
	usage := access.Usage{PlanOnly: true, Macros: true, LocalCode: true, Types: []string{"Custom::Seed"}}
	const staged = "arn:*:s3:::reclaim-assets-*-*/reclaim-expand-*"
	for action, want := range map[string][]string{
		"s3:PutObject":    {staged},
		"s3:DeleteObject": {staged},
		"s3:GetObject":    {staged, "arn:*:s3:::reclaim-answers-*-*/secrets/*", "arn:*:s3:::responses/secrets/*"},
	} {
		var got []string
		for _, statement := range providers.Permissions(usage) {
			if slices.Contains(statement.Action, action) {
				got = append(got, statement.Resource...)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s is allowed on %q, want %q", action, got, want)
		}
	}
}
