// Package diff compares a template's values with a read, field by field.
//
// [Compare] takes three sets of params: desired (the template), recorded (the last acknowledged write) and observed (the read). It never
// merges them, and has no side effects. Each [Field] gets a [Verdict]; a value that cannot be compared is unverified, never guessed.
// [EqualParams] tells recovery whether an object is what a create sent.
package diff

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Verdict compares one field. It is no verdict.Kind: "unknown" and "changed" allow a write here, and forbid one there.
type Verdict string

const (
	Match      Verdict = "match"
	Differs    Verdict = "differs"
	Unknown    Verdict = "unknown"    // desired waits for something that does not exist yet
	Unverified Verdict = "unverified" // not returned; Reason says why
	Changed    Verdict = "changed"    // unverified, and desired differs from recorded: a mutable update (S29)
	Removed    Verdict = "removed"    // we set it, and the template no longer does (S31)
	Blocked    Verdict = "blocked"    // denied, or the service says that it cannot give it (S30)
	Invalid    Verdict = "invalid"    // the read returned an impossible value
)

// Setter says who set a field.
type Setter string

const (
	ByConfig Setter = "config"
	ByCloud  Setter = "cloud" // filled in by the service; listed as unverified and folded, unless it differs from the default
)

// Field is the comparison of one place.
type Field struct {
	Path     value.Path  `json:"path"`
	Verdict  Verdict     `json:"verdict"`
	Desired  value.Value `json:"desired"` // Absent marshals as null
	Observed value.Value `json:"observed"`
	Recorded value.Value `json:"recorded"`
	Reason   string      `json:"reason,omitempty"` // why it is unverified, blocked, invalid; what it waits for
	Code     words.Code  `json:"code,omitempty"`   // of Reason
	By       Setter      `json:"by"`
	// Immutable is set if the field cannot be changed in place. With Differs that forces a replacement (S28); with Unknown it may.
	Immutable bool `json:"immutable,omitempty"`
	// Folded is set for values that the cloud filled in, which are shown only on request.
	Folded bool `json:"folded,omitempty"`
	// Outside is set if neither the template nor the service set the value, so somebody else did.
	Outside bool `json:"outside,omitempty"`
	// ListGrew is set if the field is Outside only because of new list items. Resources that use the object add those too.
	ListGrew bool `json:"-"`
	// Keep is set if a write must repeat the value that was read: see [WithKept]. Providers keep the members of shared collections.
	Keep bool `json:"-"`
}

// Changes reports whether a deploy writes the field, or may once its value is known.
func (f Field) Changes() bool {
	return f.Verdict == Differs || f.Verdict == Changed || f.Verdict == Removed || f.Verdict == Unknown
}

func (f *Field) explain(why words.Fact) { f.Code, f.Reason = why.Code, why.String() }

// noReason goes with an answer that needs no explanation.
const noReason words.Code = ""

// Input of a comparison. Params are top-level maps in template form.
type Input struct {
	Schema   *resource.Schema
	Desired  value.Map // resolved; sensitive values still readable, or sealed
	Recorded value.Map // sealed; nil when nothing was acknowledged
	Sending  value.Map // sealed; what an unfinished write was sending
	Filled   Filled    // nil where the read after the create was not kept
	Observed *resource.Observation
	Sealer   value.Sealer // compares sensitive values; without a key they are unverified
	// Stored says that the result goes into a store, so the variables that others set are sealed too.
	Stored bool
}

// Result of a comparison.
type Result struct {
	Fields  []Field // the template's fields in schema order, then those that the cloud filled in
	Invalid bool    // some field is Invalid: the whole resource is left as it is
}
