// Package record defines what a store keeps, and the [Store] interface.
//
// A [Record] is one generation of one resource; a replacement makes the next generation. Before a create is sent, the record gets an
// [Intent] with a nonce, the one-time tag that later proves ownership. Each change commits with a journal [Step]. A run, or [Execution],
// must have the stack's lock, a [Hold]. A dropped record whose object may exist leaves a [Tombstone].
//
// The types only describe: nothing here reads a clock, a file or a cloud.
package record

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/resource"
	"reclaim/engine/value"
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
	return name == s.Name && (!full || scope == s.Scope.String() || scope == place)
}

// Status of a record.
type Status string

const (
	Creating     Status = "creating"     // an intent is written; nothing acknowledged
	Adopting     Status = "adopting"     // a take-over is in progress; Identity names the object
	Acknowledged Status = "acknowledged" // the service gave key and ID; not yet synced or proven ours
	Made         Status = "created"
	Updating     Status = "updating" // Pending is being written
	Deleting     Status = "deleting"
	Retired      Status = "retired" // replaced by a later generation; its policy still applies
)

// Unfinished reports whether a run still has work to do on the record.
func (s Status) Unfinished() bool { return s != Made && s != Retired }

// Origin says how a record came to have its object.
type Origin string

const (
	ByCreate Origin = "created"
	ByAdopt  Origin = "adopted"  // never removed by a rollback
	Presumed Origin = "presumed" // verdict row 5; destroying or replacing it asks for its own approval
)

// Outcome of an attempt (S10).
type Outcome string

const (
	Going     Outcome = "going"     // committed before it was sent; no answer recorded: uncertain
	Refused   Outcome = "rejected"  // definitely not executed
	Exists    Outcome = "exists"    // answered "already exists"
	Unsure    Outcome = "uncertain" // timeout, reset, 5xx, unknown error
	Confirmed Outcome = "acknowledged"
)

// Attempt is one try of a create.
type Attempt struct {
	N         int       `json:"n"`
	Execution string    `json:"execution"`
	SentAt    time.Time `json:"sentAt"` // local clock, corrected by Intent.Offset for comparison with the service's
	Outcome   Outcome   `json:"outcome"`
	Code      string    `json:"code,omitempty"`
	RequestID string    `json:"requestId,omitempty"`
	Message   string    `json:"message,omitempty"`
	// Request is the service's ID of an asynchronous request, once it is known.
	Request string `json:"request,omitempty"`
	// Spent is set once the request has ended: the token will always give the same answer.
	Spent bool `json:"spent,omitempty"`
}

// MaybeExecuted reports whether the attempt can have made something.
func (a Attempt) MaybeExecuted() bool { return a.Outcome != Refused && a.Outcome != Exists }

// Intent is a create, written before it is sent. Only Attempts changes afterwards.
type Intent struct {
	Nonce     string        `json:"nonce"`
	Token     string        `json:"token,omitempty"`
	Body      string        `json:"body,omitempty"` // keyed hash of the request body, if the type can give it
	Execution string        `json:"execution"`
	At        time.Time     `json:"at"`
	Offset    time.Duration `json:"offset"` // service's clock minus ours, at the preflight
	Name      string        `json:"name,omitempty"`
	Key       resource.Key  `json:"key,omitempty"` // pinned; empty for Assigned
	Params    value.Map     `json:"params"`        // being sent; sealed
	Preflight Preflight     `json:"preflight"`
	Attempts  []Attempt     `json:"attempts"`
	// DeleteFirst is set when this generation replaces one that was deleted for it.
	DeleteFirst bool `json:"deleteFirst,omitempty"`
	// Replaces is the generation that this one was made to replace; 0 for none. A rollback makes it current again (S23).
	Replaces int `json:"replaces,omitempty"`
}

// Preflight is the result of the read before a create (S5).
type Preflight struct {
	At       time.Time          `json:"at,omitzero"`        // the service's time of the read; zero for an empty list
	Absent   bool               `json:"absent"`             // nothing at the key
	Existing []string           `json:"existing,omitempty"` // Assigned: unique IDs of candidates that were already there
	Identity *resource.Identity `json:"identity,omitempty"` // what was at the key
	Source   string             `json:"source"`             // "GetRole"
}

// Settled returns the intent of a finished create without its key and params, which the record has.
func (i *Intent) Settled() *Intent {
	if i == nil {
		return nil
	}
	c := *i
	c.Key, c.Params = nil, nil
	return &c
}

