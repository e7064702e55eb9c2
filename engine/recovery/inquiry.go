package recovery

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"reclaim/engine/crash"
	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// noEvidence is the clock tolerance: a smaller difference proves nothing (S12).
const noEvidence = 5 * time.Minute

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
		q.settle()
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
	oldest := func(a, b *object) int {
		return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), strings.Compare(a.physical, b.physical))
	}
	slices.SortStableFunc(q.objects, func(a, b *object) int { // so that a copy comes after its original, also within one second
		return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), cmp.Compare(len(a.unequal), len(b.unequal)), oldest(a, b))
	})
	slices.SortStableFunc(q.found, oldest)
	slices.SortStableFunc(q.namesakes, oldest)
	for _, o := range q.objects {
		if o.ruledOutBy != "" {
			continue
		}
		q.remaining = append(q.remaining, o)
		if o.proven() {
			q.proven = append(q.proven, o)
		}
		if o.tagged || o.former {
			q.tagged = append(q.tagged, o)
		}
		if o.doubted {
			q.doubted = append(q.doubted, o)
		}
		if q.presumable(o) {
			q.equal = append(q.equal, o)
		}
	}
	return q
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
	same, known := q.Record.Identity.Same(c.Identity)
	o.known = known && same && q.acknowledged() && q.schema.Identity != resource.Upsert
	o.tagged = c.Owner[resource.TagStack] == q.Record.Stack.String() && c.Owner[resource.TagResource] == q.Record.ID
	if claim, ok := q.Claims[o.physical]; ok {
		o.claim = &claim
	}
	q.compare(o)
	q.ask(o)
	return o
}

// settle applies the request's status to all attempts, since under one token they are one request.
func (q *inquiry) settle() {
	for i := range q.Requests {
		if r := &q.Requests[i]; r.Nonce == q.intent.Nonce {
			q.answer = r
		}
	}
	if q.answer == nil || q.answer.State != resource.RequestDone && q.answer.State != resource.RequestFailed {
		return
	}
	outcome := record.Unsure
	switch err := q.answer.Err; {
	case q.answer.State == resource.RequestDone:
		outcome = record.Confirmed
	case resource.Is(err, resource.AlreadyExists):
		outcome = record.Exists
	//seed:failed-request
	case len(q.answer.Key) == 0 && resource.DefinitelyNotExecuted(err):
		outcome = record.Refused
	case len(q.answer.Key) > 0 && !q.sees(q.answer.Key) && !q.fresh():
		outcome = record.Refused // whatever the error says, only a read after the window shows that the named object is not there
	}
	q.intent.Attempts = slices.Clone(q.intent.Attempts)
	for i := range q.intent.Attempts {
		if a := &q.intent.Attempts[i]; a.MaybeExecuted() {
			a.Outcome, a.Spent = outcome, outcome != record.Confirmed || len(q.answer.Key) > 0 // otherwise a repeat can still return the ID
		}
	}
}

// sees reports whether the look found an object at key.
func (q *inquiry) sees(key resource.Key) bool {
	return slices.ContainsFunc(q.Candidates, func(c resource.Candidate) bool { return c.Key.Equal(key) })
}

// fresh reports whether the request ended so recently that its object may not be visible.
func (q *inquiry) fresh() bool {
	ended := q.answer.EndedAt
	if last := q.intent.Last(); ended.IsZero() && last != nil {
		ended = last.SentAt.Add(q.intent.Offset)
	}
	return q.serviceNow().Before(ended.Add(crash.Scale(q.schema.Window)))
}

// ask matches the service's request results with an object. An assigned ID or generated name is proof. A name from the template is not,
// because somebody else may have used it before or since.
func (q *inquiry) ask(o *object) {
	for i := range q.Requests {
		r := &q.Requests[i]
		if !r.made(o.Key) || q.atPreflight(o) {
			continue
		}
		ownerUnknown := !q.schema.Taggable() || o.Owner == nil
		switch {
		case r != q.answer:
			o.former = o.former || !q.schema.KeyByParams()
		//seed:unique-name
		case !q.schema.KeyByParams() || q.intent.Name != "":
			o.named = q.schema.Identity != resource.Upsert || ownerUnknown
		case q.absentBefore() && ownerUnknown && r.State == resource.RequestDone:
			o.named = q.schema.Identity != resource.Upsert || o.equal
		default:
			o.doubted = q.absentBefore() && r.State == resource.RequestFailed && !o.nonce
		}
	}
}

// running returns the last intent's request if it is still running, or nil.
func (e *Evidence) running() *Request {
	for i := range e.Requests {
		if r := &e.Requests[i]; r.State == resource.RequestRunning && e.Record.Intent != nil && r.Nonce == e.Record.Intent.Nonce {
			return r
		}
	}
	return nil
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
	case q.atKey() || q.Entered != "" && o.physical == q.Entered || o.proven():
		return true
	case q.adopting() && (o.Key.Equal(q.Record.Key) || !o.Identity.IsZero() && q.sameIdentity(o)): // it has none of our marks yet
		return true
	case q.schema.Taggable():
		return o.nonce || o.former || o.tagged || o.Owner == nil
	}
	return o.equal
}

