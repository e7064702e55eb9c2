package recovery

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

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
	case slices.Contains(q.Ancestors, store) && q.Record.Identity.Matches(o.Identity):
	default:
		return "store " + store
	}
	if marks := o.Owner.Foreign(); len(marks) > 0 {
		return marks[0]
	}
	return ""
}

func (q *inquiry) atPreflight(o *object) bool {
	p := q.intent.Preflight
	if slices.Contains(p.Existing, cmp.Or(o.Identity.UniqueID, o.physical)) {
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
	return by > clockTolerance, by
}

func (q *inquiry) retiredWith(o *object) *record.Record {
	for i := range q.Retired {
		r := &q.Retired[i]
		if r.Identity.Matches(o.Identity) && o.Identity.UniqueID != "" {
			return r
		}
	}
	return nil
}
