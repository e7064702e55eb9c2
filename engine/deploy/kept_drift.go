package deploy

import (
	"context"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file holds a run to its plan's choice between keeping and undoing drift, and reports what stays (S66). Start at
// permitDrift.
//
// For example, somebody has raised a function's Timeout by hand, and the plan says that the value
// stays. The task ends as stale if the run would now overwrite that value. It also does if the Timeout has changed
// again, and a new version (a "publication") would publish a value that nobody has reviewed.
//
// A path is "unconfirmed" if we have written it, and no read has shown the value yet. A difference there may be our own
// unfinished write, and so is not kept as drift.

// driftSeen is what a task's latest decision has found.
type driftSeen struct {
	kept   []value.Path
	inSync bool // nothing was left to send
}

// overwrittenBy returns the paths at which a planned item replaces the live value with the template's.
func overwrittenBy(it *plan.Item) (paths []value.Path) {
	for _, f := range it.Fields {
		if f.Verdict == diff.Differs && !f.MayBeKept() && !f.IsLostWithOld() {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// publishedBy returns, by logical ID, the resources that a new publication of the plan copies.
func (s *activeRun) publishedBy(p *plan.Plan) map[string]resource.Copies {
	published := map[string]resource.Copies{}
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return !it.Removal && it.MayCreate() }) {
		for _, id := range s.decisions.PartsBefore(it.ID) {
			provider, _ := s.env.Cloud.Provider(it.Type) // The graph has only supported types.
			published[id] = provider.Schema().Copies
		}
	}
	return published
}

// publishesKeptDrift reports whether a new publication copies a resource that has kept values.
func (d *deployment) publishesKeptDrift(it *plan.Item) bool {
	_, isPublished := d.published[it.ID]
	return isPublished && len(it.KeptDrift()) > 0
}

// permitDrift ends a task that would lose or publish an outside change without its plan having said so.
func (t *task) permitDrift(it *plan.Item) ending {
	wasCompared := len(it.Fields) > 0 && it.Action != action.Blocked && it.Action != action.Wait
	isFirstPlannedStep := !t.unplanned() && !t.acted
	if !isFirstPlannedStep || !t.planned.KeepsDrift() || !wasCompared {
		return proceed
	}
	if path := plan.UnannouncedLoss(t.planned, it); path != "" {
		return ends(event.Stale, words.RunLosesKept.With(path))
	}
	copies, isPublished := t.deployment.published[it.ID]
	if !isPublished || it.Action == action.Replace {
		return proceed
	}
	if moved := lists.Filter(plan.KeptDriftMoved(t.planned, it, t.env.Sealer), copies.Includes); len(moved) > 0 {
		return ends(event.Stale, words.RunPublishesOther.With(plan.JoinPaths(moved)))
	}
	return proceed
}

// changedPaths returns the paths that an update writes.
func changedPaths(fields []diff.Field) []value.Path {
	return lists.Map(lists.Filter(fields, diff.Field.Changes), func(f diff.Field) value.Path { return f.Path })
}

// stillUnconfirmed returns the record's unconfirmed paths after an update. unwritten has the params that the update has
// withheld, or that the service has not applied.
func stillUnconfirmed(rec *record.Record, u preparedUpdate, unwritten []string) []value.Path {
	wasNotAwaited := rec.InFlight.Accepted() || (len(u.calls) > 0 && u.After == nil)
	return lists.Filter(rec.Unconfirmed, func(path value.Path) bool { return wasNotAwaited || slices.Contains(unwritten, path.Top()) })
}

// confirmValues clears the unconfirmed paths of a resource that a deploy has found unchanged, as after --no-wait. From
// then on, a difference at such a path is an outside change.
func (d *deployment) confirmValues(ctx context.Context, id string) {
	stored := d.records.Peek(id)
	if stored == nil || len(stored.Unconfirmed) == 0 || d.req.Plan.Verb != plan.VerbDeploy {
		return
	}
	rec := stored.Clone()
	rec.Unconfirmed = nil
	d.journal.putOrHalt(ctx, rec, record.StepPersist(id), words.RunInSync.With().String())
}

// confirmAsPlanned is confirmValues for a resource that only the plan has read.
func (d *deployment) confirmAsPlanned(ctx context.Context, it *plan.Item) {
	if rec := d.records.Peek(it.ID); rec != nil && confirms(it, rec) {
		d.confirmValues(ctx, it.ID)
	}
}

// needsConfirming reports whether confirmAsPlanned would write the record of a resource that keeps its drift.
func needsConfirming(v record.View, p *plan.Plan) (bool, error) {
	if !p.Any((*plan.Item).KeepsDrift) {
		return false, nil
	}
	records, _, err := v.Records(p.Stack)
	find := p.Finder()
	return slices.ContainsFunc(records, func(r record.Record) bool {
		it := find(r.ID, r.Gen)
		keepsDrift := it != nil && it.KeepsDrift()
		return keepsDrift && len(r.Unconfirmed) > 0 && confirms(it, &r)
	}), err
}

// confirms reports whether the read of a planned item has shown all values of a record.
func confirms(it *plan.Item, r *record.Record) bool {
	return it.Action == action.Noop && it.Rev == r.Rev && !it.Unread
}

// noteKeptDrift adds a note that names the outside changes which stay. Those that open access come first, because a
// long list is cut.
func (o *Outcome) noteKeptDrift(p *plan.Plan) {
	keeping := lists.Where(o.Items, func(r *ItemResult) bool { return len(r.KeptDrift) > 0 })
	if len(keeping) == 0 {
		return
	}
	table := p.Names()
	find := p.Finder()
	var opening, others []string
	for _, r := range keeping {
		for _, path := range r.KeptDrift {
			name := table.Of(r.ID) + "." + string(path)
			opens := func(f diff.Field) bool { return f.Path == path && f.OpensAccess }
			if slices.ContainsFunc(find(r.ID, 0).Fields, opens) {
				opening = append(opening, words.KeptValueOpens.With(name).String())
			} else {
				others = append(others, name)
			}
		}
	}
	o.Notes = append(o.Notes, words.DriftStays.With(plan.ListDrift(slices.Concat(opening, others))).String())
}

// noteDeniedReads adds a note that names the resources which the plan left alone without being allowed to read them.
func (o *Outcome) noteDeniedReads(p *plan.Plan) {
	ids := lists.Map(lists.Where(p.Items, (*plan.Item).IsUnreadByDenial), func(it *plan.Item) string { return it.ID })
	if len(ids) > 0 {
		o.Notes = append(o.Notes, words.DeniedNotCompared.With(plan.ListDrift(p.Names().OfEach(ids))).String())
	}
}
