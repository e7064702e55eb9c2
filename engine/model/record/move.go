package record

import (
	"slices"
	"strings"
)

// Address is where a resource is recorded, within one scope.
type Address struct {
	Stack string `json:"stack"` // the stack's name
	ID    string `json:"id"`
}

// String formats the address as STACK:ID.
func (a Address) String() string { return a.Stack + ":" + a.ID }

// In formats the address for a message about a stack. It omits the stack's name if the address is in that stack.
func (a Address) In(stack string) string {
	if a.Stack == stack {
		return a.ID
	}
	return a.String()
}

// Move gives all records of a resource a new address, without changing the objects in AWS.
type Move struct {
	From Address `json:"from"`
	To   Address `json:"to"`
	// Gen and Physical identify the current generation, so that a run moves only the object that its plan showed.
	Gen      int    `json:"gen,omitempty"`
	Physical string `json:"physical,omitempty"`
	// Back is set if a rollback or --as-of makes this move to reverse earlier moves.
	Back bool `json:"back,omitempty"`
	// Implied is set if the plan added the move itself, because the service would refuse to create an equal revision.
	Implied bool `json:"implied,omitempty"`
}

// String is OLD=NEW, as --move takes it.
func (m Move) String() string {
	if m.NamesStacks() {
		return m.From.String() + "=" + m.To.String()
	}
	return m.From.ID + "=" + m.To.ID
}

// NamesStacks reports whether String must include the stacks' names. A move within one stack needs them if an ID has a
// colon, as in Fn/SqsEventSource:Jobs, because the text before the colon would be parsed as a stack.
func (m Move) NamesStacks() bool {
	return m.BetweenStacks() || strings.Contains(m.From.ID+m.To.ID, ":")
}

// BetweenStacks reports whether the resource changes its stack.
func (m Move) BetweenStacks() bool { return m.From.Stack != m.To.Stack }

// Involves reports whether the move changes a stack's records.
func (m Move) Involves(stack string) bool { return m.From.Stack == stack || m.To.Stack == stack }

// Departure says that a resource has left an address.
type Departure struct {
	From      Address `json:"from"`
	Gen       int     `json:"gen"` // the newest generation that moved; later ones began at the new address
	RunID     string  `json:"execution"`
	Construct string  `json:"construct,omitempty"` // its path in a CDK app at that time
	Back      bool    `json:"back,omitempty"`      // as in Move
}

// BeforeImport returns the departure for a newly imported record. An import restarts the generation numbers, so Gen
// becomes 0.
func (d Departure) BeforeImport() Departure {
	d.Gen = 0
	return d
}

// IDAtImport returns the logical ID by which CloudFormation knows an imported resource.
func (r *Record) IDAtImport() string {
	if moves := r.MovesSinceImport(); len(moves) > 0 {
		return moves[0].From.ID
	}
	return r.ID
}

// MovesSinceImport returns the resource's moves, except those before its last import from CloudFormation.
func (r *Record) MovesSinceImport() []Departure {
	return slices.DeleteFunc(slices.Clone(r.MovedFrom), func(d Departure) bool { return d.Gen == 0 })
}

// Transit describes an unfinished move between stacks, as stored in one stack's tombstone.
type Transit struct {
	Move Move `json:"move"`
	// Record is the moving record, already with its new address. Only the source stack's tombstone has it.
	Record *Record `json:"record,omitempty"`
}

// Moving returns the unfinished moves that a stack's tombstones describe.
func Moving(tombstones []Tombstone) (moves []Move) {
	for _, tombstone := range tombstones {
		if tombstone.Transit != nil && !slices.Contains(moves, tombstone.Transit.Move) {
			moves = append(moves, tombstone.Transit.Move)
		}
	}
	return moves
}

// Address returns where the record is.
func (r *Record) Address() Address { return Address{Stack: r.Stack.Name, ID: r.ID} }

// LastAddress returns where the resource was before its latest move. It is zero if it never moved.
func (r *Record) LastAddress() Address {
	if len(r.MovedFrom) == 0 {
		return Address{}
	}
	return r.MovedFrom[len(r.MovedFrom)-1].From
}

// Arrivals returns the moves that have brought the resource to its address, without those that were reversed.
func (r *Record) Arrivals() (path []Departure) {
	for i, d := range r.MovedFrom {
		if !d.Back {
			path = append(path, d)
			continue
		}
		backAt := r.Address()
		if i+1 < len(r.MovedFrom) {
			backAt = r.MovedFrom[i+1].From
		}
		for len(path) > 0 {
			reversed := path[len(path)-1]
			path = path[:len(path)-1]
			if reversed.From == backAt {
				break
			}
		}
	}
	return path
}

// WasAt reports whether the resource has ever moved away from an address.
func (r *Record) WasAt(a Address) bool {
	return slices.ContainsFunc(r.MovedFrom, func(d Departure) bool { return d.From == a })
}

// MovedIn reports whether the record's object once belonged to another stack.
func (r *Record) MovedIn() bool {
	return slices.ContainsFunc(r.MovedFrom, func(d Departure) bool { return d.From.Stack != r.Stack.Name && r.Gen <= d.Gen })
}

// StepMove names the step that removes a record or tombstone from its old address, or adds it at the new address.
func StepMove(id string) string { return "state:move:" + id }
