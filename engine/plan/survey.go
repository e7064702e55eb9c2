package plan

import (
	"time"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
)

// Survey is what a stack's tags say after its store was lost (S59).
type Survey struct {
	Stack    record.StackID `json:"stack"`
	Stores   []string       `json:"stores"`           // IDs in the tags of Found
	Found    []Surveyed     `json:"found"`            // newest first
	Untagged []Surveyed     `json:"untagged"`         // no tags tell whose they are; Physical names an object that fits
	Missing  []Surveyed     `json:"missing"`          // the next deploy creates them
	Custom   []Surveyed     `json:"custom,omitempty"` // no search finds what their handlers made
	Unnamed  []string       `json:"unnamed"`          // ARNs with the stack's tags that are not in Found

	// Records stand for Found. The next deploy compares their objects with the template.
	Records []record.Record `json:"-"`
	// Unproven are the resources that a create could double. Each gets a note that blocks it.
	Unproven []Surveyed `json:"-"`
	// Basis and Outputs are kept as after a deploy. They are not sealed, because the store that has the key may not exist yet.
	Basis   record.Basis              `json:"-"`
	Outputs []template.ResolvedOutput `json:"-"`
}

// Surveyed is one resource of a Survey.
type Surveyed struct {
	ID        string    `json:"id"`
	Type      string    `json:"type"`
	Physical  string    `json:"physical,omitempty"`
	CreatedAt time.Time `json:"createdAt,omitzero"` // zero where the service does not say
}
