package decide

import (
	"testing"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// S13
func TestOnlyWhatAReadShowsTellsSiblingsApart(t *testing.T) {
	schema := &resource.Schema{Identity: resource.Assigned, Params: []resource.Field{
		{Name: "Port", Type: resource.TInt},
		{Name: "Protocol", Type: resource.TString, Equal: resource.FoldCase, Default: value.Of("tcp")},
		{Name: "Note", Type: resource.TString},
		{Name: "Serial", Type: resource.TInt, WriteOnly: true},
		{Name: "Pin", Type: resource.TString, Sensitive: true},
		{Name: "Document", Type: resource.TJSON},
		{Name: "Logins", Type: resource.TList, Elem: &resource.Field{Type: resource.TObject, Fields: []resource.Field{
			{Name: "Password", Type: resource.TString, WriteOnly: true},
		}}},
	}}
	login := func(password string) value.Value {
		return value.ListOf(value.OfMap(value.Map{"Password": value.Of(password)}))
	}
	for _, c := range []struct {
		name, param string
		a, b        value.Value
		confusable  bool
	}{
		{"equal", "Port", value.Of(80), value.Of(80), true},
		{"another value", "Port", value.Of(80), value.Of(443), false},
		{"another spelling", "Protocol", value.Of("udp"), value.Of("UDP"), true},
		{"the default", "Protocol", value.Value{}, value.Of("tcp"), true},
		{"write-only", "Serial", value.Of(1), value.Of(2), true},
		{"write-only inside", "Logins", login("one"), login("two"), true},
		{"a secret", "Note", value.Of("one").AsSensitive(), value.Of("two"), true},
		{"a masked property", "Pin", value.Of("one"), value.Of("two"), true},
		{"another document", "Document", login("one"), login("two"), false},
		{"set on one side only", "Note", value.Value{}, value.Of("one"), true},
	} {
		a, b := value.Map{}.With(c.param, c.a), value.Map{}.With(c.param, c.b)
		if Confusable(schema, a, b, fakes.Sealer()) != c.confusable || Confusable(schema, b, a, fakes.Sealer()) != c.confusable {
			t.Errorf("%s: want confusable to be %v, both ways", c.name, c.confusable)
		}
	}
}
