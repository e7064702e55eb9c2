package cloudcontrol

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
)

func TestEveryTypeOfTheRegistryHasAWholeSchema(t *testing.T) {
	for _, name := range registry.Names() {
		facts, _ := registry.Lookup(name)
		s := schemaOf(facts)
		if s.Type != name || len(s.Key) == 0 || !s.Tokened() || s.Deadlines.Settle < time.Minute {
			t.Errorf("%s: type %q, key %v, token for %s, settles within %s", name, s.Type, s.Key, s.TokenLife, s.Deadlines.Settle)
		}
		for _, part := range append([]string{s.Ref}, s.Key...) {
			if s.Param(part) == nil && !s.HasOutput(part) {
				t.Errorf("%s: %s is neither param nor output", name, part)
			}
		}
		if s.Taggable() != (s.Param(s.TagParam) != nil) || s.DataBearing != (s.Data != "") {
			t.Errorf("%s: tags %q in %q; data %t: %q", name, s.Tags, s.TagParam, s.DataBearing, s.Data)
		}
		if s.Identity != resource.Assigned && !s.KeyByParams() {
			t.Errorf("%s is %s, and its key %v is not known before the create", name, s.Identity, s.Key)
		}
	}
}

// A quirk for a missing type or property would be silently ignored.
func TestQuirksAreOfWhatThereIs(t *testing.T) {
	for name, q := range quirks {
		facts, ok := registry.Lookup(name)
		if !ok {
			t.Errorf("%s is no type", name)
			continue
		}
		for path := range q.fields {
			if propertyAt(&facts.Root, strings.Split(path, "/")) == nil {
				t.Errorf("%s has no %s", name, path)
			}
		}
		if s := schemaOf(facts); q.nameKey != "" && (s.Name == nil || s.Name.Param != q.nameKey) {
			t.Errorf("%s: no name is made for %s", name, q.nameKey)
		}
	}
	for name := range data {
		if _, ok := registry.Lookup(name); !ok {
			t.Errorf("%s is no type", name)
		}
	}
	for service, types := range harmless {
		for name := range strings.FieldsSeq(types) {
			if _, ok := registry.Lookup("AWS::" + service + "::" + name); !ok {
				t.Errorf("AWS::%s::%s is no type", service, name)
			}
		}
	}
}

// propertyAt finds a property by a path without "*".
func propertyAt(p *registry.Property, path []string) *registry.Property {
	for len(path) > 0 && p != nil {
		for p.Elem != nil && len(p.Fields) == 0 {
			p = p.Elem
		}
		p, path = p.Fields[path[0]], path[1:]
	}
	return p
}

func TestATypeMayContainItself(t *testing.T) {
	s, _ := Schema("AWS::WAFv2::WebACL")
	f := s.Param("Rules").Elem.Lookup("Statement")
	for depth := range 50 {
		if f = f.Lookup("NotStatement").Lookup("Statement"); f == nil || f.Lookup("GeoMatchStatement") == nil {
			t.Fatalf("the statement at depth %d is not known", depth)
		}
	}
}

func TestNamesAreMadeAsTheServiceTakesThem(t *testing.T) {
	for typ, want := range map[string]*resource.NameRule{
		"AWS::S3::Bucket":                   {Param: "BucketName", Max: 63, NoDot: true, Lower: true},
		"AWS::Events::Archive":              {Param: "ArchiveName", Max: 48, NoDot: true},
		"AWS::IoT::TopicRule":               {Param: "RuleName", Max: 63, NoDot: true, Under: true},
		"AWS::RDS::DBInstance":              {Param: "DBInstanceIdentifier", Max: 63, NoDot: true, Lower: true},
		"AWS::EC2::VPC":                     nil, // the service gives an ID
		"AWS::ApiGateway::DomainName":       nil, // somebody has to own it
		"AWS::ServiceDiscovery::Service":    nil,
		"AWS::SecurityHub::SecurityControl": nil,
	} {
		s, _ := Schema(typ)
		if want != nil {
			want.Reserved = reservedStarts
		}
		if d := cmp.Diff(want, s.Name); d != "" {
			t.Errorf("%s (-want +got):\n%s", typ, d)
		}
	}
}

func TestAHostedZoneHasAnAddress(t *testing.T) {
	if s, _ := Schema("AWS::Route53::HostedZone"); s.Address != "its name servers" {
		t.Errorf("the address is %q", s.Address)
	}
}

func TestReferencesGiveWhatCloudFormationGives(t *testing.T) {
	for typ, want := range map[string]string{"AWS::EC2::VPC": "VpcId", "AWS::ApiGateway::Stage": "StageName", "AWS::ApiGateway::Method": wholeKey,
		"AWS::AppSync::GraphQLApi": "Arn", "AWS::S3::Bucket": "BucketName", "AWS::S3Tables::Table": "TableName",
		"AWS::Backup::BackupSelection": "SelectionId", "AWS::ApiGateway::DocumentationVersion": wholeKey} {
		if s, _ := Schema(typ); s.Ref != want {
			t.Errorf("Ref of %s gives %s, want %s", typ, s.Ref, want)
		}
	}
	for typ, attributes := range map[string][]string{"AWS::SQS::Queue": {"Arn", "QueueName"}, "AWS::EC2::VPC": {"CidrBlock", "DefaultSecurityGroup"},
		"AWS::RDS::DBInstance": {"Endpoint.Address"}, "AWS::SSM::Parameter": {"Value"}} {
		s, _ := Schema(typ)
		for _, a := range attributes {
			if !s.HasOutput(a) {
				t.Errorf("GetAtt of %s does not know %s", typ, a)
			}
		}
	}
}

