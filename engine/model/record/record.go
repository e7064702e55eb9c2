// Package record defines what a store keeps, and the [Store] interface.
//
// A [Record] is one generation of one resource; a replacement makes the next generation. Before a create is sent, the record gets an
// [Intent] with a nonce, the one-time tag that later proves ownership. Each change commits with a journal [Step]. A run, or [Execution],
// must have the stack's lock, a [Lock]. A dropped record whose object may exist leaves a [Tombstone].
//
// The types only describe: nothing here reads a clock, a file or a cloud. Stores keep their JSON names and values, so those must never
// change. Start with Record in record.go, then Store in store.go. A new member of Record also goes into encode.go and decode.go, which
// write and read its JSON without reflection.
package record

import (
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
)

// StackID is name and scope (S1).
type StackID struct {
	Name  string         `json:"name"`
	Scope resource.Scope `json:"scope"`
}

// String is the written form: orders-prod@123456789012/eu-west-1.
func (s StackID) String() string { return s.Name + "@" + s.Scope.String() }

// IsZero reports whether s names nothing.
func (s StackID) IsZero() bool { return s.Name == "" }

// Matches reports whether text, NAME or NAME@SCOPE as typed by a user, can mean s. The scope's endpoint may be left out.
func (s StackID) Matches(text string) bool {
	name, scope, full := strings.Cut(text, "@")
	place, _, _ := strings.Cut(s.Scope.String(), "+")
	scopeFits := !full || scope == s.Scope.String() || scope == place
	return name == s.Name && scopeFits
}

// Status of a record.
type Status string

const (
	Creating     Status = "creating"     // an intent is written; nothing acknowledged
	Adopting     Status = "adopting"     // a take-over is in progress; Identity names the object
	Acknowledged Status = "acknowledged" // the service gave key and ID; not yet synced or proven ours
	Created      Status = "created"
	Updating     Status = "updating" // Pending is being written
	Deleting     Status = "deleting"
	Retired      Status = "retired" // replaced by a later generation; its policy still applies
)

// Unfinished reports whether a run still has work to do on the record.
func (s Status) Unfinished() bool { return s != Created && s != Retired }

// Origin says how a record came to have its object.
type Origin string

const (
	ByCreate Origin = "created"
	ByAdopt  Origin = "adopted"  // never removed by a rollback
	ByShare  Origin = "shared"   // another resource had the object already, and may still have the claim (S81)
	Presumed Origin = "presumed" // verdict row 5; destroying or replacing it asks for its own approval
)

// InFlight is a changing call that was journaled and whose outcome is not known.
type InFlight struct {
	Call      string        `json:"call"`
	Execution string        `json:"execution"`
	SentAt    time.Time     `json:"sentAt"`
	Deadline  time.Duration `json:"deadline"`
	// Request is the service's ID of an update that it has accepted, and Sent has the values of that update (S88).
	Request string     `json:"request,omitempty"`
	Sent    SentValues `json:"sent,omitzero"`
	// DeleteRequest is the service's ID of a delete that it has accepted. Earlier releases would take an ID in Request
	// for that of an update.
	DeleteRequest string `json:"deleteRequest,omitempty"`
}

// Lasting is what a rollback of a run leaves changed beside a resource. It is written before the call is sent.
type Lasting struct {
	Run  string `json:"run"`
	Text string `json:"text"`
}

// Retag describes an update that wrote only tags. It holds only until the next changing call moves Record.TouchedAt.
type Retag struct {
	At       time.Time `json:"at"`                // Record.TouchedAt after that update
	EditedAt time.Time `json:"editedAt,omitzero"` // Record.EditedAt before that update
}

// Ref is a dependency.
type Ref struct {
	ID  string `json:"id"`
	Gen int    `json:"gen"`
}

// Policy values of DeletionPolicy and UpdateReplacePolicy. "" means Delete.
const (
	PolicyDelete         = "Delete"
	PolicyRetain         = "Retain"
	PolicyRetainOnCreate = "RetainExceptOnCreate"
	PolicySnapshot       = "Snapshot"
)

