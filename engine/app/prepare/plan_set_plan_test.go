package prepare

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// planImports stands in for the planner. A step gets a plan only if the stacks that it imports from were planned before it.
func planImports(s *Step, exporters []string, done []*Step) {
	p := &plan.Plan{}
	for _, name := range exporters {
		if !slices.ContainsFunc(done, func(other *Step) bool { return other.Name == name && other.Change != nil }) {
			s.Change = nil
			s.Err = template.Problems{{Kind: template.MissingOutsideValue}}
			return
		}
		p.Basis.Answers = append(p.Basis.Answers, resource.Answered{Answer: resource.Answer{From: name}})
	}
	s.Change = &Change{Plan: p, Stack: &workspace.Stack{}}
	s.Err = nil
}

// S71
func TestThePlansOfAReclaimYAMLShowItsOrder(t *testing.T) {
	type imports map[string][]string
	for why, c := range map[string]struct {
		stacks      string
		before, now imports
		want        string // each stack with those that it waits for; ! if it has no plan
	}{
		"they need nothing from each other": {stacks: "api data", want: "api[] data[]"},
		"the importer is listed first":      {stacks: "api data search", now: imports{"api": {"data"}}, want: "data[] search[] api[data]"},
		"a chain is listed backwards": {stacks: "web api data", now: imports{"web": {"api"}, "api": {"data"}},
			want: "data[] api[data] web[api]"},
		"an import is dropped": {stacks: "data api", before: imports{"api": {"data"}}, want: "data[] api[data]"},
		"a reference has turned round": {stacks: "data api", before: imports{"api": {"data"}}, now: imports{"data": {"api"}},
			want: "api[] data[api]"},
		"nobody exports the value": {stacks: "api data", now: imports{"api": {"other"}}, want: "data[] api[]!"},
		"they import in a circle":  {stacks: "api data", now: imports{"api": {"data"}, "data": {"api"}}, want: "api[]! data[]!"},
	} {
		for _, width := range []int{1, 16} {
			s := &Selection{}
			for name := range strings.FieldsSeq(c.stacks) {
				s.Members = append(s.Members, &Member{Path: name, Name: name, Needs: c.before[name]})
			}
			o := newOrdering(s.planSet().Steps)
			for range 4 * len(s.Members) { // An ordering that does not end leaves steps out.
				wave := o.nextWave(width)
				for _, step := range wave {
					planImports(step, c.now[step.Name], o.done)
				}
				o.place(wave)
			}
			if got := strings.Join(lists.Map(o.done, withTies), " "); got != c.want {
				t.Errorf("%s, %d at once: got %q, want %q", why, width, got, c.want)
			}
		}
	}
}

func withTies(s *Step) string {
	text := fmt.Sprintf("%s%s", s.Path, Paths(membersOf(s.After)))
	if s.Change == nil {
		return text + "!"
	}
	return text
}
