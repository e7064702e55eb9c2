package route53_test

import (
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/providertest"
)

// zone creates a hosted zone and returns its ID.
func zone(t *testing.T, b *providertest.Backend, name string) string {
	t.Helper()
	c := api.Open(b.Session, api.Service{ID: "Route 53", Host: "route53", Speaks: api.RESTXML})
	answer, _, err := c.Call(t.Context(), api.Request{Operation: "CreateHostedZone", Method: http.MethodPost, Path: "2013-04-01/hostedzone",
		Body: []byte(`<CreateHostedZoneRequest xmlns="https://route53.amazonaws.com/doc/2013-04-01/"><Name>` + name +
			`</Name><CallerReference>` + t.Name() + name + `</CallerReference></CreateHostedZoneRequest>`)})
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimPrefix(answer["HostedZone"].Fields().Text("Id"), "/hostedzone/")
}

// variant is a record with what this kind of routing has.
func variant(b *providertest.Backend, id, name string, own, changed value.Map) providertest.Case {
	needs := map[string]string{}
	for param := range own {
		needs[param] = "this kind of record has it"
	}
	return providertest.Case{
		Name: b.Name + " " + name, Provider: native.Open(b.Session, "AWS::Route53::RecordSet"),
		Sample: func(n int) value.Map {
			m := value.Map{"HostedZoneId": value.Of(id), "Name": value.Of(fmt.Sprintf("%s%d.example.com", name, n)),
				"Type": value.Of("A"), "Comment": value.Of("made by a test")}
			maps.Copy(m, own)
			return m
		},
		Changed: changed.With("Comment", value.Of("changed")), Needs: needs,
		Absent:   resource.Key{"Zone": id, "Records": "nobody.example.com/A"},
		CreateOp: "ChangeResourceRecordSets", DeleteOp: "ChangeResourceRecordSets", ReadOp: "ListResourceRecordSets", Busy: "PriorRequestNotComplete",
		Backend: b,
	}
}

var params = providertest.Params

func TestAGroupChangesWhole(t *testing.T) {
	b := providertest.Sim(t)
	p := native.Open(b.Session, "AWS::Route53::RecordSetGroup")
	record := func(name, address string) map[string]any {
		return map[string]any{"Name": name, "Type": "A", "TTL": "300", "ResourceRecords": []string{address}}
	}
	id := zone(t, b, "example.com")
	expand := func(records ...any) value.Map {
		t.Helper()
		m, err := p.(resource.Expander).Expand(t.Context(), value.Map{"HostedZoneId": value.Of(id), "RecordSets": value.Of(records)})
		if err != nil {
			t.Fatal(err)
		}
		return m
	}
	wanted := expand(record("b.example.com.", "192.0.2.1"), record("A.example.com", "192.0.2.2"))
	key, ok := p.Schema().KeyOf(wanted, "")
	if !ok || key["Records"] != "a.example.com/A b.example.com/A" {
		t.Fatalf("its key is %v", key)
	}
	made, err := p.Create(t.Context(), resource.Create{Key: key, Params: wanted})
	if err != nil {
		t.Fatal(err)
	}
	taken := wanted.With("RecordSets", value.Of([]any{record("c.example.com", "192.0.2.3"), record("b.example.com", "192.0.2.3")}))
	_, err = p.Create(t.Context(),
		resource.Create{Key: resource.Key{"Zone": key["Zone"], "Records": "b.example.com/A c.example.com/A"}, Params: taken})
	if !resource.Is(err, resource.AlreadyExists) {
		t.Errorf("a group with a record that is there: %v", err)
	}
	o, err := p.Read(t.Context(), made.Key)
	if err != nil || len(o.Params["RecordSets"].Items()) != 2 {
		t.Fatalf("read: %+v, %v", o, err)
	}
	if err := p.Delete(t.Context(), resource.Delete{Key: made.Key, Recorded: taken}); !resource.Is(err, resource.IdentityMismatch) {
		t.Errorf("a delete of records that somebody changed: %v", err)
	}
	if err := p.Delete(t.Context(), resource.Delete{Key: made.Key, Recorded: wanted}); err != nil {
		t.Error(err)
	}
	if _, err := p.Read(t.Context(), made.Key); !resource.Is(err, resource.NotFound) {
		t.Errorf("after the delete: %v", err)
	}
}

func TestRecords(t *testing.T) { records(t, providertest.Sim(t)) }