// Record is one generation of one resource. Any field may be empty in any status, so that a record always loads.
type Record struct {
	Stack  StackID `json:"stack"`
	ID     string  `json:"id"`
	Type   string  `json:"type"`
	Gen    int     `json:"gen"` // from 1
	Rev    uint64  `json:"rev"` // grows with each write; decisions bind to it
	Seq    uint64  `json:"seq"` // journal sequence of the last write
	Status Status  `json:"status"`
	Origin Origin  `json:"origin,omitempty"`

	Key      resource.Key      `json:"key,omitempty"`
	Physical string            `json:"physical,omitempty"`
	Claim    string            `json:"claim,omitempty"` // Schema.Claim of Key; unique among live records
	Identity resource.Identity `json:"identity,omitzero"`
	Nonce    string            `json:"nonce,omitempty"` // the nonce on the object
	Output   value.Map         `json:"output,omitempty"`
	// Params are those of the last acknowledged write, sealed.
	Params value.Map `json:"params,omitempty"`
	// Pending are params an unfinished write is sending, sealed.
	Pending value.Map `json:"pending,omitempty"`
	// Filled is what earlier versions kept in place of an echo (diff.Filled).
	Filled []string `json:"filled,omitempty"`
	// Echo is what a read showed after the last write; nil where none did.
	Echo *Echo `json:"echo,omitempty"`
	// Unconfirmed has the paths whose recorded values AWS may never have applied. A difference at such a path is not an
	// outside change to keep (S66). It is never changed in place.
	Unconfirmed []value.Path `json:"unconfirmed,omitempty"`
	// Accepted are keyed hashes of the values that were set outside the template and that the user has accepted.
	Accepted []string `json:"accepted,omitempty"`
	// Resolved has a keyed hash of each param with secret references, as it was last sent; see secrets.go. It is never changed in place.
	Resolved map[string]string `json:"resolved,omitempty"`

	Intent *Intent `json:"intent,omitempty"` // of the create; kept after it was acknowledged
	// Former are intents that were given up for a new one and stay searchable (S15).
	Former   []Intent  `json:"former,omitempty"`
	InFlight *InFlight `json:"inFlight,omitempty"`

	DependsOn           []Ref  `json:"dependsOn,omitempty"`
	DeletionPolicy      string `json:"deletionPolicy,omitempty"`
	UpdateReplacePolicy string `json:"updateReplacePolicy,omitempty"`

	CreatedBy string    `json:"createdBy,omitempty"` // execution that made or adopted it
	AckedAt   time.Time `json:"ackedAt,omitzero"`    // when the create was acknowledged, local clock
	TouchedAt time.Time `json:"touchedAt,omitzero"`  // last changing call sent or acknowledged
	UpdatedAt time.Time `json:"updatedAt"`
	// Incomplete is the service's reason, if the object is half made.
	Incomplete string `json:"incomplete,omitempty"`
	// FailedUpdate is set if the last accepted update has failed.
	FailedUpdate *FailedUpdate `json:"failedUpdate,omitempty"`
	// ConflictsWith is a digest of the params of a replacement that the service refused to create beside this object (S22).
	ConflictsWith string `json:"conflictsWith,omitempty"`
	// RolledBack is set once the previous generation is current again and this one awaits deletion (S23).
	RolledBack bool `json:"rolledBack,omitempty"`
	// ToDelete is set if the record was made from a tombstone in order to delete its object.
	ToDelete bool `json:"toDelete,omitempty"`
	// DeleteRefused is set while the status is Deleting, if every call of the delete was certainly not run (S10).
	DeleteRefused bool `json:"deleteRefused,omitempty"`
	// Throwaway is set if a deploy of a throwaway stack sent the create. Nothing else sets it (S25).
	Throwaway bool `json:"throwaway,omitempty"`
	// Note is free text. No run writes it, but an imported store may have it.
	Note string `json:"note,omitempty"`
	// Running names a create request that no run has waited for yet (--no-wait).
	Running string `json:"running,omitempty"`
	// Construct is its path in a CDK app, from which its name comes. Records of earlier versions lack it.
	Construct string `json:"construct,omitempty"`
	// HandsOver are the params that its UpdatePolicy leaves to others, so they are no drift. It is never changed in place.
	HandsOver []value.Path `json:"handsOver,omitempty"`
	// MovedFrom has the resource's former addresses, oldest first. It is never changed in place.
	MovedFrom []Departure `json:"movedFrom,omitempty"`
	// DroppedFrom says where and when the object has lost its record before, and then got it back. It is never changed in place.
	DroppedFrom []Departure `json:"droppedFrom,omitempty"`
	// TagsBehind is set from a move until the next update, which puts the new address into the object's tags.
	TagsBehind bool `json:"tagsBehind,omitempty"`
	// Lasting is the latest side effect of the resource's calls that no rollback undoes.
	Lasting Lasting `json:"lasting,omitzero"`
	// Retag is the latest update that wrote only tags, as the update after a move does.
	Retag Retag `json:"retag,omitzero"`
	// Custom is nil unless this is a custom resource.
	Custom *Custom `json:"custom,omitempty"`
	// PendingRollout is work that must succeed before the last write counts as deployed, or nil.
	PendingRollout *PendingRollout `json:"follow,omitempty"`
	// RolledOut is of the latest such work that has begun under an UpdatePolicy, or nil.
	RolledOut *RolledOut `json:"rolledOut,omitempty"`
}

// EditedAt returns the time of the last call that may have changed more than the resource's tags.
func (r *Record) EditedAt() time.Time {
	if r.Retag.At.Equal(r.TouchedAt) {
		return r.Retag.EditedAt
	}
	return r.TouchedAt
}

// DeleteBegun reports whether a delete may have been sent, and was not refused.
func (r *Record) DeleteBegun() bool { return r.Status == Deleting && !r.DeleteRefused }

