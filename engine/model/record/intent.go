package record

import (
	"slices"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
)

// Intent describes a create request. A run commits the intent before it sends the request, so that a recovery can find
// the object after a crash. Only Attempts changes afterwards.
type Intent struct {
	Nonce     string        `json:"nonce"`
	Token     string        `json:"token,omitempty"`
	Body      string        `json:"body,omitempty"` // keyed hash of the request body, for a resource.Bodied provider
	RunID     string        `json:"execution"`
	At        time.Time     `json:"at"`
	Offset    time.Duration `json:"offset"` // service's clock minus ours, at the preflight
	Name      string        `json:"name,omitempty"`
	Key       resource.Key  `json:"key,omitempty"` // the new object's key; empty if the service assigns it
	Params    value.Map     `json:"params"`        // the params of the request; sealed
	Preflight Preflight     `json:"preflight"`
	Attempts  []Attempt     `json:"attempts"`
	// DeleteFirst is set if the previous generation was deleted to make room for this generation.
	DeleteFirst bool `json:"deleteFirst,omitempty"`
	// Replaces is the generation that this create replaces, or 0. A rollback restores that generation (S23).
	Replaces int `json:"replaces,omitempty"`
}

// Preflight is the result of the read before a create (S5). An incomplete search cannot prove that an object is absent,
// so it sets neither At nor Absent.
type Preflight struct {
	At       time.Time          `json:"at,omitzero"`        // the service's time of the read; zero for an empty list
	Absent   bool               `json:"absent"`             // no object existed at the key
	Existing []string           `json:"existing,omitempty"` // Assigned: IDs of the objects that were already there
	Identity *resource.Identity `json:"identity,omitempty"` // the object that existed at the key
	Source   string             `json:"source"`             // the read's operation, such as "GetRole"
}

// Attempt is one sending of a create request.
type Attempt struct {
	N         int             `json:"n"`
	RunID     string          `json:"execution"`
	SentAt    time.Time       `json:"sentAt"` // local clock, corrected by Intent.Offset for comparison with the service's
	Outcome   verdict.Outcome `json:"outcome"`
	Code      string          `json:"code,omitempty"`
	RequestID string          `json:"requestId,omitempty"`
	Message   string          `json:"message,omitempty"`
	// Request is the service's ID of an asynchronous request, once it is known.
	Request string `json:"request,omitempty"`
	// Spent is set once the request has ended. Repeating its client token would only return the same result.
	Spent bool `json:"spent,omitempty"`
	// Retries is set on a refusal that the run meant to wait out, such as a role that is not visible yet.
	Retries bool `json:"retries,omitempty"`
}

// MaybeExecuted reports whether the attempt may have created an object.
func (a Attempt) MaybeExecuted() bool {
	return a.Outcome != verdict.Rejected && a.Outcome != verdict.Exists
}

// Settled returns a smaller copy of a finished create's intent. The copy omits the key and params, which the record now
// has, and Preflight.Existing, which can list thousands of IDs.
func (i *Intent) Settled() *Intent {
	if i == nil {
		return nil
	}
	c := *i
	c.Key = nil
	c.Params = nil
	c.Preflight.Existing = nil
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

// Maker returns the ID of the run that created the object: the run whose attempt was acknowledged, or else the only run
// whose attempts may have been executed. It returns "" if several runs qualify, and the intent's run if none does.
func (i *Intent) Maker() string {
	maker := ""
	for _, a := range i.Attempts {
		switch {
		case a.Outcome == verdict.Acknowledged:
			return a.RunID
		case !a.MaybeExecuted():
		case maker != "" && maker != a.RunID:
			return ""
		default:
			maker = a.RunID
		}
	}
	if maker == "" {
		return i.RunID
	}
	return maker
}

// Confirmed reports whether an attempt of the intent was acknowledged.
func (i *Intent) Confirmed() bool {
	return slices.ContainsFunc(i.Attempts, func(a Attempt) bool { return a.Outcome == verdict.Acknowledged })
}

// Accepted reports whether AWS has said that it created the object, or that it has begun to.
func (i *Intent) Accepted() bool { return i.Confirmed() || i.Request() != "" }

// MaybeExecuted reports whether any attempt may have created an object.
func (i *Intent) MaybeExecuted() bool { return slices.ContainsFunc(i.Attempts, Attempt.MaybeExecuted) }

// Unanswered reports whether an attempt got no response, so that AWS may still execute it.
func (i Intent) Unanswered() bool {
	return slices.ContainsFunc(i.Attempts, func(a Attempt) bool { return a.MaybeExecuted() && a.Outcome != verdict.Acknowledged })
}
