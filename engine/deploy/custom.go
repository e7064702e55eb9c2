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

// This file deploys custom resources. As CloudFormation does, Reclaim sends a Create, Update or Delete request to a handler,
// usually a Lambda function, which later writes its response to S3. Start at task.custom. custom_request.go sends a request,
// and custom_response.go waits for the response and stores it.
//
// Reclaim cannot read what a handler has done, so it stores each request before sending it. The request is "open" until its
// response is stored too. For example, a deploy is killed while a handler creates a database user. The next run waits for
// the response to that same request, because a second Create could make a second user (S47).
//
// If the response to an Update has a new physical ID, the handler has replaced the resource. The old ID then gets a Delete
// at the end of the deploy, if the user has approved that. But the module cfn-response defaults the ID to the name of the
// function's log stream, which changes with most calls. A Delete for such a "default ID" could destroy what is still in use,
// so without approval it is listed as an orphan instead (S48).

// customStep sends at most one request to a custom resource's handler, and stores its response.
type customStep struct {
	*task
	s       *decide.Subject // the resource as the template declares it, and the request that it needs next
	rec     *record.Record  // what the store knows of the resource; nil before its first Create
	handler resource.Handler
	secrets *decide.Secrets // keeps NoEcho values in S3, because they must stay out of the store
}

// custom does the next thing that a custom resource needs: it finishes an open request, changes only the store, or sends a
// new request. The task calls it again until it returns an ending other than proceed.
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

// approved lets a change proceed only if the plan showed it, and the user has approved it. The one change that no plan can
// show is the Delete of an ID that this run's Update has just replaced. --allow-replace approves that.
func (c *customStep) approved(ctx context.Context, it *plan.Item) ending {
	replaced := c.unplanned() // This is the old ID of a resource that the handler has just replaced.
	missing := c.lacking(it.Needs)
	if replaced && slices.Contains(c.approvals, plan.ApprovalReplace) {
		missing = slices.DeleteFunc(missing, func(approval plan.Approval) bool { return approval == plan.ApprovalDelete })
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

// flagsForOldID returns the flags that the user must pass to send the Delete for a replaced physical ID. It names
// --allow-replace instead of --allow-delete, because that covers the Delete in a later run too (S63).
func flagsForOldID(it *plan.Item, missing []plan.Approval) string {
	var flags []string
	for _, approval := range missing {
		if approval == plan.ApprovalDelete {
			approval = plan.ApprovalReplace
		}
		flags = append(flags, it.FlagsFor(approval)...)
	}
	return command.Shell(flags...)
}

// successor returns the logical ID of another custom resource that now manages the same thing, or "". For example, after a
// Custom::LogRetention is renamed, the Delete for its old name would undo the new one's retention. Reclaim can tell only for
// the CDK's types whose work it does itself.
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

// updateRecord stores a change that the handler need not hear of, such as a new DeletionPolicy.
func (c *customStep) updateRecord(ctx context.Context) ending {
	r := c.rec
	r.Status = record.Created
	r.Params = c.secrets.Seal(c.s.Desired)
	r.Pending = nil
	c.s.Annotate(r)
	return c.save(ctx, words.CustomRecordOnly.With())
}

// reclaimRetained manages a custom resource again that the store no longer has, under the physical ID that the user has
// specified. It sends no Create, because the handler has already done its work (S59).
func (c *customStep) reclaimRetained(ctx context.Context, it *plan.Item) ending {
	if waits := value.OfMap(c.s.Desired).Waits(); len(waits) > 0 {
		return failed(c.whyMissing(waits))
	}
	c.rec = &record.Record{Stack: c.stack, ID: it.ID, Type: it.Type, Gen: it.Gen, Origin: record.ByAdopt, CreatedBy: c.lock.RunID,
		Custom: &record.Custom{StackID: c.wanted.stackID}}
	setPhysical(c.rec, it.Physical, nil)
	return c.updateRecord(ctx)
}

// resume finishes a request that an earlier run has left open. Depending on what choose returns, it uses a response that has
// arrived since, waits longer, sends the request again, or gives it up.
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

// choose returns what to do about an open request. The user's answer counts only if nothing has changed since they gave it,
// such as a response that has arrived meanwhile (S17). Without an answer, Reclaim takes only a step that is certain to be
// safe (S19).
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

// deleteUnanswered treats a Create that got no response as failed, and sends a Delete for whatever the handler may have
// made.
func (c *customStep) deleteUnanswered(ctx context.Context, q record.Request, physical string) ending {
	if !c.consented() {
		return notApproved(c.planned, []plan.Approval{plan.ApprovalDataLoss})
	}
	why := words.CustomGivenUp.With(q.Type)
	c.closeRequest(&resource.CustomAnswer{Physical: physical, Failure: why.String()})
	if end := c.save(ctx, why); end.ended() {
		return end
	}
	return c.request(ctx, resource.CustomRequest{Type: resource.DeleteRequest, Properties: q.Properties})
}

// giveUp stops waiting for a response. An Update then counts as failed. After a Create or a Delete, nobody knows whether the
// resource exists, so it leaves the stack, and is listed as an orphan.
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

// save writes the resource to the store, in one transaction with any changes to its replaced physical IDs. Their secrets go
// to S3 first, and outdated secrets are deleted last, so that a kill never leaves the store pointing at missing secrets.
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

// drop removes the resource from the store, and then its secrets from S3. If tomb is set, it stays in the store as a note
// that the resource may still exist. drop returns then, unless the store fails.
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
