// Package record defines the data that a store keeps, and the [Store] interface.
//
// An object is a physical resource in AWS, and its params are its properties. A [Record] tracks one object, which is one
// generation of a template's resource; a replacement creates the next generation. Before a create is sent, the record
// gets an [Intent] with a nonce, the one-time tag that later proves ownership. Each change is committed with a journal
// [Step], by a [Run] that holds the stack's [Lock]. A dropped record whose object may still exist leaves a
// [Tombstone]. A value is sealed if its secrets have been replaced by keyed hashes.
//
// Nothing in this package reads a clock, a file or a cloud. Stores keep these types as JSON, so member names and code
// values must never change. Functions that take a stack's runs expect the oldest run first. Start with Record in
// record.go, and then read Store in store.go.
package record

import (
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
)

// StackID identifies a stack by its name, account and Region (S1).
type StackID struct {
	Name  string         `json:"name"`
	Scope resource.Scope `json:"scope"`
}

// String formats the ID as NAME@SCOPE, such as orders-prod@123456789012/eu-west-1.
func (s StackID) String() string { return s.Name + "@" + s.Scope.String() }

// IsZero reports whether the ID is empty.
func (s StackID) IsZero() bool { return s.Name == "" }

// Matches reports whether text, NAME or NAME@SCOPE as typed by a user, can mean s. The scope's endpoint may be left out.
func (s StackID) Matches(text string) bool {
	name, scope, full := strings.Cut(text, "@")
	place, _, _ := strings.Cut(s.Scope.String(), "+")
	scopeFits := !full || scope == s.Scope.String() || scope == place
	return name == s.Name && scopeFits
}

// Status is the stage of a record's life cycle.
type Status string

const (
	Creating     Status = "creating"     // the intent is stored, and AWS has not acknowledged the create
	Adopting     Status = "adopting"     // a take-over is in progress; Identity names the object
	Acknowledged Status = "acknowledged" // AWS returned the object's ID; further calls or checks remain
	Created      Status = "created"
	Updating     Status = "updating" // Pending is being written
	Deleting     Status = "deleting"
	Retired      Status = "retired" // replaced by a later generation; its policy still applies
)

// Unfinished reports whether a run still has work to do on the record.
func (s Status) Unfinished() bool { return s != Created && s != Retired }

// Origin says how the stack came to own a record's object.
type Origin string

const (
	ByCreate Origin = "created"
	ByAdopt  Origin = "adopted"  // taken over or imported, so a rollback never deletes it
	ByShare  Origin = "shared"   // another resource declared the object first, and may still claim it (S81)
	Presumed Origin = "presumed" // probably ours, without proof; a delete or replacement needs a separate approval
)

// InFlight is a mutating call that is in the journal, and whose outcome is not known yet.
type InFlight struct {
	Call     string        `json:"call"`
	RunID    string        `json:"execution"`
	SentAt   time.Time     `json:"sentAt"`
	Deadline time.Duration `json:"deadline"`
	// Request is the service's ID of an update that it has accepted, and Sent has the values of that update (S88).
	Request string     `json:"request,omitempty"`
	Sent    SentValues `json:"sent,omitzero"`
	// DeleteRequest is the service's ID of a delete that it has accepted.
	DeleteRequest string `json:"deleteRequest,omitempty"`
}

// Lasting describes a run's side effect on another object. It is stored before the call is sent.
type Lasting struct {
	Run  string `json:"run"`
	Text string `json:"text"` // what remains of the effect after a rollback; "" if a rollback undoes it
	// Revoked has the address ranges of the default rules that the effect revokes. They return when the last rule goes.
	Revoked []string `json:"revoked,omitempty"`
	// Restoring is set from before that return until the write has finished.
	Restoring bool `json:"restoring,omitempty"`
	// Owed is the physical ID of the other object while the effect is still to follow the call. It is cleared with the
	// finished write.
	Owed string `json:"owed,omitempty"`
}

