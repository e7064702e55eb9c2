package template

import (
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/support/schedule"
)

// maxCycles is how many cycles are reported at once.
const maxCycles = 10

// cycles returns up to maxCycles cycles as A, B, A, at least one for each group of mutually dependent IDs.
func cycles(ids []string, needs map[string]map[string]*node) [][]string {
	const (
		unvisited = iota
		open
		done
	)
	state := make(map[string]uint8, len(ids))
	place := places(ids)
	var out [][]string
	var trail []string
	var visit func(string)
	visit = func(id string) {
		state[id] = open
		trail = append(trail, id)
		next := keys(needs[id])
		slices.SortFunc(next, func(a, b string) int { return place[a] - place[b] })
		for _, to := range next {
			switch {
			case state[to] == unvisited:
				visit(to)
			case state[to] == open && len(out) < maxCycles:
				cycle := trail[slices.Index(trail, to):]
				out = append(out, append(slices.Clone(cycle), to))
			}
		}
		trail = trail[:len(trail)-1]
		state[id] = done
	}
	for _, id := range ids {
		if state[id] == unvisited && len(needs[id]) > 0 {
			visit(id)
		}
	}
	return out
}

// draw writes a cycle as A → B → A, leaving out the middle of a long one.
func draw(cycle []string) string {
	if n := len(cycle); n > 12 {
		cycle = append(append(slices.Clone(cycle[:6]), "… "+strconv.Itoa(n-9)+" more …"), cycle[n-3:]...)
	}
	return strings.Join(cycle, " → ")
}

func places(ids []string) map[string]int {
	place := make(map[string]int, len(ids))
	for i, id := range ids {
		place[id] = i
	}
	return place
}

// order is a stable topological sort. IDs in a cycle are left out.
func order(ids []string, needs map[string]map[string]*node) []string {
	place := places(ids)
	waiting := make([]int, len(ids))
	wakes := make([][]int, len(ids))
	var ready schedule.Queue
	for i, id := range ids {
		waiting[i] = len(needs[id])
		for to := range needs[id] {
			wakes[place[to]] = append(wakes[place[to]], i)
		}
		if waiting[i] == 0 {
			ready.Push(i)
		}
	}
	out := make([]string, 0, len(ids))
	for ready.Len() > 0 {
		i := ready.Pop()
		out = append(out, ids[i])
		for _, w := range wakes[i] {
			waiting[w]--
			if waiting[w] == 0 {
				ready.Push(w)
			}
		}
	}
	return out
}
