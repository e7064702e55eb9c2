package resource

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/model/value"
)

// S3
func TestEachObjectHasOneClaim(t *testing.T) {
	type at struct {
		s  *Schema
		sc Scope
		k  Key
	}
	named := func(s *Schema, sc Scope, name string) at { return at{s, sc, Key{s.Key[len(s.Key)-1]: name}} }
	for why, c := range map[string]struct {
		a, b at
		one  bool
	}{
		"roles are the same in every region":    {named(role, ireland, "orders"), named(role, frankfurt, "orders"), true},
		"role names ignore case":                {named(role, ireland, "Orders"), named(role, ireland, "oRDERS"), true},
		"another account has its own roles":     {named(role, ireland, "orders"), named(role, other, "orders"), false},
		"another partition has its own roles":   {named(role, ireland, "orders"), named(role, china, "orders"), false},
		"another endpoint is another cloud":     {named(role, ireland, "orders"), named(role, simulated, "orders"), false},
		"log groups differ by region":           {named(group, ireland, "/orders"), named(group, frankfurt, "/orders"), false},
		"log group names are case-sensitive":    {named(group, ireland, "/orders"), named(group, ireland, "/Orders"), false},
		"log groups differ by endpoint":         {named(group, ireland, "/orders"), named(group, simulated, "/orders"), false},
		"buckets are the same in every account": {named(bucket, ireland, "orders"), named(bucket, other, "orders"), true},
		"buckets differ by partition":           {named(bucket, ireland, "orders"), named(bucket, china, "orders"), false},
		"buckets differ by endpoint":            {named(bucket, ireland, "orders"), named(bucket, simulated, "orders"), false},
		"types differ despite one name":         {named(role, ireland, "orders"), named(group, ireland, "orders"), false},
		"files ignore the stack's scope": {at{file, ireland, Key{"Machine": "m1", "Path": "/a"}},
			at{file, thisPC, Key{"Machine": "m1", "Path": "/a"}}, true},
		"files differ by machine": {at{file, ireland, Key{"Machine": "m1", "Path": "/a"}},
			at{file, ireland, Key{"Machine": "m2", "Path": "/a"}}, false},
		"parts of a key do not run into each other": {at{stage, ireland, Key{"ApiId": "a", "StageName": "b"}},
			at{stage, ireland, Key{"ApiId": "ab", "StageName": ""}}, false},
		"extra members of a key are ignored": {at{role, ireland, Key{"RoleName": "orders", "Path": "/x/"}},
			named(role, ireland, "orders"), true},
		"equivalent types share a claim": {at{iamPolicy, ireland, Key{"Roles": "r", "PolicyName": "p"}},
			at{rolePolicy, ireland, Key{"RoleName": "r", "PolicyName": "p"}}, true},
		"stages differ by API": {at{stage, ireland, Key{"ApiId": "a", "StageName": "v1"}},
			at{stage, ireland, Key{"ApiId": "b", "StageName": "v1"}}, false},
	} {
		t.Run(why, func(t *testing.T) {
			a, b := c.a.s.Claim(c.a.sc, c.a.k), c.b.s.Claim(c.b.sc, c.b.k)
			if (a == b) != c.one {
				t.Errorf("%q and %q: want one claim %v", a, b, c.one)
			}
		})
	}
}

func TestKeyOfNeedsKnownPlainProperties(t *testing.T) {
	for why, c := range map[string]struct {
		s      *Schema
		params value.Map
		want   Key // nil: there is none yet
	}{
		"a name is a key":          {role, value.Map{"RoleName": value.Of("orders"), "Path": value.Of("/")}, Key{"RoleName": "orders"}},
		"a number becomes text":    {role, value.Map{"RoleName": value.Num("7")}, Key{"RoleName": "7"}},
		"the machine is filled in": {file, value.Map{"Path": value.Of("/a")}, Key{"Machine": "m1", "Path": "/a"}},
		"an unset part":            {stage, value.Map{"ApiId": value.Of("a")}, nil},
		"an empty part":            {role, value.Map{"RoleName": value.Of("")}, nil},
		"an unknown part":          {stage, value.Map{"ApiId": value.Wait("Api.ApiId"), "StageName": value.Of("v1")}, nil},
		"a secret":                 {role, value.Map{"RoleName": value.Of("orders").AsSensitive()}, nil},
		"a list for a string":      {role, value.Map{"RoleName": value.Of([]string{"orders"})}, nil},
		"a list of one": {iamPolicy, value.Map{"Roles": value.Of([]string{"r"}), "PolicyName": value.Of("p")},
			Key{"Roles": "r", "PolicyName": "p"}},
		"a list is sorted": {iamPolicy, value.Map{"Roles": value.Of([]string{"s", "r"}), "PolicyName": value.Of("p")},
			Key{"Roles": "r s", "PolicyName": "p"}},
		"a list with an unknown item": {iamPolicy, value.Map{"Roles": value.ListOf(value.Wait("Role")), "PolicyName": value.Of("p")}, nil},
		"a secret list":               {iamPolicy, value.Map{"Roles": value.Of([]string{"r"}).AsSensitive(), "PolicyName": value.Of("p")}, nil},
		"an assigned ID":              {api, value.Map{"Name": value.Of("orders")}, nil},
		"no properties":               {role, nil, nil},
	} {
		t.Run(why, func(t *testing.T) {
			key, ok := c.s.KeyOf(c.params, "m1")
			if ok != (c.want != nil) {
				t.Fatalf("ok is %v for %v", ok, key)
			}
			if d := cmp.Diff(c.want, key); d != "" {
				t.Errorf("(-want +got):\n%s", d)
			}
			if c.s.Addresses(c.params, "m1", key) != ok || c.s.Addresses(c.params, "m1", Key{"RoleName": "another"}) {
				t.Error("Addresses disagrees with KeyOf")
			}
		})
	}
	for s, want := range map[*Schema]bool{role: true, file: true, stage: true, api: false} {
		if s.KeyByParams() != want {
			t.Errorf("%s: KeyByParams is %v, want %v", s.Type, s.KeyByParams(), want)
		}
	}
}

