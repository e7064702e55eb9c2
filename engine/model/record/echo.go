package record

import "reclaim/engine/model/value"

// Echo describes how AWS returned an object just after Reclaim's last write. Services normalize values, so drift is
// measured against the echo instead of the template (S29). Package diff builds echoes. An Echo is immutable.
type Echo struct {
	// Key identifies the store's hash key that produced the hashes below.
	Key string `json:"key"`
	// Schema is a hash of the type's property names. A different hash means that the echo may lack newer properties.
	Schema string `json:"schema"`
	// Shown has each param that AWS returned differently from its deployed value, or null if AWS did not return it.
	// Secrets, and strings that Reclaim did not send, are stored as keyed hashes.
	Shown value.Map `json:"shown,omitempty"`
	// Lacks lists the paths that no read has returned reliably.
	Lacks []value.Path `json:"lacks,omitempty"`
	// Kept has a hash of each value that AWS kept although an update dropped it, for as long as reads show that value.
	Kept map[value.Path]string `json:"kept,omitempty"`
	// Before has a hash of each changed param's value before the last write, which identifies a stale read.
	Before map[string]string `json:"before,omitempty"`
	// NotApplied names the params whose last write the service acknowledged and ignored.
	NotApplied []string `json:"notApplied,omitempty"`
	// IsOfRebuild is set if a rebuild of the store has made the echo, and no write.
	IsOfRebuild bool `json:"ofRebuild,omitempty"`
}

// ForgetReads clears what the record has learned about its object. Call it before the record gets another object.
func (r *Record) ForgetReads() {
	r.Echo = nil
	r.Filled = nil
	r.Unconfirmed = nil
	r.Accepted = nil
	r.Resolved = nil
	r.SentEntries = nil
}