// MayHaveLastingEffect reports whether the side effect in r.Lasting may have happened.
func (r *Record) MayHaveLastingEffect() bool {
	isUnsent := r.Lasting.Owed != "" && r.InFlight == nil
	return r.Lasting.Run != "" && !isUnsent
}

// Retag describes an update that wrote only tags. It applies only while At equals Record.TouchedAt.
type Retag struct {
	At       time.Time `json:"at"`                // Record.TouchedAt after that update
	EditedAt time.Time `json:"editedAt,omitzero"` // Record.EditedAt before that update
}

// Ref identifies one generation of a resource within a stack.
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
	Gen    int     `json:"gen"` // the generation, starting at 1
	Rev    uint64  `json:"rev"` // increases with each write, which expires a Decision
	Seq    uint64  `json:"seq"` // journal sequence of the last write
	Status Status  `json:"status"`
	Origin Origin  `json:"origin,omitempty"`

	Key      resource.Key      `json:"key,omitempty"`
	Physical string            `json:"physical,omitempty"`
	Claim    string            `json:"claim,omitempty"` // Schema.Claim of Key; unique among live records
	Identity resource.Identity `json:"identity,omitzero"`
	Nonce    string            `json:"nonce,omitempty"` // the nonce on the object
	Output   value.Map         `json:"output,omitempty"`
	// Params are the sealed properties of the last acknowledged write.
	Params value.Map `json:"params,omitempty"`
	// Pending are the sealed properties that an unfinished write is sending.
	Pending value.Map `json:"pending,omitempty"`
	// Filled is what earlier releases stored instead of an Echo; see diff.Filled.
	Filled []string `json:"filled,omitempty"`
	// Echo is how AWS returned the object after the last write, or nil if the object was not read.
	Echo *Echo `json:"echo,omitempty"`
	// Unconfirmed has the paths whose recorded values AWS may never have applied. A difference at such a path is not an
	// outside change to keep (S66). It is never changed in place.
	Unconfirmed []value.Path `json:"unconfirmed,omitempty"`
	// Accepted are keyed hashes of the values that were set outside the template and that the user has accepted.
	Accepted []string `json:"accepted,omitempty"`
	// Resolved has a keyed hash of the last value sent for each param that refers to a secret. The map is immutable.
	Resolved map[string]string `json:"resolved,omitempty"`
	// SentEntries has, for each list that others can add to, the entries that were last sent with a referenced secret.
	// The secrets are keyed hashes. The map is immutable.
	SentEntries value.Map `json:"sentEntries,omitempty"`

	Intent *Intent `json:"intent,omitempty"` // the create request, which is kept after it succeeds
	// Former are earlier intents. They are kept because AWS may still execute their requests late (S15).
	Former   []Intent  `json:"former,omitempty"`
	InFlight *InFlight `json:"inFlight,omitempty"`

	DependsOn           []Ref  `json:"dependsOn,omitempty"`
	DeletionPolicy      string `json:"deletionPolicy,omitempty"`
	UpdateReplacePolicy string `json:"updateReplacePolicy,omitempty"`

	CreatedBy string    `json:"createdBy,omitempty"` // the run that created or adopted the object
	AckedAt   time.Time `json:"ackedAt,omitzero"`    // when the create was acknowledged, local clock
	TouchedAt time.Time `json:"touchedAt,omitzero"`  // when the last mutating call was sent or acknowledged
	UpdatedAt time.Time `json:"updatedAt"`
	// Incomplete is the service's error if the create failed but left an object.
	Incomplete string `json:"incomplete,omitempty"`
	// FailedUpdate is set if the last accepted update has failed.
	FailedUpdate *FailedUpdate `json:"failedUpdate,omitempty"`
	// ConflictsWith is a digest of a replacement's params, if AWS refused that create while this object exists (S22).
	ConflictsWith string `json:"conflictsWith,omitempty"`
	// RolledBack is set once the previous generation is current again and this one awaits deletion (S23).
	RolledBack bool `json:"rolledBack,omitempty"`
	// ToDelete is set if the record was made from a tombstone in order to delete its object.
	ToDelete bool `json:"toDelete,omitempty"`
	// DeleteRefused is set if the status is Deleting, but AWS has certainly executed no call of the delete (S10).
	DeleteRefused bool `json:"deleteRefused,omitempty"`
	// Throwaway is set if a deploy of a throwaway stack sent the create. Nothing else sets it (S25).
	Throwaway bool `json:"throwaway,omitempty"`
	// Note is free text. No run writes it, but an imported store may have it.
	Note string `json:"note,omitempty"`
	// Running is the ID of a create request that no run has waited for yet, because of --no-wait.
	Running string `json:"running,omitempty"`
	// Construct is the resource's path in a CDK app, which provides its display name. Earlier releases stored none.
	Construct string `json:"construct,omitempty"`
	// HandsOver lists the paths that the UpdatePolicy lets AWS change, which are not drift. The list is immutable.
	HandsOver []value.Path `json:"handsOver,omitempty"`
	// MovedFrom has the resource's former addresses, oldest first. It is never changed in place.
	MovedFrom []Departure `json:"movedFrom,omitempty"`
	// DroppedFrom lists each time that the record was dropped before being restored. The list is immutable.
	DroppedFrom []Departure `json:"droppedFrom,omitempty"`
	// TagsBehind is set from a move until the next update, which tries to put the new address into the object's tags.
	TagsBehind bool `json:"tagsBehind,omitempty"`
	// Lasting is the latest side effect of the resource's calls on an older object.
	Lasting Lasting `json:"lasting,omitzero"`
	// Retag is the latest update that wrote only tags, as the update after a move does.
	Retag Retag `json:"retag,omitzero"`
	// Custom is nil unless this is a custom resource.
	Custom *Custom `json:"custom,omitempty"`
	// Contents is what an API deployment has copied. It is nil for other types, and if that is unknown.
	Contents *Contents `json:"contents,omitempty"`
	// PendingRollout is the rollout that must succeed before the last write counts as deployed, or nil.
	PendingRollout *PendingRollout `json:"follow,omitempty"`
	// RolledOut describes the latest rollout that began under an UpdatePolicy, or is nil.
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