// awaited reports whether the service named an ID that reads may not show yet. Until they do, an object with our tags may be a copy.
func (q *inquiry) awaited() bool {
	return !q.atKey() && q.answer != nil && q.answer.made(q.answer.Key) && !q.sees(q.answer.Key) && q.fresh()
}

// atKey reports whether the template addresses the object: by its key, or by a natural key.
func (q *inquiry) atKey() bool {
	return q.schema.Identity == resource.Named || q.schema.Identity == resource.Upsert
}

// ruleOut excludes an object that cannot be ours. It spares objects with our nonce, and adoptions, which are judged by identity.
func (q *inquiry) ruleOut(o *object) {
	if o.proven() || o.former || q.Record.Status == record.Adopting || q.ownershipUnread(o) {
		return
	}
	set := func(row string, why words.Fact) { o.ruledOutBy, o.why = row, why }
	switch older, by := q.older(o); {
	case o.claim != nil:
		set("a", words.OfOtherResource.With(o.physical, o.claim.ID, o.claim.Stack.Name))
	case q.foreignOwner(o) != "":
		o.owner = q.foreignOwner(o)
		set("b", words.OfOtherTool.With(o.physical, o.owner))
		if !slices.Contains(o.Owner.Foreign(), o.owner) {
			o.why = words.OfOtherStore.With(o.physical, o.owner)
		}
	case q.retiredWith(o) != nil:
		o.retired = q.retiredWith(o)
		set("d", words.IsOldOne.With(o.physical))
	//seed:preflight
	case q.atPreflight(o):
		set("c", words.ExistedBefore.With(o.physical))
	case older:
		set("c", words.OlderThanDeploy.With(o.physical, words.Span(by)))
	}
}

func (q *inquiry) ownershipUnread(o *object) bool {
	return q.schema.Taggable() && o.Owner == nil && !o.named
}

// foreignOwner names another store or tool whose marks the object carries. An ancestor's tags are ours only together
// with the recorded unique ID (S4).
func (q *inquiry) foreignOwner(o *object) string {
	switch store := o.Owner[resource.TagStore]; {
	case store == "" || store == q.StoreID:
	case slices.Contains(q.Ancestors, store) && q.recordedID(o):
	default:
		return "store " + store
	}
	if marks := o.Owner.Foreign(); len(marks) > 0 {
		return marks[0]
	}
	return ""
}

func (q *inquiry) recordedID(o *object) bool {
	same, known := q.Record.Identity.Same(o.Identity)
	return known && same
}

func (q *inquiry) atPreflight(o *object) bool {
	p := q.intent.Preflight
	if o.Identity.UniqueID != "" && slices.Contains(p.Existing, o.Identity.UniqueID) {
		return true
	}
	if p.Identity == nil {
		return false
	}
	same, known := p.Identity.Same(o.Identity)
	return known && same || !known && q.atKey() // without an identity, assume that it is the same object
}

// older reports whether the object is older than the intent beyond doubt, by the service's clock.
func (q *inquiry) older(o *object) (bool, time.Duration) {
	if o.CreatedAt.IsZero() || q.intent.At.IsZero() {
		return false, 0
	}
	by := q.intent.At.Add(q.intent.Offset).Sub(o.CreatedAt)
	return by > noEvidence, by
}

func (q *inquiry) retiredWith(o *object) *record.Record {
	for i := range q.Retired {
		r := &q.Retired[i]
		if same, known := r.Identity.Same(o.Identity); known && same && o.Identity.UniqueID != "" {
			return r
		}
	}
	return nil
}

// presumable reports whether an object fits row 5, apart from uniqueness and the window.
func (q *inquiry) presumable(o *object) bool {
	return !q.schema.Taggable() && o.equal && q.absentBefore() && (q.acknowledged() || q.maybeSent())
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
	return !slices.ContainsFunc(q.attempts(), func(a record.Attempt) bool { return a.Outcome != record.Refused })
}

func (q *inquiry) answeredExists() *record.Attempt {
	for i := range q.intent.Attempts {
		if q.intent.Attempts[i].Outcome == record.Exists {
			return &q.intent.Attempts[i]
		}
	}
	return nil
}

// serviceNow is the service's Date of the last look; without one, the local clock corrected by the preflight's offset.
func (q *inquiry) serviceNow() time.Time {
	var last time.Time
	for _, l := range q.Looks {
		if l.At.After(last) {
			last = l.At
		}
	}
	if last.IsZero() {
		return q.Now.Add(q.intent.Offset)
	}
	return last
}

