package planner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file applies a stack's guards, the protections in reclaim.yaml, to a plan (S80). For example, with "never:
// {delete: [Orders]}", obeyNever blocks the removal of the table Orders. The second half of the file lists the alarms
// that a deploy will watch.
//
// A deploy stores its guards, and a plan enforces both the stored and the configured ones. So one commit cannot both
// remove the guard and delete Orders. A guard that only the store still has is "lifted": a deploy can pass it with
// --allow-unguarded. A guard that reclaim.yaml still has is "staying", and no approval passes it.

// stackGuards holds one stack's guards during planning. stored comes from earlier runs, and given from the
// configuration. wanted is the result of applying given to stored, and lifted lists the stored guards that this
// removes.
type stackGuards struct {
	stored, wanted, lifted record.Guards
	given                  record.Guards
	unwatched              *record.Execution // see record.Unwatched
	// records are the stack's records before the plan's moves.
	records []record.Record
}

// readGuards loads a stack's stored guards, and compares them with the configured ones.
func (m *maker) readGuards(stack *state.Stack) (*stackGuards, error) {
	runs, err := stack.Runs()
	if err != nil {
		return nil, fmt.Errorf("read the guards of %s: %w", stack.ID, err)
	}
	var given record.GivenGuards
	if m.env.Guards != nil {
		given, err = m.env.Guards(stack.ID)
	}
	g := &stackGuards{stored: record.StoredGuards(runs), given: given.Guards, unwatched: record.Unwatched(runs), records: stack.Records()}
	g.wanted, g.lifted = given.Apply(g.stored)
	return g, err
}

// never looks up the guards under never: that match a resource. It returns those that remain configured, and those that
// were removed from reclaim.yaml but are still in force.
type never func(id, typ string, keys ...record.GuardKey) (staying, lifted record.Guards)

// never returns the lookup for this stack's never guards. It also matches the recorded names, because a new construct
// path would otherwise escape a pattern.
func (g *stackGuards) never(more ...*names.Table) never {
	patterns := g.wanted.And(g.lifted...).Under(record.NeverUpdate, record.NeverReplace, record.NeverDelete)
	fitting := patterns.Fitting(append(more, record.Names(g.records))...)
	return func(id, typ string, keys ...record.GuardKey) (staying, lifted record.Guards) {
		all := fitting(id, typ).Under(keys...)
		staying = all.Without(g.lifted)
		return staying, all.Without(staying)
	}
}

func (g *stackGuards) forbidAnything() bool {
	return len(slices.Concat(g.wanted, g.lifted).Under(record.NeverUpdate, record.NeverReplace, record.NeverDelete)) > 0
}

// obeyNever blocks the items that a never guard forbids. It also attaches the matching guards to each item for the run
// to enforce, because an update may turn out to be a replacement.
func (m *maker) obeyNever() {
	items := m.plan.Items
	isWaived := m.plan.Verb == plan.VerbDestroy && m.env.IgnoreProtection
	isExempt := isWaived || m.opts.importing || m.endsTrial()
	if isExempt || !m.guards.forbidAnything() {
		return
	}
	var tables []*names.Table
	if m.graph != nil {
		tables = append(tables, plan.TemplateNames(m.graph))
	}
	find := m.guards.never(tables...)
	for i := range items {
		it := &items[i]
		r := m.state.Peek(it.ID)
		typ := it.Type
		if r != nil && !it.Removal {
			typ = r.Type
		}
		keys := []record.GuardKey{record.NeverUpdate, record.NeverReplace}
		if it.Removal {
			keys = []record.GuardKey{m.guardOfRemoval(it)}
		}
		it.Never, it.Lifted = find(it.ID, typ, keys...)
		if step := m.guardOfStep(it); step != "" {
			m.forbid(it, it.Never.Under(step), it.Lifted.Under(step))
		}
		if m.expectsReplacement(it) {
			m.forbid(it, it.Never.Under(record.NeverReplace), it.Lifted.Under(record.NeverReplace))
		}
	}
	m.obeyNeverOfChildren(items, find)
}

