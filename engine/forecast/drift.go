package forecast

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/inspect"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file predicts what an update does to drift. CloudFormation compares only templates, so drift alone changes
// nothing, unless the deploy asks to revert it.
//
// For example, a queue was deployed with VisibilityTimeout 30, and somebody has set 99. The fate of that drift is:
//
//	the template is unchanged           it stays
//	the template now says 60            it is overwritten
//	the template adds DelaySeconds      it may be overwritten; that depends on the type's handler
//
// Start at addDrift. The functions whose names start with "weigh" add the data loss or the access that an overwrite
// could cause.

// isGone reports whether a read has found that a resource of the stack no longer exists.
func (f *forecaster) isGone(id string) bool {
	return f.live[id] != nil && f.live[id].State == inspect.Gone
}

// reverts reports whether the deploy puts a resource's drift back. A drift-aware change set does so only for what it would change.
func (f *forecaster) reverts(r *row) bool {
	if f.proposal == nil || !f.proposal.RevertsDrift {
		return f.request.RevertDrift
	}
	c, listed := f.changes[r.ID]
	return !f.isCovered(r.ID) || (listed && c.Action != "SyncWithActual")
}

// addDrift says what the update does to the resource's drift. That of a removed resource goes with it.
func (f *forecaster) addDrift(r *row) {
	live := f.live[r.ID]
	switch {
	case live == nil, r.Action == action.Create:
		return
	case r.Removal && f.isGone(r.ID):
		r.Also(words.ForecastGoneAlready.With())
		return
	case r.Removal:
		return
	}
	f.weighUnread(r, live)
	r.Outlook.Gone = f.isGone(r.ID)
	drift := lists.Filter(live.Fields, inspect.Field.IsDrift)
	for _, e := range lists.Filter(r.edits, edit.addsProperty) {
		drift = append(drift, live.SetOutside(e.name)...)
	}
	for _, field := range drift {
		if r.editsProperty(field.Path.Top()) {
			next := r.next.Sketch(f.attributesAfter)
			if live.AgreesWith(next, field) {
				r.Also(words.ForecastHasAlready.With(field.Path))
				continue
			}
			field = live.Unsettled(next, field)
		}
		drifted := plan.Drifted{Path: field.Path, Template: f.sealer.Seal(field.Before), Now: f.sealer.Seal(field.Now), Fate: f.fateOf(r, field)}
		r.Outlook.Drift = append(r.Outlook.Drift, drifted)
	}
	if !r.Outlook.HasDrift() {
		return
	}
	r.Outlook.Opened = live.Opened
	if f.reverts(r) {
		f.revert(r)
	}
	if r.Outlook.Gone && r.Action == action.Noop {
		r.Also(words.ForecastStaysGone.With())
	}
	f.weighOverwrites(r, live)
}

// weighOverwrites adds what it costs if drift is overwritten: somebody may have kept logs for longer, or closed a port.
func (f *forecaster) weighOverwrites(r *row, live *inspect.Resource) {
	if live.Object == nil {
		return
	}
	f.addReopened(r, live)
	if r.Action != action.Update {
		return
	}
	wanted := f.paramsAfter(r)
	for _, d := range r.Outlook.Drift {
		param := d.Path.Top()
		if wanted[param].HasUnknown() {
			continue
		}
		lost := slices.DeleteFunc(decide.UpdateLosses(r.schema, param, live.Object.Params[param], wanted[param]), r.namesLoss)
		switch {
		case len(lost) == 0:
		case d.Fate == plan.DriftOverwritten:
			r.lose(slices.Concat(r.Lost, lost)...)
		case d.Fate == plan.DriftMayBeOverwritten:
			r.riskLoss(words.ForecastDriftMayLose.With(param, plan.LossText(lost)))
		}
	}
}

