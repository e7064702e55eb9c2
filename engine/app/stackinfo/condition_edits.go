package stackinfo

import (
	"cmp"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// This file sorts the edited resources of a stack into old, partly and new. For example, a function had 128 MB when the
// stack was last live. One deploy has asked for 256 MB and failed, and a second one has asked for 512 MB and died:
//
//	the record has                    the function is
//	128                               old
//	256                               partly: it has the value of an earlier attempt
//	a call without a response         partly
//	512                               new

// A comparison has a stack's records, and the runs that may have changed it since it was last live.
type comparison struct {
	stack      record.StackID
	verb       string                      // of the newest run
	runs       []plannedRun                // oldest first
	records    map[string][]*record.Record // the generations of each logical ID
	names      *names.Table
	isRevision func(typ string) bool
	lacksPlans bool
	valuesLeft []string // see record.Run.ValuesLeft
}

// A plannedRun is a run's plan, with what that run and all later ones have written. That includes their recoveries.
type plannedRun struct {
	*plan.Plan
	writesSince release.Writes
}

func (si *Reader) readComparison(v record.View, stack record.StackID, since []*record.Run) (*comparison, error) {
	records, recordsErr := record.UsableRecords(v, stack)
	journal, journalErr := v.Steps(stack, 0, 0)
	runs, runsErr := v.Runs(stack)
	if err := cmp.Or(recordsErr, record.SkipDamaged(journalErr), record.SkipDamaged(runsErr)); err != nil {
		return nil, err
	}
	c := &comparison{stack: stack, verb: since[len(since)-1].Verb, records: map[string][]*record.Record{}, isRevision: si.IsRevision}
	c.names = record.Names(records)
	c.valuesLeft = since[len(since)-1].ValuesLeft
	c.lacksPlans = journalErr != nil
	for i := range records {
		c.records[records[i].ID] = append(c.records[records[i].ID], &records[i])
	}
	isLater := map[string]bool{}
	for _, run := range slices.Backward(runs) {
		isLater[run.ID] = true
		if !slices.ContainsFunc(since, func(other *record.Run) bool { return other.ID == run.ID }) {
			continue
		}
		p, err := plan.LoadUsable(v, run.Plan)
		if err != nil {
			return nil, err
		}
		if p == nil {
			c.lacksPlans = true
			continue
		}
		if len(c.runs) == 0 {
			c.names = p.Names()
		}
		steps := lists.Filter(journal, func(step record.Step) bool { return isLater[step.RunID] })
		c.runs = slices.Insert(c.runs, 0, plannedRun{p, release.WritesIn(steps)})
	}
	return c, nil
}

func (c *comparison) condition() *Condition {
	found := &Condition{Verb: c.verb, LacksPlans: c.lacksPlans}
	switch c.verb {
	case record.VerbDestroy:
		c.sortDeletes(found)
	case record.VerbRollback:
		found.Down = c.outages()
		found.Split = c.splits(found.Down)
		c.sortRollback(found)
	default:
		found.Down = c.outages()
		found.Split = c.splits(found.Down)
		c.sortDeploy(found)
	}
	return found
}

func (c *comparison) subject(id string) Subject {
	return Subject{Stack: c.stack, ID: id, Name: c.names.IfOther(id)}
}

// lastRuns returns the runs at the end that have the verb of the newest run.
func (c *comparison) lastRuns() []plannedRun {
	from := len(c.runs)
	for from > 0 && string(c.runs[from-1].Verb) == c.verb {
		from--
	}
	return c.runs[from:]
}

// current returns a resource's current generation, or nil.
func (c *comparison) current(id string) *record.Record {
	return cmp.Or(lists.Filter(c.records[id], (*record.Record).Current)...)
}

// An edit is a resource that some plans create or update.
type edit struct {
	first, last       *plan.Item
	writes, sinceLast release.Writes // since the plan of first, and since that of last
	isInNewestPlan    bool
	isRolledBack      bool // first is of a deploy, and last of a rollback
}

// editsIn returns the edits of some runs. Those that the template makes come before those that they cause.
func editsIn(runs []plannedRun) (edits []*edit) {
	byID := map[string]*edit{}
	isDeployed := map[string]bool{}
	for turn, run := range runs {
		for _, it := range lists.Where(run.Items, isWrite) {
			e := byID[it.ID]
			if e == nil {
				e = &edit{first: it, writes: run.writesSince}
				byID[it.ID] = e
				isDeployed[it.ID] = run.Verb == plan.VerbDeploy
				edits = append(edits, e)
			}
			e.last = it
			e.isRolledBack = isDeployed[it.ID] && run.Verb == plan.VerbRollback
			e.sinceLast = run.writesSince
			e.isInNewestPlan = turn == len(runs)-1
		}
	}
	isCaused := func(e *edit) bool { return len(e.first.CausedBy) > 0 }
	return slices.Concat(slices.DeleteFunc(slices.Clone(edits), isCaused), lists.Filter(edits, isCaused))
}

func isWrite(it *plan.Item) bool { return !it.Removal && it.Action != action.Noop }

// A progress says how far an edit has got.
type progress int

const (
	unwritten progress = iota
	uncreated
	mayExist
	halfWritten
	written
)

func (c *comparison) progressOf(e *edit) progress {
	r := c.current(e.first.ID)
	lacksObject := r == nil || r.Status == record.Creating || r.Status == record.Adopting
	switch {
	case lacksObject && slices.ContainsFunc(c.records[e.first.ID], isInService): // Its predecessor still serves.
		return unwritten
	case lacksObject && (r == nil || r.Refused()):
		return uncreated
	case lacksObject:
		return mayExist
	case !e.mayHaveWritten(r):
		return unwritten
	case r.Status.Unfinished() || r.Failure() != "":
		return halfWritten
	case e.hasValuesFoundFirst(r):
		return unwritten
	case !e.sinceLast.Changed(r.ID), e.awaitsCallAfterRestore():
		return halfWritten
	}
	return written
}

// mayHaveWritten reports whether any run may have applied the edit. Other tasks write to a record too, for example to
// refresh its outputs, so that counts only for an edit whose work has no call in the journal.
func (e *edit) mayHaveWritten(r *record.Record) bool {
	if restored := cmp.Or(e.last.Restores, e.last.ReturnsTo); restored > 0 {
		return r.Gen == restored
	}
	needsNoCall := len(e.first.Calls) == 0 || resource.IsCustom(r.Type)
	return e.writes.Sent(r.ID) || (needsNoCall && e.writes.Changed(r.ID))
}

func (e *edit) awaitsCallAfterRestore() bool {
	isRestore := e.last.Restores > 0 || e.last.ReturnsTo > 0
	return isRestore && e.last.Action == action.Update && len(e.last.Calls) > 0 && !e.sinceLast.Called(e.last.ID)
}

// hasValuesFoundFirst reports whether a record is as the first plan found it, although a run has written to it.
func (e *edit) hasValuesFoundFirst(r *record.Record) bool {
	it := e.first
	if it.Intended() == action.Replace {
		return it.ReturnsTo == 0 && r.Gen < it.Gen && e.last.Intended() != action.Update
	}
	changes := lists.Filter(it.Fields, diff.Field.Changes)
	mayHaveMoved := func(f diff.Field) bool {
		return !changesRecord(f) || !isSameValue(value.OfMap(r.Params).At(f.Path), f.Recorded)
	}
	return it.Intended() == action.Update && r.Gen == it.Gen && len(changes) > 0 && !slices.ContainsFunc(changes, mayHaveMoved)
}

// changesRecord reports whether writing a field changes its recorded value. Undoing drift and resending a secret do not.
func changesRecord(f diff.Field) bool {
	isOfTemplate := f.Edited || f.Verdict == diff.Unknown
	return isOfTemplate && !isSameValue(f.Recorded, f.Desired)
}

// isTakenBack reports whether the newest plan wants nothing but the values that the first plan found.
func (e *edit) isTakenBack() bool {
	if !e.isInNewestPlan {
		return true
	}
	isNewValue := func(f diff.Field) bool {
		isRestoredBy := func(first diff.Field) bool {
			return first.Path == f.Path && changesRecord(first) && isSameValue(first.Recorded, f.Desired)
		}
		return f.Changes() && !slices.ContainsFunc(e.first.Fields, isRestoredBy)
	}
	isLaterUpdate := e.last != e.first && e.last.Action == action.Update && slices.ContainsFunc(e.first.Fields, changesRecord)
	return isLaterUpdate && !slices.ContainsFunc(e.last.Fields, isNewValue)
}

// isSameValue treats null as absent, because a stored plan has null for both.
func isSameValue(a, b value.Value) bool { return value.Equal(a, b) || (a.IsNil() && b.IsNil()) }

// listedEdits returns the edits of some runs, except those of the resources that are down.
func listedEdits(runs []plannedRun, down []Outage) []*edit {
	isDown := map[string]bool{}
	for _, o := range down {
		isDown[o.ID] = o.State != Recreated
	}
	return lists.Filter(editsIn(runs), func(e *edit) bool { return !isDown[e.first.ID] })
}

func (c *comparison) sortDeploy(found *Condition) {
	for _, e := range listedEdits(c.runs, found.Down) {
		subject := c.subject(e.first.ID)
		switch state := c.progressOf(e); {
		case state == written && c.isRevision(e.first.Type): // Only its alias or stage says whether it is in service.
		case state == written:
			found.New = append(found.New, subject)
		case state == halfWritten:
			found.Partly = append(found.Partly, subject)
		case state == mayExist:
			found.Uncertain = append(found.Uncertain, subject)
		case e.isTakenBack():
		case state == uncreated:
			found.NotCreated = append(found.NotCreated, subject)
		default:
			found.Old = append(found.Old, subject)
		}
	}
}

func (c *comparison) sortRollback(found *Condition) {
	runs := c.lastRuns()
	isListed := map[string]bool{}
	for _, e := range listedEdits(runs, found.Down) {
		isListed[e.first.ID] = true
		subject := c.subject(e.first.ID)
		switch state := c.progressOf(e); {
		case state == written && c.isRevision(e.first.Type):
		case slices.Contains(c.valuesLeft, e.first.ID):
			found.Partly = append(found.Partly, subject)
		case state == written, state == unwritten && !e.isInNewestPlan:
			found.Old = append(found.Old, subject)
		case state == halfWritten, state == mayExist:
			found.Partly = append(found.Partly, subject)
		default:
			found.New = append(found.New, subject)
		}
	}
	served := c.servedRoutes()
	for _, it := range deletesIn(runs) {
		r := c.current(it.ID)
		switch {
		case isListed[it.ID], c.isRevision(it.Type), r != nil && r.Gen != it.Gen:
		case r == nil && !served[it.ID]:
			found.Old = append(found.Old, c.subject(it.ID))
		case r != nil && (r.DeleteBegun() || r.Uncertain()):
			found.Partly = append(found.Partly, c.subject(it.ID))
		default:
			found.New = append(found.New, c.subject(it.ID))
		}
	}
	leavesChanges := len(runs) > 0 && (runs[len(runs)-1].LeavesRelease || runs[len(runs)-1].LeavesUpdates)
	if leavesChanges {
		found.Partly = append(found.Partly, c.subject(WholeStack))
	}
}

// deletesIn returns the first item that deletes each resource in some runs.
func deletesIn(runs []plannedRun) (deletes []*plan.Item) {
	isListed := map[string]bool{}
	for _, run := range runs {
		for i := range run.Items {
			it := &run.Items[i]
			if it.Intended() == action.Delete && !it.DropsOnlyRecord() && !isListed[it.ID] {
				isListed[it.ID] = true
				deletes = append(deletes, it)
			}
		}
	}
	return deletes
}

// servedRoutes returns the routes in the API deployments that a stage uses. A stage serves them even after their delete.
func (c *comparison) servedRoutes() map[string]bool {
	served := map[string]bool{}
	for id := range c.records {
		for _, ref := range cmp.Or(c.current(id), &record.Record{}).DependsOn {
			used := cmp.Or(lists.Filter(c.records[ref.ID], func(r *record.Record) bool { return r.Gen == ref.Gen && r.Contents != nil })...)
			if used == nil {
				continue
			}
			for _, part := range used.Contents.Parts {
				served[part.ID] = served[part.ID] || (part.IsRoute && part.Stack == "")
			}
		}
	}
	return served
}
