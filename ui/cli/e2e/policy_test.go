package e2e

import (
	"slices"
	"strings"
	"testing"
)

// succeedsUnder runs a command with only the permissions of a policy, and checks that no call was denied.
func (w *world) succeedsUnder(policy string, args ...string) {
	w.t.Helper()
	w.sim.Restrict(policy)
	w.exits(0, args...)
	if lacking := w.sim.Lacking(); len(lacking) > 0 {
		w.t.Errorf("%v lacked %q", args, lacking)
	}
}

func TestAPlannerReadsTheBootstrapVersionAndStoredSecrets(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.file("bootstrap.yaml", `Resources:
  Version: {Type: AWS::SSM::Parameter, Properties: {Name: /cdk/version, Type: String, Value: "30"}}`)
	w.file("app.yaml", `Parameters:
  BootstrapVersion: {Type: "AWS::SSM::Parameter::Value<String>", Default: /cdk/version}
Resources:
  Handle: {Type: AWS::CloudFormation::WaitConditionHandle} # Its URL is stored like a handler's NoEcho attribute.
  Wait: {Type: AWS::CloudFormation::WaitCondition, Properties: {Handle: !Ref Handle, Count: 0, Timeout: 1}}
Outputs:
  Version: {Value: !Ref BootstrapVersion}`)
	w.exits(0, slices.Concat([]string{"deploy", "bootstrap.yaml"}, consent)...)
	planner := w.exits(0, "policy", "app.yaml", "--plan-only").stdout
	deployer := w.exits(0, "policy", "app.yaml").stdout

	w.succeedsUnder(deployer, slices.Concat([]string{"deploy", "app.yaml"}, consent)...)
	w.succeedsUnder(planner, "plan", "app.yaml")
	w.exits(1, "plan", "app.yaml", "--parameters", "BootstrapVersion=/payroll")
	if lacking := w.sim.Lacking(); len(lacking) != 1 || !strings.HasSuffix(lacking[0], ":parameter/payroll") {
		t.Errorf("reading another parameter lacked %q", lacking)
	}
}

// The stacks' own actions are tried in engine/enginetest/stacks.
func TestThePrintedPoliciesAreEnoughForATeamStore(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.file("reclaim.yaml", "store: s3://team/prod\n")
	w.file("app.yaml", teamTemplate)
	w.exits(0, "store", "init", "--yes")
	planner := w.exits(0, "policy", "app.yaml", "--plan-only").stdout
	deployer := w.exits(0, "policy", "app.yaml").stdout

	w.succeedsUnder(deployer, slices.Concat([]string{"deploy", "app.yaml"}, consent)...)
	w.file("app.yaml", teamTemplate+"      Description: edited\n")
	w.sim.Restrict(planner)
	w.exits(0, "plan", "app.yaml", "--out", "ci.plan")
	// A planner may not write, so the deploy adds the plan to the store.
	if lacking := w.sim.Lacking(); len(lacking) != 1 || !strings.HasPrefix(lacking[0], "s3:PutObject on arn:aws:s3:::team/prod/log/") {
		t.Errorf("the plan lacked %q; want only the write to the store's log", lacking)
	}
	w.succeedsUnder(planner, "drift", "app")
	w.succeedsUnder(deployer, slices.Concat([]string{"deploy", "ci.plan"}, consent)...)
	w.succeedsUnder(deployer, slices.Concat([]string{"destroy", "app", "--allow-delete", "Role"}, consent)...)

	w.sim.Restrict(planner)
	if r := w.run(slices.Concat([]string{"deploy", "app.yaml"}, consent)...); r.code == 0 || len(w.sim.State().Roles) > 0 {
		t.Errorf("the planner's policy let a deploy through:\n%s", r.stdout)
	}
}

// AWS's lists for the read handlers of these types have actions that change resources.
func TestAPlannerReadsWithoutTheWritesOfItsHandlers(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.file("app.yaml", `Resources:
  Pool: {Type: AWS::Cognito::UserPool}
  Domain: {Type: AWS::Cognito::UserPoolDomain, Properties: {Domain: shop, UserPoolId: !Ref Pool}}
  Firewall:
    Type: AWS::WAFv2::WebACLAssociation
    Properties:
      ResourceArn: !GetAtt Pool.Arn
      WebACLArn: arn:aws:wafv2:eu-west-1:123456789012:regional/webacl/shop/1`)
	w.exits(0, slices.Concat([]string{"deploy", "app.yaml"}, consent)...)
	planner := w.exits(0, "policy", "app.yaml", "--plan-only").stdout
	for _, write := range []string{"wafv2:DisassociateWebACL", "kms:CreateGrant"} {
		if strings.Contains(planner, write) {
			t.Errorf("the planner may call %s", write)
		}
	}
	w.succeedsUnder(planner, "plan", "app.yaml", "--detailed-exitcode")
}
