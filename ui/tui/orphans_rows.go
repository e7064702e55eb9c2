package tui

import (
	"fmt"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file makes the rows of the orphans screen. A stack with several leftovers gets a row above them, for its tick.

// routineOrphans is the data of the row that stands for the orphans which need no decision.
type routineOrphans struct{}

// stackOfLeftovers is the data of the row above a stack's leftovers.
type stackOfLeftovers struct{ *stack }

func (s *orphansScreen) rows() []widget.Row {
	s.groupByDeploy()
	rows := s.deployRows()
	isFolded := func(t *topic) bool {
		isRoutineTombstone := t.optional && t.orphan.Tombstone != nil && len(t.orphan.Users) == 0
		return isRoutineTombstone && t.chosen == nil && !s.showsAll()
	}
	stacks := append(lists.Map(s.deploys, stackID), lists.Map(s.topics, stackOfOrphan)...)
	isOfSeveralStacks := slices.ContainsFunc(stacks, func(id record.StackID) bool { return id != stacks[0] })
	leftovers := lists.GroupBy(lists.Filter(s.topics, func(t *topic) bool { return t.group == leftOver }), stackOfOrphan)
	hasStackRows := len(s.deploys) > 0 || slices.ContainsFunc(leftovers, func(own []*topic) bool { return len(own) > 1 })
	rowOf := func(same []*topic) widget.Row {
		row := s.orphanRow(same)
		switch stack := s.home.lookup(same[0].orphan.Stack).word; {
		case isOfSeveralStacks && hasStackRows: // A column of stacks would be empty beside those rows.
			row.Name = plan.Qualified(stack, row.Name)
		case isOfSeveralStacks:
			row.Place = stack
		}
		return row
	}
	for i, heading := range orphanHeadings {
		members := lists.Filter(s.topics, func(t *topic) bool { return t.group == i && !t.belowStack && !isFolded(t) })
		var listed []widget.Row
		for _, own := range lists.GroupBy(members, stackOfOrphan) {
			if i == leftOver && len(own) > 1 {
				listed = append(listed, s.rowsOfLeftovers(own)...)
			} else {
				listed = append(listed, lists.Map(lists.GroupBy(own, s.rowKey), rowOf)...)
			}
		}
		rows = append(rows, group(theme.Strong, heading, len(members), "", listed)...)
	}
	folded := lists.Map(lists.Filter(s.topics, isFolded), func(t *topic) *recovery.Orphan { return &t.orphan.Orphan })
	if len(folded) > 0 {
		rows = append(rows, widget.Row{Key: "routine", Role: theme.Dim, Mark: " ", Text: describe.NothingToDo(folded),
			Aside: widget.Aside{Role: theme.Dim, Full: unfoldHint, Short: unfoldHint}, Data: &routineOrphans{}})
	}
	return rows
}

// orphanRow adds an orphan's age, count and box to the row that any sheet would show.
func (s *orphansScreen) orphanRow(same []*topic) widget.Row {
	t := same[0]
	row := s.row(same)
	row.Cells = s.age(t.orphan.Since)
	row.OneLine = true
	holds := describe.DataCount(t.orphan.Seen.Contents, s.now())
	switch {
	case t.group != leftOver:
		row.Text = words.Join("; ", t.Row, holds)
	case t.orphan.Seen.Contents.LastWrite.IsZero():
		row.Text = words.Join("; ", holds, t.Row)
	default: // There is no room for the reason, which the detail has.
		row.Text = holds
	}
	mustBeEmptied := s.mustBeEmptied(t.orphan)
	if s.tickAnswer(t) == nil && !mustBeEmptied {
		return row
	}
	row.Mark = boxOf(t)
	row.State = row.Role
	if row.Urgent {
		row.State = theme.Ask
	}
	if isTicked(t) && t.orphan.DeleteConsent() <= plan.BulkTick { // Only a loss stands out among many ticks.
		row.Role = theme.Plain
	}
	switch {
	case t.byHand, t.keeper() != nil:
	case mustBeEmptied:
		row.Note = "empty it first"
	case t.chosen != nil: // The empty box says that it stays.
		row.Note = ""
	}
	return row
}

// mustBeEmptied reports whether an orphan's delete is blocked, and AWS would refuse it for its contents.
func (s *orphansScreen) mustBeEmptied(o *plan.CheckedOrphan) bool {
	schema, isKnown := s.app.Types.Lookup(o.Type)
	return isKnown && schema.Obstacles && o.Seen.Contents.Count > 0 && len(o.Users) == 0 && whyNoDelete(o) != ""
}

// rowsBelowStack returns the indented rows of some topics.
func (s *orphansScreen) rowsBelowStack(topics []*topic) []widget.Row {
	return lists.Map(topics, func(t *topic) widget.Row {
		row := s.orphanRow([]*topic{t})
		row.Name = "  " + row.Name
		return row
	})
}

// termsOfStack returns the Values of a stack's row. A filter that keeps a row below the stack keeps the stack too.
func (s *orphansScreen) termsOfStack(st *stack, below []widget.Row) func() string {
	return func() string {
		terms := "stack:" + st.ID.String()
		if slices.ContainsFunc(below, func(row widget.Row) bool { return row.Matches(s.list.Filter()) }) {
			return terms + " " + s.list.Filter()
		}
		return terms
	}
}

// rowsOfLeftovers returns the row of a stack, and those of its leftovers.
func (s *orphansScreen) rowsOfLeftovers(own []*topic) []widget.Row {
	st := s.home.lookup(own[0].orphan.Stack)
	below := s.rowsBelowStack(own)
	state := "still deployed"
	if s.isDestroyed(st) {
		state = "destroyed"
	}
	if empty := len(lists.Filter(own, func(t *topic) bool { return t.orphan.Seen.Contents.IsEmpty() })); empty > 0 {
		state += fmt.Sprintf("; %d of %d empty", empty, len(own))
	}
	row := widget.Row{Key: "leftovers of " + st.ID.String(), Mark: boxOf(own...), Name: st.word, Type: "stack", Text: state,
		Values: s.termsOfStack(st, below), Data: &stackOfLeftovers{st}}
	return append([]widget.Row{row}, below...)
}

func (s *orphansScreen) leftoversDetail(st *stack) widget.Detail {
	d := widget.Detail{Title: st.ID.Name + "   " + where(st.ID)}
	if s.isDestroyed(st) {
		d.Lead.Say(theme.Plain, "This stack was destroyed, and has left the resources below.")
	} else {
		d.Lead.Say(theme.Plain, "This stack is still deployed, but no longer manages the resources below.")
	}
	d.Choices.Pair(key("space"), stackKeyColumn, plain("tick them, except any that may hold data"))
	return d
}
