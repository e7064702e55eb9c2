// Package diff compares a template's values with a resource's record and with its live values, field by field.
//
// A read is what the service returns now. The echo is what the service returned right after Reclaim's last write. A
// param is a top-level property. A Loose field has its schema from the CloudFormation registry, which is less exact
// than Reclaim's own schemas.
//
// [Compare] distinguishes two kinds of difference. An edit is a difference between the template and what was deployed,
// and is detected strictly (edit.go). Drift is a difference between the read and the echo (echo.go). If there is no
// echo, as in a recovery or an import, the template is compared with the read, tolerating the service's normalization.
// One comparison could not do both jobs: a lenient one would miss real edits, and a strict one would report the
// service's spelling as drift (S27).
//
// Drift excludes the list members that another resource declares, such as a standalone rule of a security group. It
// excludes only those members, because merely using a group must not hide a port that somebody has opened.
//
// The template, record, read and echo are never merged, and nothing here has side effects. Each [Field] gets a
// [Verdict]; a value that cannot be compared is unverified. [Write] checks a write against the read after it, and
// [EqualParams] tells recovery whether an object matches what a create sent.
//
// The package must never drop an edit because of a heuristic match, and never put a secret into a Field. Start with
// Compare, walker.visit, and the place type, which holds the values at one property path.
package diff

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Verdict is the result of comparing one field. It is separate from verdict.Kind, in which "unknown" and "changed"
// forbid a write. Here they allow a write.
type Verdict string

const (
	Match      Verdict = "match"
	Differs    Verdict = "differs"
	Unknown    Verdict = "unknown"    // the desired value depends on a value that is not known yet
	Unverified Verdict = "unverified" // the value cannot be compared, or the template does not set it; see Reason
	Changed    Verdict = "changed"    // cannot be read, and the template has edited it
	Removed    Verdict = "removed"    // we set it, and the template no longer does (S31)
	Blocked    Verdict = "blocked"    // permission to read the value was denied (S30)
	Invalid    Verdict = "invalid"    // the read returned an impossible value
)

// Setter says who set a field.
type Setter string

const (
	ByConfig Setter = "config"
	ByCloud  Setter = "cloud" // not in the template: set by the service or outside Reclaim; always Unverified
)

