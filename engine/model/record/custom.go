package record

import (
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Custom is the additional state in the record of a custom resource.
type Custom struct {
	StackID string `json:"stackId,omitempty"`
	// Secrets is the location of the encrypted secret properties. The record has only their keyed hashes (S49).
	Secrets string `json:"secrets,omitempty"`
	// Unmarked lists the attributes that are hashed although the handler responded without NoEcho; see value.AsUnmarked.
	Unmarked []string `json:"unmarked,omitempty"`
	// Absent lists the targets (resource.Target) that did not exist just before the handler's request. Only the deploy of
	// a throwaway stack checks this.
	Absent []string `json:"absent,omitempty"`
	// DefaultID is set if the last response said that the physical ID is the name of the handler's log stream.
	DefaultID bool `json:"defaultId,omitempty"`
	// Request is the open request: it may have been sent, and no response is recorded (S47).
	Request Request `json:"request,omitzero"`
}

// Request is one request to a handler.
type Request struct {
	ID         string               `json:"id"`
	Type       resource.RequestType `json:"type"`
	RunID      string               `json:"execution"`
	Properties value.Map            `json:"properties,omitempty"` // sealed
	Old        value.Map            `json:"old,omitempty"`        // the previous properties, for an Update; sealed
	Bucket     string               `json:"bucket,omitempty"`     // receives the response, under a key derived from ID
	SentAt     time.Time            `json:"sentAt"`
	Deadline   time.Time            `json:"deadline"`
	URLExpires time.Time            `json:"urlExpires,omitzero"`
	Delivery   string               `json:"delivery,omitempty"` // the service's ID, once it has accepted the request
}

// HasSecrets reports whether the handler receives a secret with the request.
func (q Request) HasSecrets() bool {
	return value.OfMap(q.Properties).HasSensitive() || value.OfMap(q.Old).HasSensitive()
}

// OpenRequest returns the request that the record's handler has not answered, nil if there is none.
func (r *Record) OpenRequest() *Request {
	if r == nil || r.Custom == nil || r.Custom.Request.ID == "" {
		return nil
	}
	return &r.Custom.Request
}

// SetRequest stores an open request, or clears it if q is zero. Copies of the record are not affected.
func (r *Record) SetRequest(q Request) {
	custom := *r.Custom
	custom.Request = q
	r.Custom = &custom
}
