package apigatewayv2_test

import (
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/apigatewayv2"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

// sim is a simulated cloud with the provider under test.
type sim struct {
	cloud *awssim.Server
	p     resource.Provider
}

func start(t *testing.T) sim {
	t.Helper()
	b := providertest.Sim(t)
	return sim{b.Sim, native.Open(b.Session, apigatewayv2.APIType)}
}

func (s sim) create(t *testing.T, params value.Map, tags resource.Tags) resource.Key {
	t.Helper()
	all := value.Map{"Name": value.Of("orders"), "ProtocolType": value.Of("HTTP")}
	maps.Copy(all, params)
	made, err := s.p.Create(t.Context(), resource.Create{Params: all, Tags: tags})
	if err != nil {
		t.Fatalf("create: %v", err)
	}
	return made.Key
}

func (s sim) read(t *testing.T, key resource.Key) *resource.Observation {
	t.Helper()
	return providertest.Read(t, s.p, key)
}

// do lets somebody else act on the cloud.
func (s sim) do(t *testing.T, op string, params map[string]any) {
	t.Helper()
	providertest.Stranger(t, s.cloud, "apigateway", op, params)
}

func (s sim) sync(t *testing.T, key resource.Key, desired value.Map, write ...string) []string {
	t.Helper()
	return providertest.Sync(t, s.p, resource.Change{Key: key, Desired: desired, Observed: s.read(t, key), Write: write})
}

// After a lost response, only the nonce identifies an API. A namesake is listed but is no candidate.
func TestALostCreateIsFoundByItsNonceAndOthersOfItsNameAreListed(t *testing.T) {
	s := start(t)
	s.create(t, nil, nil) // a stranger's, of the same name
	s.cloud.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
	params := value.Map{"Name": value.Of("orders"), "ProtocolType": value.Of("HTTP")}
	_, err := s.p.Create(t.Context(), resource.Create{Params: params, Tags: resource.Tags{resource.TagNonce: "n1"}})
	if !resource.Is(err, resource.Uncertain) {
		t.Fatalf("create: %v, want uncertain", err)
	}
	found, err := s.p.(resource.Finder).Find(t.Context(), resource.Query{Nonce: "n1", Stack: "shop", Resource: "Orders", Like: params})
	if err != nil {
		t.Fatalf("find: %v", err)
	}
	var ours, sameName int
	for _, c := range found {
		switch {
		case c.ByNonce:
			ours++
		case c.ByName && !c.ByTags:
			sameName++
		}
		if c.Identity.UniqueID == "" || c.CreatedAt.IsZero() || c.ServedAt.IsZero() || c.Owner == nil {
			t.Errorf("candidate %v is not whole", c.Key)
		}
	}
	if ours != 1 || sameName != 1 {
		t.Errorf("found %d by nonce and %d by name only, want 1 and 1", ours, sameName)
	}
}

// The service distinguishes no CORS from an empty configuration.
func TestNoCORSAndEmptyCORSDiffer(t *testing.T) {
	for why, c := range map[string]struct {
		before, after value.Value
		calls         []string
		want          value.Value
	}{
		"from some to none": {cors("https://a.example", 5), value.Value{}, []string{"DeleteCorsConfiguration"}, value.Value{}},
		"null is none":      {cors("https://a.example", 5), value.Of(nil), []string{"DeleteCorsConfiguration"}, value.Value{}},
		"from some to empty": {cors("https://a.example", 5), value.OfMap(nil), []string{"UpdateApi"},
			value.Of(map[string]any{"AllowCredentials": false, "MaxAge": 0})},
		"from none to empty": {value.Value{}, value.OfMap(nil), []string{"UpdateApi"}, value.OfMap(nil)},
	} {
		t.Run(why, func(t *testing.T) {
			s := start(t)
			key := s.create(t, value.Map{"CorsConfiguration": c.before}, nil)
			if d := cmp.Diff(c.calls, s.sync(t, key, value.Map{"CorsConfiguration": c.after}, "CorsConfiguration")); d != "" {
				t.Errorf("calls (-want +got):\n%s", d)
			}
			if got := s.read(t, key).Params["CorsConfiguration"]; !value.Equal(c.want, got) {
				t.Errorf("CORS is %v, want %v", got, c.want)
			}
		})
	}
}

// An update sends only changed params, and no zeros.
func TestAnUpdateMentionsOnlyWhatIsWritten(t *testing.T) {
	s := start(t)
	key := s.create(t, value.Map{"Description": value.Of("old"), "DisableExecuteApiEndpoint": value.Of(true)}, nil)
	s.sync(t, key, value.Map{"Name": value.Of("orders"), "Version": value.Of("2")}, "Version")
	sent := providertest.LastSent(t, s.cloud, "UpdateApi")
	delete(sent, "apiId")
	if d := cmp.Diff(map[string]any{"version": "2"}, sent); d != "" {
		t.Errorf("sent (-want +got):\n%s", d)
	}
}

// The service never returns this setting, so check the request.
func TestASettingThatIsNeverReturnedIsSentAndReadsAsAGap(t *testing.T) {
	s := start(t)
	key := s.create(t, value.Map{"ProtocolType": value.Of("WEBSOCKET"), "RouteSelectionExpression": value.Of("$request.body.a"),
		"DisableSchemaValidation": value.Of("true")}, nil)
	if got := providertest.LastSent(t, s.cloud, "CreateApi")["disableSchemaValidation"]; got != true {
		t.Errorf("the create sent %v, want true", got)
	}
	if got := s.read(t, key).Gaps["DisableSchemaValidation"].Kind; got != resource.GapNotReturned {
		t.Errorf("gap is %q, want not returned", got)
	}
	s.sync(t, key, value.Map{}, "DisableSchemaValidation")
	if got := providertest.LastSent(t, s.cloud, "UpdateApi")["disableSchemaValidation"]; got != false {
		t.Errorf("the update sent %v, want false", got)
	}
}

// An API that a stranger's import renamed is still the same API.
func TestARenamedAPIIsStillTheSame(t *testing.T) {
	s := start(t)
	key := s.create(t, nil, resource.Tags{resource.TagNonce: "n1"})
	was := s.read(t, key).Identity
	s.do(t, "UpdateApi", map[string]any{"apiId": key["ApiId"], "name": "Imported on 2031-01-01"})
	o := s.read(t, key)
	if same, known := o.Identity.Same(was); !same || !known || o.Params.Text("Name") != "Imported on 2031-01-01" {
		t.Errorf("read %v named %q, want %v under its new name", o.Identity, o.Params.Text("Name"), was)
	}
	s.sync(t, key, value.Map{"Name": value.Of("orders")}, "Name")
	if got := s.read(t, key).Params.Text("Name"); got != "orders" {
		t.Errorf("name is %q, want orders", got)
	}
}
