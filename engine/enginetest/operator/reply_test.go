//go:build long

package operator

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The types of this file follow docs/reference/json.md, and not the program's own. They are all that the operator knows.

type reply struct {
	Exit     int
	Stack    string // NAME@SCOPE
	Result   json.RawMessage
	Problems []problem

	stacks  []reply // of an app, from Result
	command line
	killed  bool // so it has printed nothing
}

type problem struct {
	Message string
	Next    []string
}

// problems returns those of the command and of its stacks.
func (r reply) problems() []problem {
	all := r.Problems
	isNew := func(p problem) bool {
		return !slices.ContainsFunc(all, func(other problem) bool { return other.Message == p.Message })
	}
	for _, one := range r.stacks {
		all = slices.Concat(all, lists.Filter(one.Problems, isNew))
	}
	return all
}

// newPlans returns the plan commands that the problems suggest, as the refusal of a stale saved plan does.
func (r reply) newPlans() []suggestion {
	var suggested advice
	for _, p := range r.problems() {
		suggested.Next = append(suggested.Next, p.Next...)
	}
	return lists.Filter(suggested.suggestions(), func(s suggestion) bool { return s.verb() == "plan" })
}

// isMalformed reports whether a command has failed before it had a result for any stack.
func (r reply) isMalformed() bool {
	hasResult := slices.ContainsFunc(r.byStack(), func(one reply) bool { return len(planIn(one).items) > 0 })
	return !r.killed && r.Exit == 1 && !hasResult && !r.wasDenied()
}

// wasDenied reports whether AWS has refused a call. The upload of a function's code can be refused before any run has begun.
func (r reply) wasDenied() bool {
	return slices.ContainsFunc(r.problems(), func(p problem) bool { return strings.Contains(p.Message, "AccessDenied") })
}

// hasRun reports whether a command has got as far as a run.
func (r reply) hasRun() bool {
	return r.killed || slices.ContainsFunc(r.byStack(), func(one reply) bool { return resultOf[outcome](one).RunID != "" })
}

func (r reply) isEmptyPlan() bool {
	changes := func(it item) bool { return it.Action != "noop" }
	return r.command.verb() == "plan" && r.succeeded() && !slices.ContainsFunc(planIn(r).items, changes)
}

// advice returns what a command suggests last: for the app, or for its only stack, or after that stack's rollback.
func (r reply) advice() advice {
	own := resultOf[outcome](r).last().advice
	if stacks := r.byStack(); len(own.Next) == 0 && len(stacks) == 1 {
		return resultOf[outcome](stacks[0]).last().advice
	}
	return own
}

type advice struct {
	Next  []string
	Loses map[string]string
}

// A suggestion is a command, and what it is said to lose.
type suggestion struct {
	line
	loses string
	isOwn bool // the operator has thought of it
	// needsCommit is set if the command's remark says to revert the release or commit a fix first.
	needsCommit bool
}

func (a advice) suggestions() []suggestion {
	return lists.Map(a.Next, func(text string) suggestion {
		return suggestion{line: parseLine(text), loses: a.Loses[text], needsCommit: asksForCommit(text)}
	})
}

func asksForCommit(text string) bool {
	remarks := []words.Code{words.RollbackCannotFinish, words.RollbackKeepsNewResources, words.RevertToKeep}
	return slices.ContainsFunc(remarks, func(remark words.Code) bool { return testtool.Says(text, remark.With()) })
}

// An outcome is the result of a run.
type outcome struct {
	RunID   string `json:"execution"`
	Summary string
	Notes   []string
	advice
	Rollback *outcome
}

// last returns the outcome of the run's automatic rollback, if it had one.
func (o outcome) last() outcome {
	if o.Rollback != nil {
		return *o.Rollback
	}
	return o
}

func (r reply) succeeded() bool { return !r.killed && r.Exit == 0 }

func (r reply) madeProgress() bool {
	return r.killed || slices.ContainsFunc(planIn(r).items, func(it item) bool { return it.Result == "done" || it.Result == "kept" })
}

// resultOf decodes a reply's result, which is the zero value if there is none.
func resultOf[T any](r reply) (result T) {
	if r.Result != nil {
		check(json.Unmarshal(r.Result, &result))
	}
	return result
}

func (r reply) isOfApp() bool { return r.stacks != nil }

// byStack returns the replies of an app's stacks, or else the reply itself.
func (r reply) byStack() []reply {
	if r.isOfApp() {
		return r.stacks
	}
	return []reply{r}
}

func stackName(stack string) string {
	name, _, _ := strings.Cut(stack, "@")
	return pathOf(name)
}

// A plan is what a command would do, in all its stacks.
type plan struct {
	items []item
	notes []words.Code
	asOf  map[string]string // by stack: the run to which it goes back
}

func planIn(r reply) (p plan) {
	p.asOf = map[string]string{}
	for _, one := range r.byStack() {
		result := resultOf[struct {
			Items     []item
			NoteCodes []words.Code
			Allowed   map[string][]string
			Basis     struct{ AsOf string }
		}](one)
		p.asOf[stackName(one.Stack)] = result.Basis.AsOf
		p.notes = append(p.notes, result.NoteCodes...)
		for _, it := range result.Items {
			it.stack = stackName(one.Stack)
			it.Needs = slices.DeleteFunc(it.Needs, func(need string) bool { return slices.Contains(result.Allowed[it.ID], need) })
			p.items = append(p.items, it)
		}
	}
	return p
}

// An item is one of a plan or of a run's result.
type item struct {
	ID, Action, Physical, Old string
	Removal, LeavesData       bool
	Needs                     []string // without what reclaim.yaml allows
	Why                       []struct{ Code words.Code }
	Detail                    string
	LooksMoved                []struct{}
	MovesTo                   *struct{}
	MayHaveMoved              bool
	Result, Reason            string

	stack string
}

func (it item) address() address { return address{it.stack, it.ID} }

func (it item) needs(approval string) bool { return slices.Contains(it.Needs, approval) }

func (it item) changes() bool { return it.Action != "noop" && it.Action != "blocked" }

// dropped returns the object that an item deletes, stops managing or leaves behind, or "".
func (it item) dropped() string {
	switch {
	case it.MovesTo != nil:
		return ""
	case it.Action == "replace", it.Action == "create":
		return it.Old
	case it.Action == "delete", it.Action == "retain", it.Removal && it.changes():
		return it.Physical
	}
	return ""
}

type record struct {
	Stack        struct{ Name string }
	ID, Physical string
}

func (r record) address() address { return address{r.Stack.Name, r.ID} }

type stackStatus struct {
	Stack string
	Hold  *struct{}
	Holds []struct{ Release string }
	advice
}

type run struct {
	ID, Verb string
	Began    time.Time
	Exit     *int
	Only     []string
	Basis    struct{ AsOf string }
}

func (r run) complete() bool { return r.Exit != nil && *r.Exit == 0 && len(r.Only) == 0 }