// Uncertain reports whether a create, an adoption or a custom resource's request has begun without a recorded result.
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

// MadeNothing reports whether AWS refused every attempt to create the object. "Already exists" counts as a refusal only
// without a client token. With a token, the SDK or a handler may have retried and found its own object.
func (r *Record) MadeNothing() bool {
	mayHaveMade := func(i Intent) bool {
		toldExists := slices.ContainsFunc(i.Attempts, func(a Attempt) bool { return a.Outcome == verdict.Exists })
		return i.MaybeExecuted() || (toldExists && i.Token != "")
	}
	return !slices.ContainsFunc(r.Intents(), mayHaveMade)
}

// Uncompared reports whether a rebuild or a take-over recorded the object, and no deploy has compared it with a template
// yet. Such a record is Updating, although nothing was sent.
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
	case r.isBeingCreated(): // The status stays, because the create is still unfinished.
	case r.Pending != nil || r.InFlight != nil || r.PendingRollout != nil:
		r.Status = Updating
	default:
		r.Status = Created
	}
}

// RolledBackUnfinished reports whether the generation was rolled back before its create had finished.
func (r *Record) RolledBackUnfinished() bool { return r.RolledBack && r.isBeingCreated() }

func (r *Record) isBeingCreated() bool { return r.Status == Creating || r.Status == Acknowledged }

// Restorable reports whether a replaced generation is certainly intact: its delete was never sent, or was refused.
func (r *Record) Restorable() bool {
	return r.Status == Retired || (r.Status == Deleting && r.DeleteRefused)
}

// RollBack marks a generation whose predecessor is current again. A fully created generation becomes Retired, so that a
// later deploy can restore it.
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
