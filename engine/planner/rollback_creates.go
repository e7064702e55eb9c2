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
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/movecheck"
	"reclaim/engine/release"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file plans a rollback that has no template, and so only removes what a run created (S23, S24). For example, a
// deploy created the queue Jobs and changed a function's timeout. The rollback deletes Jobs, unless a resource that
// stays still uses it. The timeout stays, and a note says so (noteWhatStays). rollback_plan.go has the rollback that
// restores updates too; it uses this file for its removals.
//
// Start at MakeUndoCreates. A "user" is a resource that depends on another.

// MakeRollback plans to remove what a run created, newest first, from records and journal alone. It makes replaced
// generations current again, but does not undo updates (S23, S24).
func MakeRollback(ctx context.Context, env decide.Env, stack record.StackID, execution string) (*plan.Plan, error) {
	target, err := FindRollbackTarget(ctx, env, stack, execution)
	if err != nil {
		return nil, err
	}
	return MakeUndoCreates(ctx, env, stack, target, nil)
}

// MakeUndoCreates is like MakeRollback, for a caller that has already called FindRollbackTarget. It adds notes to the plan.
func MakeUndoCreates(ctx context.Context, env decide.Env, stack record.StackID, target RollbackTarget, notes []words.Message) (*plan.Plan, error) {
	m, err := newRollbackMaker(ctx, env, stack, target)
	if err != nil {
		return nil, err
	}
	since, err := stepsOf(ctx, env.Store, stack, target.since...)
	if err != nil {
		return nil, err
	}
	m.verb = verbUndoRun
	m.opts.Notes = notes
	m.plan.Basis.LacksTarget = !target.HasSource()
	m.undo.undoneIDs = []string{target.Run}
	m.undo.steps = lists.Filter(since, func(s record.Step) bool { return s.Execution == target.Run })
	m.undo.onlyNoted = onlyNotedSince(since, target.Run)
	var made []*record.Record
	for i := range m.state.Records() {
		if r := &m.state.Records()[i]; m.undo.add(r) {
			made = append(made, r)
		}
	}
	sortByFirstStep(made, m.undo.steps)
	return m.finish(ctx, m.removals(ctx, made))
}

// rollback is what every kind of rollback knows about the runs that it undoes.
type rollback struct {
	RollbackTarget
	undoneIDs []string            // of the runs whose creates it removes
	steps     []record.Step       // their journal; nil for the rollback of a whole stack
	made      map[record.Ref]bool // the generations to remove, because those runs created them
	onlyNoted map[string]bool     // the logical IDs whose records Run has rewritten without a call
	dead      []deadValue         // among the SSM values that a restored template uses
}

// add reports whether the run being rolled back created r, and saves the result in b.made.
func (b *rollback) add(r *record.Record) bool {
	made := r.Made()
	isOfUpdate := made != nil && r.Custom != nil && made.Replaces > 0 // A handler's new object stays with that Update.
	b.made[r.Ref()] = made != nil && made.Maker() == b.Run && !isOfUpdate
	return b.made[r.Ref()]
}

// undoneUsers lists the dependents of a generation that a rollback removes.
type undoneUsers struct {
	first     []string     // dependents that the rollback deletes or updates first
	onlyOrder []record.Ref // dependents that stay, but depend on it only for ordering
	staying   string       // a dependent that stays and may still use it
}