// Uncertain reports whether a create or adoption has begun and is not acknowledged.
func (r *Record) Uncertain() bool {
	return r.Status == Creating || r.Status == Adopting || r.OpenRequest() != nil
}

// Refused reports whether the service refused every attempt of an unfinished create: nothing was made, and the next plan tries again.
func (r *Record) Refused() bool {
	if r.Status != Creating || r.Intent.Last() == nil {
		return false
	}
	for _, i := range r.Intents() {
		if slices.ContainsFunc(i.Attempts, func(a Attempt) bool { return a.Outcome != verdict.Rejected }) {
			return false
		}
	}
	return true
}

// MadeNothing reports whether each try of the record's creates was refused, be it with "exists". Under a token that answer proves
// nothing, because the SDK or a handler may have repeated the request and met its own object.
func (r *Record) MadeNothing() bool {
	mayHaveMade := func(i Intent) bool {
		toldExists := slices.ContainsFunc(i.Attempts, func(a Attempt) bool { return a.Outcome == verdict.Exists })
		return i.MaybeExecuted() || (toldExists && i.Token != "")
	}
	return !slices.ContainsFunc(r.Intents(), mayHaveMade)
}

// Uncompared reports whether the record is Updating only because a rebuild or a take-over found its object, and no deploy has compared it yet.
func (r *Record) Uncompared() bool {
	writing := r.Pending != nil || r.InFlight != nil || r.PendingRollout != nil
	return r.Status == Updating && r.TouchedAt.IsZero() && !writing
}

// Current reports whether the record is neither replaced nor rolled back.
func (r *Record) Current() bool { return r.Status != Retired && !r.RolledBack }

// Restore makes a replaced record current again, in the state in which it was replaced.
func (r *Record) Restore() {
	r.RolledBack = false
	r.DeleteRefused = false
	switch {
	case r.isBeingCreated(): // The rest of its create is still to do.
	case r.Pending != nil || r.InFlight != nil || r.PendingRollout != nil:
		r.Status = Updating
	default:
		r.Status = Created
	}
}

// RolledBackUnfinished reports whether a rollback has left the version in the middle of its create.
func (r *Record) RolledBackUnfinished() bool { return r.RolledBack && r.isBeingCreated() }

func (r *Record) isBeingCreated() bool { return r.Status == Creating || r.Status == Acknowledged }

// Restorable reports whether a replaced version is surely still whole: no delete was tried, or all of it was refused.
func (r *Record) Restorable() bool {
	return r.Status == Retired || (r.Status == Deleting && r.DeleteRefused)
}

// RollBack marks a version whose predecessor is current again. A finished one counts as replaced, so a later deploy can return to it.
func (r *Record) RollBack() {
	r.RolledBack = true
	if r.Status == Created || r.Status == Updating {
		r.Status = Retired
	}
}

// Made returns the intent that created the object. It is nil if the object was adopted or found by its tags.
func (r *Record) Made() *Intent {
	if r.Origin == ByAdopt || r.Intent == nil {
		return nil
	}
	for i := range r.Former {
		if f := &r.Former[i]; r.Nonce != "" && f.Nonce == r.Nonce {
			return f
		}
	}
	return r.Intent
}

// Ref returns the record's own reference.
func (r *Record) Ref() Ref { return Ref{ID: r.ID, Gen: r.Gen} }

// Intents returns the former intents and then the current one.
func (r *Record) Intents() []Intent {
	if r.Intent == nil {
		return r.Former
	}
	return append(slices.Clone(r.Former), *r.Intent)
}

// SetKey sets the key, and the physical ID and claim that follow from it.
func (r *Record) SetKey(s *resource.Schema, key resource.Key) {
	r.Key = key
	r.Physical = s.Physical(key)
	r.Claim = s.Claim(r.Stack.Scope, key)
}

// Nonces returns every nonce that the record's creates sent, the current one first.
func (r *Record) Nonces() []string {
	var out []string
	add := func(n string) {
		if n != "" && !slices.Contains(out, n) {
			out = append(out, n)
		}
	}
	if r.Intent != nil {
		add(r.Intent.Nonce)
	}
	for _, f := range r.Former {
		add(f.Nonce)
	}
	add(r.Nonce)
	return out
}

// Clone returns a copy whose fields, intents and calls can be changed without touching r. Values are immutable, so it shares them.
// The clone of nil is nil.
func (r *Record) Clone() *Record {
	if r == nil {
		return nil
	}
	c := *r
	c.Former = slices.Clone(r.Former)
	c.Accepted = slices.Clone(r.Accepted)
	c.DependsOn = slices.Clone(r.DependsOn)
	if r.Intent != nil {
		c.Intent = new(*r.Intent)
		c.Intent.Attempts = slices.Clone(r.Intent.Attempts)
	}
	if r.InFlight != nil {
		c.InFlight = new(*r.InFlight)
	}
	if r.Custom != nil {
		c.Custom = new(*r.Custom)
	}
	return &c
}