// Request returns the service's ID of the last accepted attempt, or "".
func (i *Intent) Request() string {
	if i == nil {
		return ""
	}
	for _, a := range slices.Backward(i.Attempts) {
		if a.Request != "" {
			return a.Request
		}
	}
	return ""
}

// Last returns the last attempt, nil when there is none.
func (i *Intent) Last() *Attempt {
	if i == nil || len(i.Attempts) == 0 {
		return nil
	}
	return &i.Attempts[len(i.Attempts)-1]
}

// InFlight is a changing call that was journaled and whose outcome is not known.
type InFlight struct {
	Call      string        `json:"call"`
	Execution string        `json:"execution"`
	SentAt    time.Time     `json:"sentAt"`
	Deadline  time.Duration `json:"deadline"`
}

// Ref is a dependency.
type Ref struct {
	ID  string `json:"id"`
	Gen int    `json:"gen"`
}

// WhyRetained is Tombstone.Why for an object that a policy kept.
const WhyRetained = "retained"

// WhyNotChosen is what a tombstone says of a candidate that a recovery passed over (S18).
const WhyNotChosen = "not chosen"

// WhyElsewhere is what a tombstone says of a local file after a deploy from another checkout (S58).
const WhyElsewhere = "left in another checkout"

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
	// Filled are keyed hashes of what the service filled in at the create (diff.Filled).
	Filled []string `json:"filled,omitempty"`

	Intent *Intent `json:"intent,omitempty"` // of the create; kept after it was acknowledged
	// Former are intents that were given up for a new one and stay searchable (S15).
	Former   []Intent  `json:"former,omitempty"`
	InFlight *InFlight `json:"inFlight,omitempty"`

	DependsOn           []Ref  `json:"dependsOn,omitempty"`
	DeletionPolicy      string `json:"deletionPolicy,omitempty"`
	UpdateReplacePolicy string `json:"updateReplacePolicy,omitempty"`

	CreatedBy  string    `json:"createdBy,omitempty"` // execution that made or adopted it
	AckedAt    time.Time `json:"ackedAt,omitzero"`    // when the create was acknowledged, local clock
	TouchedAt  time.Time `json:"touchedAt,omitzero"`  // last changing call sent or acknowledged
	UpdatedAt  time.Time `json:"updatedAt"`
	DeleteSent time.Time `json:"deleteSent,omitzero"`
	// Incomplete is the service's reason, if the object is half made.
	Incomplete string `json:"incomplete,omitempty"`
	// RolledBack is set once the previous generation is current again and this one awaits deletion (S23).
	RolledBack bool `json:"rolledBack,omitempty"`
	// Note says why a destroy let the record go without deleting its object.
	Note string `json:"note,omitempty"`
	// Running names a create request that no run has waited for yet (--no-wait).
	Running string `json:"running,omitempty"`
	// Custom is nil unless this is a custom resource.
	Custom *Custom `json:"custom,omitempty"`
}

// Uncertain reports whether a create or adoption has begun and is not acknowledged.
func (r *Record) Uncertain() bool {
	return r.Status == Creating || r.Status == Adopting || r.OpenRequest() != nil
}

// Refused reports whether the service refused every attempt of an unfinished create: nothing was made, and the next plan tries again.
func (r *Record) Refused() bool {
	if r.Status != Creating || r.Intent.Last() == nil {
		return false
	}
	for _, i := range append(slices.Clone(r.Former), *r.Intent) {
		if slices.ContainsFunc(i.Attempts, func(a Attempt) bool { return a.Outcome != Refused }) {
			return false
		}
	}
	return true
}

// Current reports whether the record is neither replaced nor rolled back.
func (r *Record) Current() bool { return r.Status != Retired && !r.RolledBack }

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

// Maker returns the run that created the object: the acknowledged one, or else the only one whose attempts may have been executed. It is
// the intent's own run if none may have been, and "" if several.
func (i *Intent) Maker() string {
	maker := ""
	for _, a := range i.Attempts {
		switch {
		case a.Outcome == Confirmed:
			return a.Execution
		case !a.MaybeExecuted():
		case maker != "" && maker != a.Execution:
			return ""
		default:
			maker = a.Execution
		}
	}
	if maker == "" {
		return i.Execution
	}
	return maker
}