// Field is the result of the comparison at one property path.
type Field struct {
	Path     value.Path  `json:"path"`
	Verdict  Verdict     `json:"verdict"`
	Desired  value.Value `json:"desired"` // Absent marshals as null
	Observed value.Value `json:"observed"`
	Recorded value.Value `json:"recorded"`
	Reason   string      `json:"reason,omitempty"` // why it is unverified, blocked, invalid; what it waits for
	Code     words.Code  `json:"code,omitempty"`   // the message code of Reason
	Fate     Fate        `json:"fate,omitempty"`
	By       Setter      `json:"by"`
	// Normalized is Observed with the service's normalization undone: added defaults are removed, and unchanged parts
	// have the form and order in which they were deployed. It is only for display. It is set only for a list, an object
	// or a derived witness that changes, and only if it differs from Observed.
	Normalized value.Value `json:"normalized,omitzero"`
	// Immutable is set if the field cannot be changed in place. See Replaces.
	Immutable bool `json:"immutable,omitempty"`
	// InPlace is set if the service is known to change the field in place, although its schema allows for a replacement.
	// It is only for display, and only a plan sets it.
	InPlace bool `json:"inPlace,omitempty"`
	// Folded is set for values that the cloud filled in, which are shown only on request.
	Folded bool `json:"folded,omitempty"`
	// Outside is set if neither the template nor the service set the value, so somebody else did.
	Outside bool `json:"outside,omitempty"`
	// Edited is set if the template's value differs from what the last deploy sent, or may have sent.
	Edited bool `json:"edited,omitempty"`
	// Keepable is set if the deploy overwrites an outside change that --keep-drift would keep. Only a plan sets it.
	Keepable bool `json:"keepable,omitempty"`
	// OpensAccess is set if the field's outside change stays, and opens access or drops a protection. Only a plan sets it.
	OpensAccess bool `json:"opensAccess,omitempty"`
	// Follows lists the resources whose changes are the only cause of this field's change. Only the planner sets it.
	Follows []string `json:"follows,omitempty"`
	// ManagedBy names the system that manages the value, such as auto scaling, if a deploy skips the field for that
	// reason. For a field that IsKept, it says why the outside change stays.
	ManagedBy string `json:"managedBy,omitempty"`
	// Added holds the new list items, if adding them is the field's only outside change. Another resource of the stack
	// may turn out to declare those items. They are sensitive if any part of Observed is.
	Added []value.Value `json:"-"`
	// Marks holds the hash of the value that was set outside Reclaim, or one hash per added item. The change is accepted
	// if the record contains all of these hashes.
	Marks []string `json:"-"`
	// IfPutBack is set for a default list item that the object was created with, such as a security group's default
	// egress rule. If another resource removed the item after the echo was taken, then somebody has restored the item,
	// and the caller reports IfPutBack instead of this Field. Only the other resource's record shows such a removal.
	IfPutBack *Field `json:"-"`
	// Member is set if the field is a part of a list, map or object that we did not put there.
	Member Membership `json:"-"`
	// Accepted is set in place of Outside if the user has accepted the value.
	Accepted bool `json:"-"`
	// IfUnchanged says how to interpret a read that still returns the old value after this field is written.
	IfUnchanged Unchanged `json:"-"`
	// Keep is set if a write must resend the live value to preserve it; see [WithKept]. It is not set for members of
	// shared collections, which the providers preserve themselves.
	Keep bool `json:"-"`
	// Kept is set if the field IsKept, and a write must carry the outside change to preserve it.
	Kept *KeptValue `json:"-"`
	// MayBeSecret is set if the field's outside change may stay, and gives a variable another value; see kept_variables.go.
	MayBeSecret bool `json:"-"`
	// LeaveOut is set if a write of other fields must omit this param, because sending the template's value would undo
	// a change made outside Reclaim.
	LeaveOut bool `json:"-"`
	// Overwrites is set if writing the field replaces what somebody else has put there since the last deploy.
	Overwrites bool `json:"-"`
	// AlreadySo is set if the read proves that the object has the template's value, although in another form.
	AlreadySo bool `json:"-"`
	// Caveat says why the verdict is uncertain. Reason holds the corresponding message.
	Caveat Caveat `json:"-"`
}

// Membership classifies a member that the stack did not add, by the kind of collection that contains it.
type Membership uint8

const (
	// NoMember means that the field is not such a member.
	NoMember Membership = iota
	// OfShared is a member of a collection that others may add to, such as a role's policies. No update removes it (S26).
	OfShared
	// OfOwn is an extra entry in a map or object that only this resource defines, such as a function's environment. No
	// other resource can have declared the entry.
	OfOwn
)

// Changes reports whether a deploy writes the field, or may once its value is known.
func (f Field) Changes() bool {
	return slices.Contains([]Verdict{Differs, Changed, Removed, Unknown}, f.Verdict)
}

// ConcealRead replaces the field's observed value with a hash, marks Added as sensitive, and clears Normalized.
func (f *Field) ConcealRead(s value.Sealer) {
	f.Observed = s.Seal(f.Observed.AsSensitive())
	if f.Added != nil {
		f.Added = lists.Map(f.Added, value.Value.AsSensitive)
	}
	f.Normalized = value.Value{}
}

// StoredDifferently reports whether the service stored a different value than Reclaim sent, and no known equivalence
// explains the difference.
func (f Field) StoredDifferently() bool { return f.Caveat == storedDifferently }

// AcceptedEarlier reports whether the field has an outside change that the user accepted with an earlier Reclaim
// version.
func (f Field) AcceptedEarlier() bool { return f.Caveat == acceptedEarlier }

