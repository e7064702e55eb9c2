package planner

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file plans a rollback that has no template, and so only removes what a run created (S23, S24). For example, a
// deploy created the queue Jobs and changed a function's timeout. The rollback deletes Jobs, unless a resource that
// stays still uses it. The timeout stays, and a note says so (note.WhatStays). rollback_plan.go has the rollback that
// restores updates too; it uses this file for its removals.
//
// Start at MakeUndoCreates. A "user" is a resource that depends on another.

// MakeRollback plans to remove what a run created, newest first, from records and journal alone. It makes replaced
// generations current again, but does not undo updates (S23, S24).
func MakeRollback(ctx context.Context, env decide.Env, stack record.StackID, runID string) (*plan.Plan, error) {
	target, err := FindRollbackTarget(ctx, env, stack, runID)
	if err != nil {
		return nil, err
	}
	return MakeUndoCreates(ctx, env, stack, target, nil)
}

// MakeUndoCreates is like MakeRollback, for a caller that has already called FindRollbackTarget. It adds notes to the plan.
func MakeUndoCreates(ctx context.Context, env decide.Env, stack record.StackID, target pass.RollbackTarget, notes []words.Message) (*plan.Plan, error) {
	m, err := newRollbackMaker(ctx, env, stack, target)
	if err != nil {
		return nil, err
	}
	since, err := stepsOf(ctx, env.Store, stack, target.Since...)
	if err != nil {
		return nil, err
	}
	m.Verb = pass.UndoRun
	m.Request.Notes = notes
	m.Plan.Basis.LacksTarget = !target.HasSource()
	m.Rollback.UndoneIDs = []string{target.Run}
	m.Rollback.Steps = lists.Filter(since, func(s record.Step) bool { return s.RunID == target.Run })
	m.Rollback.OnlyNoted = onlyNotedSince(since, target.Run)
	var made []*record.Record
	for i := range m.State.Records() {
		if r := &m.State.Records()[i]; m.Rollback.Add(r) {
			made = append(made, r)
		}
	}
	sortByFirstStep(made, m.Rollback.Steps)
	return m.finish(ctx, m.removals(ctx, made))
}

// undoneUsers lists the dependents of a generation that a rollback removes.
type undoneUsers struct {
	first     []string     // dependents that the rollback deletes or updates first
	onlyOrder []record.Ref // dependents that stay, but depend on it only for ordering
	staying   string       // a dependent that stays and may still use it
}

// usersInRollback classifies the dependents of a generation by what the rollback does to them.
func (m *maker) usersInRollback(r *record.Record) (users undoneUsers) {
	for _, user := range m.State.Dependents(r.Ref()) {
		switch {
		case m.Rollback.Made[user], m.InTemplate(user.ID) && m.State.IsCurrent(user):
			users.first = append(users.first, user.ID)
		case m.onlyWaitsFor(m.State.Generation(user), r), m.isOnlyNamedAfter(user, r.Ref()):
			users.onlyOrder = append(users.onlyOrder, user)
		default:
			users.staying = user.ID
		}
	}
	if m.InTemplate(r.ID) {
		users.first = append(users.first, r.ID) // Wait until the earlier generation is restored.
	}
	users.first = slices.Compact(users.first)
	return users
}

// onlyWaitsFor reports whether a dependent depends on r only for ordering. If its object is older than r and has not
// changed since, it cannot be using r. A DependsOn on a nested stack creates such a dependency on every resource added
// to that stack.
func (m *maker) onlyWaitsFor(user, r *record.Record) bool {
	// The object may have been recreated under a name that the dependent already referred to.
	namesIt := state.RefersTo(user, r) || state.IdentifiersOf(r).InDependent(value.OfMap(user.Params))
	return m.Rollback.OnlyNoted[user.ID] && user.Status == record.Created && !namesIt
}

// onlyNotedSince returns the logical IDs whose records the given run rewrote without calling AWS, as for a new
// DependsOn, and that no later run has touched.
func onlyNotedSince(steps []record.Step, runID string) map[string]bool {
	noted := map[string]bool{}
	for _, s := range steps {
		_, seen := noted[s.ID]
		justNoted := s.RunID == runID && s.Name == record.StepPersist(s.ID)
		noted[s.ID] = justNoted && !seen
	}
	return noted
}

