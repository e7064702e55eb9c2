package deploy

import (
	"cmp"
	"context"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// This file waits for a handler's response in S3 (awaitAnswer), and records it (apply). The effect on the record is:
//
//	Create succeeds                it gets the physical ID and the attributes
//	Create fails                   it is incomplete, and gets a Delete before the next Create
//	Update succeeds with a new ID  the old ID becomes a retired generation, which the clean-up deletes
//	Update fails                   the properties stay pending, so that a revert sends an Update back
//	Delete succeeds                it is dropped
//	no response by the deadline    the request stays open, and the result is uncertain

// awaitAnswer polls for the handler's response until the deadline, and applies it. Without a response the request stays
// open, so that a late response is still accepted.
func (c *customStep) awaitAnswer(ctx context.Context, q record.Request) ending {
	waiting := words.CustomWaiting.With(q.Type)
	if q.Delivery == "" {
		waiting = words.CustomUnconfirmed.With(q.Type, c.line("recover", c.stack.String()))
	}
	c.phase("wait", waiting.String(), q.Deadline)
	crashes := c.watchForCrash(q)
	for n := 0; c.poll(ctx, n); n++ {
		var reply recovery.Reply
		var err error
		late := !c.now().Before(q.Deadline)
		c.withSlot(func() { reply, err = recovery.ReadReply(ctx, c.reader(), c.rec) })
		c.pollErr = err
		switch {
		case reply.Answer != nil:
			return c.apply(ctx, reply.Answer)
		case err != nil && late, resource.Is(err, resource.Expired), resource.Is(err, resource.AccessDenied):
			c.drainExpired(err)
			return ends(event.Uncertain, words.CustomUnknown.With(q.Type, err))
		case late:
			c.warnOfLog(ctx, append(reply.Notes, recovery.HandlerLog(ctx, c.handler, &q)...)...)
			return ends(event.Uncertain, recovery.TimedOut(&q))
		}
		crashes.check(ctx)
	}
	return ends(event.Uncertain, words.CustomStopped.With(q.Type))
}

// apply records the response to the open request. The S3 object that holds the response is deleted last, so that a kill
// before then loses nothing.
func (c *customStep) apply(ctx context.Context, a *resource.CustomAnswer) ending {
	q := *c.rec.OpenRequest()
	gen := c.rec.Gen
	if !resource.HandledByReclaim(q.Properties) {
		c.expectLogs()
	}
	a.Data = c.secrets.MarkResponse(a.Data, a.Physical)
	c.stackSecrets.add(a.Data)
	a.Failure = c.maskHandlerText(ctx, a.Failure)
	if a.Warning != "" {
		c.out.emit(event.Warning{ID: c.rec.ID, Text: a.Warning})
	}
	if end := c.recordAnswer(ctx, q, a); end.ended() {
		return end
	}
	if q.Bucket != "" {
		if err := c.handler.DeleteAnswer(uncancelled(ctx, c.rec.ID), q.Bucket, q.ID); err != nil {
			c.warn(words.CustomNotCleaned.With(err))
		}
	}
	removing := c.wanted == nil
	deleted := q.Type == resource.DeleteRequest
	switch {
	case c.isFailedCleanUp(q, a):
		c.warn(words.CustomCleanUpFailed.With(a.Failure, c.line("orphans", "--stack", c.stack.String())))
		if removing || c.mode == recovering {
			return ends(event.Kept, words.CustomFailed.With(q.Type, a.Failure))
		}
	case a.Failure != "" && (deleted || !removing):
		c.warnOfLog(ctx, recovery.HandlerLog(ctx, c.handler, &q)...)
		return failed(words.CustomFailed.With(q.Type, a.Failure))
	case c.mode == recovering, removing && deleted:
		return done
	case removing && c.rec.Gen != gen: // The answer brought a new ID, so now there are two to delete.
		return ends(event.Stale, words.CustomPlanAgain.With())
	}
	return proceed
}

// isFailedCleanUp reports whether the handler has failed the Delete for a failed Create. Many handlers cannot delete what
// they never created, so the record becomes an orphan instead of blocking the corrected Create. That Delete is never sent
// again, because it could remove what the corrected Create makes (S48).
func (c *customStep) isFailedCleanUp(q record.Request, a *resource.CustomAnswer) bool {
	return q.Type == resource.DeleteRequest && a.Failure != "" && c.rec.Incomplete != ""
}

// recordAnswer commits the effect of a response on the record and on its other generations.
func (c *customStep) recordAnswer(ctx context.Context, q record.Request, a *resource.CustomAnswer) ending {
	why := words.CustomAnswered.With(q.Type, "SUCCESS")
	var with []change
	switch {
	case c.isFailedCleanUp(q, a):
		tomb := c.tombstone(c.rec, record.WhyCleanUpFailed, a.Failure)
		return c.drop(ctx, tomb, ending{why: words.CustomFailed.With(q.Type, a.Failure)})
	case a.Failure != "":
		why = words.CustomFailed.With(q.Type, a.Failure)
	case q.Type == resource.DeleteRequest:
		return c.drop(ctx, nil, ending{why: why})
	case q.Type == resource.UpdateRequest && a.Physical != c.rec.Physical:
		with = c.retire(q, a)
	}
	c.closeRequest(a)
	for _, old := range c.records.Generations(c.rec.ID) {
		// If the handler returned an earlier generation's physical ID, a Delete for that generation would hit the live
		// resource (S48).
		if q.Type != resource.DeleteRequest && old.Gen < c.rec.Gen && old.Physical == c.rec.Physical {
			with = append(with, c.dropChange(&old, why.String()))
		}
	}
	return c.save(ctx, why, with...)
}

// retire keeps the old ID and properties as a retired generation, and makes c.rec the next one.
func (c *customStep) retire(q record.Request, a *resource.CustomAnswer) []change {
	old := *c.rec
	next := c.rec
	old.Status = record.Retired
	old.Pending = nil
	old.InFlight = nil
	old.SetRequest(record.Request{})
	next.Gen = c.records.LastGen(next.ID) + 1
	next.Rev = 0
	next.Intent = nil
	c.noteNewObject(&old, q, a)
	return []change{{rec: &old, step: record.StepRetired(old.ID, old.Gen)}}
}

// closeRequest closes the open request and applies a response to the record.
func (c *customStep) closeRequest(a *resource.CustomAnswer) {
	r := c.rec
	q := *c.rec.OpenRequest()
	r.SetRequest(record.Request{})
	r.InFlight = nil
	r.TouchedAt = c.now().UTC()
	if q.Type == resource.CreateRequest {
		r.Intent = r.Intent.Settled()
		r.AckedAt = r.TouchedAt
		r.Intent.Last().Outcome = verdict.Acknowledged
	}
	switch {
	case a.Failure == "":
		r.Status = record.Created
		r.Params = q.Properties
		r.Pending = nil
		r.Custom.DefaultID = a.DefaultID
		setPhysical(r, a.Physical, a.Data)
		c.secrets.SealOutput(r)
	case q.Type == resource.CreateRequest: // It failed, but may have made something, so it will get a Delete.
		r.Status = record.Acknowledged
		r.Params = q.Properties
		r.Incomplete = a.Failure
		setPhysical(r, cmp.Or(a.Physical, q.ID), nil)
	case q.Type == resource.UpdateRequest && (r.Pending == nil || !value.Equal(value.OfMap(q.Old), value.OfMap(r.Pending))):
		r.Pending = q.Properties // It may be half applied. If it was to take r.Pending back, that is still to do, and r.Pending stays.
	}
}

// setPhysical sets the physical ID and the attributes that a record's handler returned.
func setPhysical(r *record.Record, id string, data value.Map) {
	r.Physical = id
	r.Key = resource.Key{resource.PhysicalID: id}
	r.Output = data
	if r.Type != resource.WaitHandle { // The Ref of a wait handle is its URL.
		r.Output = data.With(resource.CustomRef, value.Of(id))
	}
}
