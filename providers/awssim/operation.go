package awssim

import (
	"strings"
	"time"
)

// operation is one entry of a service's table.
type operation struct {
	name   string
	target []string // params that name its object; the first one present counts
	run    handler
}

// changing reports whether the operation may change anything.
func (o operation) changing() bool {
	for _, verb := range []string{"Get", "List", "Describe", "Filter", "Head", "BatchGet", "Scan", "AssumeRole"} {
		if strings.HasPrefix(o.name, verb) {
			return false
		}
	}
	return o.name != ""
}

// handler serves a call. The server's lock is held.
type handler func(*Server, *call) (any, *failure)

// on returns a handler that first finds the object that a call names.
func on[T any](find func(*Server, *call) (T, *failure), serve func(*Server, *call, T) (any, *failure)) handler {
	return func(s *Server, c *call) (any, *failure) {
		object, f := find(s, c)
		if f != nil {
			return nil, f
		}
		return serve(s, c, object)
	}
}

// call is an operation's input. Its methods in params.go read params and collect what is wrong with them. A handler reads
// all that it needs and then asks violations, because AWS reports all broken constraints together.
type call struct {
	service, account, region string
	session                  *session // of a caller that assumed a role
	host                     string   // to which the request was sent
	params                   map[string]any
	broken                   []string // constraints that the params read so far violate
	now                      time.Time
	lag                      time.Duration // how long new objects stay invisible
	n                        int           // Request.N; 0 for a stranger
	requestID                string        // empty for a stranger
	fate                     *Fault        // how a request that is carried out later ends
	neverReady               bool          // the fault of that name has hit it
	changes                  bool          // the operation may change something, so it sees what reads do not see yet
	stranger                 bool          // may do what callers may not: aws: tags, service-linked roles
}

// born returns the Birth of an object that this call creates.
func (c *call) born() Birth {
	return Birth{CreatedAt: c.now, VisibleAt: c.now.Add(c.lag), MadeBy: c.n}
}

// sees reports whether a read sees an object yet.
func (c *call) sees(b Birth) bool {
	stillLags := c.lag > 0 && c.now.Before(b.CreatedAt.Add(c.lag)) // a fault on this very read
	return !c.now.Before(b.VisibleAt) && !stillLags
}

// finds reports whether this call reaches an object. A change does so even while reads lag.
func (c *call) finds(b Birth) bool { return c.changes || c.sees(b) }
