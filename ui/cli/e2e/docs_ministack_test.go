package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// The recipe for a pipeline must lead to both roles, and to a store into which a new app deploys.
func TestThePipelinesSetUpDeploysOnMinistack(t *testing.T) {
	t.Parallel()
	testtool.Need(t, "aws")
	text, err := os.ReadFile(filepath.Join(checkout, "docs/how-to/migrate.md"))
	must(t, err)
	page, err := parsePage(string(text))
	must(t, err)
	first := slices.IndexFunc(page.steps, func(s docStep) bool { return s.file == "setup.jq" })
	deploy := slices.IndexFunc(page.steps, docStep.needsMinistack)
	if first < 0 || deploy < first {
		t.Fatal("the page does not have the recipe")
	}
	prints := func(command string, output ...string) docStep { return docStep{command: command, output: output} }
	before := []docStep{
		prints("export AWS_ENDPOINT_URL=" + testtool.Ministack(t) + " AWS_DEFAULT_REGION=eu-west-1"),
		prints(`aws() { command aws --endpoint-url "$AWS_ENDPOINT_URL" "$@"; }`),
		prints(`. "$SETUP/cdk.sh"`),
	}
	policiesOf := func(role string) string {
		return "aws iam list-attached-role-policies --role-name " + role + " --query 'length(AttachedPolicies)'"
	}
	after := []docStep{
		prints(policiesOf("reclaim-plan"), "2"),
		prints(policiesOf("reclaim-deploy"), "2"),
		prints(`aws iam get-role --role-name reclaim-deploy | grep -o 'repo:[^"]*'`,
			"repo:acme/shop:environment:production", "repo:acme@1234567/shop@7654321:environment:production"),
		prints("aws s3api get-bucket-versioning --bucket acme-reclaim --query Status", `"Enabled"`),
		prints("export RECLAIM_STORE=s3://acme-reclaim/prod"),
		prints("reclaim store init --yes", "Created the team store …", "…"),
		prints("reclaim deploy --yes --scope 000000000000/eu-west-1", "…"),
	}
	page.steps = slices.Concat(before, page.steps[first:deploy+1], after)
	page.run(t)
}
