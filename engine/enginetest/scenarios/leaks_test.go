package scenarios

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

// leakyShop passes a value from each source to a function, a parameter, a policy, a handler and an output.
const leakyShop = `
Parameters:
  Key: {Type: String}
  Password: {Type: String, NoEcho: true}
  Stored: {Type: 'AWS::SSM::Parameter::Value<String>', Default: /stored}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement:
          - {Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}
          - Effect: Allow
            Action: sts:AssumeRole
            Principal: {AWS: 'arn:aws:iam::210987654321:root'}
            Condition: {StringEquals: {sts:ExternalId: !Ref Stored}}
  Handler:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.main
      Code: {ZipFile: pass}
      Environment: {Variables: {PASSWORD: !Ref Password, VAULT: '{{resolve:secretsmanager:vault}}'}}
  Client: {Type: Custom::Client, Properties: {ServiceToken: !GetAtt Handler.Arn}}
  Login:
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: login
      Description: RELEASE
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.main
      Code: {ZipFile: pass}
      Environment:
        Variables: {GATEWAY: !Ref Key, STORED: !Ref Stored, OAUTH: !Sub 'RELEASE:${Client.Login}', LDAP: placeholder}
  Smtp: {Type: AWS::SSM::Parameter, Properties: {Name: /smtp, Type: String, Value: placeholder}}
  Script:
    Type: AWS::SSM::Parameter
    Properties: {Type: String, Value: !Sub "start RELEASE\nlogin ${Key}\ntoken ${Stored}"}
  Migration:
    Type: Custom::Migration
    DependsOn: Login
    Properties: {ServiceToken: !GetAtt Handler.Arn, Release: RELEASE, Key: !Ref Key}
Outputs:
  FromHandler: {Value: !GetAtt Client.Login}
  FromParameter: {Value: !GetAtt Script.Value}
  FromConsole: {Value: !GetAtt Smtp.Value}
  Function: {Value: !GetAtt Login.Arn}
`

// pipeline runs commands as a CI job does, and searches everything that they print for marked values.
type pipeline struct {
	*testing.T
	random *rand.Rand
	dir    string
	cloud  *awssim.Server
	env    map[string]string
	marks  map[string]string // by mark, its source
	live   []string          // the marked values that an error can quote

	handlerError atomic.Pointer[string]
}

// S32
func TestNoMarkedValueReachesACommentOrALog(t *testing.T) {
	seeds := []uint64{0b000, 0b011, 0b101, 0b110, 0b111} // Each pair of choices occurs; see play.
	for _, seed := range testtool.Sample(t, len(seeds), seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) { newPipeline(t, seed).play(seed) })
		})
	}
}

// play deploys, fails, reruns and rolls back. The seed's lowest bits choose the variant.
func (p *pipeline) play(seed uint64) {
	failsInHandler, usesSavedPlan, keepsDrift := seed&1 != 0, seed&2 != 0, seed&4 != 0
	driftHeading := "DRIFT THAT STAYS"
	if !keepsDrift {
		p.write("reclaim.yaml", undo)
		driftHeading = "UNDOES WHAT SOMEBODY CHANGED"
	}
	p.release("one")
	p.wants(p.change(deploy.ExitDone, "deploy", "shop.yaml"), ":function:login")

	typed := p.changeInConsole()
	p.wants(p.run(deploy.ExitDone, "drift", "shop"), "LDAP", "(hidden)")
	p.release("two")
	p.wants(p.review(), "Smtp", "GATEWAY", "one → two", "(hidden)", "values are hidden")
	p.wants(p.run(deploy.ExitDone, "plan", "shop.yaml"), driftHeading, "values are hidden")
	p.wantsInPrivate(typed)

	p.failWith(failsInHandler)
	target := "shop.yaml"
	if usesSavedPlan {
		target = "ci.plan"
	}
	p.wants(p.change(deploy.ExitError, "deploy", target), "unreachable")
	p.review()
	p.wants(p.change(deploy.ExitError, "deploy", "shop.yaml"), "unreachable")

	p.cloud.ClearFaults()
	p.handlerError.Store(nil)
	p.release("three")
	p.run(deploy.ExitDone, "plan", "shop.yaml", "--markdown")
	run := runID.FindStringSubmatch(p.change(deploy.ExitDone, "deploy", "shop.yaml"))[1]
	p.run(deploy.ExitDone, "history", "shop", run)

	p.changeInConsole()
	delete(p.env, "RECLAIM_PARAM_Key")
	p.change(deploy.ExitBlocked, "rollback", run, "--undo-updates")
	p.change(deploy.ExitDone, "rollback", run, "--undo-updates", "--allow-overwrite", "Login")
	p.review()
}

