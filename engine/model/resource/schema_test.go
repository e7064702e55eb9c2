package resource

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/value"
)

var (
	ireland   = Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1"}
	frankfurt = Scope{Partition: "aws", Account: "123456789012", Region: "eu-central-1"}
	other     = Scope{Partition: "aws", Account: "999999999999", Region: "eu-west-1"}
	china     = Scope{Partition: "aws-cn", Account: "123456789012", Region: "eu-west-1"}
	simulated = Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1", Endpoint: "sim-1"}
	thisPC    = Scope{Partition: LocalPartition, Account: "m1"}

	role   = &Schema{Type: "AWS::IAM::Role", Space: PerAccount, Key: []string{"RoleName"}, FoldKey: true, Params: []Field{{Name: "RoleName"}}}
	group  = &Schema{Type: "AWS::Logs::LogGroup", Space: PerRegion, Key: []string{"LogGroupName"}, Params: []Field{{Name: "LogGroupName"}}}
	bucket = &Schema{Type: "AWS::S3::Bucket", Space: Global, Key: []string{"BucketName"}, Params: []Field{{Name: "BucketName"}}}
	file   = &Schema{Type: "Std::FS::File", Space: PerMachine, Local: true, Key: []string{"Machine", "Path"}, Params: []Field{{Name: "Path"}}}
	stage  = &Schema{Type: "AWS::ApiGatewayV2::Stage", Space: PerRegion, Key: []string{"ApiId", "StageName"},
		Params: []Field{{Name: "ApiId"}, {Name: "StageName"}}}
	iamPolicy = &Schema{Type: "AWS::IAM::Policy", SameAs: "AWS::IAM::RolePolicy", Space: PerAccount, Key: []string{"Roles", "PolicyName"},
		Params: []Field{{Name: "Roles", Type: TList}, {Name: "PolicyName"}}}
	rolePolicy = &Schema{Type: "AWS::IAM::RolePolicy", Space: PerAccount, Key: []string{"RoleName", "PolicyName"},
		Params: []Field{{Name: "RoleName"}, {Name: "PolicyName"}}}
	api = &Schema{Type: "AWS::ApiGatewayV2::Api", Space: PerRegion, Identity: Assigned, Key: []string{"ApiId"},
		Outputs: []Output{{Name: "ApiId"}}}
)

// S20.
func TestIdentitiesCompareTheFieldsThatBothHave(t *testing.T) {
	noon := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	for why, c := range map[string]struct {
		a, b        Identity
		same, known bool
	}{
		"equal IDs":                        {Identity{UniqueID: "A"}, Identity{UniqueID: "A"}, true, true},
		"different IDs":                    {Identity{UniqueID: "A"}, Identity{UniqueID: "B"}, false, true},
		"the unique ID wins over the time": {Identity{"A", noon}, Identity{"A", noon.Add(1)}, true, true},
		"different IDs with equal times":   {Identity{"A", noon}, Identity{"B", noon}, false, true},
		"one time, in two zones":           {Identity{CreatedAt: noon}, Identity{CreatedAt: noon.In(time.FixedZone("", 3600))}, true, true},
		"two times":                        {Identity{CreatedAt: noon}, Identity{CreatedAt: noon.Add(time.Millisecond)}, false, true},
		"only an ID and only a time":       {Identity{UniqueID: "A"}, Identity{CreatedAt: noon}, false, false},
		"one is empty":                     {Identity{}, Identity{UniqueID: "A", CreatedAt: noon}, false, false},
		"both are empty":                   {Identity{}, Identity{}, false, false},
		"one lacks an ID, equal times":     {Identity{"A", noon}, Identity{CreatedAt: noon}, true, true},
		"one lacks an ID, different times": {Identity{"A", noon}, Identity{CreatedAt: noon.Add(1)}, false, true},
	} {
		t.Run(why, func(t *testing.T) {
			for _, in := range [][2]Identity{{c.a, c.b}, {c.b, c.a}} {
				if same, known := in[0].Same(in[1]); same != c.same || known != c.known {
					t.Errorf("same %v, known %v; want %v, %v", same, known, c.same, c.known)
				}
			}
		})
	}
}

// S4: ownership tags are not compared.
func TestSplitTagsSeparatesOwnershipTags(t *testing.T) {
	own, marks := SplitTags(map[string]string{
		"team": "orders", "Reclaim:store": "x", "awsome": "y", "aws": "z", "": "empty",
		TagStore: "s1", TagNonce: "n1", "reclaim:future": "1", "aws:cloudformation:stack-name": "cfn", "aws:autoscaling:groupName": "g",
	})
	if d := cmp.Diff(map[string]string{"team": "orders", "Reclaim:store": "x", "awsome": "y", "aws": "z", "": "empty"}, own); d != "" {
		t.Errorf("user tags (-want +got):\n%s", d)
	}
	want := Tags{TagStore: "s1", TagNonce: "n1", "reclaim:future": "1", "aws:cloudformation:stack-name": "cfn", "aws:autoscaling:groupName": "g"}
	if d := cmp.Diff(want, marks); d != "" {
		t.Errorf("marks (-want +got):\n%s", d)
	}
	if d := cmp.Diff([]string{"aws:autoscaling:groupName=g", "aws:cloudformation:stack-name=cfn"}, marks.Foreign()); d != "" {
		t.Errorf("other tools' (-want +got):\n%s", d)
	}
	if own, marks := SplitTags(nil); own == nil || marks == nil {
		t.Error("SplitTags(nil) returns nil, which means unknown")
	}
}

// S32: a value derived from a secret is secret.
func TestDerivedMembersAreAsSecretAsTheirOrigin(t *testing.T) {
	s := &Schema{Derived: map[string][]string{"Sha256": {"Content", "Source"}, "Size": {"Content"}}}
	read := value.Map{"Sha256": value.Of("ab12"), "Path": value.Of("/a")}
	secret, plain := value.Map{"Source": value.OfMap(value.Map{"Deep": value.Of("x").AsSensitive()})}, value.Map{"Source": value.Of("x")}
	for why, c := range map[string]struct {
		known []value.Map
		want  bool
	}{
		"its origin is unknown":                   {nil, false},
		"its origin is plain":                     {[]value.Map{plain}, false},
		"a part of its origin is secret":          {[]value.Map{secret}, true},
		"it was secret when it was recorded":      {[]value.Map{plain, secret}, true},
		"state holds only the hash of its origin": {[]value.Map{nil, {"Content": value.HashOf("aa")}}, true},
		"another param is secret":                 {[]value.Map{{"Mode": value.Of("x").AsSensitive()}}, false},
	} {
		t.Run(why, func(t *testing.T) {
			got := s.Conceal(read, c.known...)
			if got["Sha256"].Sensitive() != c.want {
				t.Errorf("it is %v, want sensitive %v", got, c.want)
			}
			if _, made := got["Size"]; made || got["Path"].Sensitive() || len(got) != len(read) {
				t.Errorf("other members changed: %v", got)
			}
		})
	}
	if read["Sha256"].Sensitive() {
		t.Error("the read itself was changed")
	}
	if s.Conceal(nil, secret) != nil {
		t.Error("Conceal(nil) is not nil")
	}
}

func TestScopeString(t *testing.T) {
	for want, sc := range map[string]Scope{
		"123456789012/eu-west-1": ireland, "123456789012/eu-west-1+sim-1": simulated, "local/m1": thisPC,
	} {
		if sc.String() != want {
			t.Errorf("want %s, got %s", want, sc)
		}
	}
}
