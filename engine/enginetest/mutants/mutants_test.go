//go:build long

package main

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestEachConditionGetsASwitch(t *testing.T) {
	const head = "package p\nvar v = "
	for source, want := range map[string]string{
		"a == b":        "a == b",
		"a && !b":       "(D[7] || a || !T(7)) && (D[8] || !b || !T(8))",
		"a ||\nb > 1":   "(!D[7] && a && T(7)) ||\n(!D[8] && b > 1 && T(8))",
		"a && (b || c)": "(D[7] || a || !T(7)) && ((!D[8] && b && T(8)) || (!D[9] && c && T(9)))",
		"a&&f(b&&c)":    "(D[7] || a || !T(7))&&(D[8] || f((D[9] || b || !T(9))&&(D[10] || c || !T(10))) || !T(8))",
	} {
		out, found, err := instrument("p.go", []byte(head+source), 7)
		if err != nil {
			t.Fatal(err)
		}
		got := strings.NewReplacer("droppedConditions", "D", "traceCondition", "T").Replace(string(out))
		if got != head+want || len(found) != strings.Count(want, "D") {
			t.Errorf("%s has the conditions %v, and became:\n%s", source, found, got)
		}
	}
}

func TestOnlyAddedLinesCountAsChanged(t *testing.T) {
	got, err := addedLines("+++ a.go\n@@ -1 +1 @@\n-x\n+y\n@@ -5,2 +4,0 @@\n+++ b/b.go\n@@ -0,0 +7,2 @@ func f() {\n")
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string][]int{"a.go": {1}, "b/b.go": {7, 8}}, got); diff != "" {
		t.Error(diff)
	}
}

func conditions(count int) []condition {
	all := make([]condition, count)
	for i := range all {
		all[i].id = i
	}
	return all
}

func TestTheSeedDeterminesTheSample(t *testing.T) {
	all := conditions(100)
	sample := draw(all, 1, 10)
	if len(sample) != 10 || !slices.Equal(sample, draw(all, 1, 10)) {
		t.Errorf("seed 1 draws %v, and then %v", sample, draw(all, 1, 10))
	}
	if slices.Equal(sample, draw(all, 2, 10)) {
		t.Error("two seeds draw the same sample")
	}
	if !slices.Equal(draw(all, 1, 200), all) {
		t.Error("an oversized sample is not the whole list")
	}
}

// fakeTests has three tests, in which every condition is decisive.
type fakeTests struct{}

func (fakeTests) passes(_ context.Context, t test, dropped []condition) (bool, error) {
	isKept := func(id int) bool { return !slices.Contains(dropped, condition{id: id}) }
	return map[string]bool{
		"NeedsBoth":   isKept(0) && isKept(5),
		"NeedsEither": isKept(1) || isKept(2),
		"Broken":      false,
	}[t.name], nil
}

func (f fakeTests) trace(ctx context.Context, t test, conditions []condition) ([]condition, bool, error) {
	passed, err := f.passes(ctx, t, nil)
	return conditions, passed, err
}

func TestAMutantIsCaughtOnlyIfItAloneFailsAWorkingTest(t *testing.T) {
	all := conditions(6)
	var log strings.Builder
	search := newSearch(fakeTests{}, &log)
	err := search.run(t.Context(), []test{{"p", "Broken"}, {"p", "NeedsEither"}, {"p", "NeedsBoth"}}, all)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(search.survivors(all), all[1:5]) || !strings.Contains(log.String(), "ignored   p Broken") {
		t.Errorf("the search reported:\n%s", &log)
	}
}
