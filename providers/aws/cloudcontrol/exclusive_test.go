package cloudcontrol

import (
	"slices"
	"strings"
	"testing"

	"reclaim/providers/aws/registry"
)

func TestExclusivesNameRealParams(t *testing.T) {
	for typ, list := range exclusives {
		s, ok := Described(typ)
		if !ok {
			t.Errorf("the registry lacks %s", typ)
			continue
		}
		for _, e := range list {
			for _, name := range slices.Concat(e.Within, []string{e.Param}) {
				if s.Param(name) == nil {
					t.Errorf("%s has no param %s", typ, name)
				}
			}
		}
	}
}

func TestHoldersAreRealTypes(t *testing.T) {
	for typ, holders := range heldBy {
		for _, name := range slices.Concat(holders, []string{typ}) {
			isService := strings.Count(name, "::") == 1
			if _, ok := registry.Lookup(name); !ok && !isService {
				t.Errorf("%s: the registry lacks %s", typ, name)
			}
		}
	}
}
