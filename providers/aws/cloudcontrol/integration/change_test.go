package integration

import (
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
	"reclaim/providers/awssim"
)

func created(t *testing.T) (*awssim.Server, resource.Provider, *resource.Observation) {
	t.Helper()
	sim, p := open(t, application, nil)
	c, err := p.Create(t.Context(), request(application))
	if err != nil {
		t.Fatal(err)
	}
	o, err := p.Read(t.Context(), c.Key)
	if err != nil {
		t.Fatal(err)
	}
	return sim.Sim, p, o
}

func rename(t *testing.T, p resource.Provider, o *resource.Observation, to string) error {
	t.Helper()
	calls, err := p.Sync(resource.Change{Key: o.Key, Observed: o, Recorded: o.Params,
		Desired: o.Params.With("Name", value.Of(to)), Write: []string{"Name"}})
	if err != nil || len(calls) != 1 {
		t.Fatalf("%d calls, %v", len(calls), err)
	}
	return calls[0].Run(t.Context())
}

func TestAnUpdateDoesNotOverwriteANewerValue(t *testing.T) {
	_, p, o := created(t)
	if err := rename(t, p, o, "theirs"); err != nil {
		t.Fatal(err)
	}
	if err := rename(t, p, o, "ours"); !resource.Is(err, resource.Rejected) {
		t.Errorf("an update from a stale read: %v", err)
	}
}

func TestAnEmulatorWithoutPatchTestsIsUpdated(t *testing.T) {
	sim, p, o := created(t)
	sim.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.Refused, Status: 400,
		Code: "InvalidRequestException", Message: "Unsupported patch op: test"})
	if err := rename(t, p, o, "ours"); err != nil {
		t.Error(err)
	}
}

func TestOnlyAReadSaysThatAFailedDeleteIsDone(t *testing.T) {
	for name, tt := range map[string]struct {
		says string
		gone bool
		want resource.Kind
	}{
		"in use":      {"Target group is currently in use by a rule", false, resource.Busy},
		"still there": {"No application found", false, resource.Uncertain},
		"gone":        {"No application found", true, resource.NotFound},
	} {
		t.Run(name, func(t *testing.T) {
			sim, p, o := created(t)
			sim.AddFault(awssim.Fault{Operation: "DeleteResource", Kind: awssim.HandlerFails, Code: "GeneralServiceException", Message: tt.says})
			if tt.gone {
				sim.AddFault(awssim.Fault{Operation: "GetResource", Skip: 1, Kind: awssim.Refused, Status: 400, Code: "ResourceNotFoundException"})
			}
			if err := p.Delete(t.Context(), resource.Delete{Key: o.Key, Expect: o.Identity}); !resource.Is(err, tt.want) {
				t.Errorf("got %v, want %s", err, tt.want)
			}
		})
	}
}

// S26
func TestAMemberAddedSinceTheReadStays(t *testing.T) {
	_, p, stale := created(t)
	for _, name := range []string{"theirs", "ours"} {
		calls, err := p.Sync(resource.Change{Key: stale.Key, Observed: stale,
			Desired: value.Map{"Tags": wire.TagList(map[string]string{name: "1"})}, Write: []string{"Tags"}})
		if err != nil || len(calls) != 1 {
			t.Fatalf("%d calls, %v", len(calls), err)
		}
		if err := calls[0].Run(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	o, err := p.Read(t.Context(), stale.Key)
	if err != nil {
		t.Fatal(err)
	}
	if tags := wire.Tags(o.Params["Tags"]); tags["theirs"] == "" || tags["ours"] == "" {
		t.Errorf("tags are %v, want both", tags)
	}
}

func TestAFailedUpdateSaysThatItHasLeftAnInstanceStopped(t *testing.T) {
	const instance = "AWS::EC2::Instance"
	sim, p := open(t, instance, nil)
	c, err := p.Create(t.Context(), resource.Create{Params: value.Map{"InstanceType": value.Of("t3.small")}})
	if err != nil {
		t.Fatal(err)
	}
	running, err := p.Read(t.Context(), c.Key)
	if err != nil {
		t.Fatal(err)
	}
	for _, state := range []string{"running", "stopped"} {
		if err := sim.Sim.SetProperties(instance, c.Key["InstanceId"], map[string]any{"State/Name": state}); err != nil {
			t.Fatal(err)
		}
		sim.Sim.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.HandlerFails, Code: "InvalidRequest", Message: "No."})
		calls, err := p.Sync(resource.Change{Key: c.Key, Observed: running, Write: []string{"InstanceType"},
			Desired: value.Map{"InstanceType": value.Of("t3.large")}})
		if err != nil {
			t.Fatal(err)
		}
		err = calls[0].Run(t.Context())
		if err == nil || strings.Contains(err.Error(), "did not start it again") != (state == "stopped") {
			t.Errorf("the instance is %s, and the error is %v", state, err)
		}
	}
}

func TestOnlyACreateThatWasRefusedBeforeAnyChangeSkipsTheWaitForLeftovers(t *testing.T) {
	for _, tt := range []struct {
		typ, code, says string
		want            resource.Refusal
	}{
		{"AWS::KMS::Key", "InvalidRequest", "Policy contains a statement with one or more invalid principals.", resource.RefusedUpFront},
		{"AWS::KMS::Key", "Throttling", "Rate exceeded", resource.RefusedMidway},
		{"AWS::Cognito::UserPool", "InvalidRequest", "Role does not have permission to publish with SNS", resource.RefusedUpFront},
		{"AWS::ApiGateway::RestApi", "Throttling", "Too Many Requests", resource.RefusedUpFront},
		{"AWS::ApiGateway::RestApi", "GeneralServiceException", "Too Many Requests (Status Code: 429)", resource.RefusedUpFront},
		{"AWS::ApiGateway::RestApi", "InvalidRequest", "Errors found during import", resource.RefusedMidway},
	} {
		sim, p := open(t, tt.typ, nil)
		sim.Sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.HandlerFails, Code: tt.code, Message: tt.says})
		if _, err := p.Create(t.Context(), resource.Create{Params: value.Map{}}); resource.RefusalOf(err) != tt.want {
			t.Errorf("%s: %v is refused %q, want %q", tt.typ, err, resource.RefusalOf(err), tt.want)
		}
	}
}