func TestTheRefOfASecurityGroupWithoutAVPCIsItsName(t *testing.T) {
	s, _ := Schema("AWS::EC2::SecurityGroup")
	output := value.Map{"Id": value.Of("sg-1"), "GroupName": value.Of("web")}
	for want, params := range map[string]value.Map{"web": {}, "sg-1": {"VpcId": value.Of("vpc-1")}} {
		if got, known := s.RefOf(params, output); !known || got.Reveal() != want {
			t.Errorf("with %v, Ref gives %v, want %s", params, got, want)
		}
		if _, known := s.RefOf(params, nil); known {
			t.Errorf("with %v, Ref is known before the create", params)
		}
	}
}

func TestDataIsWhatNoTemplateMakesAgain(t *testing.T) {
	for typ, want := range map[string]bool{"AWS::S3::Bucket": true, "AWS::RDS::DBCluster": true,
		"AWS::EC2::SecurityGroup": false, "AWS::SNS::Topic": false,
		"AWS::HealthLake::FHIRDatastore": true} { // no list names it
		if s, _ := Schema(typ); s.DataBearing != want {
			t.Errorf("%s holds data: %t, want %t", typ, s.DataBearing, want)
		}
	}
}

func TestAnIdentifierIsTakenApartByWhatIsKnown(t *testing.T) {
	method, _ := Schema("AWS::ApiGateway::Method")
	policy, _ := Schema("AWS::IAM::RolePolicy")
	for _, tc := range []struct {
		schema     *resource.Schema
		identifier string
		known      value.Map
		want       resource.Key
	}{
		{method, "a1|r2|GET", nil, resource.Key{"RestApiId": "a1", "ResourceId": "r2", "HttpMethod": "GET"}},
		{policy, "read|write|app", value.Map{"RoleName": value.Of("app")}, resource.Key{"PolicyName": "read|write", "RoleName": "app"}},
		{policy, "read|write|app", value.Map{"PolicyName": value.Of("read")}, resource.Key{"PolicyName": "read", "RoleName": "write|app"}},
		{policy, "read|write|app", nil, nil},
		{policy, "read", nil, nil},
		{policy, "read|", nil, nil},
	} {
		got, err := parseIdentifier(tc.schema, tc.identifier, tc.known)
		if d := cmp.Diff(tc.want, got); d != "" || (err == nil) != (tc.want != nil) {
			t.Errorf("%s, known %v: %v (-want +got):\n%s", tc.identifier, tc.known, err, d)
		}
		if back, err := identifierOf(tc.schema, got); err == nil && back != tc.identifier {
			t.Errorf("%s is joined again as %s", tc.identifier, back)
		}
	}
}

func TestAReadIsTakenApartAndNothingIsLost(t *testing.T) {
	s, _ := Schema("AWS::RDS::DBInstance")
	o, err := observe(s, "orders", []byte(`{"Engine":"postgres","Endpoint":{"Address":"orders.example.com","Port":"5432"},
		"Tags":[{"Key":"reclaim:nonce","Value":"0a"},{"Key":"aws:x","Value":"y"},{"Key":"team","Value":"shop"}]}`), time.Unix(1, 0))
	if err != nil {
		t.Fatal(err)
	}
	if got := o.Params.Text("DBInstanceIdentifier"); got != "orders" || o.Key["DBInstanceIdentifier"] != "orders" {
		t.Errorf("the identifier gives the param %q and the key %v", got, o.Key)
	}
	if got := o.Output.Text("Endpoint.Address"); got != "orders.example.com" {
		t.Errorf("GetAtt Endpoint.Address gives %q", got)
	}
	if d := cmp.Diff(resource.Tags{"reclaim:nonce": "0a", "aws:x": "y"}, o.Owner); d != "" || len(o.Params["Tags"].Items()) != 1 {
		t.Errorf("tags %v; marks (-want +got):\n%s", o.Params["Tags"], d)
	}
	if o.Gaps["MasterUserPassword"].Kind != resource.GapWriteOnly || !s.Param("MasterUserPassword").Sensitive {
		t.Errorf("gaps %v; the password is a secret that no read returns", o.Gaps)
	}
	if !slices.Contains(s.Key, "DBInstanceIdentifier") || o.ServedAt.IsZero() {
		t.Errorf("key %v, served at %v", s.Key, o.ServedAt)
	}
	for _, bad := range []string{`[]`, `{`, ``} {
		if _, err := observe(s, "orders", []byte(bad), time.Time{}); err == nil {
			t.Errorf("%q passes for the properties of an object", bad)
		}
	}
}
