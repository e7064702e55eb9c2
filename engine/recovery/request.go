package recovery

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// Request is the service's status of one intent's create.
type Request struct {
	Nonce, Name string
	resource.Request
}

// made reports whether the request may have created the object at key. A request that failed with "already exists" has
// not.
func (r *Request) made(key resource.Key) bool {
	namesKey := len(r.Key) > 0 && r.Key.Equal(key)
	return r.ended() && namesKey && !resource.Is(r.Err, resource.AlreadyExists)
}

// ended reports whether the request has succeeded or failed. r may be nil.
func (r *Request) ended() bool {
	return r != nil && (r.State == resource.RequestDone || r.State == resource.RequestFailed)
}

func (r *Request) failed() bool { return r != nil && r.State == resource.RequestFailed }

// why returns the service's reason for the request's failure.
func (r *Request) why() string {
	if r.Err == nil {
		return words.NoReason.With().String()
	}
	return r.Err.Error()
}

// applyRequestStatus replaces the outcome "may have run" with the request's status from the service, once the request
// has ended. It does so for all attempts of the intent, because attempts with one token are one request. It changes
// only the inquiry's copy, not the record.
func (q *inquiry) applyRequestStatus() {
	for i := range q.Requests {
		if r := &q.Requests[i]; r.Nonce == q.intent.Nonce {
			q.answer = r
		}
	}
	if !q.answer.ended() {
		return
	}
	outcome := q.outcomeOfRequest()
	// If a success did not name its object, a repeat under the same token can still return the ID.
	spent := outcome != verdict.Acknowledged || len(q.answer.Key) > 0
	q.intent.Attempts = slices.Clone(q.intent.Attempts)
	for i := range q.intent.Attempts {
		if a := &q.intent.Attempts[i]; a.MaybeExecuted() {
			a.Outcome = outcome
			a.Spent = spent
		}
	}
}

// outcomeOfRequest returns the outcome of the ended request. Rejected allows another create without asking, so a
// failure is treated as rejected only if it certainly left nothing (S10). A Cloud Control handler may create an object,
// fail at a later step, and leave the object behind.
func (q *inquiry) outcomeOfRequest() verdict.Outcome {
	err := q.answer.Err
	namesObject := len(q.answer.Key) > 0
	switch {
	case q.answer.State == resource.RequestDone:
		return verdict.Acknowledged
	case resource.Is(err, resource.AlreadyExists):
		return verdict.Exists
	//seed:failed-request
	case !namesObject && resource.DefinitelyNotExecuted(err):
		return verdict.Rejected
	case namesObject && !q.has(q.answer.Key) && !q.endedRecently():
		// Whatever the error says, only a read after the window shows that the named object is not there.
		return verdict.Rejected
	case !namesObject && q.refusalLeftNothing():
		return verdict.Rejected
	}
	return verdict.MaybeRun
}

// refusalLeftNothing reports whether the service turned the request down, and a search that would show a leftover found none (S10).
func (q *inquiry) refusalLeftNothing() bool {
	refusal := resource.RefusalOf(q.answer.Err)
	if refusal == "" || (refusal == resource.RefusedMidway && q.endedRecently()) {
		return false
	}
	return q.readSucceeded() && q.SearchedAll() && !slices.ContainsFunc(q.Candidates, q.mayBeLeftover)
}

// mayBeLeftover reports whether a failed create may have created the candidate. Params are not compared, because a
// partly created object need not equal what was sent.
func (q *inquiry) mayBeLeftover(c resource.Candidate) bool {
	o := &object{Candidate: c, physical: q.schema.Physical(c.Key)}
	if nonce := c.Owner[resource.TagNonce]; nonce != "" {
		return nonce == q.intent.Nonce
	}
	_, claimed := q.Claims[o.physical]
	return !claimed && !q.atPreflight(o)
}

// endedRecently reports whether the request ended so recently that its object may not be visible.
func (q *inquiry) endedRecently() bool {
	ended := q.answer.EndedAt
	if last := q.intent.Last(); ended.IsZero() && last != nil {
		ended = last.SentAt.Add(q.intent.Offset)
	}
	return q.serviceNow().Before(ended.Add(crash.Scale(q.schema.Window)))
}

// matchRequests marks an object as created, or possibly created, by one of our requests whose status returns the
// object's key.
//
// An ID that the service never reuses is proof, and so is a name that we generated. A name from the template is not
// proof, nor is an ID that is derived from one, because somebody else may have used it before or since.
func (q *inquiry) matchRequests(o *object) {
	for i := range q.Requests {
		r := &q.Requests[i]
		if !r.made(o.Key) || q.atPreflight(o) {
			continue
		}
		ownerUnknown := !q.schema.Taggable() || o.Owner == nil
		uniqueID := !q.schema.KeyByParams() && !o.Identity.IsZero()
		isNew := q.absentBefore() || !q.atKey()
		switch {
		case r != q.answer: // It is the request of an earlier intent.
			o.hasFormerNonce = o.hasFormerNonce || uniqueID
		//seed:unique-name
		case uniqueID || q.intent.Name != "":
			// An upsert also succeeds on an object that was there, so its tags decide if they can be read.
			o.madeByRequest = q.schema.Identity != resource.Upsert || ownerUnknown
		case isNew && ownerUnknown && r.State == resource.RequestDone:
			// The name is the template's, but it was free before, our create succeeded, and no tags can say otherwise.
			o.madeByRequest = q.schema.Identity != resource.Upsert || o.equal
		default:
			// Our failed create may have left the object behind, or may have failed because someone else created it
			// first.
			o.maybeHalfMade = isNew && r.State == resource.RequestFailed && !o.hasNonce
		}
	}
}

// awaitsNamedObject reports whether the service named an ID that reads may not show yet. Until they do, an object with our tags may be a copy.
func (q *inquiry) awaitsNamedObject() bool {
	if q.atKey() || q.answer == nil {
		return false
	}
	key := q.answer.Key
	return q.answer.made(key) && !q.has(key) && q.endedRecently()
}