// Every physical ID that is shown can be parsed back.
func TestAPhysicalIDIsReadBackAsItsKey(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		for _, s := range []*Schema{role, file, api} {
			name := rapid.StringN(1, 20, -1).Draw(t, "name")
			if !s.Local {
				name = strings.ReplaceAll(name, "|", "/")
			}
			key := Key{s.Key[len(s.Key)-1]: name}
			if s == file {
				key["Machine"] = "m1"
			}
			got, err := s.ParsePhysical(s.Physical(key), "m1")
			if err != nil || !got.Equal(key) {
				t.Fatalf("%s: %v is %q, which is %v, %v", s.Type, key, s.Physical(key), got, err)
			}
		}
	})
	key := Key{"ApiId": "a1b2", "StageName": "v1"}
	if got := stage.Physical(key); got != "a1b2|v1" {
		t.Errorf("a key of two parts is shown as %q", got)
	}
	if got, err := stage.ParsePhysical("a1b2|v1", "m1"); err != nil || !got.Equal(key) {
		t.Errorf("a key of two parts is parsed as %v, %v", got, err)
	}
	if got := file.Physical(Key{"Machine": "m1", "Path": "/a"}); got != "/a" {
		t.Errorf("a file is shown as %q, want no machine in it", got)
	}
}

func TestAnInvalidPhysicalIDIsExplained(t *testing.T) {
	for why, c := range map[string]struct {
		s          *Schema
		text, says string
	}{
		"nothing typed":             {role, "", `physical ID "": RoleName is missing; want RoleName`},
		"nothing typed for a file":  {file, "", `physical ID "": Path is missing; want Path`},
		"a part is missing":         {stage, "a1b2", `physical ID "a1b2": StageName is missing; want ApiId|StageName`},
		"a part is empty":           {stage, "|v1", `physical ID "|v1": ApiId is missing; want ApiId|StageName`},
		"too many parts for a name": {role, "a|b", `physical ID "a|b": too many parts; want RoleName`},
		"too many parts":            {stage, "a|b|c", `physical ID "a|b|c": too many parts; want ApiId|StageName`},
	} {
		if key, err := c.s.ParsePhysical(c.text, "m1"); err == nil || err.Error() != c.says {
			t.Errorf("%s: %v, %v; want %s", why, key, err, c.says)
		}
	}
}

// A role's policy has one claim under either type. A user with the same name has another.
func TestKeysWithAlternativeParts(t *testing.T) {
	s := &Schema{Type: "AWS::IAM::Policy", SameAs: "AWS::IAM::RolePolicy", Space: PerAccount, Key: []string{"Roles", "PolicyName", "Users"},
		AnyOf: []string{"Roles", "Users"}, Params: []Field{{Name: "Roles", Type: TList}, {Name: "Users", Type: TList}, {Name: "PolicyName"}}}
	for why, c := range map[string]struct {
		params   value.Map
		physical string
		same     bool // whether it shares the role policy's claim
	}{
		"a role":          {value.Map{"Roles": value.Of([]string{"r"})}, "r|p", true},
		"a user":          {value.Map{"Users": value.Of([]string{"r"}), "Roles": value.ListOf()}, "p|Users:r", false},
		"both":            {value.Map{"Users": value.Of([]string{"u", "t"}), "Roles": value.Of([]string{"r"})}, "r|p|Users:t u", false},
		"no principal":    {value.Map{}, "", false},
		"an unknown item": {value.Map{"Users": value.Of([]string{"u"}), "Roles": value.ListOf(value.Wait("Role"))}, "", false},
		"an unknown list": {value.Map{"Users": value.Of([]string{"u"}), "Roles": value.Wait("Role")}, "", false},
	} {
		key, ok := s.KeyOf(c.params.With("PolicyName", value.Of("p")), "")
		if ok != (c.physical != "") {
			t.Errorf("%s: key %v, %v", why, key, ok)
		}
		if !ok {
			continue
		}
		back, err := s.ParsePhysical(c.physical, "")
		if got := s.Physical(key); got != c.physical || err != nil || !back.Equal(key) {
			t.Errorf("%s: shown as %q, which is %v, %v; want %q and %v", why, got, back, err, c.physical, key)
		}
		if same := s.Claim(ireland, key) == rolePolicy.Claim(ireland, Key{"RoleName": "r", "PolicyName": "p"}); same != c.same {
			t.Errorf("%s: one claim with the policy of the role: %v", why, same)
		}
	}
}
