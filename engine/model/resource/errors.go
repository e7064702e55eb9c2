package resource

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"reclaim/engine/model/value"
)

// Kind classifies an error by wire code.
type Kind string

const (
	NotFound      Kind = "not found"
	AlreadyExists Kind = "already exists"
	ReadInvalid   Kind = "read invalid" // the answer could not be understood
	AccessDenied  Kind = "access denied"
	Expired       Kind = "credentials expired"
	Throttled     Kind = "throttled"
	Busy          Kind = "busy"
	Cooldown      Kind = "cooldown"
	InUse         Kind = "in use"
	NotReady      Kind = "dependency not ready"
	Rejected      Kind = "rejected"  // the service refused the request: it was not executed
	Uncertain     Kind = "uncertain" // it may or may not have been executed
	// NeedsReplacement means that the service cannot make the update in place (see MaybeMutable). Nothing was changed.
	NeedsReplacement Kind = "needs replacement"
	// Expiring means that the service refuses a delete because nobody has confirmed the object, and will remove it by itself.
	Expiring Kind = "not confirmed"
	// Replicated means that the service refuses a delete until it has removed its own copies of the object, which takes hours.
	Replicated Kind = "still replicated"
	// IdentityMismatch means that an unexpected object is at the key (S20). Nothing was changed.
	IdentityMismatch Kind = "another object"
)

// Error is what providers return.
type Error struct {
	Kind      Kind
	Op        string    // the operation: "CreateRole"
	Code      string    // the service's code: "EntityAlreadyExists"
	RequestID string    // as the service gave it
	Executed  Tri       // was the request carried out
	Blockers  []string  // for InUse: what is in the way
	Final     bool      // of a refusal or denial: no new dependency can be the cause, as with a quota (S14)
	Conflict  Conflict  // of a refused create: how the service says that another object is in the way
	ServedAt  time.Time // the service's Date of the answer, where there was one
	Refusal   Refusal   // of a request that was accepted and then failed
	Err       error     // the cause; never match on its text

	// Undeclared are the paths that the service's message mentions, and that the update had only because a read showed them.
	Undeclared []value.Path
}

// Conflict is the way in which an existing object keeps a new one from being created. It is "" for any other error.
type Conflict string

const (
	// Duplicate means that an object with the same name or properties exists.
	Duplicate Conflict = "duplicate"
	// OnlyOne means that the parent or the account allows one such object, and has one.
	OnlyOne Conflict = "only one"
)

// ConflictOf returns the Conflict of err, or "".
func ConflictOf(err error) Conflict {
	e, ok := errors.AsType[*Error](err)
	switch {
	case !ok:
		return ""
	case e.Conflict == "" && e.Kind == AlreadyExists:
		return Duplicate
	}
	return e.Conflict
}

// Refusal says that the service turned down a create that it had accepted. One create can be several steps, and an earlier one may have
// left an object. So it counts as not executed only once a search has found nothing (S10).
// An update can end so too. It is over, but any of its values may have been written (S86).
type Refusal string

const (
	// RefusedUpFront is a failed check that comes before the first step. The search need not wait.
	RefusedUpFront Refusal = "up front"
	// RefusedMidway may have come at any step. The search counts only after the consistency window.
	RefusedMidway Refusal = "midway"
)

// RefusalOf returns the Refusal of err, or "".
func RefusalOf(err error) Refusal {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Refusal
	}
	return ""
}

// TraceHint follows an answer that Reclaim did not expect.
const TraceHint = "to record AWS's responses, add --trace FILE"

func (e *Error) Error() string {
	var b strings.Builder
	if e.Op != "" {
		b.WriteString(e.Op + ": ")
	}
	if e.Kind == Uncertain && e.Executed == No { // a failed read changed nothing
		b.WriteString("no answer")
	} else {
		b.WriteString(string(e.Kind))
	}
	if e.Code != "" {
		fmt.Fprintf(&b, " (%s)", e.Code)
	}
	if e.Err != nil {
		b.WriteString(": " + e.Err.Error())
	}
	if len(e.Blockers) > 0 {
		b.WriteString("; in the way: " + strings.Join(e.Blockers, ", "))
	}
	if e.Kind == ReadInvalid {
		b.WriteString("; " + TraceHint)
	}
	return b.String()
}

// Answer is the service's own sentence with its code, such as "Rate exceeded (Throttling)". It is "" if the service did not answer.
func (e *Error) Answer() string {
	if e.Code == "" || e.Err == nil {
		return ""
	}
	return strings.TrimSuffix(e.Err.Error(), " (request "+e.RequestID+")") + " (" + e.Code + ")"
}

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// Recorded is an Error as a record keeps it: the text of the error, or of its cause.
type Recorded string

func (r Recorded) Error() string { return string(r) }

// Is reports whether target is the error that was recorded.
func (r Recorded) Is(target error) bool {
	e, ok := target.(*Error)
	if !ok || e.Err == nil {
		return false
	}
	return string(r) == e.Error() || string(r) == e.Err.Error()
}

// KindOf returns the Kind of err, or "" for nil. Unclassified errors, cancellations and timeouts are Uncertain.
func KindOf(err error) Kind {
	if err == nil {
		return ""
	}
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Kind
	}
	return Uncertain
}

// Unquoted returns err without its texts, which may quote a secret of the request (S32).
func Unquoted(err error) error {
	e, ok := errors.AsType[*Error](err)
	switch {
	case err == nil, ok && e.Kind == Expired: // the text about expired credentials says how to renew them
		return err
	case ok:
		bare := *e
		bare.Err = nil
		bare.Blockers = nil
		return &bare
	}
	return errors.New("it cannot be used")
}

// Is reports whether err is of kind k.
func Is(err error, k Kind) bool { return err != nil && KindOf(err) == k }

// DefinitelyNotExecuted reports whether err proves that the request changed nothing (S10 "rejected").
func DefinitelyNotExecuted(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Executed == No
}

// Interrupted reports whether err is the end of our own context.
func Interrupted(err error) bool {
	return errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
}

// Tri is yes, no or unknown.
type Tri string

const (
	Yes     Tri = "yes"
	No      Tri = "no"
	Perhaps Tri = "unknown"
)
