package providers_test

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers"
	"reclaim/providers/aws/oneway"
)

func TestEveryOneWayPropertyCanBeUpdated(t *testing.T) {
	for _, typ := range providers.Names() {
		if len(oneway.Of(typ)) == 0 {
			continue
		}
		schema, _ := providers.Lookup(typ)
		if len(schema.OneWay) == 0 {
			t.Errorf("the schema of %s has no one-way property", typ)
		}
		for _, p := range schema.OneWay {
			for _, path := range append(p.Companions, p.Path) {
				f := &resource.Field{Type: resource.TObject, Fields: schema.Params}
				for _, step := range path.Steps() {
					if f = f.Lookup(step.Name); f == nil || f.Mode == resource.Immutable {
						t.Fatalf("%s has no property %s that an update can change", typ, path)
					}
				}
			}
		}
	}
}
