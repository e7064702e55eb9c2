package planner

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
)

func TestRemovalsComeAfterTheirDependents(t *testing.T) {
	w := &world{t: t, there: map[string]*resource.Observation{"Test::Named a": object("a"), "Test::Named b": object("b"),
		"Test::Named c": object("c")},
		view: memoryView{records: []record.Record{created("A", named, "a"), created("B", named, "b", record.Ref{ID: "A", Gen: 1}),
			created("C", named, "c", record.Ref{ID: "B", Gen: 1})}}}
	p, err := MakeDestroy(t.Context(), w.env(), stack)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"C 1 delete", "B 1 delete", "A 1 delete"}, summary(p)); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	w.there["Test::Named b"] = nil
	w.view.records[1].DeletionPolicy = record.PolicySnapshot
	if p, err = MakeDestroy(t.Context(), w.env(), stack); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"C 1 delete", "B 1 blocked: unsupported", "A 1 blocked: dependency blocked"}, summary(p)); d != "" {
		t.Errorf("with one blocked (-want +got):\n%s", d)
	}
}

func TestEachRemovalWaitsForItsDependents(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(0, 12).Draw(t, "n")
		items := make([]plan.Item, n)
		for i := range items {
			items[i] = plan.Item{ID: fmt.Sprint(rapid.IntRange(0, n).Draw(t, "id")), Gen: i + 1}
		}
		for i := range items { // dependencies: only later IDs, to avoid cycles
			for _, other := range items {
				if other.ID > items[i].ID && rapid.Bool().Draw(t, "waits") {
					items[i].DependsOn = append(items[i].DependsOn, other.ID)
				}
			}
		}
		out := afterDependents(items, func(_, _ *plan.Item) bool { return true })
		at, seen := map[string]int{}, map[int]bool{}
		for i, it := range out {
			at[it.ID], seen[it.Gen] = i, true // the last of an ID
		}
		if len(out) != n || len(seen) != n {
			t.Fatalf("%d items became %d", n, len(out))
		}
		for i, it := range out {
			for _, d := range it.DependsOn {
				if at[d] > i {
					t.Fatalf("%s is removed before %s, which depends on it: %v", it.ID, d, out)
				}
			}
		}
		if !slices.ContainsFunc(items, func(it plan.Item) bool { return len(it.DependsOn) > 0 }) {
			for i, it := range out {
				if it.Gen != n-i {
					t.Fatalf("without dependencies, want the newest first; got %v", out)
				}
			}
		}
	})
}
