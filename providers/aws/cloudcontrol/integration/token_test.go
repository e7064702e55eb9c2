package integration

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

const application, parameter = "AWS::AppConfig::Application", "AWS::SSM::Parameter"

func open(t *testing.T, typ string, change func(*resource.Schema)) (*providertest.Backend, resource.Provider) {
	t.Helper()
	sim := providertest.Sim(t)
	known, ok := cloudcontrol.Schema(typ)
	if !ok {
		t.Fatalf("no schema of %s", typ)
	}
	schema := *known
	if change != nil {
		change(&schema)
	}
	return sim, cloudcontrol.Provider(sim.Session, &schema)
}

func request(typ string) resource.Create {
	c := resource.Create{Params: types[typ].Sample(1), Token: "token-1", Tags: resource.Tags{resource.TagNonce: "nonce-1"}}
	if typ == parameter {
		c.Key = resource.Key{"Name": "/jobs/1"}
	}
	return c
}

// S11
func TestATokenLeadsToWhatItsFirstRequestMade(t *testing.T) {
	_, p := open(t, application, nil)
	var accepted string
	c := request(application)
	c.Accepted = func(name string) { accepted = name }
	first, err := p.Create(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := p.Create(t.Context(), c); err != nil || !again.Key.Equal(first.Key) || len(again.Unsent) > 0 {
		t.Errorf("the same request again: %+v, %v; want %v", again, err, first.Key)
	}
	c.Params = c.Params.With("Description", value.Of("something else"))
	if other, err := p.Create(t.Context(), c); err != nil || !other.Key.Equal(first.Key) || len(other.Unsent) == 0 {
		t.Errorf("another body: %+v, %v; want %v, and what it may not have carried", other, err, first.Key)
	}
	if r, err := p.(resource.Requester).Request(t.Context(), accepted); err != nil || r.State != resource.RequestDone || !r.Key.Equal(first.Key) {
		t.Errorf("request %s: %+v, %v", accepted, r, err)
	}
	if r, err := p.(resource.Requester).Request(t.Context(), "nobody-s"); err != nil || r.State != resource.RequestUnknown {
		t.Errorf("a request that nobody made: %+v, %v", r, err)
	}
}

func TestAReplayedSuccessIsNoObject(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, p := open(t, application, func(s *resource.Schema) { s.Window = 0 })
		c := request(application)
		made, err := p.Create(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		if err := p.Delete(t.Context(), resource.Delete{Key: made.Key, Expect: made.Identity, Consent: true}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(1100 * time.Millisecond) // the service's clock, as a response says it, has whole seconds
		if again, err := p.Create(t.Context(), c); !resource.DefinitelyNotExecuted(err) || len(again.Key) > 0 {
			t.Errorf("the request again, after somebody deleted what it made: %+v, %v; want a refusal", again, err)
		}
	})
}

// S10
func TestAFailedCreateSaysWhatItLeftBehind(t *testing.T) {
	for why, c := range map[string]struct {
		typ   string
		fault awssim.Fault
		made  bool
		done  resource.Tri
	}{
		"half made and named": {application,
			awssim.Fault{Kind: awssim.HalfMade, Code: "InvalidRequest"}, true, resource.Yes},
		"half made, and its name is known to us": {parameter,
			awssim.Fault{Kind: awssim.HalfMadeUnnamed, Code: "GeneralServiceException"}, true, resource.Yes},
		"half made, and nobody says where": {application,
			awssim.Fault{Kind: awssim.HalfMadeUnnamed, Code: "GeneralServiceException"}, false, resource.Perhaps},
		"refused by the handler": {application,
			awssim.Fault{Kind: awssim.HandlerFails, Code: "InvalidRequest"}, false, resource.Perhaps},
		"refused by the handler, under a name that is ours": {parameter,
			awssim.Fault{Kind: awssim.HandlerFails, Code: "AccessDenied"}, false, resource.No},
		"given up by the handler for a reason that it hides": {application,
			awssim.Fault{Kind: awssim.HandlerFails, Code: "InternalFailure"}, false, resource.Perhaps},
		"throttled inside the handler, which is no exception": {parameter,
			awssim.Fault{Kind: awssim.HandlerFails, Code: "Throttling"}, false, resource.No},
	} {
		t.Run(why, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				sim, p := open(t, c.typ, nil)
				c.fault.Operation = "CreateResource"
				sim.Sim.AddFault(c.fault)
				made, err := p.Create(t.Context(), request(c.typ))
				e, ok := errors.AsType[*resource.Error](err)
				if !ok || e.Executed != c.done || e.Code != c.fault.Code {
					t.Fatalf("create: %v, executed %v; want %s, executed %s", err, e, c.fault.Code, c.done)
				}
				if (len(made.Key) > 0) != c.made || (made.Incomplete != "") != c.made {
					t.Errorf("it left %+v; want something: %v", made, c.made)
				}
			})
		})
	}
}

