package command

import (
	"slices"
	"testing"
)

func TestSuggestionsAreWrittenOnce(t *testing.T) {
	t.Parallel()
	back := Invocation{Verb: Rollback, Targets: []string{"e-1"}}.Suggest().Losing("Orders (its items)")
	back.Approvals = "--allow-data-loss Orders"
	back.Remark = func(line string) string { return line + "  # afterwards" }
	recovery := Words("recover", "my shop")
	advice := Flags{"--store", "s"}.Advice(Suggestions{recovery, Verbatim("cdk bootstrap"), recovery, back})
	want := []string{"reclaim recover 'my shop' --store s", "cdk bootstrap", "reclaim rollback e-1 --store s --allow-data-loss Orders  # afterwards"}
	if !slices.Equal(advice.Next, want) || len(advice.Loses) != 1 || advice.Loses[want[2]] != back.Loses || advice.RunToRollBack != "e-1" {
		t.Errorf("got %+v", advice)
	}
}
