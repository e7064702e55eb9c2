package deploy

import (
	"cmp"
	"context"
	"errors"
	"time"
	"uuid"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// This file sends one request to a custom resource's handler. Start at request. For the Create of a resource whose
// handler is a new Lambda function, it:
//   - waits until the function's new role has propagated (awaitPolicies);
//   - gets the presigned S3 URL for the response (openMailbox);
//   - commits the request, so that a later run can find its response (open);
//   - invokes the function, and passes on to awaitAnswer.
//
// Reclaim does the work of some of the CDK's handlers itself, such as that of Custom::LogRetention (HandledByReclaim).
// Those requests need no URL, and are safe to repeat.

// request sends a new request and waits for the response.
func (c *customStep) request(ctx context.Context, next resource.CustomRequest) ending {
	if waits := value.OfMap(next.Properties).Waits(); len(waits) > 0 {
		return failed(c.whyMissing(waits))
	}
	q := record.Request{ID: uuid.NewV4().String(), Type: next.Type, Properties: c.secrets.Seal(next.Properties), Old: c.secrets.Seal(next.Old)}
	switch q.Type {
	case resource.CreateRequest:
		c.rec = c.newRecord(c.s, c.s.LastGen+1)
		c.rec.Custom = &record.Custom{StackID: c.wanted.stackID}
	case resource.UpdateRequest:
		c.rec.Status = record.Updating
		c.rec.DependsOn = union(c.rec.DependsOn, c.s.Refs)
		if !state.Keeps(c.rec.UpdateReplacePolicy) { // Either policy keeps what the answer may replace.
			c.rec.UpdateReplacePolicy = c.s.Policies.UpdateReplace
		}
	case resource.DeleteRequest:
		c.rec.Status = record.Deleting
	}
	c.readTarget(ctx, next)
	if !resource.HandledByReclaim(q.Properties) && !c.awaitPolicies(ctx) {
		return ends(event.Skipped, words.RunStopped.With())
	}
	return c.exclusively(ctx, q, c.deliver)
}

// timeout returns how long a handler may take to respond.
func (c *customStep) timeout(properties value.Map) time.Duration {
	seconds, _ := properties[resource.ServiceTimeout].Int()
	return crash.Scale(cmp.Or(time.Duration(seconds)*time.Second, c.provider.Schema().Deadlines.Settle))
}

// awaitPolicies waits until the new permissions that the resource depends on have propagated. A function that starts
// earlier keeps its old permissions while it is warm, and a failed request is never repeated. For example, S3 refuses
// a bucket's notification for some seconds after its function has permitted S3. It returns false if the run was stopped.
func (c *customStep) awaitPolicies(ctx context.Context) bool {
	var until time.Time
	for _, r := range c.dependencies(c.rec.DependsOn) {
		if delay := c.permissionDelay(r); delay > 0 {
			until = later(until, r.TouchedAt.Add(crash.Scale(delay)))
		}
	}
	return !c.sleepUntil(ctx, until, words.CustomPolicyDelay.With()).ended()
}

// deliver sends a new or open request and waits for the response. It repeats the request only if AWS has certainly
// refused it, or if Reclaim is the handler (S47).
func (c *customStep) deliver(ctx context.Context, q record.Request) ending {
	before := c.records.Generation(c.rec.Ref())
	retries := &retrier{t: c.task, rec: c.rec, due: c.now()}
	for {
		answer, end, err := c.sendOnce(ctx, &q)
		if errors.Is(err, context.Canceled) && c.awaitsSignals(q.Type) && c.interrupted() {
			c.halt.drain(whyInterrupted)
			return c.undoRequest(ctx, before, words.RunStopped.With(), ends(event.Skipped, words.RunStopped.With()))
		}
		refused := resource.DefinitelyNotExecuted(err)
		safeToRepeat := refused || resource.HandledByReclaim(q.Properties)
		if safeToRepeat && !refused && !end.ended() { // Reclaim's own handler may have done a part of its work.
			c.executed = true
		}
		switch {
		case end.ended():
			return end
		case answer != nil:
			return c.apply(ctx, answer)
		case safeToRepeat && retries.shouldRetry(err) && retries.awaitRetry(ctx, err):
			continue
		case refused:
			return c.skipIfNotChanged(retries.rec, err, c.undoRefused(ctx, before, err))
		case resource.HandledByReclaim(q.Properties):
			return failed(err)
		default:
			return c.awaitAnswer(ctx, q)
		}
	}
}

// sendOnce journals a request, sends it, and journals that AWS accepted it. It returns a response only for a request
// that Reclaim handles itself.
func (c *customStep) sendOnce(ctx context.Context, q *record.Request) (answer *resource.CustomAnswer, end ending, err error) {
	r := resource.CustomRequest{Type: q.Type, ID: q.ID, StackID: c.rec.Custom.StackID, LogicalID: c.rec.ID, Physical: c.rec.Physical,
		Properties: c.secrets.Unseal(q.Properties), Old: c.secrets.Unseal(q.Old)}
	r.ResponseURL, err = c.openMailbox(ctx, q)
	if err != nil {
		return nil, proceed, &resource.Error{Kind: resource.KindOf(err), Executed: resource.No, Err: err}
	}
	err = c.journalAndSend(ctx, string(q.Type), func() (time.Time, bool) {
		end = c.open(ctx, *q)
		return c.rec.TouchedAt, !end.ended()
	}, func(ctx context.Context) error {
		return c.sendCall(ctx, c.rec, resource.Call{Name: string(q.Type), Run: func(ctx context.Context) (err error) {
			if resource.HandledByReclaim(q.Properties) {
				answer, err = c.runOwnHandler(ctx, r)
			} else {
				q.Delivery, err = c.handler.Send(ctx, r)
			}
			return err
		}})
	})
	if err == nil && answer == nil && !end.ended() {
		c.rec.SetRequest(*q)
		end = c.save(ctx, words.CustomAccepted.With(q.Delivery))
	}
	return answer, end, err
}

// awaitsSignals reports whether a request only waits for the signals of a wait condition, and so changes nothing.
func (c *customStep) awaitsSignals(typ resource.RequestType) bool {
	return c.rec.Type == resource.WaitCondition && typ != resource.DeleteRequest
}

// runOwnHandler runs a request that Reclaim handles itself. An interrupt ends a wait for signals, which can take hours.
func (c *customStep) runOwnHandler(ctx context.Context, r resource.CustomRequest) (*resource.CustomAnswer, error) {
	if !c.awaitsSignals(r.Type) {
		return c.handler.Run(ctx, r)
	}
	wait, cancel := c.untilInterrupt(resource.AfterAccepted(ctx))
	defer cancel()
	return c.handler.Run(resource.WithRun(ctx, wait), r)
}

// openMailbox sets the request's times and returns the URL for its response. The request's deadline is never later than
// the URL's expiry.
func (c *customStep) openMailbox(ctx context.Context, q *record.Request) (string, error) {
	q.RunID = c.lock.RunID
	q.SentAt = c.now().UTC()
	q.Deadline = q.SentAt
	if resource.HandledByReclaim(q.Properties) {
		return "", nil
	}
	wait := c.timeout(q.Properties)
	box, err := c.handler.Mailbox(ctx, q.Bucket, q.ID, wait)
	if err != nil {
		return "", err
	}
	if box.Life < wait*9/10 { // Fresh credentials of one hour are a little short of the default wait, which is worth no warning.
		c.warn(words.CustomShortWait.With(words.Span(box.Life)))
	}
	q.SentAt = c.now().UTC() // Mailbox may have waited for new credentials.
	q.Bucket = box.Bucket
	q.Deadline = q.SentAt.Add(min(wait, box.Life))
	q.URLExpires = q.SentAt.Add(box.Life)
	return box.URL, nil
}

// open commits the request that is about to be sent.
func (c *customStep) open(ctx context.Context, q record.Request) ending {
	if err := c.halt.stopped(); err != nil {
		return ends(event.Skipped, err)
	}
	r := c.rec
	r.SetRequest(q)
	r.TouchedAt = c.now().UTC()
	if q.Type == resource.CreateRequest && r.Intent.Last() == nil {
		c.addAttempt(r)
		r.Intent.Last().Request = q.ID
	}
	if resource.HandledByReclaim(q.Properties) { // These are calls of our own, which the next run must wait out (S33).
		r.InFlight = &record.InFlight{Call: string(q.Type), RunID: q.RunID, SentAt: r.TouchedAt,
			Deadline: crash.Scale(c.provider.Schema().Deadlines.Call)}
	}
	return c.save(ctx, words.CustomRecorded.With(q.Type, q.ID))
}

// undoRefused fails a request that never arrived.
func (c *customStep) undoRefused(ctx context.Context, before *record.Record, err error) ending {
	end := failed(err)
	q := c.rec.OpenRequest()
	if q == nil {
		return end
	}
	lostHandler := before != nil && resource.Is(err, resource.NotFound) && !resource.HandledByReclaim(q.Properties)
	if lostHandler {
		end = failed(words.CustomNoHandler.With(err, c.line("state", "forget", c.stack.String(), c.rec.ID)))
	}
	return c.undoRequest(ctx, before, words.CustomRefused.With(err), end)
}

// undoRequest puts the record back as it was before a request that has had no effect. why is for the journal.
func (c *customStep) undoRequest(ctx context.Context, before *record.Record, why words.Message, end ending) ending {
	if before == nil {
		return c.drop(ctx, nil, end)
	}
	c.rec.Status = before.Status
	c.rec.DependsOn = before.DependsOn
	c.rec.InFlight = nil
	c.rec.SetRequest(before.Custom.Request)
	return cmp.Or(c.save(ctx, why), end)
}
