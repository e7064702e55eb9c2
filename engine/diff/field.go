// Package diff compares a template's values with a record and a read, field by field.
//
// [Compare] asks two questions, and keeps them apart. An edit is a template that differs from what was deployed; that comparison is strict
// (edit.go). Drift is a read that differs from the echo, which is what the service showed after our write (echo.go). Where there is no
// echo, as in a recovery or an import, the template is compared with the read by meaning, which forgives a service's spelling (same.go).
//
// The four values are never merged, and nothing here has side effects. Each [Field] gets a [Verdict]; a value that cannot be compared is
// unverified, never guessed. [Write] judges a write by the read after it, and [EqualParams] tells recovery whether an object is what a
// create sent.
//
// The package must never call a value equal on a guess where that would drop an edit, and never put a secret into a Field.
// Start with Compare and walker.visit in compare.go, and with place in place.go, which holds the values at one position.
package diff

import (
	"slices"

	"reclaim/engine/model/record"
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
	Changed    Verdict = "changed"    // cannot be read, and the template has edited it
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
	// Normalized is Observed without the defaults, spelling and order that the service gave to the deployed value. It is
	// only for display, and is set only for a changing list or object in which that makes a difference.
	Normalized value.Value `json:"normalized,omitzero"`
	// Immutable is set if the field cannot be changed in place. See Replaces.
	Immutable bool `json:"immutable,omitempty"`
	// Folded is set for values that the cloud filled in, which are shown only on request.
	Folded bool `json:"folded,omitempty"`
	// Outside is set if neither the template nor the service set the value, so somebody else did.
	Outside bool `json:"outside,omitempty"`
	// Edited is set if the template has another value than the last deploy sent, or may have sent.
	Edited bool `json:"edited,omitempty"`
	// Follows names the resources whose changes alone make the field change. Only a plan sets it.
	Follows []string `json:"follows,omitempty"`
	// ManagedBy names what moves the value, if a deploy leaves it alone for that reason.
	ManagedBy string `json:"managedBy,omitempty"`
	// Added has the new items if the field is Outside only because lists grew. Other resources of the stack may declare them.
	Added []value.Value `json:"-"`
	// Marks stand for the value that was set outside, or for each of Added. A record that has them all has accepted it.
	Marks []string `json:"-"`
	// IfPutBack is set for an item that the object came with. It is the field as it stands if another resource has removed that item
	// since the echo, which only that resource's record can tell.
	IfPutBack *Field `json:"-"`
	// Member is set if the field is a part of a list, map or object that we did not put there.
	Member Membership `json:"-"`
	// Accepted is set in place of Outside if the user has accepted the value.
	Accepted bool `json:"-"`
	// IfUnchanged says what it means if the read after a write of this field shows the same as before.
	IfUnchanged Unchanged `json:"-"`
	// Keep is set if a write must repeat the value that was read: see [WithKept]. Providers keep the members of shared collections.
	Keep bool `json:"-"`
	// LeaveOut is set if a write of other fields must not repeat the template's value, because that would undo somebody's change.
	LeaveOut bool `json:"-"`
	// Overwrites is set if writing the field replaces what somebody else has put there since the last deploy.
	Overwrites bool `json:"-"`
	// AlreadySo is set if the read proves that the object has the template's value, although in another form.
	AlreadySo bool `json:"-"`
	// Caveat says why the verdict proves less than it seems. Reason is its sentence.
	Caveat Caveat `json:"-"`
}

// Membership says what kind of collection a member is in that the stack did not add.
type Membership uint8

const (
	// NoMember is any other field.
	NoMember Membership = iota
	// OfShared is a member of a collection that others may add to, such as a role's policies. No update removes it (S26).
	OfShared
	// OfOwn is an entry of a map or object that the template describes as a whole. No other resource can have declared it.
	OfOwn
)

// Changes reports whether a deploy writes the field, or may once its value is known.
func (f Field) Changes() bool {
	return slices.Contains([]Verdict{Differs, Changed, Removed, Unknown}, f.Verdict)
}

// ConcealRead replaces everything that the field shows of the read with a hash.
func (f *Field) ConcealRead(s value.Sealer) {
	f.Observed = s.Seal(f.Observed.AsSensitive())
	f.Normalized = value.Value{}
}

// StoredDifferently reports whether the service shows what it made of our value, and no known equivalence explains that.
func (f Field) StoredDifferently() bool { return f.Caveat == storedDifferently }

// AcceptedEarlier reports whether somebody has changed the field, and an earlier release has let the user accept that.
func (f Field) AcceptedEarlier() bool { return f.Caveat == acceptedEarlier }

// Replaces reports whether the field is evidence for a replacement (S28): an edit, or a value that is there and differs.
func (f Field) Replaces() bool {
	if !f.Immutable || f.Verdict == Unknown || !f.Changes() {
		return false
	}
	return f.Edited || (f.Verdict == Differs && f.Observed.IsSet())
}

// ObservedAt returns what the fields of a comparison show of the read at a path. Unlike the read itself, the result has no secrets.
func ObservedAt(fields []Field, path value.Path) (observed value.Value) {
	for _, f := range fields {
		switch {
		case path.Within(f.Path):
			return f.Observed.At(path[len(f.Path):])
		case f.Path.Within(path):
			observed = observed.WithAt(f.Path[len(path):], f.Observed)
		}
	}
	return observed
}

// Input of a comparison. Params are top-level maps in template form.
type Input struct {
	Schema   *resource.Schema
	Desired  value.Map // resolved; sensitive values still readable, or sealed
	Recorded value.Map // sealed; nil when nothing was acknowledged
	Sending  value.Map // sealed; what an unfinished write was sending
	// SecretsInDoubt names the params whose references an unfinished write was sending with other secrets than before.
	SecretsInDoubt []string
	Observed       *resource.Observation
	Sealer         value.Sealer // compares sensitive values; without a key they are unverified

	// Deployed says that Recorded is all that the last deploy asked for. Only then is a difference from it an edit.
	Deployed bool
	Echo     *record.Echo // nil where there is none
	Output   value.Map    // the record's outputs, which are the echo of a witness that is an output
	Filled   Filled       // what an earlier version kept in place of an echo
	Accepted []string     // the Marks of values that were set outside and accepted
	// Own says which values of the read can only be what our create made of its params. The read is their echo.
	Own Ownership
	// Recent says that the last write is younger than the type's visibility delay, so that the read may be from before it.
	Recent bool
	// Managed are left alone while the template does not edit them.
	Managed []resource.Managed
	// Stored says that the result goes into a store, so the variables that others set are sealed too.
	Stored bool
}

// Ownership says how much of a new object's read nobody else can have changed.
type Ownership int

const (
	OwnsNothing   Ownership = iota
	OwnsImmutable           // an earlier run's create was acknowledged
	OwnsAll                 // this run has just created it
)

// Result of a comparison.
type Result struct {
	Fields  []Field // the template's fields in schema order, then those that the cloud filled in
	Invalid bool    // some field is Invalid: the whole resource is left as it is
	// Late names the params whose read may be from before our last write. No call may be built from such a read.
	Late []string
}