// lastSend is the last send or acknowledgement by the service's clock; zero when nothing can have been executed.
func (q *inquiry) lastSend() time.Time {
	last := q.Record.AckedAt
	if q.answer != nil && q.answer.EndedAt.After(last.Add(q.intent.Offset)) {
		last = q.answer.EndedAt.Add(-q.intent.Offset)
	}
	for _, a := range q.attempts() {
		if a.MaybeExecuted() && a.SentAt.After(last) {
			last = a.SentAt
		}
	}
	if last.IsZero() {
		return last
	}
	return last.Add(q.intent.Offset)
}

// window returns how much longer absence may be "not visible yet" (S12); zero or less: it has passed.
func (q *inquiry) window() time.Duration {
	sent := q.lastSend()
	if sent.IsZero() {
		return 0
	}
	//seed:recovery-window
	return sent.Add(crash.Scale(q.schema.Window)).Sub(q.serviceNow())
}

// deletionWindow is window for the deletion of a retired generation.
func (q *inquiry) deletionWindow(r *record.Record) time.Duration {
	if r.DeleteSent.IsZero() {
		return 0
	}
	return r.DeleteSent.Add(q.intent.Offset + crash.Scale(q.schema.Window)).Sub(q.serviceNow())
}

// tokenEnds returns when the token stops being safe, by the service's clock and with a margin. It is zero if the request has ended or
// cannot have been executed.
func (q *inquiry) tokenEnds() time.Time {
	tried := q.intent.Attempts
	if !q.schema.Tokened() || q.intent.Token == "" || !slices.ContainsFunc(tried, record.Attempt.MaybeExecuted) ||
		slices.ContainsFunc(tried, func(a record.Attempt) bool { return a.Spent || a.Outcome == record.Exists }) {
		return time.Time{}
	}
	return tried[0].SentAt.Add(q.intent.Offset + crash.Scale(q.schema.TokenLife-q.schema.TokenLife/36))
}

//seed:token-life
func (q *inquiry) tokenAlive() bool { return q.serviceNow().Before(q.tokenEnds()) }

// replayable reports whether repeating the request reveals its result without making a second object. It is false if an upsert would
// overwrite an existing object, or if one exists that should have our nonce and does not.
func (q *inquiry) replayable() bool {
	//seed:replay
	return q.Repeatable && q.tokenAlive() && !q.acknowledged() && (len(q.remaining) == 0 || q.schema.Identity != resource.Upsert && !slices.ContainsFunc(q.remaining, func(o *object) bool {
		return q.schema.Taggable() && !q.ownershipUnread(o)
	}))
}

// sameIdentity reports whether o is the object being adopted. Without an identity, the key decides.
func (q *inquiry) sameIdentity(o *object) bool {
	same, known := q.Record.Identity.Same(o.Identity)
	return same || !known && q.Record.Identity.IsZero() && o.Identity.IsZero()
}

// facts hashes existence, identity, ownership and the compared fields; nothing that moves with time alone (S17).
func (q *inquiry) facts() string {
	type fact struct {
		Physical, UniqueID, Strike, Claim string
		CreatedAt                         time.Time
		Owner                             resource.Tags
		Equal                             bool
		Rivals                            []string
		Fields                            map[value.Path]string
	}
	all := struct {
		Answered bool
		Kind     resource.Kind
		Wrong    string
		Nonce    string
		Request  string
		Outcomes []record.Outcome
		Objects  []fact
	}{Answered: q.Looked && q.LookErr == nil, Kind: resource.KindOf(q.LookErr), Wrong: q.Wrong, Nonce: q.intent.Nonce}
	for _, r := range q.Requests {
		all.Request += r.Name + " " + string(r.State) + "\n"
	}
	recorded := q.Record.Former
	if q.Record.Intent != nil { // as stored: the derived outcomes change with time
		recorded = append(slices.Clone(recorded), *q.Record.Intent)
	}
	for _, i := range recorded {
		for _, a := range i.Attempts {
			all.Outcomes = append(all.Outcomes, a.Outcome)
		}
	}
	for _, o := range q.found {
		f := fact{Physical: o.physical, UniqueID: o.Identity.UniqueID, CreatedAt: o.Identity.CreatedAt.UTC(), Owner: o.Owner, Strike: o.ruledOutBy,
			Equal: o.equal, Fields: map[value.Path]string{}}
		if o.claim != nil {
			f.Claim = o.claim.Claim
		}
		for _, r := range o.rivals {
			f.Rivals = append(f.Rivals, r.Stack.String()+"/"+r.ID)
		}
		for _, d := range o.fields {
			if d.By == diff.ByConfig {
				seen, _ := json.Marshal(d.Observed)
				f.Fields[d.Path] = string(d.Verdict) + " " + string(seen)
			}
		}
		all.Objects = append(all.Objects, f)
	}
	text, _ := json.Marshal(all)
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:])
}
