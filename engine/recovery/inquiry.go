package recovery

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// object is a candidate with its evidence.
type object struct {
	resource.Candidate
	physical   string
	nonce      bool // carries the nonce of the current intent
	former     bool // carries the nonce of an intent that was given up for a later one
	known      bool // has the unique ID that the acknowledgement gave
	named      bool // the service says that our create made it
	doubted    bool // our create failed on it, and the only sign for us is that it is new
	tagged     bool // carries our stack and resource tags
	equal      bool // is equal to what was sent
	unequal    []value.Path
	rivals     []record.Record // other unfinished records that it is equal to as well
	claim      *record.Record  // of another resource
	ruledOutBy string
	why        words.Fact
	owner      string // for row b: the owner that the user must type
	retired    *record.Record
	fields     []diff.Field
}

// proven reports whether the object is of the current intent beyond doubt.
func (o *object) proven() bool { return o.nonce || o.known || o.named }

// inquiry is the evidence and the facts derived from it.
type inquiry struct {
	Evidence
	schema    *resource.Schema // never nil
	intent    record.Intent    // zero when the record has none
	objects   []*object        // candidates
	namesakes []*object        // listed, not judged
	remaining []*object        // candidates that are not ruled out
	proven    []*object        // of remaining
	tagged    []*object        // of remaining
	equal     []*object        // untaggable ones that fit row 5, apart from their number and the window
	doubted   []*object        // of remaining
	found     []*object        // objects, including deferred ones, so that time alone never voids a decision (S17)
	answer    *Request         // the service's status of the current create, or nil
}

func inquire(e Evidence) *inquiry {
	q := &inquiry{Evidence: e, schema: e.Schema}
	if q.schema == nil {
		q.schema = &resource.Schema{Type: e.Record.Type}
	}
	if e.Record.Intent != nil {
		q.intent = *e.Record.Intent
		q.applyRequestStatus()
	}
	for _, c := range e.Candidates {
		o := q.examine(c)
		candidate := q.isCandidate(o)
		if candidate {
			q.ruleOut(o)
			q.found = append(q.found, o)
		}
		//seed:awaited
		if deferred := q.awaited() && q.Entered == ""; candidate && !deferred {
			q.objects = append(q.objects, o)
		} else if o.ByName || !q.atPreflight(o) { // skip a parent's earlier children
			q.namesakes = append(q.namesakes, o)
		}
	}
	q.sortOldestFirst()
	q.remaining = filter(q.objects, func(o *object) bool { return o.ruledOutBy == "" })
	q.proven = filter(q.remaining, (*object).proven)
	q.tagged = filter(q.remaining, func(o *object) bool { return o.tagged || o.former })
	q.doubted = filter(q.remaining, func(o *object) bool { return o.doubted })
	q.equal = filter(q.remaining, q.presumable)
	return q
}

func filter(objects []*object, keep func(*object) bool) []*object {
	return slices.DeleteFunc(slices.Clone(objects), func(o *object) bool { return !keep(o) })
}

func (q *inquiry) sortOldestFirst() {
	oldest := func(a, b *object) int {
		return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), strings.Compare(a.physical, b.physical))
	}
	slices.SortStableFunc(q.objects, func(a, b *object) int { // so that a copy comes after its original, also within one second
		return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), cmp.Compare(len(a.unequal), len(b.unequal)), oldest(a, b))
	})
	slices.SortStableFunc(q.found, oldest)
	slices.SortStableFunc(q.namesakes, oldest)
}

func (q *inquiry) examine(c resource.Candidate) *object {
	o := &object{Candidate: c, physical: q.schema.Physical(c.Key)}
	if o.CreatedAt.IsZero() {
		o.CreatedAt = o.Identity.CreatedAt
	}
	nonce := c.Owner[resource.TagNonce]
	//seed:nonce-match
	o.nonce = nonce != "" && nonce == q.intent.Nonce
	o.former = nonce != "" && slices.ContainsFunc(q.Record.Former, func(i record.Intent) bool { return i.Nonce == nonce })
	o.known = q.Record.Identity.Matches(c.Identity) && q.acknowledged() && q.schema.Identity != resource.Upsert
	o.tagged = c.Owner[resource.TagStack] == q.Record.Stack.String() && c.Owner[resource.TagResource] == q.Record.ID
	if claim, ok := q.Claims[o.physical]; ok {
		o.claim = &claim
	}
	q.compare(o)
	q.matchRequests(o)
	return o
}

