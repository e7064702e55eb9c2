package plan

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/action"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// Undo is the context of one record in a rollback (S23, S24).
type Undo struct {
	Execution string
	UsedBy    string         // a resource that stays and refers to it, "" for none
	Later     int            // a later generation that is recorded, 0 for none
	Old       *record.Record // the generation that it replaced; nil where none did, or that is gone
	OldLook   Look           // at Old's object
	OldOf     resource.Provider
}

// look reads the generation that the rollback restores.
func (u *Undo) look(ctx context.Context, env Env, scope resource.Scope) error {
	if u == nil || u.Old == nil {
		return nil
	}
	p, ok := env.Cloud.Provider(u.Old.Type)
	if !ok {
		return fmt.Errorf("%s: the one it replaced is of type %s, which is not supported", u.Old.ID, u.Old.Type)
	}
	u.OldOf = p
	if key := recordedKey(u.Old); key != nil {
		u.OldLook = At(ctx, env.Cloud, p, scope, key)
	} else {
		u.OldLook = Look{Unplaced: true}
	}
	return nil
}

// undo handles a record in a rollback. Only its nonce, or without tags its acknowledged key, proves that the run created the object (S24).
func (s Subject) undo(it *Item) {
	r, u := s.Record, s.Undo
	switch in := r.Made(); {
	case in == nil || in.Maker() != u.Execution:
		it.block(verdict.NotRolledBack, words.NotFromThatDeploy.With(u.Execution))
		return
	case r.Origin == record.Presumed, !s.Provider.Schema().Taggable() && !r.Uncertain() && !in.Confirmed():
		it.block(verdict.NotRolledBack, words.RollbackNoProof.With())
		return
	case u.UsedBy != "":
		it.block(verdict.StillUsed, words.StillUsed.With(u.UsedBy))
		return
	case u.Later > 0:
		it.block(verdict.NotRolledBack, words.NewerOneExists.With())
		return
	}
	if in := r.Made(); in.Replaces > 0 && !s.restores(it) {
		return
	}
	if obs := s.Look.Obs; s.Finding == nil && obs != nil && !s.otherIdentity(obs) && s.unmarked(it, obs) {
		return
	}
	policy := r.DeletionPolicy
	if policy == record.PolicyRetainOnCreate {
		policy = record.PolicyDelete // the create itself is rolled back
	}
	s.remove(it, policy)
	s.undone(it)
}

// unmarked blocks an object that lacks the nonce of the create being rolled back.
func (s Subject) unmarked(it *Item, obs *resource.Observation) bool {
	nonce := s.Record.Made().Nonce
	switch {
	case !s.Provider.Schema().Taggable() || nonce != "" && obs.Owner[resource.TagNonce] == nonce:
		return false
	case obs.Owner == nil:
		it.block(verdict.NotRolledBack, words.OwnerUnreadable.With(), words.NotFromThatDeploy.With(s.Undo.Execution))
	default:
		it.block(verdict.NotRolledBack, words.TagGone.With(), words.NotFromThatDeploy.With(s.Undo.Execution))
	}
	return true
}

// otherIdentity reports whether the object's identity is known to differ from the recorded one.
func (s Subject) otherIdentity(obs *resource.Observation) bool {
	same, known := s.Record.Identity.Same(obs.Identity)
	return known && !same
}

// restores reports whether the generation that was replaced can be current again, and blocks where it cannot.
func (s Subject) restores(it *Item) bool {
	u := s.Undo
	if u.Old == nil {
		it.block(verdict.NotRolledBack, words.OldOneGone.With(), words.DeployEarlier.With())
		return false
	}
	old := Subject{ID: s.ID, Provider: u.OldOf, Stores: s.Stores, Stack: s.Stack, Record: u.Old, Look: u.OldLook, Now: s.Now}
	switch obs := u.OldLook.Obs; {
	case u.Old.Status == record.Deleting:
		it.block(verdict.NotRolledBack, words.OldOneGoing.With(), words.DeployBoth.With())
	case u.OldLook.Unplaced:
		it.block(verdict.NotRolledBack, words.OldIDMissing.With())
	case u.OldLook.Err != nil:
		old.lookFailed(it)
		it.explain(slices.Concat(words.Facts{words.NeedsOldOne.With(u.Old.Physical)}, it.Why)...)
	case obs == nil && old.early():
		old.wait(it, words.OldOneNotVisible.With(u.Old.Physical))
	case obs == nil:
		it.block(verdict.NotRolledBack, words.OldOneGone.With(), words.DeployBoth.With())
	case old.isStranger(obs):
		it.block(verdict.NotRolledBack, words.OldOneGone.With(), old.stranger(obs), words.DeployBoth.With())
	default:
		return true
	}
	return false
}

// undone adapts a removal to a rollback.
func (s Subject) undone(it *Item) {
	if f := s.Finding; f != nil && it.Action == action.Delete && slices.Contains(it.Needs, GrantPresumed) {
		it.lose()
		it.block(verdict.NotRolledBack, words.RollbackNoProof.With())
		return
	}
	if it.Action == action.Delete && s.Finding == nil && len(it.Calls) > 0 {
		it.explain(words.CreatedByRun.With(s.Undo.Execution))
	}
	if old := s.Undo.Old; old != nil && (it.Action == action.Delete || it.Action == action.Retain) {
		it.OldFate = words.OldOneRestored.With(old.Physical).String()
	}
}