// usersInRollback classifies the dependents of a generation by what the rollback does to them.
func (m *maker) usersInRollback(r *record.Record) (users undoneUsers) {
	for _, user := range m.state.Dependents(r.Ref()) {
		switch {
		case m.undo.made[user], m.inTemplate(user.ID) && m.state.IsCurrent(user):
			users.first = append(users.first, user.ID)
		case m.onlyWaitsFor(m.state.Generation(user), r), m.isOnlyNamedAfter(user, r.Ref()):
			users.onlyOrder = append(users.onlyOrder, user)
		default:
			users.staying = user.ID
		}
	}
	if m.inTemplate(r.ID) {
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
	return m.undo.onlyNoted[user.ID] && user.Status == record.Created && !namesIt
}

// onlyNotedSince returns the logical IDs whose records the given run rewrote without calling AWS, as for a new
// DependsOn, and that no later run has touched.
func onlyNotedSince(steps []record.Step, execution string) map[string]bool {
	noted := map[string]bool{}
	for _, s := range steps {
		_, seen := noted[s.ID]
		justNoted := s.Execution == execution && s.Name == record.StepPersist(s.ID)
		noted[s.ID] = justNoted && !seen
	}
	return noted
}

// MakeUndoStack plans the rollback of a stack that a release has added. It removes what target.Run and all later runs
// have created. others names the stacks that are rolled back together with it.
func MakeUndoStack(ctx context.Context, env decide.Env, stack record.StackID, target RollbackTarget, others []string) (*plan.Plan, error) {
	m, err := newRollbackMaker(ctx, env, stack, target)
	if err != nil {
		return nil, err
	}
	m.opts.Others = others
	m.decisions.SetRollback("", target.since, len(others) > 0)
	m.verb = verbUndoStack
	m.plan.Undone = target.since
	m.plan.Basis.LacksTarget = true
	m.undo.undoneIDs = target.since
	made := m.createdSince(lists.Where(m.state.Records(), m.decisions.MadeByUndone))
	return m.finish(ctx, m.removals(ctx, made))
}

// newRollbackMaker returns the maker of a rollback that has no template.
func newRollbackMaker(ctx context.Context, env decide.Env, stack record.StackID, target RollbackTarget) (*maker, error) {
	m, err := newMaker(ctx, env, stack, nil)
	if err != nil {
		return nil, err
	}
	if err := CheckNotExporting(env.Flags, m.state); err != nil {
		return nil, err
	}
	m.since = target.since
	m.undo = &rollback{RollbackTarget: target, made: map[record.Ref]bool{}}
	m.plan.Verb = plan.VerbRollback
	m.plan.RolledBackRun = target.Run
	return m, m.readHistory(ctx)
}

// A lastingChange is something that a run did to a resource, and that removing its creates does not undo.
type lastingChange int

const (
	lastingUpdate lastingChange = iota + 1
	lastingDelete
	lastingOfOtherRun
	lastingRetain
	lastingTakeOver
)

var stayingSentences = map[lastingChange]words.Code{
	lastingUpdate:     words.StaysChanged,
	lastingDelete:     words.StaysDeleted,
	lastingOfOtherRun: words.StaysOfOtherRun,
	lastingRetain:     words.StaysRetained,
	lastingTakeOver:   words.StaysTakenOver,
}

// noteWhatStays adds plan notes about the changes that a rollback without a template does not undo, including updates
// by the run's earlier attempts.
func (m *maker) noteWhatStays(ctx context.Context) error {
	var earlier release.EarlierWork
	var deleted map[string]bool
	err := m.env.Store.Read(ctx, func(v record.View) (err error) {
		earlier, err = release.EarlierWorkOf(v, m.undo.run)
		if err != nil {
			return err
		}
		deleted, err = release.DeletedBy(v, m.stack, m.undo.undoneIDs)
		return err
	})
	if err != nil {
		return fmt.Errorf("read what the release has changed in %s: %w", m.stack, err)
	}
	m.noteLastingChanges(earlier.Updated, deleted)
	return nil
}

// noteLastingChanges implements noteWhatStays. deleted has the logical IDs whose objects the run has deleted.
func (m *maker) noteLastingChanges(updatedEarlier []string, deleted map[string]bool) {
	p := m.plan
	target := m.undo.RollbackTarget
	staying := notUndone(m.undo, m.state, m.history, p.Items)
	if len(updatedEarlier) > 0 {
		staying[lastingUpdate] = lists.Unique(slices.Concat(staying[lastingUpdate], updatedEarlier))
	}
	isUndone := release.AreUpdatesUndone(target.Runs, target.Run)
	if isUndone {
		delete(staying, lastingUpdate)
	}
	canUndoMore := target.HasSource() && !isUndone && target.SupersededBy() == nil
	leavesDelete := slices.ContainsFunc(staying[lastingDelete], func(id string) bool { return deleted[id] })
	leavesChange := len(staying[lastingUpdate])+len(staying[lastingRetain]) > 0 || leavesDelete
	p.LeavesUpdates = canUndoMore && leavesChange
	sentences := maps.Clone(stayingSentences)
	if canUndoMore && len(staying[lastingUpdate]) > 0 {
		sentences[lastingUpdate] = words.StaysWithoutFlag
		// Remove the advice to forget a record, because a full rollback is the better option.
		for i := range p.Items {
			p.Items[i].DropAdvice(words.RollbackByForgetting)
		}
	}
	if withdrawn := withdrawnOutputs(p, target); canUndoMore && len(withdrawn) > 0 {
		p.LeavesUpdates = true
		p.Note(words.OutputsStayWithdrawn.With(strings.Join(withdrawn, ", "), movecheck.RollbackLine(m.env.Flags, target.Run)))
	}
	p.LeavesRelease = p.LeavesUpdates || (leavesChange && !isUndone)
	recorded := record.Names(m.state.Records()) // These resources have no items, so take their names from the records.
	for _, why := range slices.Sorted(maps.Keys(staying)) {
		p.Note(sentences[why].With(strings.Join(recorded.OfEach(staying[why]), ", "), target.Run))
	}
}

// withdrawnOutputs lists the target deploy's outputs that now refer to objects which the rollback removes. Restoring
// those outputs requires a template.
func withdrawnOutputs(p *plan.Plan, target RollbackTarget) (names []string) {
	if !target.HasSource() {
		return nil
	}
	isUndone := func(source record.Ref) bool {
		return p.Any(func(it *plan.Item) bool { return it.ID == source.ID && it.CanRun() })
	}
	for _, o := range target.Target.Outputs {
		if slices.ContainsFunc(target.Target.OutputSources[o.Name], isUndone) {
			names = append(names, o.Name)
		}
	}
	return names
}

// stepsOf returns the journal steps of the given runs.
func stepsOf(ctx context.Context, st record.Store, stack record.StackID, executions ...string) ([]record.Step, error) {
	if len(executions) == 0 {
		return nil, nil
	}
	var out []record.Step
	err := st.Read(ctx, func(v record.View) error {
		all, err := v.Steps(stack, 0, 0)
		out = lists.Filter(all, func(s record.Step) bool { return slices.Contains(executions, s.Execution) })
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
	generations := m.state.Generations(id)
	return !m.inTemplate(id) && len(generations) == 1 && state.Keeps(generations[0].DeletionPolicy)
}

// isOnlyNamedAfter reports whether a dependent has only its name from a dependency, as a log group has from its function.
func (m *maker) isOnlyNamedAfter(user, dependency record.Ref) bool {
	named := m.state.Generation(user)
	namesake := m.state.Generation(dependency)
	p, known := m.env.Cloud.Provider(named.Type)
	return known && p.Schema().NamedAfter == namesake.Type && strings.Contains(named.Physical, namesake.Physical)
}

// keepsDependency reports whether a retained resource keeps a rollback from removing one of its dependencies. A
// version goes with its function, as in a deploy. SAM retains every version, so a new function would
// otherwise stay, and hold back the function that it has replaced.
func (m *maker) keepsDependency(retained, dependency record.Ref) bool {
	r := m.state.Generation(retained)
	goesWithParent := state.IsVersionOf(r.Type, r.Key, m.state.Generation(dependency))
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

// notUndone returns the IDs of the resources whose changes the rollback does not undo, grouped by kind of change.
func notUndone(b *rollback, records *state.Stack, history *state.History, items []plan.Item) map[lastingChange][]string {
	ordersOnly := map[string]bool{}
	for i := range items {
		for _, user := range items[i].OnlyOrders {
			ordersOnly[user.ID] = true
		}
	}
	what := map[string]lastingChange{}
	recorded := map[record.Ref]bool{}
	ids := map[string]bool{}
	for i := range records.Records() {
		r := &records.Records()[i]
		recorded[r.Ref()] = true
		ids[r.ID] = true
		if in := r.Made(); r.CreatedBy == b.Run && in == nil {
			what[r.ID] = lastingTakeOver
		} else if r.CreatedBy == b.Run && !b.made[r.Ref()] {
			what[r.ID] = lastingOfOtherRun
		}
	}
	writes := release.WritesIn(b.steps)
	hasSuccessor := map[string]bool{} // From then on, a step of the old generation belongs to its delete, and updates nothing.
	for _, s := range b.steps {
		hasSuccessor[s.ID] = hasSuccessor[s.ID] || s.IsCreate()
		isWrite := (s.Name == record.StepPersist(s.ID) || s.IsCall()) && !writes.WasRefused(s.ID)
		switch ref := (record.Ref{ID: s.ID, Gen: s.Gen}); {
		case what[s.ID] != 0 || b.made[ref] || ordersOnly[s.ID]:
			continue
		case s.Name == record.StepDropped(s.ID) && !ids[s.ID]:
			what[s.ID] = lastingDelete
			if history.Fate(s.ID, state.AnyType).Kind == state.Retained {
				what[s.ID] = lastingRetain
			}
		case recorded[ref] && isWrite && !hasSuccessor[s.ID]:
			what[s.ID] = lastingUpdate
		}
	}
	by := map[lastingChange][]string{}
	for _, id := range slices.Sorted(maps.Keys(what)) {
		by[what[id]] = append(by[what[id]], id)
	}
	return by
}
