package planner

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// rollback is the state of planning one rollback.
type rollback struct {
	execution string
	made      map[record.Ref]bool
}

// add notes and reports whether the run created a record.
func (b *rollback) add(r *record.Record) bool {
	b.made[r.Ref()] = r.Made() != nil && r.Made().Maker() == b.execution
	return b.made[r.Ref()]
}

// usersOf says what uses a record: something that stays, or dependents that the same run created. Those are deleted first.
func (b *rollback) usersOf(records *state.Stack, r *record.Record) (_ *decide.Rollback, dependents []string) {
	undo := &decide.Rollback{Execution: b.execution}
	for _, user := range records.Users(r.Ref()) {
		if b.made[user] {
			dependents = append(dependents, user.ID)
		} else {
			undo.UsedBy = user.ID
		}
	}
	return undo, slices.Compact(dependents)
}

// MakeRollback plans to remove what a run created, newest first, from records and journal alone. It restores only replaced generations
// (S23, S24).
func MakeRollback(ctx context.Context, env decide.Env, stack record.StackID, execution string) (*plan.Plan, error) {
	m, err := newMaker(ctx, env, stack, nil)
	if err != nil {
		return nil, err
	}
	if err := canUndo(ctx, env, stack, execution); err != nil {
		return nil, err
	}
	steps, err := stepsOf(ctx, env.Store, stack, execution)
	if err != nil {
		return nil, err
	}
	m.undo = &rollback{execution, map[record.Ref]bool{}}
	var made []*record.Record
	for i := range m.state.Records() {
		if r := &m.state.Records()[i]; m.undo.add(r) {
			made = append(made, r)
		}
	}
	sortByFirstStep(made, steps)
	items := m.removals(ctx, made)
	if m.err != nil {
		return nil, m.err
	}
	if len(items) > 0 {
		if err := m.checkRollbackExports(ctx, execution); err != nil {
			return nil, err
		}
	}
	keepUsed(items)
	blockDependents(items)
	p := m.newPlan(plan.VerbRollback, items)
	p.RolledBackRun = execution
	p.Notes = append(p.Notes, m.undo.notUndone(m.state, steps)...)
	return finish(p)
}

// canUndo refuses unknown runs, destroys and rollbacks.
func canUndo(ctx context.Context, env decide.Env, stack record.StackID, execution string) error {
	var all []record.Execution
	err := env.Store.Read(ctx, func(v record.View) (err error) { all, err = v.Executions(stack); return err })
	if err != nil {
		return fmt.Errorf("read the history of %s: %w", stack, err)
	}
	i := slices.IndexFunc(all, func(e record.Execution) bool { return e.ID == execution })
	switch {
	case i < 0:
		return words.RollbackNoRun.With(execution, stack, env.Flags.Line("history", stack.String()))
	case all[i].Verb == string(plan.VerbDestroy):
		return words.RollbackOfDestroy.With(execution, env.Flags.Line("destroy", stack.String()))
	case all[i].Of != "":
		return words.RollbackOfRollback.With(execution, env.Flags.Line("rollback", all[i].Of))
	}
	return nil
}

func stepsOf(ctx context.Context, st record.Store, stack record.StackID, execution string) ([]record.Step, error) {
	var out []record.Step
	err := st.Read(ctx, func(v record.View) error {
		all, err := v.Steps(stack, 0, 0)
		out = slices.DeleteFunc(all, func(s record.Step) bool { return s.Execution != execution })
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the journal of %s: %w", stack, err)
	}
	return out, nil
}

func sortByFirstStep(records []*record.Record, steps []record.Step) {
	first := map[record.Ref]uint64{}
	for _, s := range slices.Backward(steps) {
		first[record.Ref{ID: s.ID, Gen: s.Gen}] = s.Seq
	}
	slices.SortFunc(records, func(a, b *record.Record) int {
		return cmp.Or(cmp.Compare(first[a.Ref()], first[b.Ref()]), cmp.Compare(a.ID, b.ID))
	})
}

// keepUsed blocks the dependencies of retained resources.
func keepUsed(items []plan.Item) {
	kept := map[string]bool{}
	for i := range items {
		if items[i].Action == action.Retain {
			kept[items[i].ID] = true
		}
	}
	for i := range items {
		it := &items[i]
		if j := slices.IndexFunc(it.DependsOn, func(id string) bool { return kept[id] }); j >= 0 && it.CanRun() {
			it.Block(verdict.StillUsed, words.StillUsed.With(it.DependsOn[j]))
		}
	}
}

// notUndone returns notes about the run's changes that a rollback does not undo.
func (b *rollback) notUndone(records *state.Stack, steps []record.Step) []string {
	what, recorded := map[string]words.Code{}, map[record.Ref]bool{}
	ids := map[string]bool{}
	for i := range records.Records() {
		r := &records.Records()[i]
		recorded[r.Ref()], ids[r.ID] = true, true
		if in := r.Made(); r.CreatedBy == b.execution && in == nil {
			what[r.ID] = words.StaysTakenOver
		} else if r.CreatedBy == b.execution && !b.made[r.Ref()] {
			what[r.ID] = words.StaysOfOtherRun
		}
	}
	for _, s := range steps {
		switch ref := (record.Ref{ID: s.ID, Gen: s.Gen}); {
		case what[s.ID] != "" || b.made[ref]:
		case strings.HasSuffix(s.Name, ":dropped") && !ids[s.ID]:
			what[s.ID] = words.StaysDeleted
		case recorded[ref] && (s.Name == record.StepPersist(s.ID) || strings.HasPrefix(s.Name, "call:")):
			what[s.ID] = words.StaysChanged
		}
	}
	by := map[words.Code][]string{}
	for _, id := range slices.Sorted(maps.Keys(what)) {
		by[what[id]] = append(by[what[id]], id)
	}
	var notes []string
	for _, why := range slices.Sorted(maps.Keys(by)) {
		notes = append(notes, why.With(strings.Join(by[why], ", "), b.execution).String())
	}
	return notes
}