// obeyNeverOfChildren blocks the delete of a parent if AWS would delete a guarded child with it, such as a log stream
// in a log group.
func (m *maker) obeyNeverOfChildren(items []plan.Item, find never) {
	deletes := lists.Where(items, m.deletesObject)
	if len(deletes) == 0 {
		return
	}
	index := state.NewParentIndex(m.env.Cloud.Provider, m.state)
	for _, child := range lists.Where(items, keepsObject) {
		r := m.state.Peek(child.ID)
		staying, lifted := find(child.ID, child.Type, record.NeverDelete)
		if r == nil || len(staying)+len(lifted) == 0 {
			continue
		}
		for _, parent := range index.ParentsOf(r) {
			waitsAnyway := child.Action == action.Blocked && slices.Contains(r.DependsOn, parent.Ref())
			i := slices.IndexFunc(deletes, func(it *plan.Item) bool {
				replacesIt := it.Action == action.Replace && it.ID == parent.ID
				return it.CanRun() && (replacesIt || it.Ref() == parent.Ref())
			})
			if i < 0 || parent.Stack != m.stack || waitsAnyway {
				continue
			}
			movesToNewParent := deletes[i].Action == action.Replace && slices.Contains(child.DependsOn, parent.ID) && child.Writes()
			if movesToNewParent {
				continue
			}
			m.forbid(deletes[i], staying, lifted)
			deletes[i].Also(words.TakesGuardedChild.With(child.ID))
		}
	}
}

// deletesObject reports whether an item deletes its record's object, as a removal or at the end of a replacement.
func (m *maker) deletesObject(it *plan.Item) bool {
	if r := m.state.Peek(it.ID); r != nil && it.Action == action.Replace {
		return !state.Keeps(it.PolicyReplace) && !state.Keeps(r.UpdateReplacePolicy)
	}
	return it.Action == action.Delete && !it.DropsOnlyRecord()
}

func keepsObject(it *plan.Item) bool {
	return !it.CanRun() || (it.Action == action.Update && !it.MayBeReplaced())
}

// expectsReplacement reports whether an update needs a replacement's approval in advance (see foreseeNewValue). The
// guard against replacement then applies in advance too, or the run would stop halfway. It returns false in a rollback,
// which replaces nothing.
func (m *maker) expectsReplacement(it *plan.Item) bool {
	return m.undo == nil && it.Action == action.Update && slices.Contains(it.Needs, plan.GrantReplace)
}

// guardOfStep returns the kind of never guard that applies to an item's action, or "".
func (m *maker) guardOfStep(it *plan.Item) record.GuardKey {
	removesObject := it.Action == action.Retain || (it.Action == action.Delete && !it.DropsOnlyRecord())
	switch {
	case it.Removal && removesObject:
		return m.guardOfRemoval(it)
	case it.Action == action.Replace, it.Restores > 0:
		return record.NeverReplace
	case it.Writes():
		return record.NeverUpdate
	}
	return ""
}

// guardOfRemoval returns the kind of guard that applies to a removal: NeverReplace if the resource stays in the stack
// with another generation, and otherwise NeverDelete.
func (m *maker) guardOfRemoval(it *plan.Item) record.GuardKey {
	removesSome := m.graph == nil && (m.undo != nil || len(m.state.Removes) > 0)
	otherStays := slices.ContainsFunc(m.state.Generations(it.ID), func(r record.Record) bool {
		removed := slices.Contains(m.state.Removes, r.Ref()) || (m.undo != nil && m.undo.made[r.Ref()])
		return removesSome && !removed
	})
	if m.inTemplate(it.ID) || otherStays {
		return record.NeverReplace
	}
	return record.NeverDelete
}

