package session

import (
	"errors"

	"reclaim/engine/resource"
)

// Confirm checks that this is the object to delete: by unique ID or creation time, else by our nonce. Without any, it fails (S20).
func Confirm(operation string, d resource.Delete, o *resource.Observation) error {
	if same, known := d.Expect.Same(o.Identity); known {
		if same {
			return nil
		}
		return mismatch(operation, "another resource has this name now; nothing was deleted")
	}
	if d.Nonce == "" {
		return mismatch(operation, "no recorded ID or tag proves that it is yours; nothing was deleted")
	}
	if o.Owner == nil {
		return &resource.Error{Kind: resource.AccessDenied, Op: operation, Executed: resource.No,
			Err: errors.New("the ownership tags could not be read; nothing was deleted")}
	}
	if o.Owner[resource.TagNonce] != d.Nonce {
		return mismatch(operation, "it does not carry the one-time tag of your deploy; nothing was deleted")
	}
	return nil
}

func mismatch(operation, why string) error {
	return &resource.Error{Kind: resource.IdentityMismatch, Op: operation, Executed: resource.No, Err: errors.New(why)}
}

// Match compares tags with a query's nonce, and with its stack and resource.
func Match(q resource.Query, tags map[string]string) (byNonce, byTags bool) {
	byNonce = q.Nonce != "" && tags[resource.TagNonce] == q.Nonce
	byTags = q.Stack != "" && q.Resource != "" && tags[resource.TagStack] == q.Stack && tags[resource.TagResource] == q.Resource
	return byNonce, byTags
}
