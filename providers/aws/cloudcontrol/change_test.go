package cloudcontrol_test

import (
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
		"in use":      {"resource sg-1 has a dependent object", false, resource.Busy},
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