// forbid blocks an item that has matching guards. If all of them were removed from reclaim.yaml, a deploy or rollback
// requires --allow-unguarded for the item instead.
func (m *maker) forbid(it *plan.Item, staying, lifted record.Guards) {
	isRemovalPlan := m.graph == nil && m.undo == nil // Commands that only remove resources have no --allow-unguarded.
	switch all := slices.Concat(staying, lifted); {
	case len(all) == 0 || !it.CanRun():
	case isRemovalPlan && len(m.state.Removes) == 0:
		it.Block(verdict.Forbidden, plan.WhyForbidden(all[0]), words.DestroyAnyway.With())
	case isRemovalPlan:
		it.Block(verdict.Forbidden, plan.WhyForbidden(all[0]), words.LiftAndDeploy.With())
	case len(staying) > 0:
		it.Block(verdict.Forbidden, plan.WhyForbidden(staying[0]), words.LiftFirst.With())
	default:
		it.Lifted = it.Lifted.And(lifted...)
		it.Need(plan.GrantUnguarded)
		it.Unguarded = append(it.Unguarded, words.StillForbidden.With(lifted[0].Key, lifted[0].Value))
	}
}

// noteGuards sets the guards that the plan's run will store, and lists the guard changes for display.
func (m *maker) noteGuards() {
	p := m.plan
	g := m.guards
	p.Basis.Guards = g.wanted
	p.Basis.Lifts = g.lifted
	after := g.wanted
	mayLift := p.Verb == plan.VerbDeploy && m.opts.Stored == nil && len(m.opts.Selected) == 0 && !m.opts.importing
	if !mayLift {
		after = after.And(g.lifted...)
	}
	p.Guards = plan.CompareGuards(g.stored, after)
	if m.graph == nil || m.back != nil || m.opts.importing {
		return
	}
	m.noteIdlePatterns(p)
	if g.given.AlarmTime() > 0 && len(g.wanted.Under(record.GuardAlarms)) == 0 {
		p.Note(words.AlarmTimeIdle.With())
	}
	m.noteWatch(p)
}

// noteIdlePatterns warns about patterns under never: that match no resource, because a typo would protect nothing. It
// skips type patterns, which may be meant for future resources.
func (m *maker) noteIdlePatterns(p *plan.Plan) {
	written := m.guards.given.Under(record.NeverUpdate, record.NeverReplace, record.NeverDelete)
	idle := record.Guards(lists.Filter(written, func(g record.Guard) bool { return !names.IsType(g.Value) }))
	if len(idle) == 0 {
		return
	}
	fitting := idle.Fitting(p.Names(), record.Names(m.guards.records))
	for i := range p.Items {
		if used := fitting(p.Items[i].ID, p.Items[i].Type); len(used) > 0 {
			idle = idle.Without(used)
		}
	}
	for _, mv := range m.moves.Moves { // A pattern that matches the source of a move is in use.
		idle = idle.Without(fitting(mv.From.ID, ""))
	}
	for _, g := range idle {
		p.Note(words.GuardFitsNothing.With(g.Key, g.Value))
	}
}

// noteWatch adds to a plan the alarms that the deploy will monitor, and notes about them.
func (m *maker) noteWatch(p *plan.Plan) {
	obeyed := p.Basis.Obeyed()
	alarms := obeyed.Under(record.GuardAlarms)
	if len(alarms) == 0 {
		return
	}
	table := p.Names()
	for _, g := range alarms {
		a := plan.Alarm{Name: g.Value, ID: m.ownAlarm(p, table, g.Value), Lifted: slices.Contains(p.Basis.Lifts, g)}
		p.Watch.Alarms = append(p.Watch.Alarms, a)
		if !a.Lifted && m.losesAlarm(p, table, a) {
			p.Note(words.AlarmLeaves.With(a.Name))
		}
	}
	if e := m.guards.unwatched; e != nil {
		p.Watch.Owed = e.ID
		p.Note(words.WatchOwed.With(e.ID))
	}
	listed := words.Some(obeyed.Values(record.GuardAlarms), maxNamed)
	switch after := obeyed.AlarmTime(); {
	case !p.HasChanges() && p.Watch.Owed == "":
	case after > 0:
		p.Note(words.WatchesAfter.With(listed, words.Span(after)))
	default:
		p.Note(words.Watches.With(listed))
	}
}

