//go:build long

package explore_test

import (
	"flag"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/enginetest/testtool"
)

// Draws stacks of up to six resources and up to six faults. Repeat a failure with -rapid.seed=N.
func TestRandomSchedules(t *testing.T) {
	checks := flag.Lookup("rapid.checks").Value.(flag.Getter).Get().(int)
	workers := min(runtime.GOMAXPROCS(0), checks)
	if flag.Lookup("rapid.seed").Value.String() != "0" { // all workers would draw the same cases
		workers = 1
	}
	must(t, flag.Set("rapid.checks", strconv.Itoa(checks/workers)))
	for i := range workers {
		t.Run(fmt.Sprintf("%d", i+1), func(t *testing.T) {
			t.Parallel()
			var drawn, disturbed int
			seeded.Check(t, func(rt *rapid.T) {
				drawn++
				if playRandomSchedule(rt) {
					disturbed++
				}
			})
			testtool.WantPlayed(t, "disturbed schedules", disturbed, drawn/4)
		})
	}
}

// playRandomSchedule reports whether the run reached a drawn choice that differs from the default.
func playRandomSchedule(rt *rapid.T) (isDisturbed bool) {
	e, err := newExplorer(drawScenario(rt))
	if err != nil {
		rt.Fatal(err)
	}
	e.visited = nil
	happens := rapid.SliceOfN(rapid.Custom(func(rt *rapid.T) [2]int {
		return [2]int{rapid.IntRange(0, 160).Draw(rt, "at choice"), rapid.IntRange(1, 40).Draw(rt, "option")}
	}), 1, 6).Draw(rt, "what happens")
	at := -1
	x, err := e.once(choices{budget: len(happens), beyond: func(n int) int {
		at++
		for _, h := range happens {
			if h[0] == at {
				option := h[1] % n
				isDisturbed = isDisturbed || option != 0
				return option
			}
		}
		return 0
	}})
	if err != nil {
		rt.Fatal(err)
	}
	if len(x.failures) > 0 {
		rt.Fatalf("%v\n\nfrom\n%v\nto (%s)\n%v\nthe schedule:\n%v", broken(x), e.scenario.from, e.verb, e.to, &x.choices)
	}
	return isDisturbed
}

// drawScenario draws a stack and a change to it.
func drawScenario(rt *rapid.T) scenario {
	all := stack{made, upsert, tokened, queue, keyed, assigned, natural, child, duplicate,
		upsert.named("Second").with(map[string]string{"Name": "second", "Note": "!Named"})}
	ids := rapid.SliceOfNDistinct(rapid.IntRange(0, len(all)-1), 1, 6, rapid.ID).Draw(rt, "resources")
	slices.Sort(ids)
	s := scenario{name: "drawn", verb: rapid.SampledFrom([]string{"deploy", "deploy", "deploy", "destroy", "rollback"}).Draw(rt, "verb")}
	for _, i := range ids {
		r := all[i]
		if rapid.IntRange(0, 4).Draw(rt, "policy of "+r.id) == 4 && r.typ != typeChild { // a child that is kept keeps its parent
			r = r.keeps()
		}
		switch rapid.SampledFrom([]string{"new", "kept", "changed", "replaced", "gone"}).Draw(rt, "what becomes of "+r.id) {
		case "new":
			s.to = append(s.to, r)
		case "kept":
			s.from, s.to = append(s.from, r), append(s.to, r)
		case "changed":
			s.from, s.to = append(s.from, r), append(s.to, r.changed("Note", "new"))
		case "replaced":
			s.from, s.to = append(s.from, r), append(s.to, r.changed("Kind", "b"))
		case "gone":
			s.from = append(s.from, r)
		}
	}
	s.from, s.to = s.from.withDependencies(all), s.to.withDependencies(all)
	switch {
	case s.verb == "destroy" && s.from != nil:
		s.to = nil
	case s.verb == "rollback" && s.to != nil:
	default:
		s.verb = "deploy"
		if s.to == nil {
			s.verb = "destroy"
		}
	}
	return s
}

// changed sets a param that the resource has.
func (r res) changed(param, to string) res {
	if _, ok := r.params[param]; !ok || r.params[param][0] == '!' {
		return r
	}
	return r.with(map[string]string{param: to})
}

// withDependencies adds every resource that the stack refers to.
func (s stack) withDependencies(all stack) stack {
	for i := 0; i < len(s); i++ {
		for _, v := range slices.Sorted(maps.Values(s[i].params)) {
			if v[0] == '!' && v != "!Secret" && s.find(v[1:]) == nil {
				s = append(s, *all.find(v[1:]))
			}
		}
	}
	return s
}
