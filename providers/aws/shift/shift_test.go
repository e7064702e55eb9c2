package shift_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/shift"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

const trustsCodeDeploy = `{"Version":"2012-10-17",
	"Statement":[{"Effect":"Allow","Principal":{"Service":"codedeploy.amazonaws.com"},"Action":"sts:AssumeRole"}]}`

var aliasKey = resource.Key{"AliasArn": "arn:aws:lambda:eu-west-1:111122223333:function:shop:live"}

// aliasAtOne stands in for Cloud Control, which moto lacks.
type aliasAtOne struct{ resource.Provider }

func (aliasAtOne) Read(_ context.Context, key resource.Key) (*resource.Observation, error) {
	return &resource.Observation{Key: key, Params: value.Map{"FunctionVersion": value.Of("1")}}, nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// prepared returns a job that is about to shift the alias to version 2 in the group "live" of the application "shop".
func prepared(t *testing.T, f resource.RolloutProvider) resource.Job {
	t.Helper()
	settings := map[string]string{"ApplicationName": "shop", "DeploymentGroupName": "live", "BeforeAllowTrafficHook": "test"}
	observed, _ := aliasAtOne{}.Read(t.Context(), aliasKey)
	work, err := f.FollowUp(resource.Change{Key: aliasKey, Desired: value.Map{"FunctionVersion": value.Of(2)}, Observed: observed,
		Write: []string{"FunctionVersion"}, Policy: resource.Policy{Update: value.Map{"CodeDeployLambdaAliasUpdate": value.Of(settings)}}})
	must(t, err)
	ready, err := f.Prepare(t.Context(), *work)
	must(t, err)
	if ready.Busy != "" {
		t.Fatalf("the group is busy with %s", ready.Busy)
	}
	return resource.Job{FollowUp: *work, Nonce: "5eed", Before: ready.Before}
}

// startAndFind starts a job, and checks that a poll finds it without its ID, and takes it for no other job.
func startAndFind(t *testing.T, f resource.RolloutProvider) {
	t.Helper()
	job := prepared(t, f)
	wantPoll := func(j resource.Job, state resource.JobState, id string) {
		t.Helper()
		p, err := f.Poll(t.Context(), j)
		must(t, err)
		if p.State != state || p.ID != id || p.Presumed {
			t.Fatalf("the poll shows %+v, want %s %s", p, state, id)
		}
	}
	wantPoll(job, resource.JobAbsent, "")
	id, err := f.Start(t.Context(), job)
	must(t, err)
	wantPoll(job, resource.JobRunning, id)
	other := job
	other.Nonce = "07e2"
	wantPoll(other, resource.JobBusy, "")
	job.ID = id
	wantPoll(job, resource.JobRunning, id)
}

func TestEveryCallFitsTheAPIAndThePolicy(t *testing.T) {
	b := providertest.Sim(t)
	must(t, b.Sim.Do(awssim.Action{Op: "CreateRole", Params: map[string]any{"RoleName": "shifts", "AssumeRolePolicyDocument": trustsCodeDeploy}}))
	time.Sleep(100 * time.Millisecond) // Until then the role is too new for CodeDeploy.
	create := func(typ string, params map[string]any) {
		_, err := b.Provider(t, typ, "").Create(t.Context(), resource.Create{Params: value.Of(params).Fields()})
		must(t, err)
	}
	create("AWS::CodeDeploy::Application", map[string]any{"ApplicationName": "shop", "ComputePlatform": "Lambda"})
	create("AWS::CodeDeploy::DeploymentGroup", map[string]any{"ApplicationName": "shop", "DeploymentGroupName": "live",
		"ServiceRoleArn": "arn:aws:iam::111122223333:role/shifts"})
	f := shift.Open(b.Session, aliasAtOne{})
	job := prepared(t, f)
	_, err := f.Poll(t.Context(), job)
	must(t, err)
	job.ID, err = f.Start(t.Context(), job)
	must(t, err)
	_, err = f.Poll(t.Context(), job)
	must(t, err)
	must(t, f.Stop(t.Context(), job))
	must(t, f.Stop(t.Context(), job)) // It has ended already.

	log := slices.DeleteFunc(b.Sim.Log(), func(r awssim.Request) bool { return r.Service != "codedeploy" })
	providertest.CheckRequests(t, log)
	var operations []string
	for _, r := range log {
		operations = append(operations, r.Operation)
		if !slices.Contains(providers.Actions(shift.Type)["update"], r.Action()) {
			t.Errorf("the policy lacks %s", r.Action())
		}
	}
	slices.Sort(operations)
	if got := strings.Join(slices.Compact(operations), " "); got != "CreateDeployment GetDeployment ListDeployments StopDeployment" {
		t.Errorf("the calls were %s", got)
	}
	want := `{"Hooks":[{"BeforeAllowTraffic":"test"}],"Resources":[{"shop":{"Properties":` +
		`{"Alias":"live","CurrentVersion":"1","Name":"shop","TargetVersion":"2"},"Type":"AWS::Lambda::Function"}}],"version":0.0}`
	start := log[slices.IndexFunc(log, func(r awssim.Request) bool { return r.Operation == "CreateDeployment" })]
	if got := value.Of(start.Params["revision"]).Get("appSpecContent").Get("content").Reveal(); got != want {
		t.Errorf("the AppSpec is\n%s\nwant\n%s", got, want)
	}
}

// moto's deployments stay as they were created, so this is all that it can show.
func TestMoto(t *testing.T) {
	b := providertest.Moto(t)
	client := api.Open(b.Session, api.Service{ID: "CodeDeploy", Host: "codedeploy", Speaks: api.JSON("1.1", "CodeDeploy_20141006")})
	call := func(operation string, members map[string]string) {
		_, _, err := client.Call(t.Context(), api.Request{Operation: operation, Members: value.Of(members).Fields()})
		must(t, err)
	}
	call("CreateApplication", map[string]string{"applicationName": "shop", "computePlatform": "Lambda"})
	call("CreateDeploymentGroup", map[string]string{"applicationName": "shop", "deploymentGroupName": "live",
		"serviceRoleArn": "arn:aws:iam::123456789012:role/shifts"})
	startAndFind(t, shift.Open(b.Session, aliasAtOne{}))
}

func TestAFailureIsOverOnlyWithItsRollback(t *testing.T) {
	for name, c := range map[string]struct {
		info  string
		state resource.JobState
	}{
		"none is set up":         {`"status": "Failed"`, resource.JobFailed},
		"it may still be named":  {`"status": "Stopped", "completeTime": 9e9`, resource.JobRunning},
		"it was never named":     {`"status": "Stopped", "completeTime": 1e9`, resource.JobFailed},
		"CodeDeploy has said no": {`"status": "Stopped", "completeTime": 9e9, "rollbackInfo": {"rollbackMessage": "no"}`, resource.JobFailed},
		"a status of the future": {`"status": "Pondering"`, resource.JobRunning},
	} {
		t.Run(name, func(t *testing.T) {
			s := providertest.Canned(t, map[string]string{"GetDeployment": `{"deploymentInfo": {"deploymentId": "d-1", ` + c.info + `}}`})
			p, err := shift.Open(s, aliasAtOne{}).Poll(t.Context(), resource.Job{ID: "d-1"})
			must(t, err)
			if p.State != c.state {
				t.Errorf("the poll shows %+v, want %s", p, c.state)
			}
		})
	}
}
