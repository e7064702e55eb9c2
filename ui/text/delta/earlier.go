package delta

import "reclaim/engine/model/value"

// Earlier has the values that gaps had at the last deploy, by what they wait for: "Orders.Arn". It may be nil.
//
// A gap matches only that very text. Letting it match any text would hide an edit: ${Bucket.Arn}/* would pass for the old
// arn:aws:s3:::bucket/private/*.
type Earlier map[string]string

// filled returns v with its gaps filled as they were before, as far as that is known.
func (e Earlier) filled(v value.Value) value.Value {
	if len(e) == 0 || !v.HasUnknown() {
		return v
	}
	return v.Rewrite(func(leaf value.Value) value.Value {
		if leaf.Kind() != value.Unknown || leaf.Sensitive() {
			return leaf
		}
		var parts []value.Part
		for _, p := range leaf.Parts() {
			if len(p.Waits) == 1 && e[p.Waits[0]] != "" {
				p = value.Part{Text: e[p.Waits[0]]}
			}
			parts = append(parts, p)
		}
		return value.OfParts(parts...)
	})
}
