package cli

import (
	"encoding/json"
	"testing"

	"reclaim/engine/model/resource"
)

func TestATypeThatContainsItselfIsListedOnce(t *testing.T) {
	rules := resource.Field{Name: "Rules", Type: resource.TList, Elem: &resource.Field{Type: resource.TObject}}
	rules.Elem.Fields = []resource.Field{{Name: "Id", Type: resource.TString}, {Name: "Below", Type: resource.TObject}}
	rules.Elem.Fields[1].Fields = rules.Elem.Fields
	got := fieldsOf([]resource.Field{rules}, nil)
	below := got[0].Items.Fields[1]
	if below.Like != "Rules" || below.Fields != nil {
		text, _ := json.Marshal(got)
		t.Errorf("got %s", text)
	}
}