// weighUnread keeps a failed read from hiding a loss. A retention that grows from 7 to 30 days shrinks if somebody has set 365.
func (f *forecaster) weighUnread(r *row, live *inspect.Resource) {
	mayWriteInPlace := r.Action != action.Replace && f.mayWriteAll(r)
	if r.schema == nil || !mayWriteInPlace {
		return
	}
	for _, loss := range r.schema.Losses {
		writesUnread := live.FailedToRead(loss.Param) && f.paramsAfter(r)[loss.Param].IsSet()
		if writesUnread && !r.namesLoss(words.LosesByUpdate.With(loss.What)) {
			r.riskLoss(words.ForecastUnreadMayLose.With(loss.Param, loss.What))
		}
	}
}

// mayWriteAll reports whether the deploy may write properties that nobody has edited. A handler gets them all with every update.
func (f *forecaster) mayWriteAll(r *row) bool {
	return f.reverts(r) || r.Action == action.Replace || r.editsProperties()
}

// addReopened adds the access that drift had closed, and that the update may bring back by writing that property.
func (f *forecaster) addReopened(r *row, live *inspect.Resource) {
	if f.mayWriteAll(r) {
		r.Access = append(r.Access, lists.Filter(live.Closed, func(c exposure.Change) bool { return !r.editsProperty(c.Path.Top()) })...)
	}
	next := r.next.Sketch(f.attributesAfter)
	for _, e := range lists.Filter(r.edits, func(e edit) bool { return e.isProperty }) {
		for _, c := range live.ReopenedBy(e.name, next[e.name]) {
			if !slices.ContainsFunc(r.Access, c.SameAs) {
				r.Access = append(r.Access, c)
			}
		}
	}
}

func (e edit) addsProperty() bool { return e.isProperty && !e.before.IsSet() }

// setOutside returns what the object has for a property that an update begins to declare, even if that is only AWS's default.
func (f *forecaster) setOutside(r *row, e edit) value.Value {
	live := f.live[r.ID]
	wasRead := live != nil && live.Object != nil
	if !wasRead || !e.addsProperty() {
		return value.Value{}
	}
	return live.Object.Params[e.name]
}

// fateOf says whether the update overwrites a drifted field. For a property that the update does not edit, only the
// type's handler knows.
func (f *forecaster) fateOf(r *row, field inspect.Field) plan.DriftFate {
	editsIt := r.editsProperty(field.Path.Top())
	switch {
	case field.Path == inspect.StrayPolicy && r.Action != action.Replace:
		return plan.DriftStays
	case f.reverts(r), r.Action == action.Replace:
		return plan.DriftOverwritten
	case editsIt && !field.Added: // A handler may remove only those members of a list that the old template had.
		return plan.DriftOverwritten
	case r.editsProperties():
		return plan.DriftMayBeOverwritten
	}
	return plan.DriftStays
}

// revert makes a change of drift: what is gone is created again, and the rest gets its template's values.
func (f *forecaster) revert(r *row) {
	isOverwritten := func(d plan.Drifted) bool { return d.Fate == plan.DriftOverwritten }
	switch {
	case r.Outlook.Gone:
		r.Item = plan.Item{ID: r.ID, Type: r.Type, Gen: r.Gen, Construct: r.Construct, Source: r.Source, Outlook: r.Outlook}
		f.create(r)
		r.Also(words.ForecastCreatedAgain.With())
		f.findAccess([]*row{r})
	case r.Action == action.Noop && slices.ContainsFunc(r.Outlook.Drift, isOverwritten):
		r.Act(action.Update, plan.ApprovalChange, words.ForecastReverts.With())
	}
}

// unreadResources returns those of which no read tells whether they have drifted. Only its handler knows a custom resource.
func (f *forecaster) unreadResources() []string {
	return lists.Filter(lists.SortedKeys(f.live), f.isUnreadable)
}

func (f *forecaster) isUnreadable(id string) bool {
	live := f.live[id]
	return live != nil && live.State == inspect.Unchecked && !resource.IsCustom(live.Type)
}
