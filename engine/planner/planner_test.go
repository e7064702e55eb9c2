package planner

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

func TestAPlanIsInDependencyOrder(t *testing.T) {
	w := &world{t: t}
	p := w.plan(resources(thing("A", "Test::Named", "Name: a, Note: !Ref B"), thing("B", "Test::Named", "Name: b")))
	if d := cmp.Diff([]string{"B 1 create", "A 1 create"}, summary(p)); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	if note := p.Item("A", 0).Desired["Note"]; note.Reveal() != "b" {
		t.Errorf("got %v, want the name before the create", note)
	}
}

// S3: two resources with one key are blocked, with their dependents.
func TestResourcesWithTheSameNameAreBlocked(t *testing.T) {
	for why, c := range map[string]struct {
		w    world
		text string
		want []string
	}{
		"two creates": {text: resources(thing("A", "Test::Named", "Name: x"), thing("B", "Test::Named", "Name: x"),
			thing("C", "Test::Named", "Name: c, Note: !GetAtt A.Arn"), thing("D", "Test::Named", "Name: d")),
			want: []string{"A 1 blocked: claimed twice", "B 1 blocked: claimed twice", "C 1 blocked: dependency blocked", "D 1 create"}},
		"three creates": {text: resources(thing("A", "Test::Named", "Name: x"), thing("B", "Test::Named", "Name: x"),
			thing("C", "Test::Named", "Name: x")),
			want: []string{"A 1 blocked: claimed twice", "B 1 blocked: claimed twice", "C 1 blocked: claimed twice"}},
		"different types do not conflict": {text: resources(thing("A", "Test::Named", "Name: x"), thing("B", "Test::Holding", "Name: x")),
			want: []string{"A 1 create", "B 1 create"}},
		"the recorded owner is not blocked": {w: world{there: map[string]*resource.Observation{"Test::Named x": object("x")},
			view: memoryView{records: []record.Record{created("B", named, "x")}}},
			text: resources(thing("A", "Test::Named", "Name: x"), thing("B", "Test::Named", "Name: x")),
			want: []string{"A 1 blocked: claimed twice", "B 1 noop"}},
		"another stack's record claims the name": {w: world{view: memoryView{others: []record.Record{created("Else", named, "x")}}},
			text: resources(thing("A", "Test::Named", "Name: x"), thing("C", "Test::Named", "Name: c", "DependsOn: A")),
			want: []string{"A 1 blocked: claimed twice", "C 1 blocked: dependency blocked"}},
	} {
		t.Run(why, func(t *testing.T) {
			c.w.t = t
			p := c.w.plan(c.text)
			if d := cmp.Diff(c.want, summary(p)); d != "" {
				t.Errorf("(-want +got):\n%s\n%+v", d, p.Items)
			}
		})
	}
}

// S38: blocks spread to dependents.
func TestAnObjectWithAMissingDependencyIsBlocked(t *testing.T) {
	text := resources(thing("A", "Test::Named", "Name: a"), thing("B", "Test::Named", "Name: b", "DependsOn: A"),
		thing("C", "Test::Named", "Name: c", "DependsOn: B"))
	found := map[string]*resource.Observation{"Test::Named b": object("b")}
	w := &world{t: t, there: found}
	if d := cmp.Diff([]string{"A 1 create", "B 1 blocked: dependency absent", "C 1 blocked: dependency blocked"}, summary(w.plan(text))); d != "" {
		t.Errorf("never recorded (-want +got):\n%s", d)
	}
	w = &world{t: t, there: found, drift: command.DriftUndo,
		view: memoryView{records: []record.Record{created("A", named, "a"), created("B", named, "b", record.Ref{ID: "A", Gen: 2})}}}
	if d := cmp.Diff([]string{"A 2 create", "B 1 noop", "C 1 create"}, summary(w.plan(text))); d != "" {
		t.Errorf("recorded, and gone (-want +got):\n%s", d)
	}
}

