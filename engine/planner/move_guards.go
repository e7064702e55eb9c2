package planner

import (
	"context"
	"slices"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// obeyNeverOfMoves counts a move as a delete in the stack that loses the name, and lets it take no resource out of another guard's
// reach (S80). Either stack's deploy may carry it out, so both plans ask.
func (m *maker) obeyNeverOfMoves(ctx context.Context, items []plan.Item) error {
	before, after, err := m.guardsAroundMoves(ctx)
	if err != nil {
		return err
	}
	for _, mv := range m.moves.Moves {
		for _, it := range m.itemsOfMove(items, mv) {
			staying, lifted := before[mv.From.Stack](mv.From.ID, it.Type, record.NeverDelete)
			m.forbid(it, staying, lifted)
			for _, key := range []record.GuardKey{record.NeverReplace, record.NeverUpdate} {
				staying, lifted := before[mv.From.Stack](mv.From.ID, it.Type, key)
				kept, keptForNow := after[mv.To.Stack](mv.To.ID, it.Type, key)
				switch isStillGuarded := len(kept)+len(keptForNow) > 0; {
				case isStillGuarded, !it.CanRun():
				case len(staying) > 0:
					it.Block(verdict.Forbidden, words.MoveEscapesGuard.With(key, staying[0].Value, mv.To))
				default:
					m.forbid(it, nil, lifted)
				}
			}
		}
	}
	return nil
}

// noteForbiddenMoves tells both ends of a suggested move that it is no way around the guard which has blocked the removal.
func (m *maker) noteForbiddenMoves(items []plan.Item) {
	kept := map[record.Address]bool{}
	for _, it := range lists.Where(items, (*plan.Item).Forbidden) {
		if it.Removal && len(it.Never.Under(record.NeverDelete)) > 0 {
			kept[m.address(it.ID)] = true
		}
	}
	for i := range items {
		if slices.ContainsFunc(items[i].LooksMoved, func(s plan.Suggestion) bool { return kept[s.Move.From] }) {
			items[i].Also(words.MoveNeedsLift.With())
		}
	}
}

// guardsAroundMoves finds the guards of the stacks that the moves concern: by the names before the moves, and by those of the templates.
func (m *maker) guardsAroundMoves(ctx context.Context) (before, after map[string]never, _ error) {
	before = map[string]never{}
	after = map[string]never{}
	for _, stack := range move.Stacks(m.stack.Scope, m.moves.Moves) {
		guards := m.guards
		if stack != m.stack {
			other, err := state.Read(ctx, m.unmoved, stack, m.env.Now())
			if err == nil {
				guards, err = m.readGuards(ctx, stack, other.Records())
			}
			if err != nil {
				return nil, nil, err
			}
		}
		before[stack.Name] = guards.never()
		after[stack.Name] = guards.never(m.declaredNames(stack.Name)...)
	}
	return before, after, nil
}

// declaredNames returns the names in a stack's template, or none if that is not at hand.
func (m *maker) declaredNames(stack string) []*names.Table {
	if stack == m.stack.Name && m.graph != nil {
		return []*names.Table{plan.TemplateNames(m.graph)}
	}
	return slices.DeleteFunc([]*names.Table{m.moves.Declared(stack)}, func(t *names.Table) bool { return t == nil })
}

func (m *maker) itemsOfMove(items []plan.Item, mv record.Move) []*plan.Item {
	if mv.To.Stack != m.stack.Name {
		return lists.Where(m.departures, func(it *plan.Item) bool { return it.ID == mv.From.ID })
	}
	return lists.Where(items, func(it *plan.Item) bool { return it.ID == mv.To.ID && !it.Removal })
}
