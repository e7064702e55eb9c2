package recovery

import (
	"time"

	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// Evidence is all that Judge may use. Gatherer collects it; tests write it by hand.
type Evidence struct {
	Schema    *resource.Schema // nil: the type is not supported by this program
	Record    record.Record
	StoreID   string
	Ancestors []string // stores this one was imported or restored from
	Now       time.Time
	Sealer    value.Sealer

	Looked  bool          // false: opened from the store alone
	LookErr error         // the look gave no answer; never NotFound, which is one
	Wrong   string        // why the look was made in another place than the record's (SAFETY S2); "" when it was not
	Looks   []record.Look // what was asked, and what it said
	Entered string        // physical ID that an operator typed; its object is a candidate however it was found

	// Candidates are all objects found, unjudged. Owner nil on a taggable type: whose it is could not be read.
	Candidates []resource.Candidate
	Claims     map[string]record.Record // by physical ID: the live record of another resource that claims it
	Retired    []record.Record          // earlier generations of this resource
	Rivals     []record.Record          // other unfinished records of the type, which a candidate may fit as well (S13)
	Tombstones []record.Tombstone       // of this resource
	Stray      []record.Evidence        // acknowledgements that came in outside a hold (S34, S36)
	Requests   []Request                // what the service says of the creates that it has named
	Reply      Reply                    // to a custom resource's open request
	Again      bool                     // the last create can be sent again as it was: nothing of it is lost, and nobody removes the resource
	Removes    bool                     // the resource is to go: nothing is sent again for it
	Steps      []record.Step            // journal of this resource, for the timeline; may be empty
}

// Request is what the service says of the create of one intent.
type Request struct {
	Nonce, Name string
	resource.Request
}

// made reports whether the request made, or may have made, the object at key. What it found there is somebody else's.
func (r *Request) made(key resource.Key) bool {
	return (r.State == resource.RequestDone || r.State == resource.RequestFailed) && len(r.Key) > 0 && r.Key.Equal(key) && !resource.Is(r.Err, resource.AlreadyExists)
}

func (r *Request) failed() bool { return r != nil && r.State == resource.RequestFailed }

// why is the reason of a failure in the service's words.
func (r *Request) why() string {
	if r.Err == nil {
		return words.NoReason.With().String()
	}
	return r.Err.Error()
}
