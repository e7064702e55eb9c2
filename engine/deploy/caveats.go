package deploy

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A result without caveats promises that a new plan of the same inputs shows nothing, and that callers get the new
// values. Whatever a run knows to the contrary is a caveat. A caveat does not change the exit code.
//
// For example, a deploy raises the Timeout of a function whose version is pinned. Every call succeeds, but the
// alias still serves the old value, so the summary ends with "1 caveat".

// caveatsAfter returns what a task that has ended with a result leaves to do or to check.
func (t *task) caveatsAfter(result event.Result) []plan.Caveat {
	var messages words.Messages
	if result == event.Done || result == event.Unchanged {
		messages = slices.Clone(t.caveats)
	}
	if result == event.Done && t.planned.RetainedData() != "" {
		messages = append(messages, t.createdEmpty())
	}
	if result.Succeeded() && t.earlierRequest.unknown {
		messages = append(messages, words.OutcomeUnknown.With())
	}
	if result.Succeeded() && t.keptLabel {
		messages = append(messages, words.VersionKeepsLabel.With(t.planned.ID, t.provider.Schema().Label))
	}
	if result == event.Kept {
		messages = append(messages, t.planned.StageCaveats()...)
	}
	messages = append(messages, t.revisionStays...)
	return plan.CaveatsOf(t.planned.ID, messages...)
}

// createdEmpty says how to return to the retained data, after the task has created an empty resource beside it. A
// take-over alone would have no effect, because the logical ID has a record now.
func (t *task) createdEmpty() words.Message {
	id, retained := t.planned.ID, t.planned.RetainedData()
	forget := t.line("state", "forget", t.stack.String(), id)
	return words.CreatedEmpty.With(retained, forget, plan.ApprovalLine(plan.ApprovalAdopt, id, retained))
}

// collectCaveats returns the caveats of a run. Those about stages and aliases come first, because they matter most to callers.
func (s *activeRun) collectCaveats(items []ItemResult) (caveats []plan.Caveat) {
	hasChanged := slices.ContainsFunc(items, func(it ItemResult) bool { return it.Result == event.Done || it.Result == event.Kept })
	if s.plan != nil && hasChanged {
		caveats = slices.DeleteFunc(s.plan.Caveats(), plan.Caveat.IsNotLive) // The run has found its own.
	}
	caveats = slices.Concat(s.contentCaveats, caveats, s.stageCaveats, s.inputCaveats, s.outputCaveats, s.listCaveats)
	for i := range items {
		caveats = append(caveats, items[i].Caveats...)
	}
	return caveats
}

// caveatsToStore returns the caveats of the run's summary. They include those that the command adds afterwards.
func (s *activeRun) caveatsToStore(o *Outcome) []record.Caveat {
	all := o.Caveats
	if o.Exit == ExitDone {
		all = slices.Concat(all, s.routeCaveats)
	}
	return lists.Map(all, func(c plan.Caveat) record.Caveat {
		return record.Caveat{ID: c.ID, Code: string(c.Code), Message: c.Message}
	})
}

// unpublishedByCommand returns the caveats about routes that another stack's stage does not serve, unless the command
// also deploys that stack, and so publishes them in a second round.
func (d *deployment) unpublishedByCommand(unpublished []decide.Unpublished) (caveats []plan.Caveat) {
	for _, u := range unpublished {
		isOfAPI := func(m record.Member) bool { return m.Stack == u.Stack }
		isPublishedLater := len(d.lock.Only) == 0 && d.lock.Release != nil && slices.ContainsFunc(d.lock.Release.Stacks, isOfAPI)
		if !isPublishedLater {
			caveats = append(caveats, plan.CaveatsOf("", u.Caveat())...)
		}
	}
	return caveats
}

// dropUndoneCaveats removes the caveats that the automatic rollback has made untrue: those about edits that are not
// live, if it has left none of those edits, and those about an empty resource that it has removed. p is the plan of the
// failed run.
func (o *Outcome) dropUndoneCaveats(p *plan.Plan) {
	stays := func(edit *plan.Item) bool {
		isSent := func(it ItemResult) bool { return it.ID == edit.ID && it.Sent }
		isUndone := func(it ItemResult) bool { return isSent(it) && it.Result == event.Done }
		return edit.IsNotLive() && slices.ContainsFunc(o.Items, isSent) && !slices.ContainsFunc(o.Rollback.Items, isUndone)
	}
	anEditStays := p.Any(stays)
	isUntrue := func(c plan.Caveat) bool {
		isRemoved := func(it ItemResult) bool { return it.ID == c.ID && (it.Result == event.Done || it.Result == event.Kept) }
		if c.IsAboutEmptyResource() {
			return slices.ContainsFunc(o.Rollback.Items, isRemoved)
		}
		return c.IsNotLive() && !anEditStays
	}
	o.Summary = words.WithoutCaveats(o.Summary, len(o.Caveats))
	o.Caveats = slices.DeleteFunc(o.Caveats, isUntrue)
	o.countCaveats()
}

// AddCaveats adds caveats to the outcome of a run that has ended.
func (o *Outcome) AddCaveats(caveats ...plan.Caveat) {
	o.Summary = words.WithoutCaveats(o.Summary, len(o.Caveats))
	o.Caveats = append(o.Caveats, caveats...)
	o.countCaveats()
}

// countCaveats adds the number of caveats to the summary.
func (o *Outcome) countCaveats() { o.Summary = words.WithCaveats(o.Summary, len(o.Caveats)) }