// compare compares the object with what the intent sent.
func (q *inquiry) compare(o *object) {
	if q.intent.Params == nil || q.Schema == nil {
		return
	}
	o.fields = diff.Compare(diff.Input{Schema: q.schema, Desired: q.intent.Params, Recorded: q.intent.Params,
		Observed: &o.Observation, Sealer: q.Sealer}).Fields
	o.equal, o.unequal = diff.EqualParams(q.schema, q.intent.Params, o.Params, o.Gaps, q.Sealer)
	for _, r := range q.Rivals {
		if r.Intent == nil {
			continue
		}
		if fits, _ := diff.EqualParams(q.schema, r.Intent.Params, o.Params, o.Gaps, q.Sealer); fits {
			o.rivals = append(o.rivals, r)
		}
	}
}

// isCandidate accepts the object at the key. For assigned IDs it accepts our nonce, our tags or equal params, but never a name alone.
func (q *inquiry) isCandidate(o *object) bool {
	switch {
	case q.atKey() || q.Entered != "" && o.physical == q.Entered || o.proven() || o.doubted:
		return true
	case q.adopting() && (o.Key.Equal(q.Record.Key) || !o.Identity.IsZero() && q.sameIdentity(o)): // it has none of our marks yet
		return true
	case q.schema.Taggable():
		return o.nonce || o.former || o.tagged || o.Owner == nil
	}
	return o.equal
}

// atKey reports whether the template addresses the object: by its key, or by a natural key.
func (q *inquiry) atKey() bool {
	return q.schema.Identity == resource.Named || q.schema.Identity == resource.Upsert
}

// presumable reports whether an object fits row 5, apart from uniqueness and the window.
func (q *inquiry) presumable(o *object) bool {
	// An acknowledged write is at its key, however the service has spelled it (S9).
	fits := o.equal || (q.atKey() && q.acknowledged())
	return !q.schema.Taggable() && fits && q.absentBefore() && q.searchedAll() && (q.acknowledged() || q.maybeSent())
}

// absentBefore reports whether the preflight found nothing. For Assigned types, whatever it found is ruled out separately.
func (q *inquiry) absentBefore() bool {
	p := q.intent.Preflight
	return p.Absent || q.schema.Identity == resource.Assigned && !p.At.IsZero() && p.Identity == nil
}

// acknowledged reports whether the service returned the object's ID.
func (q *inquiry) acknowledged() bool {
	return q.Record.Status == record.Acknowledged || !q.Record.AckedAt.IsZero() && len(q.Record.Key) > 0 ||
		q.answer != nil && q.answer.State == resource.RequestDone && len(q.answer.Key) > 0
}

// attempts returns the attempts of all intents.
func (q *inquiry) attempts() []record.Attempt {
	var all []record.Attempt
	for _, i := range q.Record.Former {
		all = append(all, i.Attempts...)
	}
	return append(all, q.intent.Attempts...)
}

func (q *inquiry) maybeSent() bool {
	return slices.ContainsFunc(q.attempts(), record.Attempt.MaybeExecuted)
}

// allRefused reports whether no attempt can have been executed.
func (q *inquiry) allRefused() bool {
	if q.Record.Intent == nil || q.acknowledged() {
		return false
	}
	return !slices.ContainsFunc(q.attempts(), notRejected)
}

func notRejected(a record.Attempt) bool { return a.Outcome != verdict.Rejected }

// sameIdentity reports whether o is the object being adopted. Without an identity, the key decides.
func (q *inquiry) sameIdentity(o *object) bool {
	same, known := q.Record.Identity.Same(o.Identity)
	return same || !known && q.Record.Identity.IsZero() && o.Identity.IsZero()
}
