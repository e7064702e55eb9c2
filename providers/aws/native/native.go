// Package native implements resource types from tables. Pass a schema and a [Table] to [Define].
//
// A table has the service's operations, and only what is unusual about them. By default, API members have the names of
// properties, and a removed property is reset to its default. Package logs is a small example.
//
// Three things are easy to miss:
//   - Choose Schema.Identity by what a second create does: the service refuses it (Named), overwrites (Upsert) or duplicates (Assigned).
//   - Mark a property WriteOnly if no read returns it, and Sensitive if it is a secret.
//   - If the service can only list, make the list Type.Read, and choose the object with Op.Pick.
//
// A read sends Type.Read, then the tags and each [Part] at the same time. An update sends ownership tags, removals, each [Write]
// in order, and the template's tags. A delete first confirms that the object is ours.
//
// A type never retries a create or a delete, and never fills in a value that the service did not return.
//
// Start with [Type] and [Op]. Each step of a resource's life then has its file: create.go, read.go, sync.go and delete.go.
// [Membership] and [Spread] serve types that are no object of their own, but entries in other objects.
package native

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
)

// Type is one resource type. Params are what a template says; members are what the service's API calls them.
type Type struct {
	Schema *resource.Schema // set by New, like Client
	Client *api.Client

	// List returns all objects, or all in a parent. A type without it is only looked up by its key.
	Create, Read, Delete, List Op
	Parts                      []Part
	PartsOf                    func(*resource.Observation) []Part // more parts, which depend on the object
	Writes                     []Write
	Tags                       Tags

	// From params to members and back.

	// Spell turns the name of a property into that of a member, or nil if they are the same.
	Spell func(string) string
	// Renames overrides Spell for "Name" or "Parent.Name". Dots nest the member: "ExpirationInDays": "Expiration.Days".
	Renames map[string]string
	// ToAPI and FromAPI convert what differs by more than its name.
	ToAPI, FromAPI func(value.Map) value.Map
	// Normalize rewrites params into the one form that reads return.
	Normalize func(value.Map) value.Map

	// Finding an object.

	// Address converts a key to the members that operations need. The default is the key itself.
	Address func(ctx context.Context, key value.Map) (value.Map, error)
	// Lookup returns the key for a natural key, or nil. The default is to search List.
	Lookup func(context.Context, resource.Query) (resource.Key, error)
	// Within names the params that List takes besides Schema.Parent.
	Within     []string
	ListsNames bool // List returns names, not objects
	Summaries  bool // List leaves out some params
	// Parents lists where to search when a query names no parent; nil searches nowhere.
	Parents func(context.Context) ([]resource.Key, error)

	// Reading it.

	UniqueID string   // the param or output that tells an object from a later one with the same key
	Created  string   // the member that says when it was created
	Required []string // a response without these is invalid
	Keyless  bool     // a read does not repeat the key
	Hidden   []string // params that a response may leave out although they are set
	// Unreadable corrects the error of the object's own read.
	Unreadable func(ctx context.Context, err error, key resource.Key) error
	// Unavailable says why a part that failed with err cannot be read although the object is ready; "" treats err as usual.
	Unavailable func(part value.Path, err error) string
	// Ready reports whether the service has finished its work. It is nil if changes are immediate.
	Ready func(answer value.Map) (ready bool, why string)
	// Deleting reports whether the service is deleting the object. It is nil if no read shows that.
	Deleting func(answer value.Map) bool
	// Adjust completes an observation, such as its Holds or Failed, before its parts are read; ReadMore adds what no Part can describe.
	Adjust   func(o *resource.Observation, answer value.Map)
	ReadMore func(ctx context.Context, o *resource.Observation, answer value.Map) error
	// Obstacles finds what would make the delete fail. It ignores errors, because the delete itself will tell.
	Obstacles func(ctx context.Context, address value.Map) []resource.Obstacle

	// Changing it.

	SilentCreate bool     // the response of a create does not name the object
	Identify     bool     // read the identity right after the create, for endpoints that drop the tags of a create
	ExistsCodes  []string // codes of a refused create that mean "exists", if a search finds something
	// Validate rejects a change that no call can make, before anything is sent.
	Validate func(resource.Change) error
	// Matches replaces the exact comparison that identifies an object without identity or nonce (S20).
	Matches func(recorded value.Map, o *resource.Observation) bool
	// Protection names the param that makes the service refuse a delete. Only the user turns it off (S42).
	Protection string
	// Protects reports whether a value of Protection is on. It is nil if that param is a boolean.
	Protects func(value.Value) bool
	// BeforeDelete runs once the object is confirmed as ours. It may wait, refuse, or report that the delete is under way.
	BeforeDelete func(ctx context.Context, o *resource.Observation, answer value.Map) (underWay bool, err error)
	// Refused corrects the error of a create or a write, InUse that of a delete.
	Refused func(ctx context.Context, err error, status int, params value.Map) error
	InUse   func(ctx context.Context, err error, key resource.Key) error
	// DeleteUsers deletes the other children of the object's parent that use the object; see resource.Delete.ParentGoes.
	DeleteUsers func(ctx context.Context, key resource.Key) error
	// Clear has the operation that removes a param, and Drops the one that removes one Member of it.
	Clear, Drops map[string]Op
	// MergesMaps is set if an update keeps the entries of a map that it omits, and removes those that it sends empty.
	MergesMaps bool
	// Outlives names the shared lists whose members would outlive the object. A delete first removes the recorded ones.
	Outlives []string
	// Reset is written for an unset param without a default.
	Reset map[string]func(desired value.Map) value.Value
}