func TestACommentNamesTheRunInsteadOfItsError(t *testing.T) {
	testtool.Long(t)
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, 0)
		p.release("one")
		p.failWith(true)
		run := runID.FindStringSubmatch(p.change(deploy.ExitError, "deploy", "shop.yaml"))[1]
		comment := p.review()
		p.wants(comment, "see run "+run)
		if strings.Contains(comment, "unreachable") {
			t.Errorf("the comment has the stored reason:\n%s", comment)
		}
		p.wants(p.run(deploy.ExitDone, "plan", "shop.yaml"), "unreachable")
	})
}

func TestAnErrorInATemplateQuotesNoPrivateValue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, 0)
		p.release("one")
		for _, parameter := range []string{"Key", "Stored"} {
			p.write("shop.yaml", strings.Replace(leakyShop, "Description: RELEASE", "Timeout: !Ref "+parameter, 1))
			p.wants(p.run(deploy.ExitError, "plan", "shop.yaml", "--markdown"), "Timeout", "(hidden)")
		}
	})
}

func TestAStackInCloudFormationShowsNoMarkedValue(t *testing.T) {
	const mail = `{"Parameters": {"Key": {"Type": "String"}}, "Resources": {"Smtp": {"Type": "AWS::SSM::Parameter",
		"Properties": {"Name": "/smtp", "Type": "String", "Value": {"Ref": "Key"}, "Description": "one"}}}}`
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, 0)
		p.must(p.cloud.BuildStack("mail", map[string]string{"Key": p.mark("CloudFormation")}, mail))
		p.putParameter("/smtp", p.mark("the console"))
		p.write("next.json", strings.Replace(mail, "one", "two", 1))
		p.wants(p.run(deploy.ExitDone, "review", "next.json", "--stack", "mail", "--markdown"), "one → two", "(hidden)")
		p.wants(p.run(deploy.ExitDone, "inspect", "mail"), "(hidden)")
		p.wants(p.run(deploy.ExitDone, "import", "--from-cloudformation", "mail", "--dry-run", "--out", p.dir), "(hidden)")
	})
}

func TestAnImportedValueShowsIfItIsPublicInItsOwnStack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeline(t, 0)
		p.release("one")
		p.write("shop.yaml", leakyShop+`
  Team: {Value: payments, Export: {Name: team}}
  Token: {Value: !GetAtt Client.Login, Export: {Name: token}}`)
		p.change(deploy.ExitDone, "deploy", "shop.yaml")
		p.write("web.yaml", `Resources:
  Copy: {Type: AWS::SSM::Parameter, Properties: {Type: String, Description: !ImportValue team, Value: !ImportValue token}}`)
		p.wants(p.change(deploy.ExitDone, "deploy", "web.yaml"), "payments", "1 value is hidden")
	})
}

var runID = regexp.MustCompile(`, run (\S+)`)

func newPipeline(t *testing.T, seed uint64) *pipeline {
	cloud, err := awssim.New(awssim.Config{})
	p := &pipeline{T: t, random: rand.New(rand.NewPCG(seed, 0)), dir: t.TempDir(), cloud: cloud, marks: map[string]string{}}
	p.must(err)
	t.Cleanup(func() { p.must(cloud.Close()) })
	p.env = map[string]string{"CI": "true", "RECLAIM_PARAM_Password": p.mark("a NoEcho parameter")}
	response := p.mark("a handler's response")
	vault := p.mark("Secrets Manager")
	p.live = p.live[:len(p.live)-1] // Only the handler has this secret.
	p.do("CreateSecret", map[string]any{"Name": "vault", "SecretString": vault})
	cloud.HandleCustomResources(func(r *awssim.CustomRequest) {
		reason := p.handlerError.Load()
		if reason != nil && r.LogicalID == "Migration" {
			r.Answer(map[string]any{"Status": "FAILED", "Reason": *reason + " " + vault})
			return
		}
		r.Answer(map[string]any{"Data": map[string]any{"Login": response}})
	})
	return p
}

// mark returns a new value of a random shape. No encoding changes the mark inside it.
func (p *pipeline) mark(source string) string {
	mark := fmt.Sprintf(p.oneOf("k%016x", "%016x", "%020d"), p.random.Uint64())
	p.marks[mark[:10]] = source // A row may show only one end.
	p.marks[mark[len(mark)-10:]] = source
	marked := fmt.Sprintf(p.oneOf("%s", "sk-live-%s", `%s\"ä &<`, "pg://login:%s@db", "%s"+strings.Repeat("long", 30)), mark)
	p.live = append(p.live, marked)
	return marked
}

func (p *pipeline) oneOf(choices ...string) string { return choices[p.random.IntN(len(choices))] }

