package record

import (
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Custom is what a record keeps of a custom resource beside its params and output.
type Custom struct {
	StackID string `json:"stackId,omitempty"`
	// Secrets is where the values behind the record's keyed hashes are kept (S49).
	Secrets string `json:"secrets,omitempty"`
	// Absent has the targets (resource.Target) that a read found missing just before the handler was asked to work on them.
	// Only a throwaway stack reads them.
	Absent []string `json:"absent,omitempty"`
	// DefaultID is set if the last response said that the physical ID is the name of the handler's log stream.
	DefaultID bool `json:"defaultId,omitempty"`
	// Request is open: it may have been sent, and no answer is recorded (S47).
	Request Request `json:"request,omitzero"`
}

// Request is one request to a handler.
type Request struct {
	ID         string               `json:"id"`
	Type       resource.RequestType `json:"type"`
	Execution  string               `json:"execution"`
	Properties value.Map            `json:"properties,omitempty"` // sealed
	Old        value.Map            `json:"old,omitempty"`        // of an Update; sealed
	Bucket     string               `json:"bucket,omitempty"`     // of the answer, whose key follows from ID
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

// SetRequest opens a request, or closes it with the zero Request. Copies of the record keep what they had.
func (r *Record) SetRequest(q Request) {
	custom := *r.Custom
	custom.Request = q
	r.Custom = &custom
}
