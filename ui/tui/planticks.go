package tui

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// needsOnly reports whether an item can run with no grants but these.
func needsOnly(it *plan.Item, grants ...plan.Grant) bool {
	return it.CanRun() && !slices.ContainsFunc(it.Needs, func(g plan.Grant) bool { return !slices.Contains(grants, g) })
}

// ordinary items are those that --yes approves.
func ordinary(it *plan.Item) bool { return needsOnly(it, plan.GrantChange) }

func plainDelete(it *plan.Item) bool {
	return !ordinary(it) && needsOnly(it, plan.GrantChange, plan.GrantDelete)
}

// needsName is true for lost data, for what may be a stranger's, and for any grant that is added later.
func needsName(it *plan.Item) bool {
	return !needsOnly(it, plan.GrantChange, plan.GrantDelete, plan.GrantReplace, plan.GrantDeleteFirst, plan.GrantReclaim)
}

func (s *planScreen) whyNoTick(it *plan.Item) string {
	switch {
	case s.stale[it.ID] != nil:
		return "It changed after you planned. r plans again."
	case it.Action == action.Blocked:
		return "Blocked: " + describe.Row(it) + ". enter shows why."
	}
	return when(!it.CanRun(), "Nothing to tick: this one does not change.")
}

func (s *planScreen) toggle() {
	items := current[*planRow](&s.view).Items
	on := !s.allTicked(items)
	flip := func() {
		s.setTicks(items, on)
		s.list.Move(1)
	}
	if it := items[0]; on && needsName(it) {
		s.askName(itemTitle(it), cost(it), nameToType(it.ExistingID(), it.ID), flip)
		return
	}
	flip()
}

// cost says what a typed name consents to.
func cost(it *plan.Item) string {
	sentences := append(describe.Sentences(it), it.Detail)
	return sentences[0] + when(slices.Contains(it.Needs, plan.GrantPresumed), " It is only probably yours: there is no proof.")
}

// tickAll ticks the ordinary rows in view. On a delete, or in a plan that only removes, it ticks the deletes that lose no data.
func (s *planScreen) tickAll() {
	inView := func(match func(*plan.Item) bool) (items []*plan.Item) {
		for _, row := range s.list.Rows() {
			if r, ok := row.Data.(*planRow); ok && match(r.Items[0]) && !s.allTicked(r.Items) {
				items = append(items, r.Items...)
			}
		}
		return items
	}
	deletes, harmless := inView(plainDelete), inView(ordinary)
	switch {
	case len(deletes) > 0 && (plainDelete(s.item()) || s.plan.Verb != plan.VerbDeploy):
		s.askName("Tick "+words.Count(len(deletes), "delete"), "Deletes "+some(lists.Map(deletes, itemID))+". Losses of data are ticked one by one.",
			strconv.Itoa(len(deletes)),
			func() { s.setTicks(deletes, true) })
	case len(harmless) == 0:
		s.tell("All ordinary rows are ticked. space ticks the others, one by one.")
	default:
		s.setTicks(harmless, true)
	}
}

func (s *planScreen) setTicks(items []*plan.Item, on bool) {
	for _, it := range items {
		s.ticked[it], s.mayReplace[it] = on, on && s.mayReplace[it]
		s.chosen[it] = on
	}
	waited := s.waitsFor
	s.ticksChanged()
	if r := current[*planRow](&s.view); r != nil && slices.Equal(r.Items, items) && s.list.Filter() == "" && maps.Equal(waited, s.waitsFor) {
		s.arrange()
	} else {
		s.arrange()
	}
	s.saveTicks()
}

// saveTicks saves in the background. Saves run one after another, and the program waits for the last.
func (s *planScreen) saveTicks() {
	p, unticked := s.plan, lists.Map(s.itemsWhere(func(it *plan.Item) bool { return ordinary(it) && !s.ticked[it] }), itemID)
	before, done := s.saved, make(chan struct{})
	s.saved = done
	var err error
	go func() {
		defer close(done)
		<-before
		err = s.app.SaveTicks(p, unticked)
	}()
	s.do(func() tea.Msg {
		if <-done; err == nil {
			return nil
		}
		return step(func() { s.tell("Your ticks count, but could not be saved: " + err.Error()) })
	})
}

