package describe

import (
	"strings"
	"testing"

	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

func TestAFoldHidesNoSideEffect(t *testing.T) {
	var items []plan.Item
	for _, id := range []string{"A", "B", "C"} {
		it := update("Size", value.Of(1), value.Of(2))
		it.ID = id
		items = append(items, it)
	}
	if got := outline(items...); strings.HasSuffix(got, " C") {
		t.Fatalf("equal updates are not folded: %s", got)
	}
	items[2].SideEffects = []plan.SideEffect{{Kind: plan.Sent, Text: "revokes a rule"}}
	if got := outline(items...); !strings.HasSuffix(got, " C") {
		t.Errorf("the update with a side effect has no row of its own: %s", got)
	}
}