// S2: a read from another account proves no absence.
func TestAReadInAnotherScopeProvesNothing(t *testing.T) {
	elsewhere := stack.Scope
	elsewhere.Account = "999999999999"
	w := &world{t: t, verify: func() (resource.Scope, error) { return elsewhere, nil }}
	p := w.plan(resources(thing("A", "Test::Named", "Name: a"), thing("B", "Test::Assigned", "Name: b")))
	for _, it := range p.Items {
		if it.Reason != verdict.Denied || !regexp.MustCompile("999999999999/eu-west-1.*123456789012/eu-west-1").MatchString(it.Detail) {
			t.Errorf("%s is %s %s: %s", it.ID, it.Action, it.Reason, it.Detail)
		}
	}
	if len(w.reads) > 0 {
		t.Errorf("read %v in the wrong account", w.reads)
	}
	moved := 0 // the account changes during the read
	w.verify = func() (resource.Scope, error) {
		if moved++; moved > 1 {
			return elsewhere, nil
		}
		return stack.Scope, nil
	}
	if it := w.plan(resources(thing("A", "Test::Named", "Name: a"))).Item("A", 0); it.Reason != verdict.Denied {
		t.Errorf("absence counted after the account changed: %+v", it)
	}
}

// S5: tagged objects are ours. Others are noted in the intent.
func TestAssignedTypesAreFoundByTheirTags(t *testing.T) {
	candidate := func(id string, ours bool) resource.Candidate {
		o := fakes.Observation()
		o.Key, o.Identity = resource.Key{"Id": id}, resource.Identity{UniqueID: id}
		return resource.Candidate{Observation: *o, ByTags: ours, ByName: !ours}
	}
	w := &world{t: t, found: []resource.Candidate{candidate("U1", false), candidate("U2", true)}}
	env := w.env()
	p, _ := env.Cloud.Provider("Test::Assigned")
	l := decide.Search(t.Context(), env.Cloud, p, stack.Scope, resource.Query{})
	if len(l.Ours) != 1 || l.Ours[0].Identity.UniqueID != "U2" || !slices.Equal(l.Existing, []string{"U1", "U2"}) ||
		l.Obs != nil || !l.At.Equal(now) {
		t.Errorf("%+v", l)
	}
	it := w.plan(resources(thing("Orders", "Test::Assigned", "Name: orders, Shape: round, Size: 3"))).Item("Orders", 0)
	if it.Action != action.Reclaim || it.Physical != "U2" {
		t.Errorf("%+v", it)
	}
	unsearchable := fakes.Provider{Type: named}
	if l := decide.Search(t.Context(), env.Cloud, unsearchable, stack.Scope, resource.Query{}); l.Err != nil || len(l.Existing) > 0 {
		t.Errorf("a type that cannot be searched: %+v", l)
	}
}

func TestTakingOverAnUndeclaredResourceFails(t *testing.T) {
	_, err := (&world{t: t}).make(resources(thing("A", "Test::Named", "Name: a")), Options{Adopt: map[string]string{"B": ""}})
	if err == nil || !strings.Contains(err.Error(), "--take-over B:") {
		t.Errorf("got %v", err)
	}
}

func TestCountsAndItems(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{{ID: "A", Gen: 2, Action: action.Replace}, {ID: "A", Gen: 1, Action: action.Delete},
		{ID: "B", Gen: 1, Action: action.Noop}}}
	if d := cmp.Diff(map[action.Kind]int{action.Replace: 1, action.Delete: 1, action.Noop: 1}, p.Counts()); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	if p.Item("A", 0).Gen != 2 || p.Item("A", 1).Action != action.Delete || p.Item("A", 3) != nil || p.Item("C", 0) != nil {
		t.Error("Item does not find by ID and generation, or 0 is not the highest")
	}
	if n := len(slices.Sorted(maps.Keys(p.Counts()))); n != 3 {
		t.Errorf("%d actions", n)
	}
}
