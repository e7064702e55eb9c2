package decide_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"reclaim/engine/decide"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A scenario describes a template, a store and a cloud, and checks the decision about the resource Orders. Unlike
// TestDecisions, it includes the reads. Each scenario starts with Orders deployed and unchanged (see newFixture), and
// applies some setups:
//
//	s := given(t, removed)
//	s.when("nothing is in the way").plans("delete needs delete")
//	s.when("the object is gone", gone).plans("delete").sends()
type scenario struct {
	t      *testing.T
	setups []setup
}

func given(t *testing.T, setups ...setup) scenario { return scenario{t, setups} }

// and returns a scenario with further setups.
func (s scenario) and(setups ...setup) scenario {
	return scenario{s.t, slices.Concat(s.setups, setups)}
}

// when decides about Orders after further setups. name describes them in failure messages.
func (s scenario) when(name string, setups ...setup) outcome {
	s.t.Helper()
	w := newWorld(s.t, s.and(setups...).setups)
	o := outcome{t: s.t, name: name, world: w, input: w.input(w.fixture)}
	w.reads = nil // The dependencies have been planned.
	o.item, o.Subject = w.decide(w.fixture, o.input)
	return o
}

// An outcome is a decision. Its methods are assertions.
type outcome struct {
	*decide.Subject
	t     *testing.T
	name  string
	world *world
	input decide.Input
	item  plan.Item
}

// plans checks the action, the reason of a block, and the approvals that --yes does not give. Examples are "update",
// "blocked: foreign" and "replace needs replace, data-loss".
func (o outcome) plans(want string) outcome {
	o.t.Helper()
	got := words.Join(": ", string(o.item.Action), string(o.item.Reason))
	needs := lists.Map(lists.Without(o.item.Needs, plan.ApprovalChange), func(approval plan.Approval) string { return string(approval) })
	return o.equal(words.Join(" needs ", got, strings.Join(needs, ", ")), want)
}

// sends checks the calls that the plan shows.
func (o outcome) sends(calls ...string) outcome {
	o.t.Helper()
	return o.equal(o.item.Calls, calls)
}

// reads checks the physical IDs that the decision has read, in alphabetical order. A search is listed as "search".
func (o outcome) reads(ids ...string) outcome {
	o.t.Helper()
	return o.equal(slices.Sorted(slices.Values(o.world.reads)), ids)
}

func (o outcome) codes() []words.Code {
	messages := slices.Concat(o.item.Why, o.item.Then, o.item.Lost)
	return lists.Map(messages, func(m words.Message) words.Code { return m.Code })
}

// says checks that the plan shows some messages.
func (o outcome) says(codes ...words.Code) outcome {
	o.t.Helper()
	return o.equal(o.among(codes), codes)
}

// omits checks that the plan shows none of some messages.
func (o outcome) omits(codes ...words.Code) outcome {
	o.t.Helper()
	return o.equal(o.among(codes), []words.Code{})
}

func (o outcome) among(codes []words.Code) []words.Code {
	return lists.Filter(codes, func(code words.Code) bool { return slices.Contains(o.codes(), code) })
}

// has checks any other result.
func (o outcome) has(result func(outcome) any, want any) outcome {
	o.t.Helper()
	return o.equal(result(o), want)
}

func (o outcome) equal(got, want any) outcome {
	o.t.Helper()
	if !cmp.Equal(got, want, cmpopts.EquateEmpty()) {
		o.t.Errorf("when %s: got %v, want %v (%s: %s)", o.name, got, want, o.item.Action, o.item.Detail)
	}
	return o
}

func physical(o outcome) any { return o.item.Physical }

// desired returns the value that the run would send for a param.
func desired(param string) func(outcome) any {
	return func(o outcome) any { return o.Desired[param].Reveal() }
}

func joined(paths []value.Path) string {
	return strings.Join(lists.Map(paths, func(p value.Path) string { return string(p) }), " ")
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
