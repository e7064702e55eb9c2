package names

import (
	"maps"
	"slices"
	"testing"
)

func TestNames(t *testing.T) {
	type resource struct{ id, construct, want string }
	const one, other = "0123456789abcdef0123456789abcdef", "fedcba9876543210fedcba9876543210"
	cases := map[string][]resource{
		"paths lose the stack and the library's last level": {
			{"Vpc8378EB38", "Shop/Vpc/Resource", "Vpc"},
			{"VpcIGWD7BA715C", "Shop/Vpc/IGW", "Vpc/IGW"},
			{"Subnets", "Shop/Db/SubnetGroup/Default", "Db/SubnetGroup"},
			{"Call", "Shop/Call/Resource/Default", "Call"},
		},
		"a stack in a stage": {
			{"Chosen", "Prod/Shop/Orders/Resource", "Orders"},
			{"Vpc8378EB38", "Prod/Shop/Vpc/Resource", "Vpc"},
			{"DataNestedStackDataNestedStackResource1A2B3C4D/TableCD117FA1", "Prod/Shop/Data/Table/Resource", "Data/Table"},
		},
		"a resource directly in a stage's stack": {{"Bucket", "Prod/Shop/Bucket", "Bucket"}},
		"no paths": {
			{"Vpc8378EB38", "", "Vpc"},
			{"Queue12345678", "", "Queue"},
			{"ApiDeployment1A2B3C4D" + one, "", "ApiDeployment"},
			{"DataNestedStackDataNestedStackResource1A2B3C4D/TableCD117FA1", "", "Data/Table"},
			{"ABCDEF12", "", "ABCDEF12"},
		},
		"a date is no hash": {{"Backup20240101", "", "Backup20240101"}},
		"equal without their hashes": {
			{"Role1A2B3C4D", "", "Role1A2B3C4D"},
			{"Role5E6F7A8B", "", "Role5E6F7A8B"},
		},
		"two at one path": {
			{"ApiDeployment1A2B3C4D" + one, "Shop/Api/Deployment/Resource", "Api/Deployment@89abcdef"},
			{"ApiDeployment1A2B3C4D" + other, "Shop/Api/Deployment/Resource", "Api/Deployment@76543210"},
		},
		"a name is never another resource's ID": {
			{"Orders", "Shop/Legacy/Resource", "Legacy"},
			{"Orders1A2B3C4D", "Shop/Orders/Resource", "Orders1A2B3C4D"},
		},
	}
	for name, resources := range cases {
		t.Run(name, func(t *testing.T) {
			table := New(func(yield func(string, string) bool) {
				for _, r := range resources {
					yield(r.id, r.construct)
				}
			})
			for _, r := range resources {
				if got := table.Of(r.id); got != r.want {
					t.Errorf("%s is called %q, want %q", r.id, got, r.want)
				}
			}
		})
	}
}

func TestNamesInSentences(t *testing.T) {
	table := New(maps.All(map[string]string{"Vpc8378EB38": "Shop/Vpc/Resource", "Rule1A2B3C4D": "Shop/Group/from lb:80"}))
	for sentence, want := range map[string]string{
		"waits for Vpc8378EB38, then (Rule1A2B3C4D).": "waits for Vpc, then (Group/from lb:80).",
		"${Vpc8378EB38.CidrBlock}":                    "${Vpc.CidrBlock}",
		"Shop-Vpc8378EB38 and Vpc8378EB38-x7k2":       "Shop-Vpc8378EB38 and Vpc8378EB38-x7k2",
		"add --only Vpc8378EB38 --only Rule1A2B3C4D":  "add --only Vpc --only Rule1A2B3C4D",
	} {
		if got := table.In(sentence); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWhatATypedWordMeans(t *testing.T) {
	const (
		before = "ApiDeploymentB17BE62D0123456789abcdef0123456789abcdef"
		after  = "ApiDeploymentB17BE62Dfedcba9876543210fedcba9876543210"
	)
	table := New(maps.All(map[string]string{
		"Vpc8378EB38":    "Shop/Vpc/Resource",
		"VpcIGWD7BA715C": "", // of an earlier release
		before:           "Shop/Api/Deployment/Resource",
		after:            "Shop/Api/Deployment/Resource",
	}))
	for typed, want := range map[string][]string{
		"Vpc8378EB38":             {"Vpc8378EB38"},
		"Vpc":                     {"Vpc8378EB38"},
		"Shop/Vpc/Resource":       {"Vpc8378EB38"},
		"VpcIGW":                  {"VpcIGWD7BA715C"},
		"Vpc/IGW":                 {"VpcIGWD7BA715C"},
		"Api/Deployment":          {before, after},
		"Api/Deployment@89abcdef": {before},
		"Api/Deployment@00000000": nil,
		"Api":                     nil,
		"vpc":                     nil,
		"":                        nil,
	} {
		if got := slices.Sorted(slices.Values(table.Lookup(typed))); !slices.Equal(got, want) {
			t.Errorf("%q means %v, want %v", typed, got, want)
		}
	}
	if id, err := table.Resolve("Api/Deployment", nil); err == nil {
		t.Errorf("an ambiguous name means %s", id)
	}
	if id, err := table.Resolve("Api/Deployment", func(id string) bool { return id == before }); id != before {
		t.Errorf("of two namesakes, the one that fits is %q: %v", id, err)
	}
	if dated := New(maps.All(map[string]string{"Backup20240101": ""})); dated.Lookup("Backup") != nil {
		t.Error("an approval for Backup would count for Backup20240101")
	}
}

func TestAFormerNameDiffersFromThePresentOne(t *testing.T) {
	for _, c := range []struct{ was, is, want string }{
		{"CartsEE95721F", "Baskets1D2D12C8", "Carts"},
		{"CartsEE95721F", "Carts1D2D12C8", "CartsEE95721F"},
		{"Backup20240101", "Backup", "Backup20240101"},
	} {
		if got := Former(c.was, c.is); got != c.want {
			t.Errorf("%s, which is %s now, is called %s, want %s", c.was, c.is, got, c.want)
		}
	}
}