func TestAStrangersObjectIsNeverHalfOurs(t *testing.T) {
	sim, p := open(t, parameter, nil)
	theirs := request(parameter)
	theirs.Token, theirs.Tags = "token-0", resource.Tags{resource.TagNonce: "nonce-0"}
	if _, err := p.Create(t.Context(), theirs); err != nil {
		t.Fatal(err)
	}
	if made, err := p.Create(t.Context(), request(parameter)); !resource.Is(err, resource.AlreadyExists) || len(made.Key) > 0 {
		t.Errorf("create: %+v, %v; want already exists", made, err)
	}
	sim.Sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.HandlerFails, Code: "AccessDenied"})
	c := request(parameter)
	c.Token = "token-2"
	if made, err := p.Create(t.Context(), c); err == nil || len(made.Key) > 0 {
		t.Errorf("create, denied: %+v, %v; want nothing of ours", made, err)
	}
}

func TestWhatOutlastsUsIsStillRunning(t *testing.T) {
	sim, p := open(t, application, nil)
	sim.Sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.Slow, Delay: time.Hour})
	ctx, stop := context.WithCancel(t.Context())
	var name string
	c := request(application)
	c.Accepted = func(n string) { name = n; stop() }
	if made, err := p.Create(ctx, c); !resource.Is(err, resource.Uncertain) || resource.DefinitelyNotExecuted(err) || len(made.Key) > 0 {
		t.Errorf("create: %+v, %v; want uncertain", made, err)
	}
	if r, err := p.(resource.Requester).Request(t.Context(), name); err != nil || r.State != resource.RequestRunning {
		t.Errorf("request: %+v, %v; want it to run", r, err)
	}
}

func TestAFailedPollEndsTheWaitOnlyIfTheRunHasLostItsStore(t *testing.T) {
	for _, lost := range []error{nil, io.ErrClosedPipe} {
		sim, p := open(t, application, nil)
		sim.Sim.AddFault(awssim.Fault{Operation: "GetResourceRequestStatus", Kind: awssim.Refused, Code: "ResourceConflictException"})
		_, err := p.Create(resource.WithHalt(t.Context(), func() error { return lost }), request(application))
		if (err == nil) != (lost == nil) || resource.DefinitelyNotExecuted(err) {
			t.Errorf("with the store's error %v, the create returned %v", lost, err)
		}
	}
}

// A global table has no tags, and its ID proves nothing if the table was found by its name (S10).
func TestAFailedCreateDoesNotClaimAnotherGlobalTableOfItsName(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sim, p := open(t, "AWS::DynamoDB::GlobalTable", nil)
		params, err := value.ParseJSON([]byte(`{"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
			"AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
			"KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}], "Replicas": [{"Region": "eu-west-1"}]}`))
		if err != nil {
			t.Fatal(err)
		}
		create := resource.Create{Key: resource.Key{"TableName": "orders"}, Params: params.Fields(), Token: "of-somebody-else"}
		if _, err := p.Create(t.Context(), create); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Hour)

		sim.Sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.HandlerFails, Code: "InternalFailure"})
		create.Token = "of-this-stack"
		made, err := p.Create(t.Context(), create)
		if err == nil || len(made.Key) > 0 {
			t.Errorf("the create claims %+v, with the error %v", made, err)
		}
	})
}