// Confirmed reports whether an attempt of the intent was acknowledged.
func (i *Intent) Confirmed() bool {
	return slices.ContainsFunc(i.Attempts, func(a Attempt) bool { return a.Outcome == Confirmed })
}

// Ref returns the record's own reference.
func (r *Record) Ref() Ref { return Ref{ID: r.ID, Gen: r.Gen} }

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

// Tombstone remains of a dropped record, so that orphan searches can still find its object (S18).
type Tombstone struct {
	Stack    StackID           `json:"stack"`
	ID       string            `json:"id"`
	Type     string            `json:"type"`
	Gen      int               `json:"gen"`
	Nonces   []string          `json:"nonces"`
	Key      resource.Key      `json:"key,omitempty"`
	Identity resource.Identity `json:"identity,omitzero"`
	Nonce    string            `json:"nonce,omitempty"`  // the nonce on the object with that identity
	Output   value.Map         `json:"output,omitempty"` // of WhyElsewhere: has the hash of the file, sealed
	Why      string            `json:"why"`              // "abandoned", "not found when given up", WhyRetained
	Note     string            `json:"note,omitempty"`
	Who      string            `json:"who"`
	At       time.Time         `json:"at"`
	Seq      uint64            `json:"seq"`
}

// Step is one journal entry. Steps are never changed.
type Step struct {
	Seq       uint64    `json:"seq"`
	At        time.Time `json:"at"`
	Execution string    `json:"execution"`
	Epoch     uint64    `json:"epoch"`
	Stack     StackID   `json:"stack"`
	ID        string    `json:"id,omitempty"`
	Gen       int       `json:"gen,omitempty"`
	Name      string    `json:"name"` // state:persist:<id>:creating:<gen> and the like
	Detail    string    `json:"detail,omitempty"`
}

// Names of steps.
func StepCreating(id string, gen int) string {
	return fmt.Sprintf("state:persist:%s:creating:%d", id, gen)
}

// StepPersist is the acknowledgement and every later state of the current generation.
func StepPersist(id string) string { return "state:persist:" + id }

// StepRetired is the step that retires a generation.
func StepRetired(id string, gen int) string {
	return fmt.Sprintf("state:persist:%s:retired:%d", id, gen)
}

// StepForget is the step that forgets a generation, or its tombstones; nothing else is left of them (S18).
func StepForget(id string, gen int) string { return fmt.Sprintf("state:forget:%s:%d", id, gen) }

// StepRestore is the step that turns a tombstone back into a record.
func StepRestore(id string, gen int) string { return fmt.Sprintf("state:restore:%s:%d", id, gen) }

// StepSettle is the n-th wait for readiness.
func StepSettle(id string, n int) string { return fmt.Sprintf("state:persist:%s:settle:%d", id, n) }

// StepCall is a changing call other than a create, before and after.
func StepCall(id, call, when string) string { return fmt.Sprintf("call:%s:%s:%s", id, call, when) }

// Owner says which process runs an execution.
type Owner struct {
	User      string `json:"user"`
	Host      string `json:"host"`
	PID       int    `json:"pid"`
	BootID    string `json:"bootId,omitempty"`    // of the running kernel
	StartTick string `json:"startTick,omitempty"` // start time of the process, as the kernel says
	Space     string `json:"space,omitempty"`     // PID namespace, since each container has its own PIDs
	Job       string `json:"job,omitempty"`       // link to the CI job
}

// Hold is a stack's lock. It survives a crash and never expires.
type Hold struct {
	Stack     StackID   `json:"stack"`
	Execution string    `json:"execution"`
	Epoch     uint64    `json:"epoch"` // raised by every acquisition, a resume too (S33)
	Verb      string    `json:"verb"`
	Owner     Owner     `json:"owner"`
	Since     time.Time `json:"since"`
	Template  string    `json:"template,omitempty"` // path, to say what to run next
	Plan      string    `json:"plan,omitempty"`     // fingerprint
	Of        string    `json:"of,omitempty"`       // of a rollback: the execution that is rolled back
	Only      []string  `json:"only,omitempty"`     // IDs that the run was limited to, to say what to run next; nil for all
	Gen       int       `json:"gen,omitempty"`      // set if the run removes one generation
	Basis     Basis     `json:"basis,omitzero"`
	// Taken is the lock that this one replaced. Its owner may still send calls until their deadline.
	Taken *Hold `json:"taken,omitempty"`
}

