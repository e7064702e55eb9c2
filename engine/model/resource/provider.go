// Package resource is the contract between the engine and the providers.
//
// A [Schema] describes a type, and a [Provider] reads, creates, updates and deletes its objects. A [Cloud] hands out providers for one
// verified account and region. Failures are an [*Error], which says whether the request may have been executed. Optional abilities, such
// as [Finder] and [Expander], are separate interfaces.
//
// A provider keeps no state, and never merges what it was asked for into what it read. Each Create, Call and Delete makes exactly one
// changing call, so that the engine can journal it first and decide the order. What a call changes beside its own resource is a [SideEffect].
//
// Start with Provider in provider.go, then Schema in schema.go and Error in errors.go.
package resource

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/model/value"
	"reclaim/engine/support/optional"
)

// Create is one create. Params are resolved: nothing unknown. Tags are the ownership tags to set with it.
type Create struct {
	Key    Key // empty for Assigned types
	Params value.Map
	Tags   Tags
	Token  string
	// Spare forbids the side effects that have a host or remove an object; see SideEffecter.
	Spare bool `json:"-"`
	// Accepted gets the ID of an asynchronous request before any waiting, so that it can be journaled. It may be nil.
	Accepted func(request string) `json:"-"`
}

// Created acknowledges a create. It may come with an error if the service failed half way; Incomplete then says that the object exists.
type Created struct {
	Key      Key
	Identity Identity
	Output   value.Map
	ServedAt time.Time
	// Unsent names top-level params of the Create that this call could not carry and Sync must add.
	Unsent []string
	// Incomplete is the service's reason for giving up half way. The object at Key is ours and occupies its name.
	Incomplete string
	// Running names the request if it was not waited for (Patience).
	Running string
}

// Change asks Sync for the calls that bring an object from observed to desired.
type Change struct {
	Key      Key
	Desired  value.Map
	Recorded value.Map    // what we last wrote, or were writing; members of shared collections not in here are not ours
	Observed *Observation // never nil
	// Declared are the template's own params. Desired also has the live values that a write must keep. Declared may have unknown values
	// and references to secrets. If it is nil, the params that Write names count as declared.
	Declared value.Map
	// Omit are undeclared paths, and those of unedited write-only values, to leave out of the calls. Only a Patched type gets any.
	Omit []value.Path
	// Acknowledged is Recorded without what an unfinished write was changing.
	Acknowledged value.Map
	// Write names the top-level params to write, as the diff decided. Sync touches no other.
	Write []string
	// Overwrites is set if somebody else has changed one of them since the last deploy.
	Overwrites bool
	// Own are ownership tags to add (adoption); nil to leave them.
	Own Tags
	// Disown names the ownership tags to remove.
	Disown []string
	// Spare is as in Create.
	Spare bool
	// ForceDeployment asks for a new deployment, even if nothing is to be written; see Deployments.
	ForceDeployment bool
	// Policy is only set for a RolloutProvider.
	Policy Policy
}

// Call is one changing call, run by the engine after it was shown and journaled.
type Call struct {
	Name   string   // the operation: "PutRolePolicy"
	Detail string   // its subject: "inline policy table"
	Params []string // top-level params that it sends; a blocked one stops the call (S30)
	Run    func(context.Context) error
	// Omitted are the paths of Change.Omit that the call leaves out. Their params count among Params.
	Omitted []value.Path
	// Excluded are the paths of the read that the call leaves out because the service is known to reject them.
	Excluded []value.Path
	// Promised returns what the type's Witness must be once Run has succeeded, or Absent if that is unknown. It may be nil.
	Promised func() value.Value
}

// ParamsOf returns the params that some calls send.
func ParamsOf(calls []Call) (params []string) {
	for _, c := range calls {
		params = append(params, c.Params...)
	}
	return params
}

// OmittedBy returns the paths that some calls leave out at the user's request.
func OmittedBy(calls []Call) (paths []value.Path) {
	for _, c := range calls {
		for _, path := range c.Omitted {
			if !slices.Contains(paths, path) {
				paths = append(paths, path)
			}
		}
	}
	return paths
}

// Delete asks for the deletion of exactly the object that Expect names (S20).
type Delete struct {
	Key      Key
	Expect   Identity
	Nonce    string    // our nonce, when the object is known to carry it
	Recorded value.Map // identifies an object without an identity, and says which members are ours
	Consent  bool      // data may be destroyed (S25)
	Snapshot bool      // complete a snapshot first; needs Schema.Snapshots
	Spare    bool      `json:"-"` // as in Create
	// Throwaway says that the object began empty in a throwaway stack, so that content which is in the way goes with it. It needs Consent.
	Throwaway bool
	// Successor is set if the object is a revision whose place another existing revision takes.
	Successor *Successor `json:"-"`
	// Left gets a sentence about each thing that the delete leaves in the account, such as a snapshot. It may be nil.
	Left func(note string) `json:"-"`
}

