package e2e

import (
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// The commands that init prints must lead to both roles, and to a store into which a new app deploys.
func TestThePipelinesSetUpDeploysOnMinistack(t *testing.T) {
	t.Parallel()
	testtool.Need(t, "aws")
	prints := func(command string, output ...string) docStep { return docStep{command: command, output: output} }
	policiesOf := func(role string) string {
		return "aws iam list-attached-role-policies --role-name $NAME-" + role + " --query 'length(AttachedPolicies)'"
	}
	docPage{steps: []docStep{
		prints("export AWS_ENDPOINT_URL=" + testtool.Ministack(t) + " AWS_DEFAULT_REGION=eu-west-1"),
		prints(`aws() { command aws --endpoint-url "$AWS_ENDPOINT_URL" "$@"; }`),
		prints(`. "$SETUP/cdk-repository.sh"`),
		prints("reclaim init github --scope 000000000000/eu-west-1 >steps.txt", "…"),
		prints(`run_printed() { eval "$(grep -E "^ {6}$1 " steps.txt)"; }`),
		prints("run_printed 'aws iam'", "…"),
		prints("run_printed 'aws cloudformation'", "…"),
		prints("run_printed reclaim", "Created the team store …", "…"),
		prints(`NAME=$(sed -n 's/.*--stack-name \([^ ]*\).*/\1/p' steps.txt)`),
		prints(policiesOf("plan"), "1"),
		prints(policiesOf("deploy"), "1"),
		prints(`aws iam get-role --role-name $NAME-deploy | grep -o 'repo:[^"]*'`,
			"repo:acme/shop:environment:production", "repo:acme@1234567/shop@7654321:environment:production"),
		prints("aws s3api get-bucket-versioning --bucket $NAME-000000000000 --query Status", `"Enabled"`),
		prints("reclaim policy --check $NAME", "…"),
		prints("reclaim deploy --yes --scope 000000000000/eu-west-1", "…"),
	}}.run(t)
}