func TestMoto(t *testing.T) { records(t, providertest.Moto(t)) }

func records(t *testing.T, b *providertest.Backend) {
	id := zone(t, b, "example.com")
	to := func(name string, health bool) map[string]any {
		return map[string]any{"HostedZoneId": "Z2FDTNDATAQYW2", "DNSName": name, "EvaluateTargetHealth": health}
	}
	address := func(own value.Map, more ...any) value.Map {
		for k, v := range params(append([]any{"TTL", "300", "ResourceRecords", []string{"192.0.2.1"}}, more...)...) {
			own = own.With(k, v)
		}
		return own
	}
	cases := []providertest.Case{
		variant(b, id, "alias", params("AliasTarget", to("d1.cloudfront.net", true)), params("AliasTarget", to("d2.cloudfront.net", false))),
		variant(b, id, "weighted", address(params("SetIdentifier", "blue", "Weight", 10, "HealthCheckId", "abcdef11-2222-3333-4444-555555fedcba")),
			params("Weight", 20, "TTL", "60", "ResourceRecords", []string{"192.0.2.2"}, "HealthCheckId", "abcdef11-2222-3333-4444-555555fedcbb")),
		variant(b, id, "latency", address(params("SetIdentifier", "blue", "Region", "eu-west-1")), params("Region", "eu-central-1")),
		variant(b, id, "failover", address(params("SetIdentifier", "blue", "Failover", "PRIMARY")), params("Failover", "SECONDARY")),
		variant(b, id, "many", address(params("SetIdentifier", "blue", "MultiValueAnswer", true)), params("MultiValueAnswer", false)),
		variant(b, id, "country",
			address(params("SetIdentifier", "blue", "GeoLocation", map[string]any{"CountryCode": "US", "SubdivisionCode": "CA"})),
			params("GeoLocation", map[string]any{"CountryCode": "US", "SubdivisionCode": "NY"})),
		variant(b, id, "continent", address(params("SetIdentifier", "blue", "GeoLocation", map[string]any{"ContinentCode": "EU"})),
			params("GeoLocation", map[string]any{"ContinentCode": "AF"})),
	}
	byName := variant(b, id, "named", address(nil), params("TTL", "60"))
	sample := byName.Sample
	byName.Sample = func(n int) value.Map {
		return sample(n).Without("HostedZoneId").With("HostedZoneName", value.Of("Example.com."))
	}
	cases = append(cases, byName)
	cases = append(cases,
		variant(b, id, "network",
			address(params("SetIdentifier", "blue", "CidrRoutingConfig", map[string]any{"CollectionId": "c1", "LocationName": "home"})),
			params("CidrRoutingConfig", map[string]any{"CollectionId": "c1", "LocationName": "work"})),
		variant(b, id, "local", address(params("SetIdentifier", "blue", "AZAffinity", map[string]any{"LocationType": "Region", "LocationId": "eu-west-1"})),
			params("AZAffinity", map[string]any{"LocationType": "AvailabilityZone", "LocationId": "euw1-az1"})),
		variant(b, id, "near", address(params("SetIdentifier", "blue", "GeoProximityLocation", map[string]any{"AWSRegion": "eu-west-1", "Bias": 5})),
			params("GeoProximityLocation", map[string]any{"AWSRegion": "eu-west-1", "Bias": 6})),
		variant(b, id, "nearby", address(params("SetIdentifier", "blue",
			"GeoProximityLocation", map[string]any{"Coordinates": map[string]any{"Latitude": "53.3", "Longitude": "-6.2"}})),
			params("GeoProximityLocation", map[string]any{"Coordinates": map[string]any{"Latitude": "53.3", "Longitude": "-6.3"}})),
		variant(b, id, "zonal", address(params("SetIdentifier", "blue", "GeoProximityLocation", map[string]any{"LocalZoneGroup": "us-west-2-lax-1"})),
			params("GeoProximityLocation", map[string]any{"LocalZoneGroup": "us-east-1-bos-1"})))
	if b.Name == "moto" {
		for i := range cases {
			cases[i].Disagrees = map[string]string{"second create": "moto overwrites the record"}
			cases[i].Lacks = map[string]string{"CidrRoutingConfig": "moto does not keep it", "GeoProximityLocation": "moto does not keep it",
				"AZAffinity": "moto does not keep it"}
		}
	}
	providertest.Run(t, cases...)
}
