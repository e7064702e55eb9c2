package resource

import (
	"time"

	"reclaim/engine/model/value"
)

// Observation is what one read returned, in template form, unmerged. Absent means not returned.
type Observation struct {
	Key       Key
	Params    value.Map // without ownership and system tags
	Output    value.Map
	Identity  Identity
	Owner     Tags
	CreatedAt time.Time // the service's clock; zero when it does not say
	ServedAt  time.Time // the service's Date of the answer; the local clock for local types
	Gaps      map[value.Path]Gap
	Ready     bool
	NotReady  string // why it is not Ready yet, or has failed
	Failed    bool   // the service has given up: waiting will not make it Ready
	// Backfilling names an index that the service is filling, if nothing else keeps the object from being Ready.
	Backfilling string `json:"-"`
	// Holds is the service's last count of Schema.Data, or "". It lags, so it is only shown and never decides anything.
	Holds string
	// ReservedTags are the aws: tags of a list exactly as they were read, for a provider that must repeat them. Owner has them too.
	ReservedTags []value.Value `json:"-"`
	// Obstacles is only read on request (Need).
	Obstacles []Obstacle `json:"-"`
	// Principals resolves the unique IDs in a policy document. It is nil if they were not looked up.
	Principals *Principals
	// Sources names the call that each kind of evidence came from, for "ListRoleTags, 4 s ago": "tags", "object".
	Sources map[string]string
}

// Principals maps unique IDs in a policy document to the roles of one account.
type Principals struct {
	Account string
	Live    map[string]string // unique ID to ARN; "": no role of the account has it
}

// Gap says why a field is absent from a read.
type Gap struct {
	Kind   GapKind `json:"kind"`
	Reason string  `json:"reason,omitempty"` // for people
}

// GapKind is the kind of a Gap.
type GapKind string

const (
	GapWriteOnly   GapKind = "write-only"
	GapNotReturned GapKind = "not returned"
	GapDenied      GapKind = "denied"      // the field's own call was denied, or the service says it cannot give it: blocked
	GapUndecodable GapKind = "undecodable" // came back in a form that cannot be read: invalid
)
