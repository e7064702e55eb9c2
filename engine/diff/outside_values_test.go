package diff

import (
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// S26, S29, S32
func TestAWriteRepeatsWhatOthersSet(t *testing.T) {
	text := func(name string) resource.Field { return resource.Field{Name: name, Type: resource.TString} }
	item := &resource.Field{Type: resource.TObject, Fields: []resource.Field{text("Name"), text("Value"),
		{Name: "Limit", Type: resource.TInt, Unfilled: true}, {Name: "Headers", Type: resource.TMap}}}
	schema := &resource.Schema{Params: []resource.Field{
		{Name: "One", Type: resource.TObject, Fields: item.Fields},
		{Name: "Keyed", Type: resource.TList, ItemKey: "Name", Elem: item},
		{Name: "Ordered", Type: resource.TList, Elem: item},
		{Name: "Document", Type: resource.TJSON, Loose: true},
		{Name: "Tags", Type: resource.TMap, Shared: true},
	}}
	parse := func(s string) value.Map {
		v, err := value.ParseJSON([]byte(strings.ReplaceAll(s, "'", `"`)))
		if err != nil {
			t.Fatal(err)
		}
		return v.Fields()
	}
	for name, c := range map[string]struct{ last, want, read, sent string }{
		"an object's member": {`{'One':{'Name':'a'}}`, `{'One':{'Name':'b'}}`, `{'One':{'Name':'a','Value':'filled','Limit':1}}`,
			`{'One':{'Name':'b','Limit':1}}`},
		"a map that left the template": {`{'One':{'Headers':{'a':'1'}}}`, `{}`, `{'One':{'Headers':{'a':'1','b.c':'secret'}}}`,
			`{'One':{'Headers':{'b.c':'secret'}}}`},
		"an item by its key": {`{}`, `{'Keyed':[{'Name':'a'},{'Name':'b'}]}`, `{'Keyed':[{'Name':'b','Headers':{'h':'secret'}},{'Name':'a'}]}`,
			`{'Keyed':[{'Name':'a'},{'Name':'b','Headers':{'h':'secret'}}]}`},
		"only items that stay in place": {`{}`, `{'Ordered':[{'Name':'a'},{'Name':'c'}]}`,
			`{'Ordered':[{'Name':'a','Limit':1},{'Name':'b','Limit':2}]}`, `{'Ordered':[{'Name':'a','Limit':1},{'Name':'c'}]}`},
		"beside an undone change, only entries": {`{'Keyed':[{'Name':'a','Value':'x','Headers':{}}]}`,
			`{'Keyed':[{'Name':'a','Value':'x','Headers':{}}]}`, `{'Keyed':[{'Name':'a','Value':'y','Limit':1,'Headers':{'h':'secret'}}]}`,
			`{'Keyed':[{'Name':'a','Value':'x','Headers':{'h':'secret'}}]}`},
		"beside the template's change, all": {`{'Keyed':[{'Name':'a','Value':'x'}]}`, `{'Keyed':[{'Name':'a','Value':'y'}]}`,
			`{'Keyed':[{'Name':'a','Value':'x','Limit':1}]}`, `{'Keyed':[{'Name':'a','Value':'y','Limit':1}]}`},
		"no extra item, which is drift": {`{}`, `{'Keyed':[{'Name':'a'}]}`, `{'Keyed':[{'Name':'a'},{'Name':'b','Value':'secret'}]}`,
			`{'Keyed':[{'Name':'a'}]}`},
		"no part of a document, which is drift": {`{}`, `{'Document':{'a':'1'}}`, `{'Document':{'a':'1','b':'secret'}}`, `{'Document':{'a':'1'}}`},
		"no shared member":                      {`{}`, `{'Tags':{'a':'1'}}`, `{'Tags':{'b':'2'}}`, `{'Tags':{'a':'1'}}`},
	} {
		want, read := parse(c.want), parse(c.read)
		res := Compare(Input{Schema: schema, Desired: want, Recorded: parse(c.last), Observed: &resource.Observation{Params: read}, Stored: true})
		sent := value.OfMap(WithKept(want, read, res.Fields))
		if !value.Equal(sent, value.OfMap(parse(c.sent))) || strings.Contains(sent.String(), "secret") {
			t.Errorf("%s: sends %s", name, sent)
		}
		for _, f := range res.Fields {
			if strings.Contains(f.Observed.String(), "secret") {
				t.Errorf("%s: %s would be stored", name, f.Observed)
			}
		}
	}
}
