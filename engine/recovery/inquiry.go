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
	physical          string
	hasNonce          bool            // carries the nonce of the current intent
	hasFormerNonce    bool            // carries the nonce of an intent that was given up for a later one
	hasAcknowledgedID bool            // has the unique ID that the acknowledgement gave
	madeByRequest     bool            // the service says that our create made it
	isOwnLink         bool            // it is the link that our create asked for, between objects of ours
	isOwnChild        bool            // our failed create has left it inside a parent of ours
	maybeHalfMade     bool            // our create failed on it, and the only sign for us is that it is new
	tagged            bool            // carries our stack and resource tags
	equal             bool            // is equal to what was sent
	unequal           []value.Path    // the properties that are not
	rivals            []record.Record // other unfinished records that it is equal to as well
	claim             *record.Record  // another record that claims it
	ruledOutBy        Exclusion       // empty if it may be ours
	why               words.Message   // why it is ruled out
	owner             string          // with MarkedByOther: the owner that the user must type
	retired           *record.Record  // with ReplacedVersion: the record of that version
	fields            []diff.Field
}

// proven reports whether the current intent has certainly created the object. If exactly one object is proven, it is
// reclaimed without asking.
func (o *object) proven() bool {
	return o.hasNonce || o.hasAcknowledgedID || o.madeByRequest || o.isOwnLink || o.isOwnChild
}

// inquiry holds the evidence and the values derived from it.
type inquiry struct {
	Evidence
	schema    *resource.Schema // never nil
	intent    record.Intent    // zero when the record has none
	objects   []*object        // candidates
	sameName  []*object        // listed, not judged
	remaining []*object        // candidates that are not ruled out
	found     []*object        // all candidates, also deferred ones, so that time alone never voids a decision (S17)
	answer    *Request         // the service's status of the current create, or nil

	// Each of these is a part of remaining.
	proven  []*object // made by the current intent beyond doubt
	tagged  []*object // marked as this resource's, perhaps by another intent
	doubted []*object // perhaps left half made by our failed create
	equal   []*object // without tags, and presumably ours if there is only one and the window has passed
}

// inquire examines each object that was found, and sorts it into the lists that the verdict table asks about.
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
		// While the object that the service named is not visible yet, another one with our tags may be a copy, so it is not judged.
		deferred := q.awaitsNamedObject() && q.Entered == ""
		// Neither the objects of other records nor the parent's earlier children are worth listing.
		worthListing := o.claim == nil && (o.ByName || !q.atPreflight(o))
		//seed:awaited
		if candidate && !deferred {
			q.objects = append(q.objects, o)
		} else if worthListing {
			q.sameName = append(q.sameName, o)
		}
	}
	q.sortOldestFirst()
	q.remaining = filter(q.objects, func(o *object) bool { return o.ruledOutBy == "" })
	q.proven = filter(q.remaining, (*object).proven)
	q.tagged = filter(q.remaining, func(o *object) bool { return o.tagged || o.hasFormerNonce })
	q.doubted = filter(q.remaining, func(o *object) bool { return o.maybeHalfMade })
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
	// Within one second, the closer match comes first, so that a copy comes after its original.
	slices.SortStableFunc(q.objects, func(a, b *object) int {
		return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), cmp.Compare(len(a.unequal), len(b.unequal)), oldest(a, b))
	})
	slices.SortStableFunc(q.found, oldest)
	slices.SortStableFunc(q.sameName, oldest)
}