// rollback is the state of planning one rollback.
type rollback struct {
	execution string
	made      map[record.Ref]bool
}

// of returns a record's Undo.
func (b *rollback) of(state *State, r *record.Record) *Undo {
	u := &Undo{Execution: b.execution}
	for i := range state.Records {
		o := &state.Records[i]
		switch {
		case o.ID == r.ID:
			u.see(o, r)
		case state.Uses(o, r.Ref()) && !b.made[o.Ref()]:
			u.UsedBy = o.ID
		}
	}
	return u
}

// see takes note of another generation of the same resource.
func (u *Undo) see(o, r *record.Record) {
	if in := r.Made(); in != nil && in.Replaces == o.Gen && o.Gen != r.Gen {
		u.Old = o
	}
	if o.Gen > r.Gen {
		u.Later = max(u.Later, o.Gen)
	}
}

// UndoOf returns a record's Undo during the rollback's run.
func UndoOf(execution string, r *record.Record, others []record.Record) *Undo {
	u := &Undo{Execution: execution}
	for i := range others {
		if others[i].ID == r.ID {
			u.see(&others[i], r)
		}
	}
	return u
}

// Uses reports whether o depends on a generation. A reference to a generation that is no longer recorded may mean it.
func (s *State) Uses(o *record.Record, gen record.Ref) bool {
	return slices.ContainsFunc(o.DependsOn, func(d record.Ref) bool {
		return d.ID == gen.ID && (d == gen || !slices.ContainsFunc(s.Records, func(r record.Record) bool { return r.Ref() == d }))
	})
}

// inside returns the dependents of r that the same run created. They are deleted first.
func (b *rollback) inside(state *State, r *record.Record) []string {
	var out []string
	for i := range state.Records {
		if o := &state.Records[i]; o.ID != r.ID && b.made[o.Ref()] && state.Uses(o, r.Ref()) {
			out = append(out, o.ID)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// MakeRollback plans to remove what a run created, newest first, from records and journal alone. It restores only replaced generations
// (S23, S24).
func MakeRollback(ctx context.Context, env Env, stack record.StackID, execution string) (*Plan, error) {
	m, err := newMaker(ctx, env, stack)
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
	for i := range m.state.Records {
		r := &m.state.Records[i]
		if in := r.Made(); in != nil && in.Maker() == execution {
			made, m.undo.made[r.Ref()] = append(made, r), true
		}
	}
	slices.SortFunc(made, func(a, b *record.Record) int {
		return cmp.Or(cmp.Compare(begun(steps, a), begun(steps, b)), cmp.Compare(a.ID, b.ID))
	})
	items := m.removals(ctx, made)
	if m.err != nil {
		return nil, m.err
	}
	if len(items) > 0 {
		if err := m.exportsUndone(ctx, execution); err != nil {
			return nil, err
		}
	}
	keepUsed(items)
	blockDependents(items)
	p := m.plan(VerbRollback, items)
	p.Of = execution
	p.Notes = append(p.Notes, m.undo.stays(&m.state, steps)...)
	return finish(p)
}

// canUndo refuses unknown runs, destroys and rollbacks.
func canUndo(ctx context.Context, env Env, stack record.StackID, execution string) error {
	var all []record.Execution
	err := env.Store.Read(ctx, func(v record.View) (err error) { all, err = v.Executions(stack); return err })
	if err != nil {
		return fmt.Errorf("read the history of %s: %w", stack, err)
	}
	i := slices.IndexFunc(all, func(e record.Execution) bool { return e.ID == execution })
	switch {
	case i < 0:
		return words.RollbackNoRun.With(execution, stack, env.Flags.Line("history", stack.String()))
	case all[i].Verb == string(VerbDestroy):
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

// begun is the journal's number of a record's first step in the execution.
func begun(steps []record.Step, r *record.Record) uint64 {
	for _, s := range steps {
		if s.ID == r.ID && s.Gen == r.Gen {
			return s.Seq
		}
	}
	return 0
}

// keepUsed blocks the dependencies of retained resources.
func keepUsed(items []Item) {
	kept := map[string]bool{}
	for i := range items {
		if items[i].Action == action.Retain {
			kept[items[i].ID] = true
		}
	}
	for i := range items {
		it := &items[i]
		if j := slices.IndexFunc(it.DependsOn, func(id string) bool { return kept[id] }); j >= 0 && it.CanRun() {
			it.block(verdict.StillUsed, words.StillUsed.With(it.DependsOn[j]))
		}
	}
}

// stays returns notes about the run's changes that a rollback does not undo.
func (b *rollback) stays(state *State, steps []record.Step) []string {
	what, recorded := map[string]words.Code{}, map[record.Ref]bool{}
	ids := map[string]bool{}
	for i := range state.Records {
		r := &state.Records[i]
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
