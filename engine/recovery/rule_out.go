package recovery

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// Exclusion is the reason why a candidate cannot be ours. Its values are the letters of the table in docs/dev/rules.md.
type Exclusion string

const (
	ClaimedByOther   Exclusion = "a" // another resource's record claims it
	MarkedByOther    Exclusion = "b" // another store or tool has marked it
	OlderThanRequest Exclusion = "c" // it was there at the first read, or is surely older than the request
	ReplacedVersion  Exclusion = "d" // it is an earlier version of this resource
)

// ruleOut excludes an object that cannot be ours. It never excludes an object that is proven or has one of our nonces,
// or an object whose tags could not be read. Nor does it exclude anything during a take-over, whose object is expected
// to be older than our request and is judged by its identity.
func (q *inquiry) ruleOut(o *object) {
	ours := o.proven() || o.hasFormerNonce
	if ours || q.adopting() || q.ownershipUnread(o) {
		return
	}
	older, by := q.older(o)
	switch {
	case o.claim != nil:
		o.exclude(ClaimedByOther, words.OfOtherResource.With(o.physical, o.claim.ID, o.claim.Stack.Name))
	case q.foreignOwner(o) != "":
		o.owner = q.foreignOwner(o)
		why := words.OfOtherStore
		if slices.Contains(o.Owner.Foreign(), o.owner) {
			why = words.OfOtherTool
		}
		o.exclude(MarkedByOther, why.With(o.physical, o.owner))
	case q.retiredWith(o) != nil:
		o.retired = q.retiredWith(o)
		o.exclude(ReplacedVersion, words.IsOldOne.With(o.physical))
	//seed:preflight
	case q.atPreflight(o):
		o.exclude(OlderThanRequest, words.ExistedBefore.With(o.physical))
	case older:
		o.exclude(OlderThanRequest, words.OlderThanDeploy.With(o.physical, words.Span(by)))
	}
}

func (o *object) exclude(reason Exclusion, why words.Message) {
	o.ruledOutBy = reason
	o.why = why
}

// ownershipUnread reports whether only the object's tags could say whose it is, and they could not be read.
func (q *inquiry) ownershipUnread(o *object) bool {
	return q.schema.Taggable() && o.Owner == nil && !o.madeByRequest
}

// foreignOwner returns the other store or tool whose tags the object carries, or "". An ancestor store's tags are ours
// only if the object also has the recorded unique ID (S4).
func (q *inquiry) foreignOwner(o *object) string {
	store := o.Owner[resource.TagStore]
	inherited := slices.Contains(q.Ancestors, store) && q.Record.Identity.Matches(o.Identity)
	if store != "" && store != q.StoreID && !inherited {
		return "store " + store
	}
	if marks := o.Owner.Foreign(); len(marks) > 0 {
		return marks[0]
	}
	return ""
}

// atPreflight reports whether the read before the create already saw the object.
func (q *inquiry) atPreflight(o *object) bool {
	p := q.intent.Preflight
	if slices.Contains(p.Existing, cmp.Or(o.Identity.UniqueID, o.physical)) {
		return true
	}
	if p.Identity == nil {
		return false
	}
	same, known := p.Identity.Same(o.Identity)
	if known {
		return same
	}
	return q.atKey() // Without an identity, assume that what is at the key now is what was there then.
}

// older reports whether the object is older than the intent beyond doubt, by the service's clock.
func (q *inquiry) older(o *object) (bool, time.Duration) {
	if o.CreatedAt.IsZero() || q.intent.At.IsZero() {
		return false, 0
	}
	by := q.intent.At.Add(q.intent.Offset).Sub(o.CreatedAt)
	return by > clockTolerance, by
}

// retiredWith returns the earlier generation that has the object's unique ID, or nil.
func (q *inquiry) retiredWith(o *object) *record.Record {
	for i := range q.Retired {
		r := &q.Retired[i]
		if r.Identity.Matches(o.Identity) && o.Identity.UniqueID != "" {
			return r
		}
	}
	return nil
}
