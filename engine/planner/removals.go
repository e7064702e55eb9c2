package planner

import (
	"context"
	"slices"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/custody"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// This file plans removals: in a destroy, in a rollback, and for what a deploy's template no longer has. Each record's
// object is read, and package decide chooses to delete or retain it. A removal's DependsOn has the opposite direction
// of a template's: if a function uses a role, the role's removal depends on the function's. Start at maker.removals.

// MakeDestroy plans the destruction of a stack from its records alone. For a stack on trial, present holds the current
// CloudFormation stacks.
func MakeDestroy(ctx context.Context, env decide.Env, stack record.StackID, present ...*cfn.Stack) (*plan.Plan, error) {
	return makeRemovals(ctx, env, stack, nil, present)
}

// MakeRemoval plans the removal of one or more generations, from records alone. The plan's run touches no other
// generation.
func MakeRemoval(ctx context.Context, env decide.Env, stack record.StackID, refs ...record.Ref) (*plan.Plan, error) {
	return makeRemovals(ctx, env, stack, refs, nil)
}

// makeRemovals plans the removal of the given generations, or of all if none is given.
func makeRemovals(ctx context.Context, env decide.Env, stack record.StackID, only []record.Ref, present []*cfn.Stack) (*plan.Plan, error) {
	m, err := newMaker(ctx, env, stack, nil)
	if err != nil {
		return nil, err
	}
	if err := CheckNotExporting(env.Flags, m.State); err != nil {
		return nil, err
	}
	m.State.Removes = only
	m.State.Disowned = custody.DisownedBy(m.Draft, present)
	var records []*record.Record
	for i := range m.State.Records() {
		if r := &m.State.Records()[i]; len(only) == 0 || slices.Contains(only, r.Ref()) {
			records = append(records, r)
		}
	}
	m.Plan.Verb = plan.VerbDestroy
	m.Plan.Removes = only
	switch {
	case len(records) == 0 && m.State.HandedOver: // CloudFormation now owns the stack's guards and exports.
		m.Verb = pass.Leave
		m.Request.Notes = words.Messages{words.CFNExportAlready.With(stack.Name)}
	case len(records) == 0 && m.State.LeftToCloudFormation:
		m.Verb = pass.Leave
		m.Request.Notes = words.Messages{words.CFNExportTrialEnded.With(stack.Name)}
	case len(only) > 0:
		m.Verb = pass.Remove
	default:
		m.Verb = pass.Destroy
	}
	return m.finish(ctx, m.removals(ctx, records))
}

// unwanted returns the records of removed resources and replaced generations.
func (m *maker) unwanted() []*record.Record {
	var out []*record.Record
	for i := range m.State.Records() {
		r := &m.State.Records()[i]
		if m.Graph.Resource(r.ID) == nil || (!m.State.IsCurrent(r.Ref()) && !m.restored[r.Ref()]) {
			out = append(out, r)
		}
	}
	out = slices.DeleteFunc(out, func(r *record.Record) bool { return m.StaysMoved(r.ID) }) // The earlier template has it under another ID.
	if m.restoration != nil {
		return m.createdSince(out)
	}
	return out
}

// removals plans the removal of the given records, and orders dependents first. Call it after the template's resources
// have been planned.
func (m *maker) removals(ctx context.Context, records []*record.Record) []plan.Item {
	m.users = m.usersByID()
	hasNamesake, stopAsking := m.askForNamesake(ctx, records)
	defer stopAsking()
	items := make([]*plan.Item, len(records))
	losses := make([]loss, len(records))
	schedule.Each(ctx, len(records), m.parallel(), func(i int) {
		it, s, err := m.remove(ctx, records[i])
		m.fail(err)
		items[i] = it
		losses[i] = lossOf(it, s)
	})
	m.fail(m.checkNotExported(ctx, slices.Concat(losses, m.lossesOfTemplate()), hasNamesake))
	m.keepParts(records, items)
	var out []plan.Item
	for _, it := range items {
		if it != nil {
			out = append(out, *it)
		}
	}
	if m.Rollback != nil {
		keepUsed(out, m.isNewWithRetainPolicy, m.keepsDependency)
	}
	return afterDependents(out, m.userTest())
}

// remove reads one record's object and decides about its removal. The subject is nil if nothing could be read.
func (m *maker) remove(ctx context.Context, r *record.Record) (*plan.Item, *decide.Subject, error) {
	it := plan.Item{ID: r.ID, Type: r.Type, Gen: r.Gen, Rev: r.Rev, Status: r.Status, Physical: r.Physical, Removal: true, DependsOn: m.dependents(r)}
	p, ok := m.Env.Cloud.Provider(r.Type)
	if !ok {
		it.Block(verdict.Unsupported, words.TypeUnknown.With(r.Type))
		return &it, nil, nil
	}
	request := decide.Request{ID: r.ID, Gen: r.Gen, Provider: p}
	waitsFor := it.DependsOn
	var users undoneUsers
	if m.Rollback != nil {
		users = m.usersInRollback(r)
		request.Rollback = &decide.Rollback{RunID: m.Rollback.Run, UsedBy: users.staying}
		waitsFor = users.first
	}
	s, err := decide.Observe(ctx, m.Decisions.NewInput(request))
	if err != nil {
		return nil, nil, err
	}
	it = decide.Decide(s)
	it.DependsOn = waitsFor
	it.OnlyOrders = users.onlyOrder
	if successor := s.SupersededBy(); successor != "" && (it.MayUse(plan.ApprovalDelete) || it.Marks.Publishes) {
		it.Superseded = true
		// Until its successor exists, this is the last revision, so deleting it is treated as data loss (S25).
		mayBeMissing := m.Rollback == nil || pass.CreatesObject(m.Decided[successor])
		if mayBeMissing && !slices.Contains(it.DependsOn, successor) {
			it.DependsOn = append(it.DependsOn, successor)
		}
	}
	it.Disposable = s.Disposable()
	m.noteLostMembers(ctx, &it, s)
	m.findLostAccess(&it, r, p.Schema())
	m.findRestoredAccess(&it, s)
	m.keepSubject(&it, s)
	return &it, s, nil
}

// dependents returns the IDs of the resources that must be deleted or updated before r can be removed.
func (m *maker) dependents(r *record.Record) []string {
	out := slices.DeleteFunc(slices.Clone(m.users[r.ID]), func(id string) bool { return id == r.ID })
	if m.InTemplate(r.ID) {
		out = append(out, r.ID) // The record's own ID means the generation that replaced r.
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// usersByID maps each ID to its dependents in records and template, possibly with repeats.
func (m *maker) usersByID() map[string][]string {
	out := map[string][]string{}
	for i := range m.State.Records() {
		for _, d := range m.State.Records()[i].DependsOn {
			out[d.ID] = append(out[d.ID], m.State.Records()[i].ID)
		}
	}
	if m.Graph != nil {
		for _, g := range m.Graph.Resources {
			for _, id := range g.DependsOn {
				out[id] = append(out[id], g.ID)
			}
		}
	}
	return out
}

// userTest returns a function that reports whether one removal's record depends on another's. The function compares
// generations, not only logical IDs, because a dependency may have had the opposite direction in older generations.
// Generations of one resource are treated as depending on each other.
func (m *maker) userTest() func(user, used *plan.Item) bool {
	users := map[*plan.Item][]record.Ref{}
	return func(user, used *plan.Item) bool {
		if users[used] == nil {
			users[used] = m.State.Dependents(record.Ref{ID: used.ID, Gen: used.Gen})
		}
		return user.ID == used.ID || slices.Contains(users[used], record.Ref{ID: user.ID, Gen: user.Gen})
	}
}

// afterDependents sorts removals so that each comes after the removals of its dependents. Unrelated items appear in
// reverse input order.
func afterDependents(items []plan.Item, uses func(user, used *plan.Item) bool) []plan.Item {
	byID := map[string][]*plan.Item{}
	var roots []*plan.Item
	for i := range items {
		it := &items[i]
		byID[it.ID] = append(byID[it.ID], it)
		roots = append(roots, it)
	}
	slices.Reverse(roots)
	sorted := lists.Postorder(roots, func(used *plan.Item) (users []*plan.Item) {
		for _, id := range used.DependsOn {
			users = append(users, lists.Filter(byID[id], func(user *plan.Item) bool { return uses(user, used) })...)
		}
		return users
	})
	return lists.Map(sorted, func(it *plan.Item) plan.Item { return *it })
}

// awaitedUsers returns a function that reports whether a stack is part of this deploy and uses a record's object.
func (m *maker) awaitedUsers(ctx context.Context) func(record.StackID, *record.Record) bool {
	readUses := sync.OnceValues(func() (state.Uses, error) { return state.ReadUses(ctx, m.Env.Store, m.Stack) })
	return func(user record.StackID, r *record.Record) bool {
		uses, err := readUses()
		m.fail(record.SkipDamaged(err)) // If an entry is damaged, the delete stays blocked.
		isUser := slices.ContainsFunc(uses, func(u state.Use) bool { return u.By == user && u.Names(r) })
		return isUser && slices.Contains(m.Request.Others, user.Name)
	}
}
