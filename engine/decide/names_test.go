package decide

import (
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

var tail = regexp.MustCompile(`^(.*)-[0-9a-f]{8}$`)

var plain = regexp.MustCompile(`^[A-Za-z](-?[A-Za-z0-9])*$`)

func TestAPlainNameAvoidsWhatServicesRefuse(t *testing.T) {
	rule := &resource.NameRule{Max: 20, NoDot: true, Reserved: []string{"aws"}}
	for stack, want := range map[string]string{"my_app.v2": "my-app-v2-A-", "2024": "r-2024-A-", "AWS-demo": "r-AWS-demo-", "ten-long-x": "ten-long-x-"} {
		if head, _ := NameParts(stack, "A", rule); head != want {
			t.Errorf("names of the stack %s begin with %s, want %s", stack, head, want)
		}
	}
}

func TestGeneratedNamesFitTheirType(t *testing.T) {
	letters := rapid.StringMatching(`[A-Za-z0-9][A-Za-z0-9._-]{0,127}`)
	seeded.Check(t, func(t *rapid.T) {
		name, id := letters.Draw(t, "stack"), rapid.StringMatching(`[A-Za-z0-9]{1,255}`).Draw(t, "id")
		rule := &resource.NameRule{Max: rapid.IntRange(16, 512).Draw(t, "max"), Lower: rapid.Bool().Draw(t, "lower"),
			NoDot: rapid.Bool().Draw(t, "plain"), Fixed: rapid.SampledFrom([]string{"", "/reclaim/"}).Draw(t, "fixed")}
		got := NewName(name, id, rule)
		m := tail.FindStringSubmatch(got)
		if len(got) > rule.Max || m == nil {
			t.Fatalf("%q does not fit %d bytes, or does not end in 8 hex digits", got, rule.Max)
		}
		if rule.NoDot && !plain.MatchString(strings.TrimPrefix(got, rule.Fixed)) && rule.Max > len(rule.Fixed)+10 {
			t.Fatalf("%q is not plain", got)
		}
		if rule.NoDot && !plain.MatchString(name+"-"+id) {
			return // it had to be rewritten
		}
		want := rule.Fixed + name + "-" + id
		if rule.Lower {
			want = strings.ToLower(want)
		}
		if !strings.HasPrefix(want, m[1]) || len(want)+9 <= rule.Max && m[1] != want {
			t.Fatalf("%q is not made of %q", got, want)
		}
	})
	rule := &resource.NameRule{Max: 64}
	if a, b := NewName("orders", "Role", rule), NewName("orders", "Role", rule); a == b {
		t.Errorf("the same name was generated twice: %s", a)
	}
}

func TestAGeneratedNameIsReused(t *testing.T) {
	byIntent := &record.Record{Intent: &record.Intent{Name: "orders-Role-7f3a9c21"}, Key: resource.Key{"Name": "other"}}
	byKey := &record.Record{Intent: &record.Intent{}, Key: resource.Key{"Name": "orders-Role-00000000"}}
	unnamed := *named
	unnamed.Name = nil
	for why, c := range map[string]struct {
		r    *record.Record
		s    *resource.Schema
		want string
	}{
		"from the intent":                {byIntent, named, "orders-Role-7f3a9c21"},
		"from the key":                   {byKey, named, "orders-Role-00000000"},
		"no record":                      {nil, named, ""},
		"a type without generated names": {byIntent, &unnamed, ""},
	} {
		if got := PinnedName(c.r, c.s); got != c.want {
			t.Errorf("%s: %q, want %q", why, got, c.want)
		}
	}
}
