package diff

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

func TestWhatAWriteSendsUnderKeep(t *testing.T) {
	text := func(name string) resource.Field { return resource.Field{Name: name, Type: resource.TString} }
	pair := []resource.Field{text("A"), text("B")}
	item := &resource.Field{Type: resource.TObject, Fields: pair}
	schema := &resource.Schema{Params: []resource.Field{
		{Name: "Zone", Type: resource.TString, Mode: resource.Immutable},
		{Name: "Note", Type: resource.TString, Mode: resource.Mutable},
		{Name: "Object", Type: resource.TObject, Mode: resource.Mutable, Fields: pair},
		{Name: "Unkeyed", Type: resource.TList, Mode: resource.Mutable, Elem: item},
		{Name: "Keyed", Type: resource.TList, Mode: resource.Mutable, Elem: item, ItemKey: "A"},
	}}
	parse := func(members string) value.Map {
		v, err := value.ParseJSON([]byte("{" + members + "}"))
		if err != nil {
			t.Fatal(err)
		}
		return v.Fields()
	}
	for _, c := range []struct {
		name, deployed, live, desired, sent string
		kept                                int
	}{
		{"an immutable value causes no replacement", `"Zone":"a"`, `"Zone":"b"`, `"Zone":"a"`, `"Zone":"a"`, 1},
		{"a removed object stays removed", `"Object":{"A":"1","B":"1"}`, ``, `"Object":{"A":"1","B":"1"},"Note":"x"`, `"Note":"x"`, 2},
		{"an edit restores a removed object whole", `"Object":{"A":"1","B":"1"}`, ``, `"Object":{"A":"2","B":"1"}`, `"Object":{"A":"2","B":"1"}`, 0},
		{"an unedited list is kept", `"Unkeyed":[{"A":"1"}]`, `"Unkeyed":[{"A":"9"}]`, `"Unkeyed":[{"A":"1"}]`, `"Unkeyed":[{"A":"9"}]`, 1},
		{"an unkeyed list is one value", `"Unkeyed":[{"A":"1"},{"A":"2"}]`, `"Unkeyed":[{"A":"9"},{"A":"2"}]`,
			`"Unkeyed":[{"A":"1"},{"A":"3"}]`, `"Unkeyed":[{"A":"1"},{"A":"3"}]`, 0},
		{"an added item stays beside an edit", `"Keyed":[{"A":"1","B":"1"}]`, `"Keyed":[{"A":"9"},{"A":"1","B":"1"}]`,
			`"Keyed":[{"A":"1","B":"2"}]`, `"Keyed":[{"A":"1","B":"2"},{"A":"9"}]`, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			in := Input{Schema: schema, Desired: parse(c.desired), Recorded: parse(c.deployed), Deployed: true,
				Observed: &resource.Observation{Params: parse(c.live)}, Keep: &Keep{By: "a test", GetsNewValue: func(Field) bool { return false }}}
			fields := Compare(in).Fields
			kept := 0
			for _, f := range fields {
				if f.IsKept() && !f.Replaces() {
					kept++
				}
			}
			sent := value.OfMap(WithKept(in.Desired, in.Observed.Params, fields))
			if kept != c.kept || !value.Equal(sent, value.OfMap(parse(c.sent))) {
				t.Errorf("%d values are kept, and a write sends %s", kept, sent)
			}
		})
	}
}
