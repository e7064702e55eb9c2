package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/app/repair"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
)

// This file has the one rule for deleting data, in a plan, a destroy, a recovery and a clean-up (S25). The user chooses the
// data on its own row or by destroying its stack, the review lists it with its contents, and the user types one word:
//
//	LOSES DATA 2
//	 +- Users  about 1,204 items; replaces the table: key id → userId
//	 -  Work   about 3 messages; deletes the queue
//	To deploy, type photos

// wordFor returns the word that confirms the losses of some stacks: the stack's name, their stage, or else the number of all
// stacks in the review, which nobody types out of habit. It is "" for no stacks.
func (m *model) wordFor(ids []record.StackID, reviewed int) string {
	ids = lists.Unique(ids)
	switch len(ids) {
	case 0:
		return ""
	case 1:
		return ids[0].Name
	}
	counted := fmt.Sprint(reviewed, "-stacks")
	stages := lists.Unique(lists.Map(ids, func(id record.StackID) string { return m.home.lookup(id).Place.Stage }))
	if len(stages) > 1 {
		return counted
	}
	return describe.NameToType(stages[0], counted)
}

// needsWord reports whether what the stack would send loses data.
func (s *stackPlan) needsWord() bool {
	return slices.ContainsFunc(s.selection.Ready, func(it *plan.Item) bool {
		return it.NeedsStackName(it.Needs, plan.InUI) || (s.mayReplace[it] && it.NeedsStackName(it.ReplacementApprovals(), plan.InUI))
	})
}

// countLosses counts in the background, so that no key waits for it.
func (s *stackPlan) countLosses() {
	count := func(ctx context.Context) (map[*plan.Item]resource.DataCount, error) {
		return s.app.Repair.CountLosses(ctx, s.change), nil
	}
	s.background(count, func(holds map[*plan.Item]resource.DataCount, _ error) {
		isOnScreen := slices.Contains(s.stacks, s)
		if len(holds) == 0 || !isOnScreen {
			return
		}
		s.contents = holds
		for _, row := range s.rowOf {
			row.detail = nil
		}
		s.listRows()
		if s.relistSent != nil {
			s.relistSent()
		}
	})
}

// withContents begins the text of a row with what the row would lose.
func (s *planScreen) withContents(e *describe.Entry, text string) string {
	if e.Class != describe.LosesData || s.whole.IsForecast() {
		return text
	}
	return e.WithContents(text, func(part *describe.Entry) resource.DataCount { return s.stackOf[part.Stack].contents[part.Item()] }, s.now())
}

// countLosses counts what the chosen answers would destroy, for the question that is about to open.
func (s *recoveryScreen) countLosses(answered []*topic) {
	for _, t := range lists.Filter(answered, func(t *topic) bool { return t.chosen.losesData() }) {
		chosen, f := t.chosen, t.finding
		found := lists.Filter(f.Candidates, func(c recovery.Candidate) bool { return c.Physical == chosen.Option.Physical && c.Observation != nil })
		containers := lists.Map(found, func(c recovery.Candidate) repair.Container {
			return repair.Container{Type: f.Type, Key: c.Observation.Key}
		})
		count := func(ctx context.Context) ([]resource.DataCount, error) {
			return s.app.Repair.CountContents(ctx, f.Stack, containers), nil
		}
		s.background(count, func(counts []resource.DataCount, _ error) { chosen.holds = cmp.Or(counts...) })
	}
}

// losesData reports whether an answer of a recovery destroys data.
func (a *answer) losesData() bool { return a.Option.Data != "" }
