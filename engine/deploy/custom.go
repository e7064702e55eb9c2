package deploy

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file runs custom resources, whose handlers get Create, Update and Delete requests. Start at task.custom.
// custom_request.go sends a request, and custom_response.go awaits and records its response.
//
// A request is "open" from when it is recorded until its response is. If a deploy is killed while a handler works, the
// next run waits for the response to that request (resume), because a second Create could make a second object. If a
// handler answers an Update with a new physical ID, the resource is replaced. The old ID then gets a Delete in the
// clean-up, if the user has approved that.

// customStep is one step in the life of a custom resource: at most one request and its answer.
type customStep struct {
	*task
	s       *decide.Subject
	rec     *record.Record
	handler resource.Handler
	secrets *decide.Secrets
}

// custom runs the next step for a custom resource. It is used instead of the steps table.
func (t *task) custom(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	c := &customStep{task: t, s: s, rec: s.Record, handler: t.provider.(resource.Handler), secrets: s.Custom.Secrets}
	switch {
	case s.Finding != nil && s.Look.Err == nil:
		return c.resume(ctx)
	case s.Finding == nil && t.mode == recovering:
		return done
	case t.mustRestore(it):
		return c.restoreObject(ctx, it)
	case it.Action == action.Blocked || it.Action == action.Noop:
		return steps[it.Action](t, ctx, s, it)
	}
	if end := c.approved(ctx, it); end.ended() {
		return end
	}
	switch {
	case it.Action == action.Retain && s.IsLeftoverDefaultID():
		return c.orphanDefaultID(ctx)
	case it.Action == action.Retain:
		tomb := t.tombstone(c.rec, record.WhyRetained, it.Detail)
		tomb.Disowned = slices.Contains(t.atStart.Disowned, it.Ref())
		return c.drop(ctx, tomb, ends(event.Kept, it.Why))
	case it.DropsOnlyRecord():
		return c.drop(ctx, nil, ends(event.Done, it.Why))
	case it.Action == action.Adopt:
		return c.reclaimRetained(ctx, it)
	case s.Custom.Next.Type == "":
		return c.updateRecord(ctx)
	case it.Action == action.Delete && c.successor() != "":
		// A renamed Custom::LogRetention, for example, now manages the same log group.
		return c.drop(ctx, nil, ends(event.Done, words.CustomStillUsed.With(c.successor())))
	}
	end := c.skipIfParameterUnrestored(ctx, s.Custom.Next)
	if end.ended() {
		return end
	}
	return c.request(ctx, s.Custom.Next)
}

// approved ends the task unless the plan showed the item and the user has approved it. A replaced default ID
// whose Delete is not approved becomes an orphan.
func (c *customStep) approved(ctx context.Context, it *plan.Item) ending {
	replaced := c.unplanned() // An Update of this run was answered with a new ID, and this is the old one.
	missing := c.lacking(it.Needs)
	if replaced && slices.Contains(c.grants, plan.GrantReplace) {
		missing = slices.DeleteFunc(missing, func(g plan.Grant) bool { return g == plan.GrantDelete })
	}
	switch {
	case len(missing) > 0 && replaced && c.s.HasDefaultID():
		return c.orphanDefaultID(ctx)
	case len(missing) > 0 && replaced:
		return ends(event.Kept, words.CustomOldStays.With(it.Physical, flagsForOldID(it, missing)))
	case len(missing) > 0:
		return notApproved(it, missing)
	case !c.acted && !replaced && it.Rev != c.planned.Rev && !c.wasRolledBackHere():
		return ends(event.Stale, words.CustomPlanAgain.With())
	}
	return c.permitEffect(it)
}

// flagsForOldID returns the approval flags that the Delete of a replaced physical ID still needs. The approval of a
// replacement covers that Delete, even in a later run (S63).
func flagsForOldID(it *plan.Item, missing []plan.Grant) string {
	var flags []string
	for _, g := range missing {
		if g == plan.GrantDelete {
			g = plan.GrantReplace
		}
		flags = append(flags, it.Approval(g)...)
	}
	return command.Shell(flags...)
}

// successor returns the logical ID of another resource that Reclaim handles for the same log group or security group,
// as after a rename, or "". A Delete would undo that resource's work.
func (c *customStep) successor() string {
	if !resource.HandledByReclaim(c.rec.Params) {
		return ""
	}
	for _, r := range c.records.Find(func(r *record.Record) bool { return r.Type == c.rec.Type && r.Physical == c.rec.Physical }) {
		if r.ID != c.rec.ID && c.known.Has(r.ID) {
			return r.ID
		}
	}
	return ""
}

// updateRecord records the template's properties and policies without a request.
func (c *customStep) updateRecord(ctx context.Context) ending {
	r := c.rec
	r.Status = record.Created
	r.Params = c.secrets.Seal(c.s.Desired)
	r.Pending = nil
	c.s.Annotate(r)
	return c.save(ctx, words.CustomRecordOnly.With())
}