// Leave reports something that the delete leaves in the account.
func (d Delete) Leave(note string) {
	if d.Left != nil {
		d.Left(note)
	}
}

// Query asks a Finder for candidates. Nonce, tags and name each widen the search; Key narrows it to a parent.
type Query struct {
	Nonce    string
	Stack    string // with Resource: our stack and resource tags
	Resource string
	// Key is Schema.Place of the params. With a natural key, Find returns the object that has it. For an untaggable Assigned type it
	// returns all children of the parent, and the engine compares them. Without the parent it finds nothing.
	Key Key
	// Marked asks a NonceOnly type for every child of the parent that has a nonce.
	Marked bool
	Like   value.Map // the create's params; a taggable type uses them to list objects with the same name
	// Part asks a Cloud Control type for the objects whose key contains this text.
	Part string
	// Older are the physical IDs of objects that existed before the one sought. The search may leave them out.
	Older []string
	// Memo allows a quick search, as before a create: it may reuse earlier lists, and leave objects unread that are unlikely to match.
	Memo *Memo
}

// Candidate is an object that a search found.
type Candidate struct {
	Observation
	ByNonce, ByTags, ByName bool // how it was found
	ByKey                   bool // has the natural key
	Unread                  bool // was only listed, so it has nothing but its key and may or may not match
}

// Provider manages one type. Errors are *Error.
type Provider interface {
	Schema() *Schema
	// Read returns the object at key. NotFound means that the service said so, after all pages.
	Read(ctx context.Context, key Key) (*Observation, error)
	// Create makes exactly one changing call.
	Create(ctx context.Context, c Create) (Created, error)
	// Sync returns the calls, in order; none when nothing is to do. It calls nothing itself.
	Sync(c Change) ([]Call, error)
	// Unmake returns the calls that must come before Delete (detaching our own policies), in order; often none.
	// It returns an error where observed shows that the delete would be refused (S42).
	Unmake(d Delete, observed *Observation) ([]Call, error)
	// Delete reads the identity again and makes one deleting call. Gone already is NotFound.
	Delete(ctx context.Context, d Delete) error
}

// RequestState is the state of an asynchronous request.
type RequestState string

const (
	RequestUnknown RequestState = "" // the service does not know the request, or no longer
	RequestRunning RequestState = "running"
	RequestDone    RequestState = "done"
	RequestFailed  RequestState = "failed"
)

// Request is the status of an asynchronous create or update.
type Request struct {
	State RequestState
	Key   Key   // the object that it may have created, if the service names one
	Err   error // why it failed; AlreadyExists: Key is somebody else's
	// EndedAt is by the service's clock. The consistency window starts then.
	EndedAt  time.Time
	ServedAt time.Time
}

// Requester is a Provider that can read the status of a request that it passed to Create.Accepted.
type Requester interface {
	Request(ctx context.Context, name string) (Request, error)
}

// Bodied is a Provider that can give the exact bytes of a create, the same each time. A token is safe only for an identical request, so
// the engine compares their hash before it repeats one (S11).
type Bodied interface {
	Body(Create) ([]byte, error)
}

// Finder is a Provider that can search for objects. It returns all pages, or some with a *PartialSearch, or another error.
type Finder interface {
	Find(ctx context.Context, q Query) ([]Candidate, error)
}

// Expander is a Provider that normalizes params and adds derived ones, such as the hash of a local file, before the engine uses them.
//
// Expand changes nothing, and is idempotent. It may read local files, and may ask which account and region it works in, as a rule does to
// check the ARN of its event bus. A param derived from an unknown one is unknown. If a dependency may still change the files, a plan shows
// the derived params as unknown, and the deploy expands them again.
type Expander interface {
	Expand(ctx context.Context, params value.Map) (value.Map, error)
}

// Normalized spells params as records do. It ignores errors: code that is not built yet changes no key.
func Normalized(ctx context.Context, cloud Cloud, typ string, params value.Map) value.Map {
	p, _ := cloud.Provider(typ)
	if e, ok := p.(Expander); ok {
		if full := optional.Value(e.Expand(ctx, params)); full != nil {
			return full
		}
	}
	return params
}

// LingeringProvider is a Provider whose objects hold on to something for a while after they are gone. What they depend on must stay until then.
type LingeringProvider interface {
	// Held names what a deleted object with these params still holds, or returns "". It only reads.
	Held(ctx context.Context, key Key, params value.Map) (string, error)
}

// DependentFinder is a Provider that can explain a delete which the service has refused as InUse.
type DependentFinder interface {
	// Dependents describes the objects that use an object, as far as the provider can read them.
	Dependents(ctx context.Context, key Key) []string
}

// Held asks a provider that may be no LingeringProvider.
func Held(ctx context.Context, p Provider, key Key, params value.Map) (string, error) {
	if r, ok := p.(LingeringProvider); ok {
		return r.Held(ctx, key, params)
	}
	return "", nil
}
