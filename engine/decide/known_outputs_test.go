package decide

import (
	"context"
	"strings"
	"testing"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

func TestDependentsSeeOnlyKnownValues(t *testing.T) {
	k := plan.NewKnown()
	k.Set("Named", named, value.Map{"Name": value.Of("orders"), "Note": value.Wait("Api.Arn"), "Label": value.Of("x").AsSensitive()}, nil)
	k.Set("Made", assigned, value.Map{"Name": value.Of("orders"), "Label": value.Of("x").AsSensitive()},
		value.Map{"Id": value.Of("U1"), "Arn": value.HashOf("aa"), "Name": value.Of("ORDERS"), "Label": value.Of("****").AsSensitive()})
	for why, c := range map[string]struct {
		id, attr string
		want     value.Value
		ok       bool
	}{
		"a name is known before the create":      {"Named", "", value.Of("orders"), true},
		"an ID is known after the create":        {"Made", "", value.Of("U1"), true},
		"an output is unknown before the create": {"Named", "Arn", value.Value{}, false},
		"an unresolved property is unknown":      {"Named", "Note", value.Value{}, false},
		"a secret stays sensitive":               {"Named", "Label", value.Of("x").AsSensitive(), true},
		"a stored secret output is a hash":       {"Made", "Arn", value.HashOf("aa"), true},
		"the read wins over the template":        {"Made", "Name", value.Of("ORDERS"), true},
		"a secret comes from the template":       {"Made", "Label", value.Of("x").AsSensitive(), true},
		"an unset property is unknown":           {"Made", "Size", value.Value{}, false},
		"an undeclared resource is unknown":      {"Nobody", "", value.Value{}, false},
	} {
		t.Run(why, func(t *testing.T) {
			if got, ok := k.Attribute(c.id, c.attr); ok != c.ok || !got.Equal(c.want) {
				t.Errorf("%v, %v; want %v, %v", got, ok, c.want, c.ok)
			}
		})
	}
}

// An item publishes only outputs that its change cannot affect.
func TestOutputsThatMayChangeAreUnknown(t *testing.T) {
	for why, c := range map[string]struct {
		of   Subject
		want string // known outputs
	}{
		"nothing changes":                  {recorded(named), "Arn Hash Id"},
		"an update that affects an output": {recorded(named, desired("Size", 4)), "Arn Id"},
		"an update that affects none":      {recorded(named, desired("Label", "new")), "Arn Hash Id"},
		"an unknown value that affects an output": {recorded(named, func(s *Subject) { s.Desired = s.Desired.With("Size", value.Wait("Api")) }),
			"Arn Id"},
		"an update of only the record": {recorded(named, func(s *Subject) { s.Policies.Deletion = record.PolicyRetain }), "Arn Hash Id"},
		"a replacement":                {recorded(named, desired("Name", "other")), ""},
		"a recreated object":           {recorded(named, gone), ""},
		"a failed read falls back to the record": {recorded(named, failing(resource.Busy),
			rec(func(r *record.Record) { r.Output = value.Map{"Id": value.Of("U1"), "Arn": value.HashOf("aa")} })), "Id"},
	} {
		t.Run(why, func(t *testing.T) {
			it := Decide(&c.of)
			if got := strings.Join(PlannedOutput(&it, &c.of).Keys(), " "); got != c.want {
				t.Errorf("%q, want %q", got, c.want)
			}
		})
	}
}

// fakeExpander derives Label from Note and normalizes Size.
type fakeExpander struct{ fakes.Provider }

func (fakeExpander) Expand(_ context.Context, m value.Map) (value.Map, error) {
	return m.With("Label", value.Of("hash of "+m.Text("Note"))).With("Size", value.Of("small")), nil
}

func TestAValueFromFilesWaitsForTheirWriter(t *testing.T) {
	computed := fakes.Class("Test::Named", resource.Named, resource.TagList, "Name",
		func(s *resource.Schema) { s.Derived = map[string][]string{"Label": {"Note"}} })
	tpl, err := template.Parse("/srv/orders.yaml",
		[]byte("Resources: {B: {Type: Test::Named, Properties: {Name: b}}, A: {Type: Test::Named, Properties: {Note: /x}, DependsOn: B}}"))
	if err != nil {
		t.Fatal(err)
	}
	g, err := tpl.Bind(template.Binding{Stack: stack.Name, Scope: stack.Scope,
		Schemas: func(string) (*resource.Schema, bool) { return computed, true }})
	if err != nil {
		t.Fatal(err)
	}
	for writer, want := range map[string]value.Kind{"": value.String, "B": value.Unknown} {
		got, err := Resolve(t.Context(), fakeExpander{fakes.Provider{Type: computed}}, g.Resource("A"), plan.NewKnown().Attribute, "orders", "",
			strings.Fields(writer))
		if err != nil {
			t.Fatal(err)
		}
		if got.Desired["Label"].Kind() != want {
			t.Errorf("written by %q: %v, want %v", writer, got.Desired["Label"], want)
		}
		if got.Desired.Text("Size") != "small" {
			t.Errorf("written by %q: Size is %v, want it normalized", writer, got.Desired["Size"])
		}
		if !got.Generated || !strings.HasPrefix(got.Name, "orders-A-") || got.Desired.Text("Name") != got.Name {
			t.Errorf("name %q of %v", got.Name, got.Desired)
		}
	}
	pinned, err := Resolve(t.Context(), fakes.Provider{Type: named}, g.Resource("A"), plan.NewKnown().Attribute, "orders", "pinned", nil)
	if err != nil || pinned.Name != "pinned" || !pinned.Generated {
		t.Errorf("%+v, %v", pinned, err)
	}
	given, err := Resolve(t.Context(), fakes.Provider{Type: named}, g.Resource("B"), plan.NewKnown().Attribute, "orders", "pinned", nil)
	if err != nil || given.Generated || given.Desired.Text("Name") != "b" {
		t.Errorf("%+v, %v", given, err)
	}
}