// release edits the template, and rotates the parameter and the value in SSM.
func (p *pipeline) release(name string) {
	p.write("shop.yaml", strings.ReplaceAll(leakyShop, "RELEASE", name))
	p.env["RECLAIM_PARAM_Key"] = p.mark("a parameter")
	p.putParameter("/stored", p.mark("SSM"))
}

// changeInConsole fills in the placeholders, and adds a variable. It returns the value of the SSM parameter.
func (p *pipeline) changeInConsole() string {
	variables := map[string]any{"GATEWAY": p.mark("the console"), "LDAP": p.mark("the console"), "ADDED": p.mark("the console")}
	p.do("UpdateFunctionConfiguration", map[string]any{"FunctionName": "login", "Environment": map[string]any{"Variables": variables}})
	typed := p.mark("the console")
	p.putParameter("/smtp", typed)
	return typed
}

// failWith makes the next deploys fail with an error that quotes marked values, each in a random encoding.
func (p *pipeline) failWith(inHandler bool) {
	reason := "unreachable:"
	for _, i := range p.random.Perm(len(p.live)) {
		inJSON, err := json.Marshal(p.live[i])
		p.must(err)
		reason += " " + p.oneOf(p.live[i], string(inJSON), url.QueryEscape(p.live[i]))
	}
	if inHandler {
		p.handlerError.Store(&reason)
		return
	}
	p.cloud.AddFault(awssim.Fault{Operation: "UpdateFunctionConfiguration", Target: "login", Times: -1,
		Kind: awssim.Refused, Code: "InvalidParameterValueException", Message: reason})
}

// review runs the commands that only read, and returns the comment.
func (p *pipeline) review() string {
	p.Helper()
	comment := p.run(deploy.ExitDone, "plan", "shop.yaml", "--markdown", "--out", "ci.plan")
	for _, command := range []string{
		"show ci.plan", "show ci.plan --markdown --all", "status shop", "history shop", "resources shop Login --check",
		"state show shop Client",
	} {
		p.run(deploy.ExitDone, strings.Fields(command)...)
	}
	return comment
}

// wantsInPrivate checks that --all, --json and a local pipe still show a marked value.
func (p *pipeline) wantsInPrivate(marked string) {
	p.Helper()
	mark := regexp.MustCompile(`[0-9a-f]{16}`).FindString(marked)
	for _, c := range []struct{ ci, flag string }{{"", "--no-color"}, {"true", "--all"}, {"true", "--json"}} {
		p.env["CI"] = c.ci
		p.wants(p.output(deploy.ExitDone, "drift", "shop", c.flag), mark)
	}
}

func (p *pipeline) change(exit int, args ...string) string {
	p.Helper()
	return p.run(exit, append(args, "--yes", "--scope", "123456789012/eu-west-1")...)
}

// run is output for a command whose output must have no mark.
func (p *pipeline) run(exit int, args ...string) string {
	p.Helper()
	out := p.output(exit, args...)
	for line := range strings.Lines(out) {
		for mark, source := range p.marks {
			if strings.Contains(line, mark) {
				p.Fatalf("%s prints %s, from %s: %s", args, mark, source, line)
			}
		}
	}
	return out
}

// output runs a command, and returns its stdout and stderr.
func (p *pipeline) output(exit int, args ...string) string {
	p.Helper()
	args = slices.Concat(args, []string{"--store", filepath.Join(p.dir, "store")})
	for i, arg := range args {
		if slices.Contains([]string{".yaml", ".json", ".plan"}, filepath.Ext(arg)) {
			args[i] = filepath.Join(p.dir, arg)
		}
	}
	var stdout, stderr strings.Builder
	program := cli.App{Env: rig.NewApp(p.dir, p.cloud).Env, Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr}
	program.Signals = func() (<-chan os.Signal, func()) { return nil, func() {} }
	program.Getenv = func(name string) string { return p.env[name] }
	got := program.Run(p.Context(), args)
	out := stdout.String() + stderr.String()
	if got != exit {
		p.Fatalf("%s exits %d, want %d:\n%s", args, got, exit, out)
	}
	time.Sleep(time.Hour)
	return out
}

func (p *pipeline) wants(out string, parts ...string) {
	p.Helper()
	for _, part := range parts {
		if !strings.Contains(out, part) {
			p.Errorf("the output lacks %q:\n%s", part, out)
		}
	}
}

func (p *pipeline) putParameter(name, text string) {
	p.do("PutParameter", map[string]any{"Name": name, "Type": "String", "Value": text, "Overwrite": true})
}

func (p *pipeline) do(operation string, params map[string]any) {
	p.must(p.cloud.Do(awssim.Action{Op: operation, Params: params}))
	time.Sleep(time.Hour)
}

func (p *pipeline) write(name, text string) {
	p.must(os.WriteFile(filepath.Join(p.dir, name), []byte(text), 0o600))
}

func (p *pipeline) must(err error) {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
}
