//go:build long

package model

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/runner"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

const (
	assetBucket = "cdk-hnb659fds-assets-123456789012-eu-west-1"
	assetRole   = "cdk-hnb659fds-file-publishing-role-123456789012-eu-west-1"
	lambdaTrust = "{Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}"
)

// A cdkStack is one stack of an assembly.
type cdkStack struct {
	name, template string
	needs          []string
	code           []string // the contents of its assets
}

func hashOf(code string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(code))) }

func (w *world) writeJSON(name string, v any) {
	text, err := json.Marshal(v)
	w.must(err)
	w.write(name, string(text))
}

// synthesize writes the assembly that a CDK app with these stacks would.
func (w *world) synthesize(stacks ...cdkStack) {
	type object = map[string]any
	artifacts := object{}
	for _, s := range stacks {
		files := object{}
		for _, code := range s.code {
			folder := "asset." + hashOf(code)
			w.must(os.MkdirAll(filepath.Join(w.dir, folder), 0o755))
			w.write(folder+"/index.py", code)
			destination := object{"bucketName": assetBucket, "objectKey": hashOf(code) + ".zip", "assumeRoleArn": "arn:aws:iam::123456789012:role/" + assetRole}
			files[hashOf(code)] = object{"source": object{"path": folder, "packaging": "zip"}, "destinations": object{"own": destination}}
		}
		w.write(s.name+".yaml", s.template)
		w.writeJSON(s.name+".assets.json", object{"files": files})
		artifacts[s.name+".assets"] = object{"type": "cdk:asset-manifest", "properties": object{"file": s.name + ".assets.json"}}
		artifacts[s.name] = object{"type": "aws:cloudformation:stack", "properties": object{"templateFile": s.name + ".yaml"},
			"dependencies": append([]string{s.name + ".assets"}, s.needs...)}
	}
	w.writeJSON("manifest.json", object{"artifacts": artifacts})
}

// deployApp deploys the assembly as the command does, and returns its time and how many resources it has and changes.
func (w *world) deployApp(noRefresh bool) (took time.Duration, resources, changes int) {
	took = w.timed(func(a *app.App) {
		a.Asked.NoRefresh = noRefresh
		planSet, err := a.Planner.Open(w.Context(), command.PlanOf(w.dir, ""))
		w.must(err)
		proposal, err := a.Runner.Propose(w.Context(), planSet)
		w.must(err)
		for _, item := range proposal.Plan.Items {
			proposal.Given.Give(item.ID, item.Needs...)
			resources++
			if item.CanRun() {
				changes++
			}
		}
		_, err = a.Runner.Run(w.Context(), proposal, runner.Hooks{Ended: func(run *runner.StackRun) {
			if !run.Succeeded() {
				w.Errorf("%s: %v\n%+v", run.Step.Path, run.Err, run.Result)
			}
		}})
		w.must(err)
	})
	return took, resources, changes
}

const smallStack = `Resources:
  Bucket: {Type: AWS::S3::Bucket}
  Queue: {Type: AWS::SQS::Queue}
  Topic: {Type: AWS::SNS::Topic}
  Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: ` + lambdaTrust + `}}
  Parameter: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Queue}}
  Table:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
`

// No rule orders independent stacks, so the baseline of ten is one of them.
func TestTenIndependentStacks(t *testing.T) {
	measure := func(n int) (first, unchanged time.Duration) {
		inWorld(t, func(w *world) {
			stacks := make([]cdkStack, n)
			for i := range stacks {
				stacks[i] = cdkStack{name: fmt.Sprint("Stack", i), template: smallStack}
			}
			w.synthesize(stacks...)
			first, _, _ = w.deployApp(false)
			unchanged, _, _ = w.deployApp(false)
		})
		return first, unchanged
	}
	oneFirst, oneUnchanged := measure(1)
	tenFirst, tenUnchanged := measure(10)
	w := &world{T: t}
	w.report("ten independent stacks, first deploy", tenFirst, oneFirst, 2)
	w.report("ten independent stacks, no change", tenUnchanged, oneUnchanged, 2)
}

