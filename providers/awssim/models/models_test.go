package models

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/providers/aws/registry"
)

var somewhere = Place{Account: "123456789012", Region: "eu-west-1", Now: time.Date(2026, 8, 1, 12, 0, 0, 0, time.UTC),
	Next: func(string) int { return 1 }}

func typeOf(t *testing.T, name string) *registry.Type {
	t.Helper()
	found, ok := registry.Lookup(name)
	if !ok {
		t.Fatalf("the registry has no %s", name)
	}
	return found
}

func model(t *testing.T, text string) map[string]any {
	t.Helper()
	m, err := Decode(text)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestEveryTypeGetsAnIdentifierThatItsSchemaTakes(t *testing.T) {
	for _, name := range registry.Names() {
		typ := typeOf(t, name)
		m := map[string]any{}
		Complete(typ, m, somewhere)
		id := Identifier(typ, m)
		if id == "" || strings.Contains(id, "{") {
			t.Errorf("%s is identified by %q", name, id)
		}
	}
}

func TestHabitsNameTypesAndPropertiesThatAreThere(t *testing.T) {
	there := func(name, path string) {
		if typeOf(t, name).Root.Field(strings.Split(path, "/")...) == nil {
			t.Errorf("%s has no %s", name, path)
		}
	}
	for name, h := range habits() {
		m := map[string]any{}
		Complete(typeOf(t, name), m, somewhere)
		for _, wrong := range Check(typeOf(t, name), m) {
			if !strings.Contains(wrong, "required key") {
				t.Errorf("%s: %s", name, wrong)
			}
		}
		for _, p := range slices.Concat(h.Made, h.Filled, h.Kept, h.Dropped, h.Blanks, h.Loses) {
			there(name, p.Name)
		}
		for _, path := range slices.Concat(slices.Concat(h.Unique...), slices.Concat(h.Rivals...), h.Once, h.Constant, h.Renewed, h.Lower, h.Sticky, h.Roles) {
			there(name, path)
		}
		for _, r := range h.Rejects {
			property, _, _ := strings.Cut(r.Path, "/") // The rest may be the key of a map.
			there(name, property)
			for _, c := range r.Conditions {
				there(name, c.Path)
			}
		}
		for _, f := range h.Fixed {
			conditional := func(path string) bool { return strings.HasPrefix(f.Path+"/", path+"/") }
			if !slices.ContainsFunc(typeOf(t, name).MaybeCreateOnly, conditional) {
				t.Errorf("%s: %s is not conditionally create-only", name, f.Path)
			}
			there(name, f.Path)
		}
		for _, link := range slices.Concat(h.HeldBy, h.Owns) {
			if link.Type != "AWS::Route53::RecordSet" { // has no handlers, so the registry has no facts of it
				there(link.Type, link.Property)
			}
		}
	}
}

func TestAModelIsCheckedWhole(t *testing.T) {
	for text, want := range map[string]string{
		`{"QueueName":"q","VisibilityTimeout":30,"Arn":"made by the service"}`: "",
		`{"QueueNam":"q"}`:                         "#: extraneous key [QueueNam] is not permitted",
		`{"VisibilityTimeout":"30"}`:               "#/VisibilityTimeout: expected type: Integer, found: String",
		`{"Tags":[{"Key":"a"}]}`:                   "#/Tags/0: required key [Value] not found",
		`{"Tags":[{"Key":"a","Value":"b","x":1}]}`: "#/Tags/0: extraneous key [x] is not permitted",
		`{"VisibilityTimeout":null}`:               "#/VisibilityTimeout: expected type: Integer, found: Null",
	} {
		if got := strings.Join(Check(typeOf(t, "AWS::SQS::Queue"), model(t, text)), "; "); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

func TestAReadHidesWhatIsWriteOnly(t *testing.T) {
	typ := typeOf(t, "AWS::RDS::DBInstance")
	m := model(t, `{"DBInstanceIdentifier":"Orders","MasterUserPassword":"secret","Engine":"mysql"}`)
	Complete(typ, m, somewhere)
	got := Shown(typ, m)
	if got["MasterUserPassword"] != nil || got["DBInstanceIdentifier"] != "orders" || m["MasterUserPassword"] != "secret" {
		t.Errorf("shown: %v", got)
	}
}

func TestADefaultThatMayBeTextOrAnObjectIsAnObject(t *testing.T) {
	m := map[string]any{}
	Complete(typeOf(t, "AWS::EC2::VPCEndpoint"), m, somewhere)
	if Get(m, "PolicyDocument/Statement") == nil {
		t.Errorf("the policy is %#v", m["PolicyDocument"])
	}
}

func TestOnlyOneJSONObjectIsAModel(t *testing.T) {
	for _, text := range []string{"null", "{}}", "{} {}", "[]", ""} {
		if _, err := Decode(text); err == nil {
			t.Errorf("%q was accepted", text)
		}
	}
}

func TestADatabaseHasASecretOnlyWhileItsPasswordIsManaged(t *testing.T) {
	for _, name := range []string{"AWS::RDS::DBInstance", "AWS::RDS::DBCluster"} {
		db := model(t, `{}`)
		Complete(typeOf(t, name), db, somewhere)
		for _, managed := range []bool{false, true, false} {
			db["ManageMasterUserPassword"] = managed
			Renew(typeOf(t, name), db, somewhere)
			if arn := Text(db, "MasterUserSecret/SecretArn"); strings.Contains(arn, ":secret:rds!") != managed {
				t.Errorf("%s: managed is %t, and the secret is %q", name, managed, arn)
			}
		}
	}
}