// examine collects the signs for and against one object.
func (q *inquiry) examine(c resource.Candidate) *object {
	o := &object{Candidate: c, physical: q.schema.Physical(c.Key)}
	if o.CreatedAt.IsZero() {
		o.CreatedAt = o.Identity.CreatedAt
	}
	nonce := c.Owner[resource.TagNonce]
	//seed:nonce-match
	o.hasNonce = nonce != "" && nonce == q.intent.Nonce
	o.hasFormerNonce = nonce != "" && slices.ContainsFunc(q.Record.Former, func(i record.Intent) bool { return i.Nonce == nonce })
	// An upsert such as PutMetricAlarm also succeeds on someone else's object, so its acknowledgement proves nothing
	// (S9).
	o.hasAcknowledgedID = q.Record.Identity.Matches(c.Identity) && q.acknowledged() && q.schema.Identity != resource.Upsert
	o.tagged = c.Owner[resource.TagStack] == q.Record.Stack.String() && c.Owner[resource.TagResource] == resource.TagValueOf(q.Record.ID)
	if claim, ok := q.Claims[o.physical]; ok {
		o.claim = &claim
	}
	q.compare(o)
	q.matchRequests(o)
	o.isOwnLink = q.isOwnLink(o)
	o.isOwnChild = q.isOwnChild(o)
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

// isCandidate reports whether an object is judged at all. If the template determines the key, any object at that key is
// judged. If the service assigns the ID, an object needs a sign: our nonce or tags, tags that could not be read, or
// equal params for a type without tags. A name alone is not a sign, because any number of VPCs may be called "main".
// Tags and params are no sign on an object that another record owns, such as the next version of a layer.
func (q *inquiry) isCandidate(o *object) bool {
	entered := q.Entered != "" && o.physical == q.Entered
	switch {
	case q.atKey(), entered, o.proven(), o.maybeHalfMade:
		return true
	case q.adopting() && q.isAdoptionTarget(o):
		return true
	case o.claim != nil && !o.hasFormerNonce:
		return false
	case q.schema.Taggable():
		hasOurMarks := o.hasNonce || o.hasFormerNonce || o.tagged
		tagsUnread := o.Owner == nil
		return hasOurMarks || tagsUnread
	}
	return o.equal
}

// isAdoptionTarget reports whether an object is the target of an unfinished take-over, by its key or identity. The
// object may not have our tags yet.
func (q *inquiry) isAdoptionTarget(o *object) bool {
	return o.Key.Equal(q.Record.Key) || (!o.Identity.IsZero() && q.sameIdentity(o))
}

// atKey reports whether the template alone determines where the object is: by its key, such as a role's name, or by a
// natural key, such as a route's table and destination. The result depends only on the type, not on what was found.
func (q *inquiry) atKey() bool {
	return q.schema.Identity == resource.Named || q.schema.Identity == resource.Upsert
}

// refusesSecond reports whether the service would refuse a second object with the request's params, as EC2 refuses a
// second equal rule. A retry is then as safe as a retry at a known key: if the first attempt runs late, one of the two
// fails, and the one-time tag finds the other.
func (q *inquiry) refusesSecond() bool {
	findable := q.schema.Taggable() && q.SearchedAll()
	exclusive := q.schema.RefusesRepeat || q.schema.Contested(q.intent.Params, q.intent.Params) != ""
	return q.intent.Token == "" && findable && exclusive
}

// leftNoTrace reports whether two complete searches found no object for an unanswered create, and a late duplicate
// would be harmless and could be found by its tag. A request that the service has accepted never qualifies, because its
// handler may have left an object before it set the tags.
func (q *inquiry) leftNoTrace() bool {
	unanswered := q.intent.Unanswered() && q.intent.Request() == ""
	searchedTwice := q.Searches >= 2 && q.SearchedAll()
	return q.schema.HarmlessDuplicate && unanswered && searchedTwice
}

// existsUnexplained reports whether the service responded "already exists", and it is too late for the cause to be an
// earlier attempt's object that is not visible yet.
func (q *inquiry) existsUnexplained() bool {
	mayStillShow := q.maybeSent() && q.windowLeft() > 0
	return answeredExists(&q.intent) != nil && !mayStillShow
}

// presumable reports whether an object that cannot have tags is presumably ours: it matches the request, it is new, and
// our create may have run. The verdict table also requires that it is the only such object, and that the visibility
// delay has passed.
func (q *inquiry) presumable(o *object) bool {
	// An acknowledged write is at its key, however the service has spelled it (S9).
	fits := o.equal || (q.atKey() && q.acknowledged())
	isNew := q.absentBefore() && q.SearchedAll()
	mayHaveRun := q.acknowledged() || q.maybeSent()
	if q.schema.Taggable() {
		return false
	}
	return fits && isNew && mayHaveRun
}

// absentBefore reports whether the preflight, which is the read just before the create, shows that the object was not there yet. Where
// the service assigns the ID, a complete search is enough even if it listed objects, because ruleOut excludes those one by one.
func (q *inquiry) absentBefore() bool {
	p := q.intent.Preflight
	searched := q.schema.Identity == resource.Assigned && !p.At.IsZero()
	return p.Absent || (searched && p.Identity == nil)
}

// acknowledged reports whether the service returned the object's ID.
func (q *inquiry) acknowledged() bool {
	byAnswer := q.Record.Status == record.Acknowledged || (!q.Record.AckedAt.IsZero() && len(q.Record.Key) > 0)
	byStatus := q.answer != nil && q.answer.State == resource.RequestDone && len(q.answer.Key) > 0
	return byAnswer || byStatus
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
	return !slices.ContainsFunc(q.attempts(), notRejected) || q.Record.MadeNothing()
}

func notRejected(a record.Attempt) bool { return a.Outcome != verdict.Rejected }

// sameIdentity reports whether o is the object that was being taken over. It also reports true if neither the record
// nor the object has a unique ID or a creation time, because nothing can then tell two objects at one key apart.
func (q *inquiry) sameIdentity(o *object) bool {
	same, known := q.Record.Identity.Same(o.Identity)
	neitherHasOne := q.Record.Identity.IsZero() && o.Identity.IsZero()
	return same || (!known && neitherHasOne)
}
