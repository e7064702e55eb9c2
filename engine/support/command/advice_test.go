package command

import (
	"slices"
	"testing"
)

func TestAnAppsAdviceHasEachTaskOnce(t *testing.T) {
	runs := []Advice{
		{Next: []string{"reclaim plan --move A=B", "reclaim rollback e-1", "reclaim recover api", "reclaim plan --as-of e-0"}},
		{Next: []string{"reclaim plan", "reclaim rollback e-2"}},
	}
	want := []string{"reclaim plan", "reclaim rollback e-2", "reclaim rollback e-1", "reclaim recover api", "reclaim plan --as-of e-0"}
	if got := Merge(runs).Next; !slices.Equal(got, want) {
		t.Errorf("it suggests %q", got)
	}
}
