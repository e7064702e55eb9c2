package plan

import (
	"slices"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/resource"
	"reclaim/engine/value"
)

func TestPossibleReplacementsInATypeThatContainsItself(t *testing.T) {
	fields := []resource.Field{{Name: "Not", Type: resource.TObject}, {Name: "Kind", Mode: resource.MaybeMutable}}
	fields[0].Fields = fields
	got := maybeReplacing(&resource.Schema{Params: fields}, []diff.Field{{Path: "Not.Kind", Verdict: diff.Differs}})
	if !slices.Equal(got, []value.Path{"Not.Kind"}) {
		t.Errorf("got %v", got)
	}
}
