package deploy

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// Guards are a stack's protections, such as "never: {replace: [Table]}" in reclaim.yaml. A plan has obeyed the guards
// of its time, so a run checks only what the plan could not know (S80):
//   - Another deploy has added a guard since. CheckGuards then refuses the plan.
//   - A planned update turns out to need a replacement. permitByGuards then blocks that step.
//
// A guard is "lifted" if this deploy removes it. Going against such a guard still needs --allow-unguarded.

// CheckGuards refuses a plan if its stack now has a guard that the plan did not take into account.
func CheckGuards(v record.View, p *plan.Plan) error {
	runs, err := v.Runs(p.Stack)
	if err != nil {
		return fmt.Errorf("read the guards of %s: %w", p.Stack, err)
	}
	if added := record.StoredGuards(runs).Without(p.Basis.Obeyed()); len(added) > 0 {
		return words.GuardIsNew.With(p.Stack.Name, added[0].Key).AsRefusal()
	}
	return nil
}

// checkGuardsOfMoves refuses a move that a guard of its source stack forbids. Another stack's guards are not part of
// the plan, so they are read again.
func checkGuardsOfMoves(v record.View, r *Request, moves []record.Move) error {
	pending, err := move.Pending(v, r.Plan.Stack.Scope, moves)
	if err != nil {
		return err
	}
	approvals := plan.ApprovalsOf(r.Approvals)
	for _, m := range pending {
		guards, err := forbidMove(v, record.StackID{Name: m.From.Stack, Scope: r.Plan.Stack.Scope}, m)
		if err != nil {
			return fmt.Errorf("read the guards of %s: %w", m.From.Stack, err)
		}
		id := m.To.ID
		if m.To.Stack != r.Plan.Stack.Name {
			id = m.From.ID
		}
		isPassed := func(it *plan.Item) bool {
			return it.ID == id && it.PassesLifted() && len(guards.Without(it.Lifted)) == 0
		}
		if len(guards) > 0 && !(r.Plan.Any(isPassed) && approvals.Has(id, plan.ApprovalUnguarded)) {
			return words.MoveForbidden.With(m, plan.WhyForbidden(guards[0])).AsRefusal()
		}
	}
	return nil
}

// forbidMove returns the stored guards that forbid a move, which they treat as a delete.
func forbidMove(v record.View, source record.StackID, m record.Move) (record.Guards, error) {
	runs, err := v.Runs(source)
	guards := record.StoredGuards(runs).Under(record.NeverDelete)
	if len(guards) == 0 || err != nil {
		return nil, err
	}
	records, _, err := v.Records(source)
	i := slices.IndexFunc(records, func(r record.Record) bool { return r.ID == m.From.ID })
	if i < 0 || err != nil {
		return nil, err
	}
	return guards.Fitting(record.Names(records))(m.From.ID, records[i].Type), nil
}

// permitByGuards ends a task whose next step a guard forbids.
func (t *task) permitByGuards(it *plan.Item) ending {
	if len(t.planned.Never)+len(t.planned.Lifted) == 0 {
		return proceed
	}
	keys := t.guardsOfStep(it)
	if staying := t.planned.Never.Under(keys...); len(staying) > 0 {
		return ends(event.Blocked, words.Messages{plan.WhyForbidden(staying[0]), words.LiftFirst.With()})
	}
	if len(t.planned.Lifted.Under(keys...)) > 0 && !slices.Contains(t.approvals, plan.ApprovalUnguarded) {
		return notApproved(it, []plan.Approval{plan.ApprovalUnguarded})
	}
	return proceed
}

// takesOverGuarded reports whether a recovery takes over an object that the stored guards forbid updating. Its
// properties are then left to a plan, which can ask for approval.
func (t *task) takesOverGuarded(ctx context.Context, rec *record.Record) (bool, error) {
	takesOver := rec.Status == record.Adopting || (t.decision != nil && t.decision.Choice == action.Adopt)
	if !takesOver {
		return false, nil
	}
	var runs []record.Run
	err := t.env.Store.Read(ctx, func(v record.View) (err error) {
		runs, err = v.Runs(t.stack)
		return err
	})
	if err != nil {
		return false, fmt.Errorf("read the guards of %s: %w", t.stack, err)
	}
	fitting := record.StoredGuards(runs).Under(record.NeverUpdate).Fitting(t.names)
	return len(fitting(rec.ID, rec.Type)) > 0, nil
}

// guardsOfStep returns the guard keys that can forbid a step. The writes that complete a new object are not treated as
// an update.
func (t *task) guardsOfStep(it *plan.Item) []record.GuardKey {
	before, now := t.atStart.Peek(it.ID), t.record()
	isOldObject := before != nil && now != nil && before.Gen == now.Gen && !before.Uncertain() && before.Status != record.Acknowledged
	switch {
	case it.Action == action.Retain, it.Action == action.Delete && !it.DropsOnlyRecord():
		return []record.GuardKey{record.NeverDelete, record.NeverReplace} // A removal has only the guards of one of these.
	case it.Action == action.Replace:
		return []record.GuardKey{record.NeverReplace}
	case it.Writes() && isOldObject && t.firstAction != action.Create:
		return []record.GuardKey{record.NeverUpdate}
	}
	return nil
}

// checkGuardsBeforeLock checks the guards of a plan's moves before the stack is locked. It must run before the moves
// between stacks, which take their own locks.
func checkGuardsBeforeLock(ctx context.Context, env Env, r *Request, moves []record.Move) error {
	if len(moves) == 0 {
		return nil
	}
	return env.Store.Read(record.LatestOfAll(ctx), func(v record.View) error { return checkGuardsOfMoves(v, r, moves) })
}

// checkGuardsUnderLock calls CheckGuards under the lock, when no other run can add a guard. It also returns what
// earlier deploys have not passed.
func checkGuardsUnderLock(ctx context.Context, env Env, p *plan.Plan, lock record.Lock) (owed debts, _ error) {
	err := env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(p.Stack)
		owed = debtsOf(runs, p, lock.RunID)
		return cmp.Or(err, CheckGuards(v, p))
	})
	if words.IsRefusal(err) {
		return debts{}, words.PlanAgainForGuard.With(err).AsRefusal()
	}
	return owed, err
}
