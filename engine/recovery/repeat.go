package recovery

import (
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// Marks returns the ownership tags (S4). An adopted object has no nonce.
func Marks(store string, stack record.StackID, id, nonce string) resource.Tags {
	tags := resource.Tags{resource.TagStore: store, resource.TagStack: stack.String(), resource.TagResource: id}
	if nonce != "" {
		tags[resource.TagNonce] = nonce
	}
	return tags
}

// CreateOf builds the create request of an intent.
func CreateOf(in *record.Intent, marks resource.Tags, params value.Map) resource.Create {
	return resource.Create{Key: in.Key, Params: params, Token: in.Token, Tags: marks}
}

// BodyOf is the keyed hash of what a create sends; "" where the type cannot tell.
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

// Identical returns the params that repeat a record's last create exactly, if possible. Secrets are stored as hashes, so now must supply
// them (S11).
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
	if _, tells := p.(resource.Bodied); tells {
		body := BodyOf(p, s, CreateOf(in, Marks(store, r.Stack, r.ID, in.Nonce), params))
		//seed:same-body
		return params, body != "" && body == in.Body
	}
	return params, true
}
