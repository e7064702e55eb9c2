package recovery

import (
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/crash"
)

// Marks returns the ownership tags (S4). An adopted object has no nonce.
func Marks(store string, stack record.StackID, id, nonce string) resource.Tags {
	tags := resource.Tags{resource.TagStore: store, resource.TagStack: stack.String(), resource.TagResource: resource.TagValueOf(id)}
	if nonce != "" {
		tags[resource.TagNonce] = nonce
	}
	return tags
}

// CreateOf builds the create request of an intent.
func CreateOf(in *record.Intent, marks resource.Tags, params value.Map) resource.Create {
	return resource.Create{Key: in.Key, Params: params, Token: in.Token, Tags: marks}
}

// BodyOf returns the keyed hash of what a create sends, or "" if the type cannot tell.
func BodyOf(p resource.Provider, s value.Sealer, c resource.Create) string {
	b, ok := p.(resource.Bodied)
	if !ok {
		return ""
	}
	text, err := b.Body(c)
	if err != nil {
		return ""
	}
	return s.Sum(text)
}

// Identical returns the params that repeat a record's last create exactly, or false if there are none. A token must not
// be used for any other request (S11). The record has only the hashes of secrets, so their values must come from the
// argument now, which holds the template's params.
func Identical(p resource.Provider, s value.Sealer, store string, r *record.Record, now value.Map) (value.Map, bool) {
	in := r.Intent
	if in == nil || in.Token == "" {
		return nil, false
	}
	params := in.Params
	if value.OfMap(params).HasHash() {
		if !s.HasKey() || value.OfMap(now).HasHash() || value.DigestMap(s.SealMap(now)) != value.DigestMap(params) {
			return nil, false
		}
		params = now
	}
	if _, hasBody := p.(resource.Bodied); hasBody {
		body := BodyOf(p, s, AsFirstSent(p, s, in, Marks(store, r.Stack, r.ID, in.Nonce), params))
		//seed:same-body
		return params, body != "" && body == in.Body
	}
	return params, true
}

// tokenEnds returns the time, by the service's clock, after which we no longer rely on the client token. A service that
// has forgotten a token creates a duplicate, so the time includes a margin of 1/36 of the token's life: one hour of
// Cloud Control's 36. It is zero if there is no token, or if the request has ended or cannot have been executed.
func (q *inquiry) tokenEnds() time.Time {
	tried := q.intent.Attempts
	hasToken := q.schema.Tokened() && q.intent.Token != ""
	ended := slices.ContainsFunc(tried, func(a record.Attempt) bool { return a.Spent || a.Outcome == verdict.Exists })
	if !hasToken || !q.intent.MaybeExecuted() || ended {
		return time.Time{}
	}
	return tried[0].SentAt.Add(q.intent.Offset + crash.Scale(q.schema.TokenLife-q.schema.TokenLife/36))
}

//seed:token-life
func (q *inquiry) tokenAlive() bool { return q.serviceNow().Before(q.tokenEnds()) }

// replayable reports whether the identical request may be sent again without asking. While its client token is valid,
// the service returns the first result and creates no duplicate.
//
// If an object already exists, two cases are left to the user. An upsert would overwrite the object. And if the
// object's tags were read and lack our nonce, our request did not create it.
func (q *inquiry) replayable() bool {
	lacksNonce := func(o *object) bool { return q.schema.Taggable() && !q.ownershipUnread(o) }
	wouldOverwrite := q.schema.Identity == resource.Upsert
	harmless := len(q.remaining) == 0 || (!wouldOverwrite && !slices.ContainsFunc(q.remaining, lacksNonce))
	canRepeat := q.Repeatable && q.tokenAlive()
	//seed:replay
	return canRepeat && !q.acknowledged() && harmless
}

// tokenEndText formats the time at which the token expires, by our clock.
func (q *inquiry) tokenEndText() string {
	return q.tokenEnds().Add(-q.intent.Offset).UTC().Format("2006-01-02 15:04 UTC")
}
