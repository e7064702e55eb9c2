package template

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
)

func TestOrderIsTopologicalAndStable(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 30).Draw(t, "n")
		rank := rapid.Permutation(seq(n)).Draw(t, "rank") // edges go from a higher rank to a lower one
		ids := make([]string, n)
		needs := map[string]map[string]*node{}
		for i := range ids {
			ids[i] = fmt.Sprintf("R%02d", i)
			needs[ids[i]] = map[string]*node{}
		}
		for i := range ids {
			for j := range ids {
				if rank[j] < rank[i] && rapid.IntRange(0, 5).Draw(t, "edge") == 0 {
					needs[ids[i]][ids[j]] = &node{}
				}
			}
		}
		if c := cycles(ids, needs); len(c) > 0 {
			t.Fatalf("found a cycle in an acyclic graph: %v", c)
		}
		got := order(ids, needs)
		if d := cmp.Diff(ids, slices.Sorted(slices.Values(got))); d != "" {
			t.Fatal("not the same resources", d)
		}
		done := map[string]bool{}
		for _, id := range got {
			first := slices.IndexFunc(ids, func(c string) bool { return !done[c] && ready(needs[c], done) })
			if ids[first] != id {
				t.Fatalf("%v: %s came before %s, which was ready and comes first in the file", got, id, ids[first])
			}
			done[id] = true
		}
	})
}

func seq(n int) []int {
	s := make([]int, n)
	for i := range s {
		s[i] = i
	}
	return s
}

func ready(needs map[string]*node, done map[string]bool) bool {
	for id := range needs {
		if !done[id] {
			return false
		}
	}
	return true
}

func TestEveryCycleIsFound(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		ids := []string{"A", "B", "C", "D", "E"}
		needs := map[string]map[string]*node{}
		for _, id := range ids {
			needs[id] = map[string]*node{}
			for _, to := range ids {
				if rapid.IntRange(0, 3).Draw(t, "edge") == 0 {
					needs[id][to] = &node{}
				}
			}
		}
		found, ordered := cycles(ids, needs), order(ids, needs)
		if (len(found) > 0) != (len(ordered) < len(ids)) {
			t.Fatalf("cycles %v, order %v of %v", found, ordered, needs)
		}
		for _, c := range found {
			for i := range c[1:] {
				if needs[c[i]][c[i+1]] == nil || c[0] != c[len(c)-1] {
					t.Fatalf("%v is not a cycle", c)
				}
			}
		}
	})
}
