package command

import (
	"slices"
	"testing"
)

func TestAnAppsAdviceHasEachFailedStacksRollback(t *testing.T) {
	runs := []Advice{{Next: []string{"reclaim plan old", "reclaim rollback e-1"}}, {Next: []string{"reclaim plan", "reclaim rollback e-2"}}}
	if got := runs[1].WithRollbacksOf(runs).Next; !slices.Equal(got, []string{"reclaim plan", "reclaim rollback e-2", "reclaim rollback e-1"}) {
		t.Errorf("it suggests %q", got)
	}
}
