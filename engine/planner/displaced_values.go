package planner

import (
	"context"
	"slices"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A release adds HealthCheckPath to a target group, and its plan stores that AWS showed "/" there. This file chooses the plans
// that send such a displaced value back: a rollback, "deploy --as-of", and a revert of the last release that git proves (S24).
// Start at valuesToReinstate.
//
// Any other deploy only removes the property. A team may drop DesiredCount to hand it to auto scaling, and last year's
// value could then cause an outage.

// A wayBack has the deploys whose additions a plan may take back.
type wayBack struct {
	release string // the run whose rollback undoes them
	plans   undonePlans
	updates map[plannedObject][]*plan.Item
	// isTaken reports whether the plan does go back. It may have to ask git.
	isTaken func() bool
}

func (m *maker) readWayBack(ctx context.Context, release string, runs []record.Execution, isTaken func() bool) wayBack {
	plans, err := readUndonePlans(ctx, m.env.Store, runs)
	m.fail(err)
	return newWayBack(release, plans, isTaken)
}

func newWayBack(release string, plans undonePlans, isTaken func() bool) wayBack {
	return wayBack{release: release, plans: plans, updates: plans.updates(func(string, string) bool { return true }), isTaken: isTaken}
}

// findWayBack returns the deploys that the plan undoes. For the user's files, those are the ones of the last release.
func (m *maker) findWayBack(ctx context.Context) wayBack {
	always := func() bool { return true }
	if m.back != nil {
		return newWayBack(m.back.Run, m.back.plans, always)
	}
	if m.opts.Stored != nil {
		undone := lists.Filter(m.runs, func(run record.Execution) bool { return slices.Contains(m.since, run.ID) })
		last := record.LastDeploy(undone)
		if last == nil {
			return wayBack{}
		}
		return m.readWayBack(ctx, last.ID, undone, always)
	}
	reversals := release.LastReversals(m.runs)
	if len(reversals) == 0 {
		return wayBack{}
	}
	if len(reversals) == 1 { // Git is then asked only if the release has displaced a value.
		isReverted := sync.OnceValue(func() bool { return m.revertedRelease(ctx) != nil })
		return m.readWayBack(ctx, reversals[0].From.ID, m.runsUndoneWith(reversals[0].From), isReverted)
	}
	reverted := m.revertedRelease(ctx)
	if reverted == nil {
		return m.readWayBack(ctx, reversals[0].From.ID, m.runsUndoneWith(reversals[0].From), func() bool { return false })
	}
	return m.readWayBack(ctx, reverted.From.ID, m.runsUndoneWith(reverted.From), always)
}

// runsUndoneWith returns the runs that the rollback of a deploy would undo.
func (m *maker) runsUndoneWith(deploy *record.Execution) []record.Execution {
	at := slices.IndexFunc(m.runs, func(run record.Execution) bool { return run.ID == deploy.ID })
	if at < 0 {
		return nil
	}
	return m.runs[record.TargetBefore(m.runs, at)+1:]
}

// updatesOf returns the updates of a record's object, oldest first.
func (w wayBack) updatesOf(r *record.Record) []*plan.Item {
	return w.updates[plannedObject{r.Type, r.Physical}]
}

// displacedBy returns what the first of some updates has displaced at each path. A later one may show an undone run's value.
func displacedBy(updates []*plan.Item) value.Map {
	first := value.Map{}
	for _, it := range updates {
		for _, name := range it.Displaces.Keys() {
			isEarlier := func(earlier string) bool { return value.Path(name).Overlaps(value.Path(earlier)) }
			if !slices.ContainsFunc(first.Keys(), isEarlier) {
				first[name] = it.Displaces[name]
			}
		}
	}
	return first
}

// valuesToReinstate returns the plan.Item.Reinstates of a resource with these params, and the displaced values that only a
// requested rollback would send.
func (m *maker) valuesToReinstate(r *template.Resource, declared value.Map) (sent, withheld value.Map) {
	rec := m.state.Peek(r.ID)
	if rec == nil || m.wayBack == nil {
		return nil, nil
	}
	if m.opts.Finishes != nil { // Only the unfinished command had the checkout.
		return m.opts.Finishes.reinstatesOf(r.ID), nil
	}
	isOfFiles := m.back == nil && m.opts.Stored == nil
	dropsProperty := dropsMember(rec.Params, declared) || dropsMember(rec.Pending, declared)
	if isOfFiles && !dropsProperty { // Most deploys then read no earlier plan.
		return nil, nil
	}
	recorded := value.OfMap(state.SentParams(rec))
	way := m.wayBack()
	displaced := displacedBy(way.updatesOf(rec))
	for _, name := range displaced.Keys() {
		path := value.Path(name)
		earlier := displaced[name]
		isDropped := value.OfMap(declared).At(path).IsNil() || isInList(value.OfMap(declared), path)
		wasDroppedBefore := isOfFiles && recorded.At(path).IsNil()
		isRequested := m.back != nil && m.back.Requested
		switch {
		case earlier.IsNil(), !isDropped, wasDroppedBefore, m.namesRemovedObject(way.plans, earlier):
		case isRequested, way.isTaken() && !m.opensAccessAt(r, way.releasedParams(rec, path), path, earlier):
			sent = sent.With(name, earlier)
		default:
			withheld = withheld.With(name, earlier)
		}
	}
	return sent, withheld
}

// dropsMember reports whether an object has a member, at any depth, that another object lacks.
func dropsMember(old, now value.Map) bool {
	for name, member := range old {
		if now[name].IsNil() || dropsMember(member.Fields(), now[name].Fields()) {
			return true
		}
	}
	return false
}

// releasedParams returns a record's params, with the release's value at a path even if a later deploy has dropped it in vain.
func (w wayBack) releasedParams(r *record.Record, path value.Path) value.Value {
	params := value.OfMap(state.SentParams(r))
	if !params.At(path).IsNil() {
		return params
	}
	for _, f := range firstWrites(w.updatesOf(r)) {
		if f.Path.Within(path) {
			params = params.WithAt(f.Path, f.Desired)
		}
	}
	return params
}

// opensAccessAt reports whether giving some params another value at a path opens access or ends a protection.
func (m *maker) opensAccessAt(r *template.Resource, params value.Value, path value.Path, v value.Value) bool {
	old := exposure.WithTexts(params.Fields(), m.textForUnknown)
	edited := exposure.Resource{ID: r.ID, Old: old, New: value.OfMap(old).WithAt(path, v).Fields()}
	return slices.ContainsFunc(exposure.Compare(r.Schema.Exposure, edited), exposure.Change.Opens)
}

// namesRemovedObject reports whether a value refers to an object that one of some plans has deleted or replaced.
func (m *maker) namesRemovedObject(plans undonePlans, v value.Value) bool {
	isNamed := func(it *plan.Item) bool {
		removes := it.DeletesObject() || it.Action == action.Replace
		isRecorded := func(r *record.Record) bool { return r.Physical == it.ExistingID() && r.Current() }
		return removes && state.Identifiers{it.ExistingID()}.In(v) && !m.state.Any(isRecorded)
	}
	return slices.ContainsFunc(plans, func(u undonePlan) bool { return !u.isLost() && u.plan.Any(isNamed) })
}

// findDisplacement completes an item's plan.Displacement. Call it once the item's fields hide all that may be secret.
func (m *maker) findDisplacement(it *plan.Item, s *decide.Subject) {
	if m.wayBack == nil || s.Record == nil {
		return
	}
	it.Displaces = s.Displaced(it)
	_, withheld := m.valuesToReinstate(m.graph.Resource(it.ID), s.Declared())
	var restorable []value.Path
	for _, name := range withheld.Keys() {
		if path := value.Path(name); !value.Equal(withheld[name], diff.ObservedAt(it.Fields, path)) {
			restorable = append(restorable, path)
		}
	}
	if len(restorable) > 0 && it.Action == action.Update {
		it.RestoredBy = m.wayBack().release
		it.Also(words.RollbackWouldReinstate.With(plan.JoinPaths(restorable), m.env.Flags.Line(command.Rollback, it.RestoredBy)))
	}
	staying := s.ValuesThatStay(it)
	switch {
	case len(staying) == 0:
	case m.back != nil && m.back.writes.Touched(it.ID):
		it.StaysLive = m.wayBack().writtenAmong(s.Record, staying)
	case m.back == nil:
		m.staying.Store(it.ID, staying)
	}
}

// writtenAmong returns those of some paths at which the undone deploys have put a value of their own, or may have.
func (w wayBack) writtenAmong(r *record.Record, paths []value.Path) []value.Path {
	updates := w.updatesOf(r)
	var written []value.Path
	for _, f := range lists.Filter(firstWrites(updates), diff.Field.Changes) {
		written = append(written, f.Path)
	}
	for name, earlier := range displacedBy(updates) {
		if earlier.IsNil() { // A retry finds the value of its first try, and so changes nothing.
			written = append(written, value.Path(name))
		}
	}
	lacksPlans := slices.ContainsFunc(w.plans, undonePlan.isLost)
	return lists.Filter(paths, func(path value.Path) bool { return lacksPlans || slices.ContainsFunc(written, path.Overlaps) })
}

// noteValuesThatStay adds a plan note for each resource in which a rollback leaves a value of the release.
func (m *maker) noteValuesThatStay() {
	for _, it := range lists.Where(m.plan.Items, (*plan.Item).LeavesValues) {
		m.plan.Note(it.WhyValuesStay())
	}
}

// noteLeftByRollback repeats, in the plan of a revert, what the release's rollback has left live. That plan may have no
// changes, and would otherwise end the hold as if all were well.
func (m *maker) noteLeftByRollback(ctx context.Context) error {
	for _, hold := range lists.Filter(m.plan.Holds, func(h plan.Hold) bool { return h.IsReverted && h.Rejected != nil }) {
		way := sync.OnceValue(func() wayBack { return m.readWayBack(ctx, hold.Release, m.runsUndoneWith(hold.Rejected), nil) })
		for _, r := range m.graph.Resources {
			staying, isFound := m.staying.Load(r.ID)
			if !isFound {
				continue
			}
			if left := way().writtenAmong(m.state.Peek(r.ID), staying.([]value.Path)); len(left) > 0 {
				m.plan.Note(words.RevertLeavesValue.With(r.ID, plan.JoinPaths(left), hold.Release))
			}
		}
	}
	return m.err
}
