package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// This file has the one question that approves a plan. Any other answer than the requested one sends nothing, not even
// the changes that flags approve (S90).

// keepWord is the answer that leads to the questions in keep.go.
const keepWord = "keep"

// confirmPlan asks for the confirmation, and returns the proposal with its approvals. That proposal has other plans than p
// if the user has let go of a resource.
func (s *session) confirmPlan(ctx context.Context, p proposal) (proposal, error) {
	offered := p.offered()
	questions := s.keepQuestions(p)
	keeps, err := s.askConfirmation(ctx, p, confirmation{shown: p.review, sent: offered, offersKeep: len(questions) > 0})
	if err != nil {
		return p, err
	}
	if keeps {
		return s.askWhatStays(ctx, p, questions)
	}
	p.Confirm(offered)
	return p, nil
}

// A confirmation is the question about some items of a proposal's merged plan.
type confirmation struct {
	shown      *describe.Review // what was printed last
	sent       []*plan.Item
	leftOut    []string // the names of the changes that the user has kept out, and of those that wait for them
	offersKeep bool
}

// askConfirmation returns runner.ErrNotApproved unless the user types the requested words, or keepWord if that is offered.
func (s *session) askConfirmation(ctx context.Context, p proposal, c confirmation) (keeps bool, _ error) {
	s.rep.text += s.page().Dangers(c.shown) + s.page().Reminders(p.review.Reminders)
	s.rep.text += s.page().Reminders(p.routeWarnings(c.sent))
	s.sayWhatRollsBack(p.PlanSet)
	s.rep.text += s.page().HoldAdvice(p.HoldAdvice())
	wanted := s.wordsToType(p, c.sent, s.sharedWords)
	inFull := s.wordsToType(p, c.sent, s.typedNames)
	instruction := "type " + clean.Clean(strings.Join(wanted, ",")) + " to approve" // One word, for scripts that repeat it.
	offersKeep := c.offersKeep && !slices.Contains(wanted, keepWord)
	if offersKeep {
		instruction += ", or " + keepWord + " to choose what stays"
	}
	approves := func(line string) bool { return s.namesExactly(line, wanted) || s.namesExactly(line, inFull) }
	line, err := s.askAgainAfterNearMiss(ctx, clean.Clean(s.confirmationText(p, c)), instruction+":", func(line string) bool {
		isNearMiss := s.nearlyNames(line, wanted) || s.nearlyNames(line, inFull)
		return isNearMiss && !approves(line)
	})
	switch {
	case err != nil, approves(line):
		return false, err
	case offersKeep && line == keepWord:
		return true, nil
	}
	return false, runner.ErrNotApproved
}

var questionVerbs = map[plan.Verb]string{plan.VerbDeploy: "Deploy", plan.VerbDestroy: "Remove", plan.VerbRollback: "Roll back"}

// confirmationText returns the question. That of a destroy has the accounts and Regions, because the name that the user
// types is the same in every account.
func (s *session) confirmationText(p proposal, c confirmation) string {
	var where string
	verb := questionVerbs[p.Plan.Verb]
	counted := c.sent
	notRetained := lists.Filter(c.sent, func(it *plan.Item) bool { return it.Action != action.Retain })
	if p.destroysStacks() {
		stacks := p.stacksOf(c.sent)
		scopes := lists.Unique(lists.Map(stacks, func(st *describe.Stack) string { return st.Plan.Stack.Scope.String() }))
		where = " of " + workspace.ShortList(stackNames(stacks)) + " in " + strings.Join(scopes, " and ")
		verb = "Destroy"
		counted = notRetained
	}
	question := fmt.Sprintf("%s %s%s?", verb, p.count(counted), where)
	if len(notRetained) == 0 {
		question = fmt.Sprintf("Stop managing %s%s? This deletes nothing.", workspace.ShortList(s.ownNames(c.sent)), where)
	}
	if len(p.HoldAdvice()) > 0 {
		question = fmt.Sprintf("Deploy %s once? The hold stays.", p.count(counted))
	}
	if len(c.leftOut) > 0 {
		question += " Left out: " + workspace.ShortList(c.leftOut) + "."
	}
	return question
}

