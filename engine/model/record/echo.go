package record

import "reclaim/engine/model/value"

// Echo is what a read showed after our last write. Drift is a later read that differs from it (S29). Package diff makes and reads it.
// It is never changed in place.
type Echo struct {
	// Key is a hash that shows whether the store's key is still the one of the hashes below.
	Key string `json:"key"`
	// Schema is a hash of the type's property names. What is newer than that cannot be in the echo.
	Schema string `json:"schema"`
	// Shown has the params whose read differed from the deployed value, and null for those that the read lacked.
	// Secrets, and texts that we did not send, are keyed hashes.
	Shown value.Map `json:"shown,omitempty"`
	// Lacks names the places that no read has shown reliably.
	Lacks []value.Path `json:"lacks,omitempty"`
	// Before has a hash of each changed param as it was before the last write, so that a late read can be recognized.
	Before map[string]string `json:"before,omitempty"`
	// NotApplied names the params whose last write the service acknowledged and ignored.
	NotApplied []string `json:"notApplied,omitempty"`
}

// ForgetReads drops all that the record knows from reads and writes of its object, because it is about to stand for another.
func (r *Record) ForgetReads() {
	r.Echo = nil
	r.Filled = nil
	r.Unconfirmed = nil
	r.Accepted = nil
	r.Resolved = nil
}
