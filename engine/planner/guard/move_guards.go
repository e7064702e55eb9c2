package guard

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
	"reclaim/engine/planner/pass"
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

// ObeyGuardsOfMoves blocks the moves that would bypass a stack guard. Either stack's deploy can apply a move, so both
// plans make this check.
func ObeyGuardsOfMoves(ctx context.Context, d *pass.Draft) error {
	items := d.Plan.Items
	guards, err := guardsAroundMoves(ctx, d)
	if err != nil {
		return err
	}
	obeyNeverOfMoves(d, items, guards)
	obeyNeverOfNewPaths(d, items)
	keepGuardsOfRenamedStacks(d, items, guards)
	return nil
}

// obeyNeverOfMoves applies the never guards to moves. A move is treated as a delete of the old name, and must not take
// a resource out of a guard against replacement or update.
func obeyNeverOfMoves(d *pass.Draft, items []plan.Item, guards map[string]*pass.StackGuards) {
	before := map[string]pass.Never{} // by stack; matches the names from before the moves
	after := map[string]pass.Never{}  // by stack; also matches the names in the templates
	for stack, g := range guards {
		before[stack] = g.Never()
		after[stack] = g.Never(declaredNames(d, stack)...)
	}
	for _, mv := range d.Moves.Moves {
		for _, it := range itemsOfMove(d, items, mv) {
			staying, lifted := before[mv.From.Stack](mv.From.ID, it.Type, record.NeverDelete)
			forbid(d, it, staying, lifted)
			for _, key := range []record.GuardKey{record.NeverReplace, record.NeverUpdate} {
				staying, lifted := before[mv.From.Stack](mv.From.ID, it.Type, key)
				kept, keptForNow := after[mv.To.Stack](mv.To.ID, it.Type, key)
				switch isStillGuarded := len(kept)+len(keptForNow) > 0; {
				case isStillGuarded, !it.CanRun():
				case len(staying) > 0:
					it.Block(verdict.Forbidden, words.MoveEscapesGuard.With(key, staying[0].Value, d.Moves.Typed(mv).To.ID, mv.To.Stack))
				default:
					forbid(d, it, nil, lifted)
				}
			}
		}
	}
}

// obeyNeverOfNewPaths blocks a change of construct path after which a never guard would no longer match the resource.
// With an unchanged logical ID this is not a move, but the deploy still stores the new path.
func obeyNeverOfNewPaths(d *pass.Draft, items []plan.Item) {
	if !d.Guards.ForbidAnything() || d.Request.Importing {
		return
	}
	declared := plan.TemplateNames(d.Graph)
	before := d.Guards.Never()
	after := d.Guards.Wanted.And(d.Guards.Lifted...).Fitting(declared)
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return getsNewPath(d, it) }) {
		for _, key := range []record.GuardKey{record.NeverDelete, record.NeverReplace, record.NeverUpdate} {
			staying, lifted := before(it.ID, it.Type, key)
			switch isStillGuarded := len(after(it.ID, it.Type).Under(key)) > 0; {
			case isStillGuarded, it.Action == action.Blocked:
			case len(staying) > 0:
				it.Block(verdict.Forbidden, words.PathEscapesGuard.With(key, staying[0].Value, declared.Of(it.ID)))
			default:
				forbid(d, it, nil, lifted)
			}
		}
	}
}

func getsNewPath(d *pass.Draft, it *plan.Item) bool {
	recorded, declared := d.State.Peek(it.ID), d.Graph.Resource(it.ID)
	if it.Removal || recorded == nil || declared == nil {
		return false
	}
	keepsRecordedPath := declared.Construct() == "" && it.Action == action.Noop
	return !keepsRecordedPath && declared.Construct() != recorded.Construct
}

// keepGuardsOfRenamedStacks blocks the moves that rename a stack until the new stack has the old one's protection and
// alarms. A run cannot copy those guards safely: it applies moves before it stores guards, so a crash in between would
// lose them.
func keepGuardsOfRenamedStacks(d *pass.Draft, items []plan.Item, guards map[string]*pass.StackGuards) {
	routes := map[move.Pair][]record.Move{}
	for _, mv := range lists.Filter(d.Moves.Moves, record.Move.BetweenStacks) {
		route := move.WholeStack(mv.From.Stack, mv.To.Stack)
		routes[route] = append(routes[route], mv)
	}
	for route, moves := range routes {
		from, to := guards[route.Old.Stack], guards[route.New.Stack]
		lacking := lackingSettings(from.Stored.And(from.Wanted...), to.Wanted)
		if lacking == "" || !renamesStack(d, route, len(moves), from.Records) {
			continue
		}
		for _, mv := range moves {
			for _, it := range lists.Filter(itemsOfMove(d, items, mv), (*plan.Item).CanRun) {
				it.Block(verdict.Forbidden, words.GuardsStayBehind.With(mv.From.Stack, mv.To.Stack, lacking))
			}
		}
	}
}

// renamesStack reports whether the moves between two stacks amount to renaming the source stack. They do if the user
// requested OLD:*=NEW:*, or if more than half of the source's resources move. The second test is needed because --move
// detected and a repeated plan list each move individually.
func renamesStack(d *pass.Draft, whole move.Pair, moved int, source []record.Record) bool {
	isAsked := slices.ContainsFunc(d.Request.Move.Pairs, func(p move.Pair) bool { return p.Old == whole.Old && p.New == whole.New })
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

// NoteForbiddenMoves explains, on both items of a suggested move, that the guard which blocks the removal also forbids
// the move.
func NoteForbiddenMoves(d *pass.Draft) {
	items := d.Plan.Items
	kept := map[record.Address]bool{}
	for _, it := range lists.Where(items, (*plan.Item).Forbidden) {
		if it.Removal && len(it.Never.Under(record.NeverDelete)) > 0 {
			kept[d.Address(it.ID)] = true
		}
	}
	for i := range items {
		if slices.ContainsFunc(items[i].LooksMoved, func(s plan.Suggestion) bool { return kept[s.Move.From] }) {
			items[i].Also(words.MoveNeedsLift.With())
		}
	}
}

// guardsAroundMoves returns the guards of each stack involved in the moves, by stack name.
func guardsAroundMoves(ctx context.Context, d *pass.Draft) (map[string]*pass.StackGuards, error) {
	all := map[string]*pass.StackGuards{}
	for _, stack := range move.Stacks(d.Stack.Scope, d.Moves.Moves) {
		guards := d.Guards
		if stack != d.Stack {
			other, err := state.Read(ctx, d.Unmoved, stack, d.Env.Now())
			if err == nil {
				guards, err = d.ReadGuards(other)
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
func declaredNames(d *pass.Draft, stack string) []*names.Table {
	if stack == d.Stack.Name && d.Graph != nil {
		return []*names.Table{plan.TemplateNames(d.Graph)}
	}
	return slices.DeleteFunc([]*names.Table{d.Moves.Declared(stack)}, func(t *names.Table) bool { return t == nil })
}

func itemsOfMove(d *pass.Draft, items []plan.Item, mv record.Move) []*plan.Item {
	if mv.To.Stack != d.Stack.Name {
		return lists.Where(d.Departures, func(it *plan.Item) bool { return it.ID == mv.From.ID })
	}
	return lists.Where(items, func(it *plan.Item) bool { return it.ID == mv.To.ID && !it.Removal })
}
