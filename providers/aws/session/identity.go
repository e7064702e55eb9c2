package session

import "reclaim/engine/model/resource"

// Confirm checks that this is the object to delete: by unique ID or creation time, else by our nonce. Without any, it fails (S20).
func Confirm(operation string, d resource.Delete, o *resource.Observation) error {
	refuse := func(kind resource.Kind, why string) error {
		return NotSent(kind, operation, why+"; nothing was deleted")
	}
	switch {
	case d.Expect.Matches(o.Identity):
	case d.Expect.Differs(o.Identity):
		return refuse(resource.IdentityMismatch, "another resource has this name now")
	case d.Nonce == "":
		return refuse(resource.IdentityMismatch, "no recorded ID or tag proves that it is yours")
	case o.Owner == nil:
		return refuse(resource.AccessDenied, "the ownership tags could not be read")
	case o.Owner[resource.TagNonce] != d.Nonce:
		return refuse(resource.IdentityMismatch, "it does not carry the one-time tag of your deploy")
	}
	return nil
}

// IsConfirmed reports whether the caller's read already proves that this is the object to delete, as Confirm would.
func IsConfirmed(d resource.Delete) bool {
	return d.JustRead != nil && !d.JustRead.Partial && Confirm("", d, d.JustRead) == nil
}

// Match compares tags with a query's nonce, and with its stack and resource.
func Match(q resource.Query, tags map[string]string) (byNonce, byTags bool) {
	byNonce = q.Nonce != "" && tags[resource.TagNonce] == q.Nonce
	asksForTags := q.Stack != "" && q.Resource != ""
	byTags = asksForTags && tags[resource.TagStack] == q.Stack && tags[resource.TagResource] == q.Resource
	return byNonce, byTags
}
