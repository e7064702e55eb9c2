package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/enginetest/testtool"
)

// The recipe for a pipeline must lead to both roles, and to a store into which the app deploys.
func TestThePipelinesSetUpDeploysOnMinistack(t *testing.T) {
	t.Parallel()
	testtool.Need(t, "aws")
	text, err := os.ReadFile(filepath.Join(checkout, "docs/how-to/permissions.md"))
	must(t, err)
	page, err := parsePage(string(text))
	must(t, err)
	deploy := slices.IndexFunc(page.steps, docStep.needsMinistack)
	if deploy < 0 {
		t.Fatal("the page deploys no template")
	}
	prints := func(command string, output ...string) docStep { return docStep{command: command, output: output} }
	before := []docStep{
		prints("export AWS_ENDPOINT_URL=" + testtool.Ministack(t) + " AWS_DEFAULT_REGION=eu-west-1"),
		prints(`aws() { command aws --endpoint-url "$AWS_ENDPOINT_URL" "$@"; }`),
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
	page.steps = slices.Concat(before, page.steps[:deploy+1], after)
	page.run(t)
}

// The migration guide repeats the recipe so that it can be followed alone. The test above covers both pages while they agree.
func TestTheMigrationGuideHasTheSameSetUp(t *testing.T) {
	recipeOf := func(name string) (recipe []string) {
		text, err := os.ReadFile(filepath.Join(checkout, "docs/how-to", name))
		must(t, err)
		page, err := parsePage(string(text))
		must(t, err)
		first := slices.IndexFunc(page.steps, func(s docStep) bool { return s.file == "setup.jq" })
		last := slices.IndexFunc(page.steps, docStep.needsMinistack)
		if first < 0 || last < first {
			t.Fatalf("%s does not have the recipe", name)
		}
		for _, s := range page.steps[first : last+1] {
			if !strings.Contains(s.command, "$SETUP") {
				recipe = append(recipe, s.text+s.command)
			}
		}
		return recipe
	}
	if d := cmp.Diff(recipeOf("permissions.md"), recipeOf("migrate.md")); d != "" {
		t.Errorf("-permissions.md +migrate.md:\n%s", d)
	}
}
