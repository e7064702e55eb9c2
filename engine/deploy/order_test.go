package deploy

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Results follow the order of the plan or the records, not of completion.
func TestResultsAreInOneOrder(t *testing.T) {
	at := map[string]int{"Role": 0, "Fn": 1, "Api": 2}
	want := []ItemResult{{ID: "Role", Gen: 1}, {ID: "Fn", Gen: 2}, {ID: "Fn", Gen: 1}, {ID: "Api", Gen: 1}}
	for _, afterWait := range [][]int{{0, 1, 2, 3}, {3, 2, 1, 0}, {2, 3, 0, 1}} {
		var got []ItemResult
		for _, i := range afterWait {
			got = append(got, want[i])
		}
		sortResults(got, at)
		if d := cmp.Diff(want, got); d != "" {
			t.Error(d)
		}
	}
}