// functionStack has a function for each piece of code, with its role, policy and log group, and the schedule that invokes it.
func functionStack(name string, code ...string) cdkStack {
	template := "Resources:\n"
	for i, text := range code {
		template += strings.NewReplacer("#", fmt.Sprint(i), "BUCKET", assetBucket, "HASH", hashOf(text), "TRUST", lambdaTrust).Replace(`
  Role#: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: TRUST}}
  Policy#:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: read
      Roles: [!Ref Role#]
      PolicyDocument: {Statement: [{Effect: Allow, Action: dynamodb:GetItem, Resource: !ImportValue table}]}
  Logs#: {Type: AWS::Logs::LogGroup}
  Function#:
    Type: AWS::Lambda::Function
    DependsOn: Policy#
    Properties:
      Role: !GetAtt Role#.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {S3Bucket: BUCKET, S3Key: HASH.zip}
      LoggingConfig: {LogGroup: !Ref Logs#}
  Rule#: {Type: AWS::Events::Rule, Properties: {ScheduleExpression: rate(1 hour), Targets: [{Id: run, Arn: !GetAtt Function#.Arn}]}}
  Permission#:
    Type: AWS::Lambda::Permission
    Properties: {FunctionName: !Ref Function#, Action: lambda:InvokeFunction, Principal: events.amazonaws.com, SourceArn: !GetAtt Rule#.Arn}
`)
	}
	return cdkStack{name: name, template: template, code: code, needs: []string{"Data"}}
}

// seventyResources is an app of three stacks, in which one function has this code.
func seventyResources(code string) []cdkStack {
	data := cdkStack{name: "Data", template: smallStack}
	for i := range 4 {
		data.template += fmt.Sprintf("  Queue%d: {Type: AWS::SQS::Queue}\n", i)
	}
	data.template += "Outputs: {Table: {Value: !GetAtt Table.Arn, Export: {Name: table}}}"
	return []cdkStack{data, functionStack("Api", "a", "b", code, "d", "e"), functionStack("Jobs", "f", "g", "h", "i", "j")}
}

// bootstrap gives the account a bucket and a role for assets.
func (w *world) bootstrap() {
	trust := `{"Statement": [{"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::123456789012:root"}, "Action": "sts:AssumeRole"}]}`
	w.must(w.cloud.Do(awssim.Action{Op: "CreateRole", Params: map[string]any{"RoleName": assetRole, "AssumeRolePolicyDocument": trust}}))
	bucket := map[string]any{"TypeName": "AWS::S3::Bucket", "DesiredState": `{"BucketName": "` + assetBucket + `"}`}
	w.must(w.cloud.Do(awssim.Action{Op: "CreateResource", Params: bucket}))
	time.Sleep(time.Hour)
}

// codeUpdate is the least time for new code in one function.
func codeUpdate() time.Duration {
	const (
		identity = 1 // S2
		plan     = 3 // assume the asset's role, check its account, ask for the asset (S51); the shorter reads of objects go beside these
		upload   = 1
		change   = 2 // read again (S17), update
		echo     = 1 // the read that shows the function ready (S29)
	)
	return (identity+plan+upload+change+echo)*callTime + awssim.WorkTime("function-update")
}

func TestOneFunctionsCodeWithoutRefresh(t *testing.T) {
	inWorld(t, func(w *world) {
		w.bootstrap()
		w.synthesize(seventyResources("c")...)
		w.deployApp(false)

		w.synthesize(seventyResources("edited")...)
		before := len(w.cloud.Log())
		took, resources, changes := w.deployApp(true)
		if resources != 70 || changes != 1 {
			t.Fatalf("%d changes among %d resources, want one among 70", changes, resources)
		}
		for _, call := range w.cloud.LogAfter(before) {
			if call.Service == "iam" || call.Service == "logs" || strings.HasPrefix(call.Target, "Jobs-") {
				t.Errorf("%s of %s has nothing to do with the edit", call.Operation, call.Target)
			}
		}
		w.report("one function's code among 70 resources, --no-refresh", took, codeUpdate(), 1.3)
	})
}