// Begun is the summary of the lock's run while it is unfinished.
func (h Hold) Begun() Execution {
	return Execution{ID: h.Execution, Stack: h.Stack, Verb: h.Verb, Of: h.Of, Plan: h.Plan, Template: h.Template, Only: h.Only, Gen: h.Gen, Owner: h.Owner, Began: h.Since,
		Basis: h.Basis}
}

// Decision is the user's answer for one uncertain record. It is valid only for this revision and these facts (S17).
type Decision struct {
	Stack     StackID   `json:"stack"`
	ID        string    `json:"id"`
	Gen       int       `json:"gen"`
	Rev       uint64    `json:"rev"`
	Facts     string    `json:"facts"` // hash of Finding.Facts
	Verdict   string    `json:"verdict"`
	Choice    Choice    `json:"choice"`
	Physical  string    `json:"physical,omitempty"` // which candidate
	Entered   string    `json:"entered,omitempty"`  // an ID that the user typed
	Note      string    `json:"note,omitempty"`
	Who       string    `json:"who"`
	At        time.Time `json:"at"`
	Looks     []Look    `json:"looks"`
	Execution string    `json:"execution,omitempty"` // that carried it out
	Outcome   string    `json:"outcome,omitempty"`
}

// Look is one read of the cloud and its result.
type Look struct {
	Call   string    `json:"call"`
	At     time.Time `json:"at"` // the service's clock
	Result string    `json:"result"`
}

// Choice is what can be done about an uncertain record.
type Choice string

const (
	Reclaim   Choice = "reclaim"  // keep the object as this record's
	Adopt     Choice = "adopt"    // take over an object without proof; must be typed
	Replace   Choice = "replace"  // reclaim, then replace; each has its own approval
	Retry     Choice = "retry"    // send the create again
	DeleteIt  Choice = "delete"   // delete the object found
	Abandon   Choice = "abandon"  // give the record up; a tombstone stays
	Wait      Choice = "wait"     // wait, then judge again
	GoOn      Choice = "continue" // an adoption that was under way
	Later     Choice = "later"    // leave it
	LookAgain Choice = "look"     // check again
	EnterID   Choice = "enter-id" // name the object; it is looked up and judged first
)

// Evidence is an acknowledgement that a run could not commit (S34, S36). Recovery reads it; it never changes a record by itself.
type Evidence struct {
	Seq       uint64            `json:"seq"`
	At        time.Time         `json:"at"`
	Stack     StackID           `json:"stack"`
	ID        string            `json:"id"`
	Type      string            `json:"type"`
	Gen       int               `json:"gen"`
	Nonce     string            `json:"nonce,omitempty"`
	Key       resource.Key      `json:"key,omitempty"`
	Identity  resource.Identity `json:"identity,omitzero"`
	Execution string            `json:"execution"`
	Epoch     uint64            `json:"epoch"`
	Source    string            `json:"source"` // "stale holder", "emergency file"
}

// Execution is the summary of one run. It is written when the lock is taken and when it is released, so a run that died has no end.
type Execution struct {
	ID       string    `json:"id"`
	Stack    StackID   `json:"stack"`
	Verb     string    `json:"verb"`
	Of       string    `json:"of,omitempty"` // of a rollback: the execution that was rolled back
	Plan     string    `json:"plan,omitempty"`
	Template string    `json:"template,omitempty"` // absolute path
	Owner    Owner     `json:"owner"`
	Began    time.Time `json:"began"`
	Ended    time.Time `json:"ended,omitzero"`
	Result   string    `json:"result,omitempty"` // for a person
	Exit     int       `json:"exit"`             // once it has ended
	Only     []string  `json:"only,omitempty"`   // IDs that it was limited to; empty: all
	Gen      int       `json:"gen,omitempty"`    // set if the run removes one generation
	Basis    Basis     `json:"basis,omitzero"`
	// Counts says how many items had each result, by the result's word.
	Counts map[string]int `json:"counts,omitempty"`
	// Outputs are the stack's outputs after the run, sealed. If nil, those of an earlier run still apply.
	Outputs []Output `json:"outputs"`
}

// Output is one stack output.
type Output struct {
	Name        string      `json:"name"`
	Value       value.Value `json:"value"`
	Description string      `json:"description,omitempty"`
	Export      string      `json:"export,omitempty"` // the name by which other stacks find it
}