// Replaces reports whether the field forces a replacement: it is immutable, and either the template has edited it, or
// its live value is present and differs (S28).
func (f Field) Replaces() bool {
	if !f.Immutable || f.Verdict == Unknown || !f.Changes() {
		return false
	}
	return f.Edited || (f.Verdict == Differs && f.Observed.IsSet())
}

// ObservedAt reconstructs the live value at path from the fields of a comparison. Unlike the original read, the result
// contains no secrets.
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

// Input holds the values that Compare compares. Each map is keyed by top-level property name, as in a template.
type Input struct {
	Schema   *resource.Schema
	Desired  value.Map // the template's resolved values; secrets may be readable or hashed
	Recorded value.Map // the last acknowledged write, with secrets hashed; nil if there is none
	Sending  value.Map // what an unfinished write was sending, with secrets hashed
	// SecretsInDoubt lists the params for which an unfinished write was sending new secret values behind dynamic
	// references.
	SecretsInDoubt []string
	Observed       *resource.Observation
	Sealer         value.Sealer // compares sensitive values; without a key they are unverified

	// Deployed is set if Recorded holds every property of the last deploy. Only then is a difference from Recorded
	// treated as an edit.
	Deployed bool
	// Requested has the params of a create that failed and left a half-made object. Such an object is not Deployed, but
	// it must still be replaced if it has an immutable value that the template has dropped since.
	Requested value.Map
	Echo      *record.Echo // what the service returned after the last write, or nil
	Output    value.Map    // the record's outputs, used as the baseline for a witness that is an output
	Filled    Filled       // what an earlier version kept in place of an echo
	Accepted  []string     // the Marks of values that were set outside and accepted
	// Own says which live values can only have come from Reclaim's create. For those values, the read is used as the
	// echo.
	Own Ownership
	// Recent is set if the last write is within the type's eventual-consistency delay, so that the read may be stale.
	Recent bool
	// Managed lists the properties that another system changes. They are skipped unless the template edits them.
	Managed []resource.Managed
	// Keep is nil if a deploy undoes outside changes.
	Keep *Keep
	// Unconfirmed has the paths whose recorded values the service may never have applied.
	Unconfirmed []value.Path
	// Restored has the paths at which Desired has a value that was set outside Reclaim, and that a rollback puts back. The
	// echo after the write gets the deployed value there, so that the restored value is drift again.
	Restored []value.Path
	// Reinstated has the paths at which Desired has what AWS showed before an undone release, and the template has nothing.
	Reinstated []value.Path
	// Stored is set if the result will be saved. Variables that were set outside Reclaim are then hashed too, because
	// they may be secrets.
	Stored bool
	// Conceal marks further secrets in a live value before a Field shows it. It changes no verdict, and may be nil.
	Conceal func(live value.Value) value.Value
	// Whole lists paths that are not compared member by member. How far a comparison descends depends on the read, so
	// a caller that needs the fields of an earlier comparison again passes their paths.
	Whole []value.Path
}

// Ownership says which values of a newly created object cannot have been changed by anyone else.
type Ownership int

const (
	OwnsNothing   Ownership = iota // the object is not new
	OwnsUnproven                   // no value for certain, because an earlier run's create got no response
	OwnsImmutable                  // the immutable values, because AWS has accepted the create, or this run has sent it
	OwnsAll                        // all values, because this run has just created the object
)

// Result of a comparison.
type Result struct {
	Fields  []Field // the template's fields in schema order, then those that the cloud filled in
	Invalid bool    // some field is Invalid: the whole resource is left as it is
	// Late lists the params whose live value may be stale, from before Reclaim's last write. Callers must not build a
	// request from such a value.
	Late []string
}

// RevealAdded returns the added items in plain text, so that they can be compared with other resources' records. The
// result must not be shown or stored (S32).
func (f *Field) RevealAdded() []value.Value {
	return lists.Map(f.Added, func(item value.Value) value.Value { return value.Of(item.Plain()) })
}