// Part is a separate read for some params.
type Part struct {
	Op
	Params []string
	// If decides from the object's own response whether the call is needed; nil for always.
	If func(answer value.Map) bool
	// Store puts the response into the observation. The default copies Params by name.
	Store   func(o *resource.Observation, answer value.Map)
	Path    value.Path // where a failure leaves its gap, if the part is nested in a param
	Settles bool       // the part decides readiness, so brief reads need it too
}

// Write is an operation that changes some params.
type Write struct {
	Op
	Params      []string // nil: every mutable param that no other write has
	Together    []string // params that are all sent when one is
	Everything  bool     // the call replaces the object, so all its params are sent
	AfterCreate bool     // the create cannot carry these params
	// Unless reports that an object with these params does not take the call.
	Unless func(params value.Map) bool
	// Steps plans the calls if one is not enough.
	Steps func(c resource.Change, params []string) []Step
	// Others are further operations that Steps may name, for the list of IAM actions.
	Others []Op
}

// skippedFor reports whether an object with these params does not take the call.
func (w Write) skippedFor(params value.Map) bool { return w.Unless != nil && w.Unless(params) }

// Step is one call of a write that takes several.
type Step struct {
	Op      Op // defaults to the write's
	Detail  string
	Params  []string // what the call writes; nil for the write's changed params and those in Members
	Members value.Map
	// ShowsWitness is set if the answer has the new value of the schema's Witness.
	ShowsWitness bool
}

// Provider implements resource.Provider, resource.Finder and resource.Expander.
type Provider struct{ Type }

// New returns the provider of a table, for types that override some of its methods.
func New(c *api.Client, s *resource.Schema, t Type) *Provider {
	t.Client = c
	t.Schema = s
	return &Provider{t}
}

// Table opens a type that its table describes in full.
func Table(table func(*api.Client) Type) Opener {
	return func(c *api.Client, s *resource.Schema) resource.Provider { return New(c, s, table(c)) }
}

// Table returns the table, also of a provider that embeds this one.
func (p *Provider) Table() *Type { return &p.Type }

// Schema implements resource.Provider.
func (p *Provider) Schema() *resource.Schema { return p.Type.Schema }

// Expand implements resource.Expander.
func (p *Provider) Expand(_ context.Context, params value.Map) (value.Map, error) {
	if p.Normalize == nil {
		return params, nil
	}
	return p.Normalize(params), nil
}

// describe completes the schema with what the table says about calls.
func (t *Type) describe() {
	s := t.Schema
	s.Create = t.Create.Name
	s.Delete = t.Delete.Name
	s.Settles = t.Ready != nil
	s.Normalize = t.Normalize
	if s.Unsent == nil {
		s.Unsent = t.unsent
	}
	s.Obstacles = t.Obstacles != nil
}