// wordsToType returns the words that approve some items. They depend on the most serious approval that the flags leave
// open, so that a yes typed out of habit never approves a delete. wordsFor returns the words for the items that need
// their own names.
func (s *session) wordsToType(p proposal, items []*plan.Item, wordsFor func([]*plan.Item) []string) []string {
	if held := lists.Filter(p.BeyondYes(items), (*plan.Item).IsHeld); len(held) > 0 {
		others := s.wordsToType(p, lists.Map(items, (*plan.Item).WithoutHold), wordsFor)
		return lists.Unique(append(lists.Without(others, "yes"), slices.Concat(lists.Map(held, (*plan.Item).HoldWords)...)...))
	}
	beyondYes := p.BeyondYes(items)
	named := p.needingNames(items)
	switch {
	case p.destroysStacks():
		named = lists.Filter(named, func(it *plan.Item) bool { return it.Consent(plan.InDestroy) != plan.Implied })
		return lists.Unique(append(p.nameOfStacks(items), wordsFor(named)...))
	case len(named) > 0:
		return wordsFor(named)
	case len(beyondYes) > 0:
		return p.nameOfStacks(beyondYes)
	}
	return []string{"yes"}
}

// needingNames returns the items that only their own name approves, unless a flag does.
func (p proposal) needingNames(items []*plan.Item) []*plan.Item {
	return lists.Filter(p.BeyondYes(items), func(it *plan.Item) bool { return it.Consent(plan.OnTerminal) >= plan.OwnName })
}

// typedNames returns the names that the user types for some items, sorted.
func (s *session) typedNames(items []*plan.Item) []string {
	typed := lists.Map(items, func(it *plan.Item) string { return s.nameToType(it.ID) })
	slices.Sort(typed)
	return slices.Compact(typed)
}

// sharedWords is like typedNames, but has one word for the equal losses of each type.
func (s *session) sharedWords(items []*plan.Item) []string {
	shared := slices.Concat(describe.SharedLosses(items)...)
	typed := s.typedNames(lists.Filter(items, func(it *plan.Item) bool { return !slices.Contains(shared, it) }))
	for _, ofType := range lists.GroupBy(shared, func(it *plan.Item) string { return it.Type }) {
		typed = append(typed, describe.SharedWord(len(ofType), ofType[0].Type))
	}
	return typed
}

// ownNames returns the names of some items as the plan shows them, sorted.
func (s *session) ownNames(items []*plan.Item) []string {
	own := lists.Map(items, func(it *plan.Item) string { return s.names.Of(it.ID) })
	slices.Sort(own)
	return slices.Compact(own)
}

// offered returns the items that a confirmation would approve, including those that flags approve.
func (p proposal) offered() []*plan.Item {
	return lists.Where(p.Approvable().Items, (*plan.Item).CanRun)
}

// routeWarnings returns a warning for each permission of a restored route that is not among the sent items (S91).
func (p proposal) routeWarnings(sent []*plan.Item) (warnings words.Messages) {
	for _, it := range lists.Where(p.Plan.Items, func(it *plan.Item) bool { return len(it.RouteWarning()) > 0 }) {
		if !slices.ContainsFunc(sent, func(other *plan.Item) bool { return other.Ref() == it.Ref() }) {
			warnings = append(warnings, it.RouteWarning()...)
		}
	}
	return warnings
}

// needsConfirmation reports whether the flags leave a change unapproved.
func (p proposal) needsConfirmation() bool {
	return slices.ContainsFunc(p.offered(), func(it *plan.Item) bool { return !p.Given.Covers(it) })
}

// destroysStacks reports whether the proposal destroys whole stacks, as opposed to orphans or the selection of --only.
func (p proposal) destroysStacks() bool {
	return p.Parts[0].Plan.DestroysStack() && len(p.PlanSet.Selection.Asked.Only) == 0
}

// stacksOf returns the stacks that have some items of the merged plan.
func (p proposal) stacksOf(items []*plan.Item) []*describe.Stack {
	changed := lists.Filter(p.review.Resources(isChange), p.among(items))
	return lists.Unique(lists.Map(changed, func(e *describe.Entry) *describe.Stack { return e.Stack }))
}

// nameOfStacks returns the name of the stack that has some items, or the app's name if they are in several stacks. If the
// app's name is hard to type, it returns the name of each stack.
func (p proposal) nameOfStacks(items []*plan.Item) []string {
	stacks := lists.Unique(stackNames(p.stacksOf(items)))
	if app := describe.NameToType(p.review.App, ""); len(stacks) > 1 && app != "" && !strings.Contains(app, ",") {
		return []string{app}
	}
	return stacks
}

func stackNames(stacks []*describe.Stack) []string {
	return lists.Map(stacks, func(st *describe.Stack) string { return st.Plan.Stack.Name })
}
