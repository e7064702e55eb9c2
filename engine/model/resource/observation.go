package resource

import (
	"maps"
	"time"

	"reclaim/engine/model/value"
)

// Observation is the result of reading an object, in the form of a template's properties. It contains only what the
// service returned.
type Observation struct {
	Key       Key
	Params    value.Map // without ownership and system tags
	Output    value.Map
	Identity  Identity
	Owner     Tags
	CreatedAt time.Time // by the service's clock; zero if not returned
	ServedAt  time.Time // the response's Date header, or the local time for local types
	Gaps      map[value.Path]Gap
	Ready     bool
	NotReady  string // why it is not Ready yet, or has failed
	Failed    bool   // the service has given up: waiting will not make it Ready
	// Partial is set if the object is changing, and the service has refused to show its tags or another part. The
	// refused parts are among the Gaps.
	Partial bool `json:"-"`
	// Deleting is set if the read shows that the service is deleting the object. Most types have no such status.
	Deleting bool `json:"-"`
	// OutsideWitness is the live value of a Witness that is an output, if Output has the recorded value instead.
	OutsideWitness value.Value `json:"-"`
	// Backfilling names an index that the service is filling, if nothing else keeps the object from being Ready.
	Backfilling string `json:"-"`
	// Contents is the service's latest count of the object's data, or "". The count may be stale, so it is only displayed.
	Contents string
	// ReservedTags has the aws: tags in their original form, for updates that must send them back. Owner also has them.
	ReservedTags []value.Value `json:"-"`
	// Unlisted has the top-level members of a read that the schema lacks. An update of a Patched type sends them back.
	Unlisted value.Map `json:"-"`
	// Obstacles lists what would make a delete fail. It is set only if Need.Obstacles asks for it.
	Obstacles []Obstacle `json:"-"`
	// Principals resolves the unique IDs in a policy document. It is nil if they were not looked up.
	Principals *Principals
	// Sources maps "tags" and "object" to the operation that returned each, for evidence such as "ListRoleTags, 4 s ago".
	Sources map[string]string
}

// At returns the value at a path of the params or of the unlisted members.
func (o *Observation) At(path value.Path) value.Value {
	all := value.Map{}
	maps.Copy(all, o.Unlisted)
	maps.Copy(all, o.Params)
	return value.OfMap(all).At(path)
}

// IsChanging reports whether the service is still creating, updating or deleting the object. The service may then
// refuse any call except the read of the object's status.
func (o *Observation) IsChanging() bool { return o.Deleting || (!o.Ready && !o.Failed) }

// Principals maps unique IDs in a policy document to the roles of one account.
type Principals struct {
	Account string
	Live    map[string]string // maps a unique ID to its role's ARN, or to "" if no role has the ID
}

// Gap says why a field is absent from a read.
type Gap struct {
	Kind   GapKind `json:"kind"`
	Reason string  `json:"reason,omitempty"` // for display
}

// GapKind is the kind of a Gap.
type GapKind string

const (
	GapWriteOnly   GapKind = "write-only"
	GapNotReturned GapKind = "not returned"
	GapDenied      GapKind = "denied"      // the service denied or could not serve the read of this field
	GapUndecodable GapKind = "undecodable" // the returned value could not be parsed
)
