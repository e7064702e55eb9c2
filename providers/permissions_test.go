package providers_test

import (
	"regexp"
	"slices"
	"testing"

	"reclaim/engine/model/access"
	"reclaim/engine/support/lists"
	"reclaim/providers"
)

func TestOnlyTwoTypesLetAPlannerReadSecrets(t *testing.T) {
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
	if !slices.Equal(revealing, []string{"AWS::IoTManagedIntegrations::AccountAssociation", "AWS::MSK::BatchScramSecret"}) {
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

// The verbs are a second opinion beside IAM's classes, so a new kind of action needs a line here.
func TestAPlannerOfAnyTypeOnlyReads(t *testing.T) {
	reads := regexp.MustCompile(`(?i):((Admin|Batch|Gateway)?(Describe|Get|List)|Query|Search|Select|Validate|View)`)
	others := []string{"kms:Decrypt", "kafka-cluster:Connect", "cleanrooms:PassMembership"}
	changesDespiteItsVerb := []string{"sts:GetWebIdentityToken", "sts:GetFederationToken"}
	for _, typ := range append(providers.Names(), "Custom::Seed", "Custom::LogRetention", "Custom::S3AutoDeleteObjects") {
		statements := providers.Permissions(access.Usage{PlanOnly: true, CDKLookups: true, Types: []string{typ}})
		deniesDirectCalls := slices.ContainsFunc(statements, func(s access.Statement) bool {
			return !s.Allows() && s.Condition["Null"]["kms:ViaService"] == "true"
		})
		for _, statement := range lists.Filter(access.NewPolicy(statements).Statement, access.Statement.Allows) {
			for _, action := range statement.Action {
				isHarmless := reads.MatchString(action) || slices.Contains(others, action)
				if !isHarmless || slices.Contains(changesDespiteItsVerb, action) {
					t.Errorf("a planner of %s may call %s", typ, action)
				}
				if action == "kms:Decrypt" && !deniesDirectCalls {
					t.Errorf("a planner of %s may decrypt any ciphertext", typ)
				}
			}
		}
	}
}

func TestAPlannerGetsOnlyTheReadsOfANewerType(t *testing.T) {
	for action, want := range map[string]bool{
		"newer:GetThing": true, "newer:Describe*": true, "newer:PutThing": false, "newer:*": false, "*": false, "sts:Get*": false,
	} {
		if providers.PlannerMay(action) != want {
			t.Errorf("a planner may have %s: %t", action, !want)
		}
	}
}
