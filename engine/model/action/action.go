// Package action names what is to be done with a resource, whether a plan, a recovery or the user chooses it.
package action

// Kind is one action. Stores, plans and events keep these values, so they never change.
// A run without a plan, such as a rebuild, reports its verb as the action of its items.
type Kind string

// Actions that a plan chooses. A recovery can offer Replace to Wait too.
const (
	Create  Kind = "create"
	Update  Kind = "update"
	Replace Kind = "replace" // in a recovery: reclaim, then replace; each has its own approval
	Delete  Kind = "delete"
	Reclaim Kind = "reclaim" // keep an object that an uncertain create made, or that has our tags
	Adopt   Kind = "adopt"   // take over an object without proof, at the user's request
	Wait    Kind = "wait"    // check again once the object can be visible
	Retain  Kind = "retain"  // drop the record and keep the object
	Noop    Kind = "noop"
	Blocked Kind = "blocked"
)

// Watch is what a run reports of its stack's alarms, which are no item of the plan.
const Watch Kind = "watch"

// Actions that are only offered for an uncertain create or an orphan.
const (
	Retry    Kind = "retry"    // send the create again
	Continue Kind = "continue" // finish an interrupted adoption
	Abandon  Kind = "abandon"  // drop the record; a tombstone stays
	Forget   Kind = "forget"   // drop a record or tombstone and leave nothing
	Recheck  Kind = "look"
	EnterID  Kind = "enter-id" // name the object; it is read and judged first
	Later    Kind = "later"
)
