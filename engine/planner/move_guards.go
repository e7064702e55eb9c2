package planner

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a rename from bypassing a guard in reclaim.yaml (S80); see stack_guards.go. For example, "never:
// {replace: [Orders]}" protects a table. With --move Orders=Sales, the guard would no longer match, and the table could
// be replaced. So the move is blocked until a guard covers Sales too. Similarly, a stack cannot be renamed until the
// new stack has the old one's protection and alarms.
//
// A guard is "staying" if reclaim.yaml still has it, and "lifted" if only the store does.

// obeyGuardsOfMoves blocks the moves that would bypass a stack guard. Either stack's deploy can apply a move, so both
// plans make this check.
func (m *maker) obeyGuardsOfMoves(ctx context.Context) error {
	items := m.plan.Items
	guards, err := m.guardsAroundMoves(ctx)
	if err != nil {
		return err
	}
	m.obeyNeverOfMoves(items, guards)
	m.obeyNeverOfNewPaths(items)
	m.keepGuardsOfRenamedStacks(items, guards)
	return nil
}

// obeyNeverOfMoves applies the never guards to moves. A move is treated as a delete of the old name, and must not take
// a resource out of a guard against replacement or update.
func (m *maker) obeyNeverOfMoves(items []plan.Item, guards map[string]*stackGuards) {
	before := map[string]never{} // by stack; matches the names from before the moves
	after := map[string]never{}  // by stack; also matches the names in the templates
	for stack, g := range guards {
		before[stack] = g.never()
		after[stack] = g.never(m.declaredNames(stack)...)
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
					it.Block(verdict.Forbidden, words.MoveEscapesGuard.With(key, staying[0].Value, m.moves.Typed(mv).To.ID, mv.To.Stack))
				default:
					m.forbid(it, nil, lifted)
				}
			}
		}
	}
}

// obeyNeverOfNewPaths blocks a change of construct path after which a never guard would no longer match the resource.
// With an unchanged logical ID this is not a move, but the deploy still stores the new path.
func (m *maker) obeyNeverOfNewPaths(items []plan.Item) {
	if !m.guards.forbidAnything() || m.opts.importing {
		return
	}
	declared := plan.TemplateNames(m.graph)
	before := m.guards.never()
	after := m.guards.wanted.And(m.guards.lifted...).Fitting(declared)
	for _, it := range lists.Where(items, m.getsNewPath) {
		for _, key := range []record.GuardKey{record.NeverDelete, record.NeverReplace, record.NeverUpdate} {
			staying, lifted := before(it.ID, it.Type, key)
			switch isStillGuarded := len(after(it.ID, it.Type).Under(key)) > 0; {
			case isStillGuarded, it.Action == action.Blocked:
			case len(staying) > 0:
				it.Block(verdict.Forbidden, words.PathEscapesGuard.With(key, staying[0].Value, declared.Of(it.ID)))
			default:
				m.forbid(it, nil, lifted)
			}
		}
	}
}

func (m *maker) getsNewPath(it *plan.Item) bool {
	recorded, declared := m.state.Peek(it.ID), m.graph.Resource(it.ID)
	if it.Removal || recorded == nil || declared == nil {
		return false
	}
	keepsRecordedPath := declared.Construct() == "" && it.Action == action.Noop
	return !keepsRecordedPath && declared.Construct() != recorded.Construct
}

// keepGuardsOfRenamedStacks blocks the moves that rename a stack until the new stack has the old one's protection and
// alarms. A run cannot copy those guards safely: it applies moves before it stores guards, so a crash in between would
// lose them.
func (m *maker) keepGuardsOfRenamedStacks(items []plan.Item, guards map[string]*stackGuards) {
	routes := map[move.Pair][]record.Move{}
	for _, mv := range lists.Filter(m.moves.Moves, record.Move.BetweenStacks) {
		route := move.WholeStack(mv.From.Stack, mv.To.Stack)
		routes[route] = append(routes[route], mv)
	}
	for route, moves := range routes {
		from, to := guards[route.Old.Stack], guards[route.New.Stack]
		lacking := lackingSettings(from.stored.And(from.wanted...), to.wanted)
		if lacking == "" || !m.renamesStack(route, len(moves), from.records) {
			continue
		}
		for _, mv := range moves {
			for _, it := range lists.Filter(m.itemsOfMove(items, mv), (*plan.Item).CanRun) {
				it.Block(verdict.Forbidden, words.GuardsStayBehind.With(mv.From.Stack, mv.To.Stack, lacking))
			}
		}
	}
}

// renamesStack reports whether the moves between two stacks amount to renaming the source stack. They do if the user
// requested OLD:*=NEW:*, or if more than half of the source's resources move. The second test is needed because --move
// detected and a repeated plan list each move individually.
func (m *maker) renamesStack(whole move.Pair, moved int, source []record.Record) bool {
	isAsked := slices.ContainsFunc(m.opts.Move.Pairs, func(p move.Pair) bool { return p.Old == whole.Old && p.New == whole.New })
	resources := lists.Filter(source, func(r record.Record) bool { return r.Current() })
	return isAsked || 2*moved > len(resources)
}

// lackingSettings returns the protection and alarm settings that the old stack (from) has and the new stack (to) lacks.
// The result is in reclaim.yaml syntax, or "" if nothing is missing.
func lackingSettings(from, to record.Guards) string {
	var settings []string
	lacking := from.Without(to)
	if lacking.Protect() {
		settings = append(settings, fmt.Sprintf("%s: true", record.GuardProtect))
	}
	if alarms := lacking.Values(record.GuardAlarms); len(alarms) > 0 {
		settings = append(settings, fmt.Sprintf("%s: [%s]", record.GuardAlarms, strings.Join(alarms, ", ")))
	}
	if from.AlarmTime() > to.AlarmTime() {
		settings = append(settings, fmt.Sprintf("%s: %s", record.GuardAlarmTime, from.AlarmTime()))
	}
	return strings.Join(settings, ", ")
}

// noteForbiddenMoves explains, on both items of a suggested move, that the guard which blocks the removal also forbids
// the move.
func (m *maker) noteForbiddenMoves() {
	items := m.plan.Items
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

// guardsAroundMoves returns the guards of each stack involved in the moves, by stack name.
func (m *maker) guardsAroundMoves(ctx context.Context) (map[string]*stackGuards, error) {
	all := map[string]*stackGuards{}
	for _, stack := range move.Stacks(m.stack.Scope, m.moves.Moves) {
		guards := m.guards
		if stack != m.stack {
			other, err := state.Read(ctx, m.unmoved, stack, m.env.Now())
			if err == nil {
				guards, err = m.readGuards(other)
			}
			if err != nil {
				return nil, err
			}
		}
		all[stack.Name] = guards
	}
	return all, nil
}

// declaredNames returns the resource names in a stack's template, or nothing if the template was not loaded.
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
