package scenarios

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
)

// synthesizedShop is the output of a CDK app. Each $NAME is a value that the app has read from its environment, except
// for $FROM_FILE, which is in no environment.
const synthesizedShop = `{"Resources": {
  "Role": {"Type": "AWS::IAM::Role", "Properties": {"AssumeRolePolicyDocument": {"Statement": [
    {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}},
    {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": "arn:aws:iam::210987654321:root"},
      "Condition": {"StringEquals": {"sts:ExternalId": "$PARTNER_SECRET"}}}]}}},
  "Login": {"Type": "AWS::Lambda::Function", "Properties": {
    "FunctionName": "login", "Description": "$RELEASE", "Role": {"Fn::GetAtt": ["Role", "Arn"]},
    "Runtime": "python3.13", "Handler": "index.main", "Code": {"ZipFile": "pass"},
    "Environment": {"Variables": {"GATEWAY": "$PAYMENT_KEY", "LDAP_PASSWORD": "$FROM_FILE", "COMMIT": "$GITHUB_SHA"}}}},
  "Task": {"Type": "AWS::ECS::TaskDefinition", "Properties": {"Family": "shop", "ContainerDefinitions": [{
    "Name": "web", "Image": "nginx", "Memory": 128,
    "Environment": [{"Name": "MAIL", "Value": {"Fn::Join": ["", ["$MAIL_TOKEN", "@", {"Ref": "AWS::Region"}]]}}]}]}},
  "Launch": {"Type": "AWS::EC2::LaunchTemplate", "Properties": {"LaunchTemplateData": {
    "MetadataOptions": {"HttpTokens": "required"}, "UserData": {"Fn::Base64": "start\nlogin $CI_DEPLOY_TOKEN"}}}},
  "Hook": {"Type": "AWS::SSM::Parameter", "Properties": {"Type": "String", "Value": "post $WEBHOOK now"}},
  "Copy": {"Type": "AWS::SSM::Parameter", "Properties": {"Type": "String", "Value": "$FROM_FILE"}}},
  "Outputs": {"Hook": {"Value": "$WEBHOOK"}}}`

var jobSecrets = []string{"PARTNER_SECRET", "PAYMENT_KEY", "MAIL_TOKEN", "CI_DEPLOY_TOKEN", "WEBHOOK"}

// S32. The test sets the environment of the process, which a CDK app inherits, so it cannot run in parallel.
func TestNoKeyOfACDKAppReachesACommentOrALog(t *testing.T) {
	testtool.Long(t)
	for seed := range uint64(2) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { newPipeline(t, seed).playCDK(seed&1 != 0) })
		})
	}
}

// playCDK rotates the keys, deploys them in a job that lacks them, and rolls back.
func (p *pipeline) playCDK(failsFirst bool) {
	p.write("reclaim.yaml", "allow: {revisions: true}\n")
	p.rotateKeys()
	p.wants(p.change(deploy.ExitDone, "deploy", p.synthesize("one")), "required")
	p.change(deploy.ExitDone, "deploy", p.synthesize("two"))

	p.rotateKeys()
	app := p.synthesize("three")
	comment := p.run(deploy.ExitDone, "plan", app, "--markdown", "--out", "ci.plan")
	p.wants(comment, "LDAP_PASSWORD", "two → three", "commitOfTheRelease", "values are hidden")
	p.run(deploy.ExitDone, "plan", app)

	p.forgetKeys()
	p.wants(p.run(deploy.ExitDone, "show", "ci.plan"), "commitOfTheRelease")
	if failsFirst {
		p.live = []string{p.env["PAYMENT_KEY"]}
		p.failWith(false)
		p.wants(p.change(deploy.ExitError, "deploy", "ci.plan"), "unreachable")
		p.cloud.ClearFaults()
		p.run(deploy.ExitDone, "status", "shop")
		p.run(deploy.ExitDone, "history", "shop")
		p.run(deploy.ExitDone, "plan", p.synthesize("three"), "--markdown")
		return
	}
	run := runID.FindStringSubmatch(p.change(deploy.ExitDone, "deploy", "ci.plan"))[1]
	p.run(deploy.ExitDone, "history", "shop", run)
	p.run(deploy.ExitDone, "plan", p.synthesize("four"), "--markdown")
	p.change(deploy.ExitDone, "rollback", run, "--undo-updates", "--allow-replace", "Task")
}

func TestAJobWithoutAKeyDoesNotShowTheDeployedVariable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, 0)
		p.rotateKeys()
		for _, release := range []string{"one", "two"} { // The second plan has no key among its values.
			p.change(deploy.ExitDone, "deploy", p.synthesize(release))
		}
		t.Setenv("PAYMENT_KEY", "")
		t.Setenv("MAIL_TOKEN", "")
		p.wants(p.run(deploy.ExitDone, "plan", p.synthesize("two"), "--markdown"), "GATEWAY", "Task")
	})
}

func TestAForecastOrAnErrorShowsNoKeyOfACDKApp(t *testing.T) {
	const hook = `{"Resources": {"Hook": {"Type": "AWS::SSM::Parameter",
		"Properties": {"Name": "/hook", "Type": "String", "Value": "$WEBHOOK", "Description": "$RELEASE"}}}}`
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, 0)
		p.rotateKeys()
		p.must(p.cloud.BuildStack("shop", nil, p.expand(hook, "one")))
		p.rotateKeys()
		app := p.writeAssembly(p.expand(hook, "two"))
		p.wants(p.run(deploy.ExitDone, "review", app, "--markdown"), "one → two", "(hidden)")

		broken := strings.Replace(synthesizedShop, `"Description": "$RELEASE"`, `"Timeout": "$PAYMENT_KEY"`, 1)
		p.wants(p.run(deploy.ExitError, "plan", p.writeAssembly(p.expand(broken, "two"))), "Timeout", "(hidden)")
	})
}

func (p *pipeline) rotateKeys() {
	for _, name := range jobSecrets {
		p.env[name] = p.mark("the variable " + name)
		p.Setenv(name, p.env[name])
	}
	// Only its length marks this value as a key. Its other word is public, so only the key itself can hide it.
	p.Setenv("WEBHOOK", "shop/"+p.env["WEBHOOK"])
	p.env["FROM_FILE"] = p.mark("a file")
}

func (p *pipeline) forgetKeys() {
	for _, name := range jobSecrets {
		p.Setenv(name, "none")
	}
}

// synthesize writes the assembly of a release, and returns its folder.
func (p *pipeline) synthesize(release string) string {
	return p.writeAssembly(p.expand(synthesizedShop, release))
}

func (p *pipeline) expand(template, release string) string {
	p.Setenv("RELEASE", release)
	p.Setenv("GITHUB_SHA", "commitOfTheRelease"+release)
	return os.Expand(template, func(name string) string {
		text := os.Getenv(name)
		if name == "FROM_FILE" {
			text = p.env[name]
		}
		quoted, err := json.Marshal(text)
		p.must(err)
		return string(quoted[1 : len(quoted)-1])
	})
}

func (p *pipeline) writeAssembly(template string) string {
	dir := filepath.Join(p.dir, "cdk.out")
	p.must(os.MkdirAll(dir, 0o700))
	p.write("cdk.out/shop.json", template)
	p.write("cdk.out/manifest.json",
		`{"artifacts": {"shop": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "shop.json"}}}}`)
	return dir
}
