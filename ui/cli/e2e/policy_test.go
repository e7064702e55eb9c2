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

// functionLine returns a template's line for a function with further properties.
func functionLine(id, more string) string {
	return "\n  " + id + `: {Type: AWS::Lambda::Function, Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, Code: {ZipFile: pass}, ` + more + "}}"
}

func TestAPlannerReadsOnlyItsOwnFunctionsAndParameters(t *testing.T) {
	t.Parallel()
	const role = `Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}`
	w := newWorld(t)
	w.file("payroll.yaml", role+functionLine("Pay", "FunctionName: payroll")+`
  Bank: {Type: AWS::SSM::Parameter, Properties: {Name: /payroll/bank, Type: String, Value: private}}
  Size: {Type: AWS::SSM::Parameter, Properties: {Name: /shared/eu-west-1/size, Type: String, Value: large}}
  Zone: {Type: AWS::SSM::Parameter, Properties: {Name: /shared/zone, Type: String, Value: a}}`)
	app := `Parameters:
  Zone: {Type: "AWS::SSM::Parameter::Value<String>", Default: /shared/zone}
  Token: {Type: String, NoEcho: true, Default: a-long-secret}
` + role + functionLine("Api", `Environment: {Variables: {SIZE: !Sub "${Token} {{resolve:ssm:/shared/${AWS::Region}/size:1}}", ZONE: !Ref Zone}}`) +
		functionLine("Fixed", `FunctionName: !Sub "checkout-${AWS::Region}"`) + `
  Version: {Type: AWS::Lambda::Version, Properties: {FunctionName: !GetAtt Fixed.Arn}}
  Generated: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: x}}
  Derived: {Type: AWS::SSM::Parameter, Properties: {Name: !Sub "/shop/${Api}", Type: String, Value: x}}`
	w.file("shop.yaml", app)
	beforeDeploy := w.exits(0, "policy", "shop.yaml", "--plan-only").stdout
	w.exits(0, slices.Concat([]string{"deploy", "payroll.yaml"}, consent)...)
	w.file("shop.yaml", app+functionLine("Removed", "FunctionName: legacy"))
	w.exits(0, slices.Concat([]string{"deploy", "shop.yaml"}, consent)...)
	w.file("shop.yaml", app)
	planner := w.exits(0, "policy", "shop.yaml", "--plan-only").stdout
	if strings.Contains(planner, "ListFunctions") || strings.Contains(planner, "a-long-secret") {
		t.Errorf("the planner may list functions, or its policy has a secret:\n%s", planner)
	}

	w.file("shop.yaml", app+functionLine("Added", "MemorySize: 256"))
	w.succeedsUnder(planner, "plan", "shop.yaml")
	for policy, denied := range map[string][]string{planner: nil, beforeDeploy: {":function:legacy"}} {
		w.sim.Restrict(policy)
		w.run("drift", "shop")
		w.run("drift", "payroll")
		want := append(denied, ":function:payroll", ":parameter/payroll/bank")
		if lacking := w.sim.Lacking(); !slices.EqualFunc(lacking, want, strings.HasSuffix) {
			t.Errorf("lacked %q, want %q", lacking, want)
		}
	}
}