// carryTicks keeps a tick only where the change is still the same, and never that of a loss.
func (s *planScreen) carryTicks(old *review) {
	find, edited := old.plan.Finder(), old.plan.Template.SHA256 != s.plan.Template.SHA256
	var lost []*plan.Item
	for _, it := range s.itemsWhere((*plan.Item).CanRun) {
		before := find(it.ID, it.Gen)
		switch {
		case before == nil, before.Action == action.Blocked, before.Action == action.Noop && edited:
		case !sameChange(before, it):
			s.ticked[it], lost = false, append(lost, it)
			s.was[it] = pick(before.CanRun(), describe.Row(before), "unchanged")
		case old.ticked[before] && !ordinary(it):
			lost = append(lost, it)
		default:
			s.ticked[it] = old.ticked[before]
		}
	}
	s.arrange()
	s.saveTicks()
	if len(lost) > 0 {
		s.list.Seek(1, func(r *widget.Row) bool { return r.Data == s.rowOf[lost[0]] })
		s.tell("Planned again. Needs a new tick: " + some(lists.Map(lost, itemID)) + ".")
	}
}

func sameChange(a, b *plan.Item) bool {
	return a.Action == b.Action && slices.Equal(a.Needs, b.Needs) && (a.Action == action.Create || a.ExistingID() == b.ExistingID()) &&
		slices.EqualFunc(describe.Changes(a), describe.Changes(b), func(x, y describe.Change) bool {
			generated := a.Name != "" && x.New == a.Name && y.New == b.Name
			return x.Label == y.Label && x.Old == y.Old && (generated || value.Digest(x.Field.Desired) == value.Digest(y.Field.Desired))
		})
}

// waysOut are the numbered choices for a name that is taken, or for a change that may need a replacement.
func (s *planScreen) waysOut(it *plan.Item) []choice {
	if it.CanRun() && it.MayBeReplaced() && !slices.Contains(it.Needs, plan.GrantReplace) {
		return s.replacementChoices(it)
	}
	if _, ok := it.Adoptable(); !ok {
		return nil
	}
	change := s.change
	return []choice{
		{number: 1, name: "leave it", effect: pick(s.runnable > 0, "the rest can be deployed", "it stays blocked"),
			do: func() { s.tell(it.ID + " stays out of this deploy.") }},
		{number: 2, name: "other name", effect: "opens the template: rename it under " + it.ID + ", then r", do: s.editKey().Do},
		{number: 3, name: "take it over", effect: "shows the changes; you confirm by typing its name", alias: "A", do: func() {
			s.replan(func(ctx context.Context) (*app.Change, error) {
				return s.app.ReplanTakingOver(ctx, change, map[string]string{it.ID: it.Physical})
			})
		}},
	}
}

func (s *planScreen) replacementChoices(it *plan.Item) []choice {
	allow := func(on bool) {
		s.mayReplace[it] = on
		s.setTicks([]*plan.Item{it}, on || s.ticked[it])
	}
	return []choice{
		{number: 1, name: "only change", effect: "stops if a new one is needed", chosen: !s.mayReplace[it], do: func() { allow(false) }},
		{number: 2, name: "may replace", effect: "asks for its name", risky: true, chosen: s.mayReplace[it], do: func() {
			s.askName(itemTitle(it), s.replacementCost(it)+when(needsName(it), " "+cost(it)), nameToType(it.ExistingID(), it.ID), func() { allow(true) })
		}},
	}
}

func (s *planScreen) replacementCost(it *plan.Item) string {
	data := s.app.Types.Data(it.Type)
	return fmt.Sprintf("If needed, deletes %s%s and creates a new one.", it.ExistingID(), when(data != "", " with its data ("+data+")"))
}

// approval is what a tick gives an item.
func (s *planScreen) approval(it *plan.Item) deploy.Approval {
	grants := slices.Clone(it.Needs)
	if s.mayReplace[it] {
		grants = append(grants, plan.GrantReplace, plan.GrantDeleteFirst)
		if s.app.Types.Data(it.Type) != "" {
			grants = append(grants, plan.GrantDataLoss)
		}
	}
	return deploy.Approval{ID: it.ID, Gen: it.Gen, Grants: grants}
}
