package scenarios

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/handover"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/cfnexport"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

// shop has a resource of each way that needs no consent.
const shop = `
Resources:
  Metadata: {Type: AWS::CDK::Metadata}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]}
  Rights:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: rights
      Roles: [!Ref Role]
      PolicyDocument: {Statement: [{Effect: Allow, Action: sqs:SendMessage, Resource: !GetAtt Jobs.Arn}]}
  Jobs: {Type: AWS::SQS::Queue}
  JobsPolicy:
    Type: AWS::SQS::QueuePolicy
    Properties:
      Queues: [!Ref Jobs]
      PolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: sns.amazonaws.com}, Action: sqs:SendMessage, Resource: "*"}]}
  Key: {Type: AWS::SecretsManager::Secret, Properties: {GenerateSecretString: {}}}
  Worker:
    Type: AWS::Lambda::Function
    DependsOn: Rights
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, Code: {ZipFile: pass}}
Outputs:
  Jobs: {Value: !Ref Jobs, Export: {Name: jobs}}
`

// shopWith adds resources to shop.
func shopWith(resources string) string {
	return strings.Replace(shop, "Outputs:", resources+"\nOutputs:", 1)
}

type exportWorld struct{ world }

func inExportWorld(t *testing.T, test func(w exportWorld)) {
	inWorld(t, func(w world) { test(exportWorld{w}) })
}

func (w exportWorld) plan(stack, template string, parameters ...string) (*prepare.Change, error) {
	return rig.Plan(w.Context(), w.App, rig.Request{Target: w.WriteFile(stack+".yaml", template), Parameters: parameters})
}

func (w exportWorld) deploy(stack, template string, parameters ...string) (run string) {
	w.Helper()
	change, err := w.plan(stack, template, parameters...)
	w.Must(err)
	return w.Apply(change, rig.Approved(change), deploy.ExitDone).RunID
}

func exportOf(targets ...string) command.Invocation {
	return command.Invocation{Verb: command.Export, Targets: targets, Inputs: command.Inputs{ToCloudFormation: true}}
}

func cancelOf(targets ...string) command.Invocation {
	inv := exportOf(targets...)
	inv.Cancel = true
	return inv
}

// review is a dry run.
func (w exportWorld) review(inv command.Invocation) []*handover.Export {
	w.Helper()
	_, exports := w.reviewSelection(inv)
	return exports
}

func (w exportWorld) reviewSelection(inv command.Invocation) (stacks *prepare.Selection, exports []*handover.Export) {
	w.Helper()
	w.App.ReloadProject()
	stacks, err := w.App.Selector.Select(w.Context(), inv, prepare.Use{})
	w.Must(err)
	w.Must(w.App.Handover.OrderExports(w.Context(), stacks))
	for _, m := range stacks.Members {
		e, err := w.App.Handover.PlanExport(w.Context(), stacks, m, true)
		w.Must(err)
		exports = append(exports, e)
	}
	return stacks, exports
}

// run returns the result of the last stack.
func (w exportWorld) run(inv command.Invocation) (result runner.Result) {
	w.Helper()
	for _, e := range w.review(inv) {
		var err error
		result, err = w.App.Handover.Export(w.Context(), e, prepare.Control{})
		if err != nil {
			w.Fatalf("%v: %+v", err, e.Obstacles)
		}
	}
	time.Sleep(time.Hour)
	return result
}

// ends wants an exit code, and some texts in the reason of the first item.
func (w exportWorld) ends(result runner.Result, exit int, texts ...string) {
	w.Helper()
	lacks := func(text string) bool { return !strings.Contains(result.Items[0].Reason, text) }
	if result.Exit != exit || slices.ContainsFunc(texts, lacks) {
		w.Fatalf("exit %d, want %d with %q: %+v", result.Exit, exit, texts, result.Items)
	}
}

func (w exportWorld) wantObstacles(inv command.Invocation, want ...string) {
	w.Helper()
	got := lists.Map(w.review(inv)[0].Obstacles, func(o cfnexport.Obstacle) string { return strings.TrimSpace(o.ID + " " + string(o.Code)) })
	if !slices.Equal(got, want) {
		w.Errorf("the obstacles are %q, want %q", got, want)
	}
}

func (w exportWorld) wantRefusal(err error, code words.Code) {
	w.Helper()
	if f, _ := errors.AsType[words.Message](err); f.Code != code || workspace.ExitCode(err) != deploy.ExitBlocked {
		w.Errorf("got %v, want the refusal %s", err, code)
	}
}

func (w exportWorld) id(stack string) record.StackID {
	w.Helper()
	id, err := w.App.FindStack(w.Context(), stack)
	w.Must(err)
	return id
}

func (w exportWorld) records(stack string) []record.Record {
	w.Helper()
	state, err := w.App.Records(w.Context(), w.id(stack))
	w.Must(err)
	return state.Records
}

// stack returns CloudFormation's, or nil.
func (w exportWorld) stack(name string) *cfn.Stack {
	w.Helper()
	cloud, err := providers.Open(w.Context(), providers.Config{Transport: w.Cloud}, []string{cfn.NestedType})
	w.Must(err)
	s, err := cloud.CloudFormation().Describe(w.Context(), name)
	w.Must(err)
	if s != nil && !s.InReview() {
		w.Must(cloud.CloudFormation().Inspect(w.Context(), s))
	}
	return s
}

func (w exportWorld) role() *awssim.Role { return w.Cloud.State().Roles[0] }

func (w exportWorld) wantOnlyTheOriginalPolicy() {
	w.Helper()
	if names := slices.Sorted(maps.Keys(w.role().Inline)); !slices.Equal(names, []string{"rights"}) {
		w.Errorf("the role has the policies %q", names)
	}
}

// wantHandedOver checks that CloudFormation has the recorded objects, and that Reclaim has none.
func (w exportWorld) wantHandedOver(stack string, before []record.Record) {
	w.Helper()
	s := w.stack(stack)
	for _, r := range before {
		hasOwnID := !strings.HasSuffix(r.Type, "Policy") && r.Custom == nil
		if !s.Has(r.ID) || (hasOwnID && s.Resources[r.ID].Physical != r.Physical) {
			w.Errorf("%s was %s, and is %+v", r.ID, r.Physical, s.Resources[r.ID])
		}
	}
	if s.Retained() || len(w.records(stack)) > 0 {
		w.Errorf("%d records are left, and the template is %s", len(w.records(stack)), s.Template)
	}
}

// wantKept checks that Reclaim has shop as it was.
func (w exportWorld) wantKept() {
	w.Helper()
	change, err := w.plan("shop", shop)
	w.Must(err)
	if !change.Plan.Unchanged() || w.stack("shop") != nil || w.role().Tags["reclaim:nonce"] == "" {
		w.Errorf("the stack is not as before: %v, %+v, %v", change.Plan.Counts(), w.stack("shop"), w.role().Tags)
	}
	w.wantOnlyTheOriginalPolicy()
}

// failsStage makes CloudFormation roll back the change set that follows some others.
func (w exportWorld) failsStage(after int, kind awssim.FaultKind) {
	w.Cloud.AddFault(awssim.Fault{Operation: "ExecuteChangeSet", Skip: after, Kind: kind, Message: "out of luck"})
}
