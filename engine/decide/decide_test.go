package decide

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

type decision struct {
	of     Subject
	action action.Kind
	reason verdict.Kind
	needs  []plan.Approval
	says   words.Message // one of Why, with at least these arguments
	check  func(*testing.T, plan.Item)
}

var (
	change  = []plan.Approval{plan.ApprovalChange}
	nothing []plan.Approval
)

func explains(why words.Messages, want words.Message) bool {
	return want.IsZero() || slices.ContainsFunc(why, func(f words.Message) bool {
		return f.Code == want.Code && !slices.ContainsFunc(want.Args, func(arg string) bool { return !slices.Contains(f.Args, arg) })
	})
}

func calls(want ...string) func(*testing.T, plan.Item) {
	return func(t *testing.T, it plan.Item) {
		if d := cmp.Diff(want, it.Calls); d != "" {
			t.Errorf("calls (-want +got):\n%s", d)
		}
	}
}

// noReplacement checks S28.
func noReplacement(t *testing.T, it plan.Item) {
	if it.Action == action.Replace || len(it.Cause) > 0 || it.Order != "" || slices.Contains(it.Needs, plan.ApprovalReplace) {
		t.Errorf("a replacement: %+v", it)
	}
}

func order(o plan.Order, fate words.Code) func(*testing.T, plan.Item) {
	return func(t *testing.T, it plan.Item) {
		if it.Order != o || it.OldFate != fate.With(it.Old).String() || it.Gen != 3 || len(it.Cause) == 0 {
			t.Errorf("order %q, generation %d, cause %v, old one: %q; want %q, 3, one, %q", it.Order, it.Gen, it.Cause, it.OldFate, o, fate)
		}
	}
}

func loses(data string) func(*testing.T, plan.Item) {
	return func(t *testing.T, it plan.Item) {
		if it.Loss != data {
			t.Errorf("loss %q, want %q", it.Loss, data)
		}
	}
}

func together(checks ...func(*testing.T, plan.Item)) func(*testing.T, plan.Item) {
	return func(t *testing.T, it plan.Item) {
		for _, c := range checks {
			c(t, it)
		}
	}
}

// decisions are grouped by what is known of the resource.
func decisions() map[string]map[string]decision {
	return map[string]map[string]decision{
		"nothing is recorded":             unrecorded(),
		"an object is recorded":           existing(),
		"replacement":                     replacements(),
		"a create is unfinished":          unfinished(),
		"removal":                         removals(),
		"removal of an unfinished create": unfinishedRemovals(),
		"rollback":                        rollbacks(),
	}
}

func TestDecisions(t *testing.T) {
	for known, list := range decisions() {
		for why, c := range list {
			t.Run(known+"/"+why, func(t *testing.T) {
				it := Decide(&c.of)
				if it.Action != c.action || it.Reason != c.reason || !explains(it.Why, c.says) {
					t.Fatalf("%s %s: %s\nwant %s %s: …%s…", it.Action, it.Reason, it.Detail, c.action, c.reason, c.says)
				}
				if d := cmp.Diff(c.needs, it.Needs); d != "" {
					t.Errorf("needs (-want +got):\n%s", d)
				}
				if c.check != nil {
					c.check(t, it)
				}
			})
		}
	}
}

// Invariants of every decision.
func TestEveryDecisionIsComplete(t *testing.T) {
	for known, list := range decisions() {
		for why, c := range list {
			t.Run(known+"/"+why, func(t *testing.T) {
				it := Decide(&c.of)
				if it.Detail == "" || it.InputHash == "" || it.ID != "Orders" || it.Gen < 1 {
					t.Errorf("incomplete: %+v", it)
				}
				if it.Action == action.Blocked && it.Why.Row() == "" {
					t.Errorf("no short form of %q", it.Detail)
				}
				if it.CanRun() != (len(it.Needs) > 0) {
					t.Errorf("%s needs %v, want approvals exactly if it can run", it.Action, it.Needs)
				}
				if (it.Action == action.Blocked) != (it.Reason != "") || it.Action == action.Blocked && len(it.Calls) > 0 {
					t.Errorf("%s, reason %q, calls %v", it.Action, it.Reason, it.Calls)
				}
				if it.Loss != "" != slices.Contains(it.Needs, plan.ApprovalDataLoss) { // S25
					t.Errorf("loss %q, needs %v", it.Loss, it.Needs)
				}
				if it.Order == plan.DeleteFirst != slices.Contains(it.Needs, plan.ApprovalDeleteFirst) { // S22
					if it.Action != action.Blocked {
						t.Errorf("order %q, needs %v", it.Order, it.Needs)
					}
				}
				if again := Decide(&c.of); cmp.Diff(it, again) != "" && !value.OfMap(c.of.Desired).HasUnknown() {
					t.Error("the decision is not deterministic")
				}
			})
		}
	}
}

func TestEveryActionReasonAndVerdictIsReached(t *testing.T) {
	reached, verdicts := map[string]bool{}, map[string]map[string]bool{"wanted": {}, "removed": {}}
	note := func(it plan.Item) { reached[string(it.Action)], reached[string(it.Reason)] = true, true }
	for _, list := range decisions() {
		for _, c := range list {
			it := Decide(&c.of)
			note(it)
			if c.of.Finding != nil {
				verdicts[map[bool]string{true: "wanted", false: "removed"}[c.of.Wanted]][string(c.of.Finding.Verdict)] = true
			}
		}
	}
	// The planner gives these reasons, since they depend on another resource or on the stack.
	reached[string(verdict.DependencyBlocked)] = true
	reached[string(verdict.Forbidden)] = true
	for _, a := range constants(t, "action", "Create") {
		if !reached[a] || !slices.Contains(plan.Actions(), action.Kind(a)) {
			t.Errorf("action %q is not reached, or not in Actions", a)
		}
	}
	for _, r := range append(constants(t, "verdict", "Denied", "DependencyBlocked"), "foreign", "uncertain") {
		if !reached[r] {
			t.Errorf("reason %q is not reached", r)
		}
	}
	for _, v := range constants(t, "verdict", "Unknown") {
		if !verdicts["wanted"][v] || !verdicts["removed"][v] {
			t.Errorf("the verdict %q needs a case for a wanted and for a removed resource", v)
		}
	}
}

// S17: facts cover existence, identity and compared fields, but no volatile values.
func TestTheInputHashChangesWithItsInputs(t *testing.T) {
	base := Decide(new(recorded(named))).InputHash
	for why, c := range map[string]struct {
		of      Subject
		changes bool
	}{
		"a later read":                    {recorded(named, func(s *Subject) { s.Look.At = now.Add(time.Hour) }), false},
		"a later service date":            {recorded(named, there(func(o *resource.Observation) { o.ServedAt = now.Add(time.Hour) })), false},
		"an output":                       {recorded(named, there(func(o *resource.Observation) { o.Output = nil })), false},
		"a field that the template omits": {recorded(named, there(read("Note", "x"))), false},
		"a field that the template sets":  {recorded(named, there(read("Size", 4))), true},
		"another object":                  {recorded(named, there(identity("U9"))), true},
		"another owner":                   {recorded(named, there(owner(resource.TagStore, "store-9"))), true},
		"a missing object":                {recorded(named, gone), true},
		"a read that failed":              {recorded(named, failing(resource.Busy)), true},
	} {
		if changed := Decide(&c.of).InputHash != base; changed != c.changes {
			t.Errorf("%s: the facts changed: %v, want %v", why, changed, c.changes)
		}
	}
}
