package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// The contents of reclaim.yaml.
const (
	keep      = "drift: keep"
	undo      = "drift: undo"
	noSetting = "all-or-nothing: false"
)

// The resources of the tests' templates.
const (
	jobsQueue = `
  Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: jobs, VisibilityTimeout: 30, DelaySeconds: 1}}`
	role = `
  Role:
    Type: AWS::IAM::Role
    Properties:
      RoleName: worker
      ManagedPolicyArns: [arn:aws:iam::aws:policy/AdministratorAccess]
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}`
	apiFunction = role + `
  Api:
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: api
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {ZipFile: pass}
      MemorySize: 128
      Environment: {Variables: {MODE: live, BUILD: one}}`
	publishedAPI = apiFunction + `
  VersionOne: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Api}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Api, FunctionVersion: !GetAtt VersionOne.Version}}`
)

// driftWorld has one deployed stack.
type driftWorld struct {
	world
	resources string
	stack     record.StackID
}

// inDriftWorld deploys some resources with a setting, and runs a test.
func inDriftWorld(t *testing.T, setting, resources string, test func(*driftWorld)) {
	inWorld(t, func(base world) {
		w := &driftWorld{world: base, resources: resources}
		w.WriteFile("reclaim.yaml", setting)
		w.deploy()
		test(w)
	})
}

// edit takes pairs of old and new text of the template.
func (w *driftWorld) edit(pairs ...string) {
	w.resources = strings.NewReplacer(pairs...).Replace(w.resources)
}

func (w *driftWorld) tryPlan(flags rig.Request) (*prepare.Change, error) {
	flags.Target = w.WriteFile("shop.yaml", "Resources:"+w.resources)
	return rig.Plan(w.Context(), w.App, flags)
}

func (w *driftWorld) planWith(flags rig.Request) *prepare.Change {
	w.Helper()
	c, err := w.tryPlan(flags)
	w.Must(err)
	w.stack = c.Plan.Stack
	return c
}

func (w *driftWorld) plan() *prepare.Change {
	w.Helper()
	return w.planWith(rig.Request{})
}

func undoing(names ...string) rig.Request { return rig.Request{UndoDrift: names} }

// reopen passes a plan through its file format.
func (w *driftWorld) reopen(c *prepare.Change) (*prepare.Change, error) {
	w.Helper()
	encoded, err := plan.Encode(c.Plan)
	w.Must(err)
	saved, err := plan.Decode(encoded)
	w.Must(err)
	return rig.Reopen(w.Context(), w.App, saved)
}

func (w *driftWorld) runWith(c *prepare.Change, consent rig.Consent, exit int) runner.Result {
	w.Helper()
	result, err := rig.Apply(w.Context(), w.App, c, consent, prepare.Control{})
	w.Must(err)
	if result.Exit != exit {
		w.Fatalf("exit %d, want %d: %s", result.Exit, exit, w.json(result.Items))
	}
	time.Sleep(time.Hour)
	return result
}

// run saves a deploy's plan, and runs it with the approvals that it asks for.
func (w *driftWorld) run(c *prepare.Change, exit int) runner.Result {
	w.Helper()
	saved, err := w.reopen(c)
	w.Must(err)
	return w.runWith(saved, rig.Approved(saved), exit)
}

// deploy edits the template, deploys it, and returns the plan.
func (w *driftWorld) deploy(edits ...string) *plan.Plan {
	w.Helper()
	w.edit(edits...)
	c := w.plan()
	w.run(c, deploy.ExitDone)
	return c.Plan
}

func (w *driftWorld) configure(member string, v any) {
	w.Helper()
	w.outside("UpdateFunctionConfiguration", members{"FunctionName": "api", member: v})
}

// patch sets a property of the first object of a type, outside Reclaim.
func (w *driftWorld) patch(typ, path string, v any) {
	w.Helper()
	document := w.json([]members{{"op": "add", "path": path, "value": v}})
	w.outside("UpdateResource", members{"TypeName": typ, "Identifier": w.object(typ).ID, "PatchDocument": document})
}

func (w *driftWorld) object(typ string) *awssim.Resource {
	w.Helper()
	found := lists.Filter(w.Cloud.State().Resources, func(r *awssim.Resource) bool { return r.Type == typ && r.MadeBy != 0 })
	if len(found) == 0 {
		w.Fatalf("the cloud has no %s", typ)
	}
	return found[0]
}

func (w *driftWorld) wantLive(typ, property, want string) {
	w.Helper()
	w.want(property, w.object(typ).Model[property], want)
}

func (w *driftWorld) wantWhy(p *plan.Plan, id string, code words.Code, texts ...string) {
	w.Helper()
	it := p.Item(id, 0)
	lacks := func(text string) bool { return !strings.Contains(it.Detail, text) }
	if !it.Why.Has(code) || slices.ContainsFunc(texts, lacks) {
		w.Errorf("%s lacks the message %s with %q: %s", id, code, texts, it.Detail)
	}
}

// wantKept checks that a new plan has no changes and lists exactly these paths, and that drift reports them.
func (w *driftWorld) wantKept(id string, paths ...value.Path) {
	w.Helper()
	p := w.plan().Plan
	w.want("the plan is empty", p.Unchanged(), "true")
	w.want("kept", p.Item(id, 0).KeptPaths(), fmt.Sprint(paths))
	w.want("drift", w.drift(id), fmt.Sprint(paths))
}

func (w *driftWorld) driftOf(id string) plan.DriftItem {
	w.Helper()
	drift, _, err := w.App.Repair.Drift(w.Context(), w.stack)
	w.Must(err)
	return drift.Items[slices.IndexFunc(drift.Items, func(it plan.DriftItem) bool { return it.ID == id })]
}

// drift returns the paths at which a resource differs from its record.
func (w *driftWorld) drift(id string) []value.Path {
	w.Helper()
	changed := lists.Filter(w.driftOf(id).Fields, diff.Field.Changes)
	return lists.Map(changed, func(f diff.Field) value.Path { return f.Path })
}
