package plan

import (
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
)

// Survey is the result of searching AWS by tags for a stack's resources, in order to rebuild a lost store (S59).
type Survey struct {
	Stack    record.StackID `json:"stack"`
	Stores   []string       `json:"stores"`           // the store IDs in the tags of Found
	Found    []Surveyed     `json:"found"`            // newest first
	Untagged []Surveyed     `json:"untagged"`         // ownership is not proven by tags; Physical is a likely match
	Missing  []Surveyed     `json:"missing"`          // not found; the next deploy creates those that are not Unproven
	Custom   []Surveyed     `json:"custom,omitempty"` // custom resources, which no search can find
	Unnamed  []string       `json:"unnamed"`          // ARNs with the stack's tags that are not in Found

	// Records are the rebuilt records of the Found resources. The next deploy compares their objects with the template.
	// Like Basis, their params still have unhashed secrets.
	Records []record.Record `json:"-"`
	// Baselines has, by logical ID, the comparison from which a record's first echo is made. That needs the store's key.
	Baselines map[string]diff.Input `json:"-"`
	// Assumed lists the unreadable values that Records have from the template, as ID.Property.
	Assumed []string `json:"-"`
	// Unproven lists the resources that a create could duplicate. Each gets a tombstone that blocks the create.
	Unproven []Surveyed `json:"-"`
	// Basis and Outputs are stored as they would be after a deploy. Their secrets are not hashed yet, because the store
	// that holds the hash key may not exist.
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