// losesAlarm reports whether the plan renames or removes the stack's alarm that an entry under alarms: refers to.
func (m *maker) losesAlarm(p *plan.Plan, table *names.Table, a plan.Alarm) bool {
	versions := lists.Where(p.Items, func(it *plan.Item) bool { return it.ID == a.ID })
	for _, it := range versions {
		if m.isAlarmsOwnName(it, a.Name) { // The CloudWatch name survives a rename or a retain.
			return it.Action == action.Delete
		}
	}
	stays := slices.ContainsFunc(versions, func(it *plan.Item) bool { return !it.Removal })
	keepsName := slices.Contains(table.Lookup(a.Name), a.ID)
	return len(versions) > 0 && (!stays || !keepsName)
}

// isAlarmsOwnName says whether an entry is the name or the ARN that an alarm has in CloudWatch.
func (m *maker) isAlarmsOwnName(it *plan.Item, entry string) bool {
	return it.Physical != "" && (entry == it.Physical || entry == m.stack.Scope.AlarmARN(it.Physical))
}

// noteMissingAlarms warns about configured alarms that do not exist. It checks newly added alarms even if the plan has
// no changes, because such a deploy would store a typo without noticing.
func (m *maker) noteMissingAlarms(ctx context.Context) {
	p := m.plan
	reader, hasAlarms := m.env.Cloud.(resource.AlarmReader)
	watches := p.HasChanges() || p.Watch.Owed != ""
	var needed []string
	for _, a := range p.Watch.Alarms {
		name, _ := resource.AlarmName(a.Name)
		isStored := slices.Contains(m.guards.stored, record.Guard{Key: record.GuardAlarms, Value: a.Name})
		counts := !a.Lifted && (watches || !isStored)
		wrongPart, own := m.stack.Scope.AlarmScopeMismatch(a.Name)
		switch {
		case a.ID != "" || !counts:
		case wrongPart != "":
			p.Note(words.AlarmInOtherScope.With(a.Name, wrongPart, own))
		case !m.env.Earlier.MayBringAlarm(m.stack.Scope, name):
			needed = append(needed, name)
		}
	}
	if !hasAlarms || len(needed) == 0 {
		return
	}
	found, err := reader.Alarms(ctx, needed)
	if err != nil { // The deploy reports this error when it checks the alarms.
		return
	}
	for _, name := range needed {
		if !slices.ContainsFunc(found, func(a resource.Alarm) bool { return a.Name == name }) {
			p.Note(words.AlarmFitsNothing.With(name, m.stack.Scope))
		}
	}
}

// ownAlarm returns the logical ID of the alarm that an entry under alarms: refers to, by resource name, alarm name or
// ARN. It returns "" for an alarm outside the stack.
func (m *maker) ownAlarm(p *plan.Plan, table *names.Table, entry string) string {
	ids := table.Lookup(entry)
	recorded := record.Names(m.guards.records).Lookup(entry)
	for _, mv := range m.moves.Moves {
		if !mv.BetweenStacks() && slices.Contains(recorded, mv.From.ID) {
			ids = append(ids, mv.To.ID)
		}
	}
	alarms := lists.Where(p.Items, func(it *plan.Item) bool { return resource.IsAlarm(it.Type) })
	for _, it := range alarms {
		if slices.Contains(ids, it.ID) {
			return it.ID
		}
	}
	for _, it := range alarms {
		if m.isAlarmsOwnName(it, entry) {
			return it.ID
		}
	}
	return ""
}
