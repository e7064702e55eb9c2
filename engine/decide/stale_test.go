package decide

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
)

func TestAStaleApprovalNamesTheChange(t *testing.T) { // S17
	secret := func(s string) value.Value { return fakes.Sealer().Seal(value.Of(s).AsSensitive()) }
	field := func(path string, observed value.Value) diff.Field {
		return diff.Field{Path: value.Path(path), By: diff.ByConfig, Verdict: diff.Differs, Desired: value.Of("want"), Observed: observed}
	}
	there := func(id string) Look {
		return Look{Obs: &resource.Observation{Identity: resource.Identity{UniqueID: id}, Owner: resource.Tags{resource.TagNonce: "n-" + id}}}
	}
	found := func(v verdict.Kind, physical ...string) *recovery.Finding {
		f := &recovery.Finding{Verdict: v}
		for _, p := range physical {
			f.Candidates = append(f.Candidates, recovery.Candidate{Physical: p})
		}
		return f
	}
	for why, c := range map[string]struct {
		was, now plan.Item
		want     []string
	}{
		"no change": {plan.Item{Seen: seen(there("a")), Fields: []diff.Field{field("Path", value.Of("/"))}},
			plan.Item{Seen: seen(there("a")), Fields: []diff.Field{field("Path", value.Of("/"))}}, nil},
		"a field": {plan.Item{Fields: []diff.Field{field("Path", value.Of("/")), field("Age", value.Of(1))}},
			plan.Item{Fields: []diff.Field{field("Path", value.Of("/x")), field("Age", value.Of(1))}}, []string{`Path was "/", is "/x"`}},
		"a removed field": {plan.Item{Fields: []diff.Field{field("Path", value.Of("/"))}}, plan.Item{Fields: []diff.Field{field("Path", value.Value{})}},
			[]string{`Path was "/", is not there`}},
		"a secret is not shown": {plan.Item{Fields: []diff.Field{field("Key", secret("swordfish"))}},
			plan.Item{Fields: []diff.Field{field("Key", secret("marlin"))}}, []string{"Key (sensitive) now has a different value"}},
		"another object": {plan.Item{Seen: seen(there("a"))}, plan.Item{Seen: seen(there("b"))},
			[]string{"its identity was ID a, is ID b", "its marking was reclaim:nonce=n-a, is reclaim:nonce=n-b"}},
		"a new object": {plan.Item{Action: action.Create}, plan.Item{Seen: seen(there("a"))},
			[]string{"the object was absent, is there", "its identity was none, is ID a", "its marking was none, is reclaim:nonce=n-a"}},
		"a denied read": {plan.Item{Seen: seen(there("a"))}, plan.Item{Seen: seen(Look{Err: &resource.Error{Kind: resource.AccessDenied}})},
			[]string{"the object was there, is not readable"}},
		"a deleted object": {plan.Item{Seen: seen(there("a"))}, plan.Item{}, []string{"the object was there, is absent"}},
		"the verdict": {plan.Item{Finding: found(verdict.Ours, "a")}, plan.Item{Finding: found(verdict.Ambiguous, "a", "b")},
			[]string{`the finding was "yours", is "several match"`, "the list of candidates was [a], is [a, b]"}},
	} {
		b, err := json.Marshal(c.was) // as in a saved plan
		if err != nil {
			t.Fatal(err)
		}
		var was plan.Item
		if err := json.Unmarshal(b, &was); err != nil {
			t.Fatal(err)
		}
		got := plan.Moved(&was, &c.now)
		if d := cmp.Diff(c.want, got); d != "" {
			t.Errorf("%s (-want +got):\n%s", why, d)
		}
		if strings.Contains(strings.Join(got, ""), "swordfish") {
			t.Errorf("%s: the secret is shown", why)
		}
	}
}
