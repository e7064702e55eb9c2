package cloudcontrol

import "testing"

func TestMovementsNameRealAttributesAndParams(t *testing.T) {
	for typ, attributes := range movements {
		schema, ok := Described(typ)
		if !ok {
			t.Fatalf("the registry lacks %s", typ)
		}
		for name, m := range attributes {
			if !schema.Gives(name) {
				t.Errorf("%s has no attribute %s", typ, name)
			}
			for _, param := range m.follows {
				if schema.Param(param.Top()) == nil {
					t.Errorf("%s has no param %s", typ, param)
				}
			}
			for _, filler := range m.filledBy {
				if _, ok := Described(filler); !ok {
					t.Errorf("the registry lacks %s", filler)
				}
			}
		}
	}
}
