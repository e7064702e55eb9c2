package testtool

import (
	"slices"
	"testing"
)

func TestOnlyAShortRunLeavesCasesOut(t *testing.T) {
	cases := []int{1, 2, 3, 4, 5, 6, 7}
	got, want := Sample(t, 3, cases), len(cases)
	if Short(t) {
		want = 3
	}
	if distinct := slices.Compact(slices.Sorted(slices.Values(got))); len(distinct) != want || !slices.IsSorted(cases) {
		t.Errorf("got %v of %v, want %d different ones", got, cases, want)
	}
	if again := Sample(t, 3, cases); !slices.Equal(again, got) {
		t.Errorf("the same seed chose %v, then %v", got, again)
	}
}