// MakeUndoStack plans the rollback of a stack that a release has added. It removes what target.Run and all later runs
// have created. others names the stacks that are rolled back together with it.
func MakeUndoStack(ctx context.Context, env decide.Env, stack record.StackID, target pass.RollbackTarget, others []string) (*plan.Plan, error) {
	m, err := newRollbackMaker(ctx, env, stack, target)
	if err != nil {
		return nil, err
	}
	m.Request.Others = others
	m.Decisions.SetRollback("", target.Since, len(others) > 0)
	m.Verb = pass.UndoStack
	m.Plan.Undone = target.Since
	m.Plan.Basis.LacksTarget = true
	m.Rollback.UndoneIDs = target.Since
	made := m.createdSince(lists.Where(m.State.Records(), m.Decisions.MadeByUndone))
	return m.finish(ctx, m.removals(ctx, made))
}

// newRollbackMaker returns the maker of a rollback that has no template.
func newRollbackMaker(ctx context.Context, env decide.Env, stack record.StackID, target pass.RollbackTarget) (*maker, error) {
	m, err := newMaker(ctx, env, stack, nil)
	if err != nil {
		return nil, err
	}
	if err := CheckNotExporting(env.Flags, m.State); err != nil {
		return nil, err
	}
	m.since = target.Since
	m.Rollback = &pass.Rollback{RollbackTarget: target, Made: map[record.Ref]bool{}}
	m.Plan.Verb = plan.VerbRollback
	m.Plan.RolledBackRun = target.Run
	return m, m.readHistory(ctx)
}

// stepsOf returns the journal steps of the given runs.
func stepsOf(ctx context.Context, st record.Store, stack record.StackID, runIDs ...string) ([]record.Step, error) {
	if len(runIDs) == 0 {
		return nil, nil
	}
	var out []record.Step
	err := st.Read(ctx, func(v record.View) error {
		all, err := v.Steps(stack, 0, 0)
		out = lists.Filter(all, func(s record.Step) bool { return slices.Contains(runIDs, s.RunID) })
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the journal of %s: %w", stack, err)
	}
	return out, nil
}

// sortByFirstStep sorts records in the order in which the run began them.
func sortByFirstStep(records []*record.Record, steps []record.Step) {
	first := map[record.Ref]uint64{}
	for _, s := range slices.Backward(steps) {
		first[record.Ref{ID: s.ID, Gen: s.Gen}] = s.Seq
	}
	slices.SortFunc(records, func(a, b *record.Record) int {
		return cmp.Or(cmp.Compare(first[a.Ref()], first[b.Ref()]), cmp.Compare(a.ID, b.ID))
	})
}

// isNewWithRetainPolicy reports whether a rollback removes a resource entirely, and its DeletionPolicy keeps the object.
func (m *maker) isNewWithRetainPolicy(id string) bool {
	generations := m.State.Generations(id)
	return !m.InTemplate(id) && len(generations) == 1 && state.Keeps(generations[0].DeletionPolicy)
}

// isOnlyNamedAfter reports whether a dependent has only its name from a dependency, as a log group has from its function.
func (m *maker) isOnlyNamedAfter(user, dependency record.Ref) bool {
	named := m.State.Generation(user)
	namesake := m.State.Generation(dependency)
	p, known := m.Env.Cloud.Provider(named.Type)
	return known && p.Schema().NamedAfter == namesake.Type && strings.Contains(named.Physical, namesake.Physical)
}

// keepsDependency reports whether a retained resource keeps a rollback from removing one of its dependencies. A
// version goes with its function, as in a deploy. SAM retains every version, so a new function would
// otherwise stay, and delay the function that it has replaced.
func (m *maker) keepsDependency(retained, dependency record.Ref) bool {
	r := m.State.Generation(retained)
	goesWithParent := state.IsVersionOf(r.Type, r.Key, m.State.Generation(dependency))
	return !goesWithParent && !m.isOnlyNamedAfter(retained, dependency)
}

// keepUsed blocks a rollback's removal of the resources that a retained resource depends on. If the retained resource
// is new, keepUsed blocks dropping its record too. For example, a retained table keeps its encryption key.
func keepUsed(items []plan.Item, isNew func(id string) bool, keeps func(retained, dependency record.Ref) bool) {
	retained := map[string]*plan.Item{}
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return it.Action == action.Retain }) {
		retained[it.ID] = it
	}
	for _, it := range lists.Where(items, (*plan.Item).CanRun) {
		users := lists.Filter(it.DependsOn, func(id string) bool {
			return retained[id] != nil && id != it.ID && keeps(retained[id].Ref(), it.Ref())
		})
		if len(users) > 0 {
			it.Block(verdict.StillUsed, words.StillUsed.With(users[0]))
			it.Marks.UsedAfterRollback = true
		}
		for _, id := range users {
			if isNew(id) && retained[id].CanRun() {
				retained[id].Block(verdict.StillUsed, words.RollbackKeepsRetained.With(it.ID))
				retained[id].Marks.KeptByRollback = true
			}
		}
	}
}
