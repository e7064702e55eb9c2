package app

import (
	"context"
	"errors"
	"os"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
	"reclaim/ui/program"
)

// A world is an App with a real store and the simulated cloud, in a folder of its own.
type world struct {
	*App
	t     *testing.T
	ctx   context.Context
	cloud *awssim.Server
}

func newWorld(t *testing.T) *world {
	testtool.SkipUnlessConcurrent(t)
	t.Chdir(t.TempDir())
	w := &world{t: t, ctx: t.Context(), cloud: must(awssim.New(awssim.Config{}))}
	for name, v := range map[string]string{"AWS_ENDPOINT_URL": "http://127.0.0.1:9", "AWS_REGION": "eu-west-1",
		"AWS_ACCESS_KEY_ID": "simulated", "AWS_SECRET_ACCESS_KEY": "simulated", "AWS_PROFILE": "",
		"HOME": t.TempDir(), "AWS_EC2_METADATA_DISABLED": "true"} {
		t.Setenv(name, v)
	}
	w.App = New(&workspace.Workspace{Options: workspace.Options{StorePath: ".reclaim"}, Env: program.Env(w.cloud)})
	t.Cleanup(func() { w.check(errors.Join(w.Close(), w.cloud.Close())) })
	return w
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (w *world) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) write(name, content string) { w.check(os.WriteFile(name, []byte(content), 0o600)) }

// plan plans a template as app.yaml.
func (w *world) plan(content string, parameters ...string) *prepare.Change {
	w.write("app.yaml", content)
	inv := command.PlanOf("app.yaml", "")
	inv.Parameters = parameters
	return w.planOne(inv)
}

func (w *world) planOne(inv command.Invocation) *prepare.Change {
	return must(w.Planner.Open(w.ctx, inv)).Steps[0].Change
}

// apply runs a change with --yes and more grants, and checks the exit code.
func (w *world) apply(exit int, c *prepare.Change, more ...plan.Approval) runner.Result {
	w.t.Helper()
	given := plan.Approvals{}
	for _, approval := range append(more, plan.ApprovalChange) {
		given.GiveAll(c.Plan, approval)
	}
	r := must(w.Runner.RunAlone(w.ctx, c, given.Items(c.Plan), prepare.Control{}))
	if r.Exit != exit {
		w.t.Fatalf("want exit %d, got %+v", exit, r)
	}
	return r
}

const function = `Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}
  Fn:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.handler, Code: {ZipFile: pass}}
`

const logGroup = "Resources: {Logs: {Type: AWS::Logs::LogGroup}}"
