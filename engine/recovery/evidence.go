package recovery

import (
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Evidence is all that Judge may use. Gatherer collects it; tests write it by hand.
type Evidence struct {
	Schema    *resource.Schema // nil if this program does not support the type
	Record    record.Record
	Place     resource.Key // the known parts of the address, if Record was made from a tombstone
	StoreID   string
	Ancestors []string // stores this one was imported or restored from
	Now       time.Time
	Sealer    value.Sealer

	Looked  bool          // false if only the store was read
	LookErr error         // why the read failed; never NotFound
	Wrong   string        // set if the client points at another account or machine than the record's (S2)
	Looks   []record.Look // the reads and their results
	Entered string        // a physical ID that the user typed; its object is always a candidate

	// Candidates are all objects found. For a taggable type, a nil Owner means that the tags could not be read.
	Candidates    []resource.Candidate
	Unread        []resource.Key           // objects that a search listed and could not read
	Partial       bool                     // a search may have missed objects
	Searches      int                      // how often the searches were made
	OwnEnds       bool                     // the create is of a link, and records prove all objects that it connects to be ours
	OwnParent     bool                     // the create is of a child without tags, and a record proves its parent to be ours
	Claims        map[string]record.Record // by physical ID: the other record that claims it
	Retired       []record.Record          // earlier generations of this resource
	Rivals        []record.Record          // other unfinished records of the type, which a candidate may fit as well (S13)
	Tombstones    []record.Tombstone       // the tombstones of this resource
	Stray         []record.Evidence        // acknowledgements from runs that could not commit them (S34, S36)
	Requests      []Request                // the service's status of each asynchronous create
	Reply         Reply                    // the reply to a custom resource's open request
	Repeatable    bool                     // the last create can be repeated exactly, and the resource is still wanted
	Removes       bool                     // the resource is being removed, so no create is repeated
	CapturesOther bool                     // a repeat may publish other code than the first try would have
	Steps         []record.Step            // journal of this resource, for the timeline; may be empty
}

// has reports whether a read found an object at key.
func (e *Evidence) has(key resource.Key) bool {
	return slices.ContainsFunc(e.Candidates, func(c resource.Candidate) bool { return c.Key.Equal(key) })
}

// SearchedAll reports whether the searches have read every object that could be ours. Otherwise an empty result proves
// nothing. A listed object that could not be read is ignored if another record claims it, or if another read has
// returned it.
func (e *Evidence) SearchedAll() bool {
	unexplained := func(key resource.Key) bool {
		_, claimed := e.Claims[e.Schema.Physical(key)]
		return !claimed && !e.has(key)
	}
	return !e.Partial && !slices.ContainsFunc(e.Unread, unexplained)
}

// running returns the last intent's request if it is still running, or nil.
func (e *Evidence) running() *Request {
	if e.Record.Intent == nil {
		return nil
	}
	for i := range e.Requests {
		r := &e.Requests[i]
		if r.State == resource.RequestRunning && r.Nonce == e.Record.Intent.Nonce {
			return r
		}
	}
	return nil
}
