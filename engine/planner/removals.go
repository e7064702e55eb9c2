package planner

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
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
	if err := CheckNotExporting(env.Flags, m.state); err != nil {
		return nil, err
	}
	m.state.Removes = only
	m.state.Disowned = m.disownedBy(present)
	var records []*record.Record
	for i := range m.state.Records() {
		if r := &m.state.Records()[i]; len(only) == 0 || slices.Contains(only, r.Ref()) {
			records = append(records, r)
		}
	}
	m.plan.Verb = plan.VerbDestroy
	m.plan.Removes = only
	switch {
	case len(records) == 0 && m.state.HandedOver: // CloudFormation now owns the stack's guards and exports.
		m.verb = verbLeave
		m.opts.Notes = words.Messages{words.CFNExportAlready.With(stack.Name)}
	case len(records) == 0 && m.state.LeftToCloudFormation:
		m.verb = verbLeave
		m.opts.Notes = words.Messages{words.CFNExportTrialEnded.With(stack.Name)}
	case len(only) > 0:
		m.verb = verbRemove
	default:
		m.verb = verbDestroy
	}
	return m.finish(ctx, m.removals(ctx, records))
}

// keepInService blocks the delete of an orphan whose successor has not become healthy (S79).
func (m *maker) keepInService() {
	for i := range m.plan.Items {
		it := &m.plan.Items[i]
		deletesObject := it.Action == action.Delete && !it.DropsOnlyRecord()
		if deletesObject && record.AwaitsSuccessor(m.state.Records(), it.Ref()) {
			it.Block(verdict.StillUsed, words.SuccessorNotReady.With())
		}
	}
}

// unwanted returns the records of removed resources and replaced generations.
func (m *maker) unwanted() []*record.Record {
	var out []*record.Record
	for i := range m.state.Records() {
		r := &m.state.Records()[i]
		if m.graph.Resource(r.ID) == nil || (!m.state.IsCurrent(r.Ref()) && !m.restored[r.Ref()]) {
			out = append(out, r)
		}
	}
	out = slices.DeleteFunc(out, func(r *record.Record) bool { return m.staysMoved(r.ID) }) // The earlier template has it under another ID.
	if m.back != nil {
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
	if m.undo != nil {
		keepUsed(out, m.isNewWithRetainPolicy, m.keepsDependency)
	}
	return afterDependents(out, m.userTest())
}

// remove reads one record's object and decides about its removal. The subject is nil if nothing could be read.
func (m *maker) remove(ctx context.Context, r *record.Record) (*plan.Item, *decide.Subject, error) {
	it := plan.Item{ID: r.ID, Type: r.Type, Gen: r.Gen, Rev: r.Rev, Status: r.Status, Physical: r.Physical, Removal: true, DependsOn: m.dependents(r)}
	p, ok := m.env.Cloud.Provider(r.Type)
	if !ok {
		it.Block(verdict.Unsupported, words.TypeUnknown.With(r.Type))
		return &it, nil, nil
	}
	request := decide.Request{ID: r.ID, Gen: r.Gen, Provider: p}
	waitsFor := it.DependsOn
	var users undoneUsers
	if m.undo != nil {
		users = m.usersInRollback(r)
		request.Rollback = &decide.Rollback{Execution: m.undo.Run, UsedBy: users.staying}
		waitsFor = users.first
	}
	s, err := decide.Observe(ctx, m.decisions.NewInput(request))
	if err != nil {
		return nil, nil, err
	}
	it = decide.Decide(s)
	it.DependsOn = waitsFor
	it.OnlyOrders = users.onlyOrder
	if successor := s.SupersededBy(); successor != "" && (it.MayUse(plan.GrantDelete) || it.Marks.Publishes) {
		it.Superseded = true
		// Until its successor exists, this is the last revision, so deleting it is treated as data loss (S25).
		mayBeMissing := m.undo == nil || createsObject(m.items[successor])
		if mayBeMissing && !slices.Contains(it.DependsOn, successor) {
			it.DependsOn = append(it.DependsOn, successor)
		}
	}
	it.Disposable = s.Disposable()
	m.noteLostMembers(&it, s)
	m.findLostAccess(&it, r, p.Schema())
	m.findRestoredAccess(&it, s)
	m.keepSubject(&it, s)
	return &it, s, nil
}

// dependents returns the IDs of the resources that must be deleted or updated before r can be removed.
func (m *maker) dependents(r *record.Record) []string {
	out := slices.DeleteFunc(slices.Clone(m.users[r.ID]), func(id string) bool { return id == r.ID })
	if m.inTemplate(r.ID) {
		out = append(out, r.ID) // The record's own ID means the generation that replaced r.
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// usersByID maps each ID to its dependents in records and template, possibly with repeats.
func (m *maker) usersByID() map[string][]string {
	out := map[string][]string{}
	for i := range m.state.Records() {
		for _, d := range m.state.Records()[i].DependsOn {
			out[d.ID] = append(out[d.ID], m.state.Records()[i].ID)
		}
	}
	if m.graph != nil {
		for _, g := range m.graph.Resources {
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
			users[used] = m.state.Dependents(record.Ref{ID: used.ID, Gen: used.Gen})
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

// noteLost warns, in a plan with deletes, about resources that will not be deleted because their records were lost. The
// plan may delete the handler that such a custom resource needs (S48).
func (m *maker) noteLost() {
	p := m.plan
	if !p.Any(func(it *plan.Item) bool { return it.Action == action.Delete }) {
		return
	}
	var custom, others []string
	for _, t := range m.state.Tombstones() {
		switch {
		case !t.Lost() || m.inTemplate(t.ID):
			continue
		case resource.IsCustom(t.Type):
			custom = append(custom, t.ID)
		default:
			others = append(others, t.ID)
		}
	}
	for _, id := range slices.Compact(custom) {
		p.Note(words.LostNoDelete.With(id, plan.ApprovalLine(plan.GrantAdopt, id, "ID")))
	}
	if len(others) > 0 {
		p.Note(words.LostNotDeleted.With(words.Join(", ", slices.Compact(others)...)))
	}
}