// reclaimRetained records a custom resource whose record was lost, under the physical ID that the user specified. It sends
// nothing (S59).
func (c *customStep) reclaimRetained(ctx context.Context, it *plan.Item) ending {
	if waits := value.OfMap(c.s.Desired).Waits(); len(waits) > 0 {
		return failed(c.whyMissing(waits))
	}
	c.rec = &record.Record{Stack: c.stack, ID: it.ID, Type: it.Type, Gen: it.Gen, Origin: record.ByAdopt, CreatedBy: c.lock.RunID,
		Custom: &record.Custom{StackID: c.wanted.stackID}}
	setPhysical(c.rec, it.Physical, nil)
	return c.updateRecord(ctx)
}

// resume finishes a request that an earlier run left open, according to the finding or the user's decision.
func (c *customStep) resume(ctx context.Context) ending {
	d, end := c.choose()
	if end.ended() {
		return end
	}
	q := *c.rec.OpenRequest()
	switch d.Choice {
	case action.Reclaim:
		return c.apply(ctx, c.s.Finding.Answer)
	case action.Retry:
		return c.exclusively(ctx, q, c.deliver)
	case action.Wait:
		if now := c.now(); !now.Before(q.Deadline) {
			q.Deadline = now.Add(c.timeout(q.Properties))
		}
		return c.exclusively(ctx, q, c.awaitAnswer)
	case action.Adopt:
		c.rec.Origin = record.ByAdopt
		return c.apply(ctx, &resource.CustomAnswer{Physical: d.Physical, Data: c.rec.Output})
	case action.Delete:
		return c.deleteUnanswered(ctx, q, d.Physical)
	case action.Abandon:
		return c.giveUp(ctx, q, d)
	}
	return ends(event.Uncertain, c.s.Finding.Why)
}

// choose returns the user's decision if it still matches the finding (S17). Without a decision, it returns the default
// choice if that needs no approval (S19).
func (c *customStep) choose() (record.Decision, ending) {
	f := c.s.Finding
	d := c.takeDecision(f)
	if d == nil {
		if !f.Auto || !c.auto {
			c.emitVerdict(f, "", "")
			return record.Decision{}, ends(event.Uncertain, f.Why)
		}
		c.emitVerdict(f, f.Default, "")
		return record.Decision{Choice: f.Default}, proceed
	}
	option, offered := f.Option(d.Choice, d.Physical)
	if !offered || d.Rev != f.Rev || d.InputHash != f.InputHash {
		return *d, ends(event.Stale, words.CustomPlanAgain.With())
	}
	c.emitVerdict(f, d.Choice, "decided by "+d.Who)
	return record.Decision{Choice: d.Choice, Physical: option.Physical, Who: d.Who, Note: d.Note}, proceed
}

// deleteUnanswered closes a Create that got no response as failed, and sends a Delete for whatever the Create may have
// created.
func (c *customStep) deleteUnanswered(ctx context.Context, q record.Request, physical string) ending {
	if !c.consented() {
		return notApproved(c.planned, []plan.Grant{plan.GrantDataLoss})
	}
	why := words.CustomGivenUp.With(q.Type)
	c.closeRequest(&resource.CustomAnswer{Physical: physical, Failure: why.String()})
	if end := c.save(ctx, why); end.ended() {
		return end
	}
	return c.request(ctx, resource.CustomRequest{Type: resource.DeleteRequest, Properties: q.Properties})
}

// giveUp stops waiting for a request. The record becomes a tombstone, unless the request was an Update.
func (c *customStep) giveUp(ctx context.Context, q record.Request, d record.Decision) ending {
	why := words.CustomGivenUp.With(q.Type)
	if q.Type == resource.UpdateRequest { // The resource still exists.
		c.closeRequest(&resource.CustomAnswer{Failure: why.String()})
		return c.save(ctx, why)
	}
	tomb := c.tombstone(c.rec, record.WhyLetGo, d.Note)
	tomb.Who = d.Who
	return c.drop(ctx, tomb, ends(event.Done, why))
}

// save commits the record together with changes to its other generations. It stores their secrets before the commit,
// and deletes outdated secrets after it.
func (c *customStep) save(ctx context.Context, why words.Message, with ...change) ending {
	ctx = uncancelled(ctx, c.rec.ID)
	all := append(with, change{rec: c.rec, step: record.StepPersist(c.rec.ID), why: why.String()})
	outdated := map[string]bool{}
	for _, ch := range all {
		outdated[ch.rec.Custom.Secrets] = true
	}
	for _, ch := range all {
		if ch.drop {
			continue
		}
		if err := c.secrets.Save(ctx, ch.rec); err != nil {
			return failed(err)
		}
		delete(outdated, ch.rec.Custom.Secrets)
	}
	if err := c.journal.commit(ctx, all...); err != nil {
		return c.commitFailed(err)
	}
	c.acted = true
	for location := range outdated {
		c.deleteSecrets(ctx, location)
	}
	return proceed
}

// drop drops the record and deletes its secrets. It returns the given ending, unless the store fails.
func (c *customStep) drop(ctx context.Context, tomb *record.Tombstone, then ending) ending {
	if end := c.dropRecord(ctx, c.rec, tomb, then.reason(), ""); end.ended() {
		return end
	}
	c.deleteSecrets(uncancelled(ctx, c.rec.ID), c.rec.Custom.Secrets)
	return then
}

func (c *customStep) deleteSecrets(ctx context.Context, location string) {
	if location == "" {
		return
	}
	if err := c.handler.DeleteSecrets(ctx, location); err != nil {
		c.warn(words.CustomNotCleaned.With(err))
	}
}
