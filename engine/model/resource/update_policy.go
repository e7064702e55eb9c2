package resource

import "reclaim/engine/model/value"

// Rollout is how a policy wants a change to be brought out. Records and plans keep its values.
type Rollout string

const (
	NoRollout    Rollout = ""
	ShiftTraffic Rollout = "shift"   // traffic moves to the new version step by step
	RollMachines Rollout = "roll"    // the machines are replaced in batches
	SwapMachines Rollout = "replace" // a new object with new machines takes the old one's place
	AwaitHealth  Rollout = "health"  // the machines of a new object must become healthy; a CreationPolicy asks for that
)

// UpdateGuard is what one key of UpdatePolicy asks for. Its zero value asks for nothing.
type UpdateGuard struct {
	Rollout  Rollout
	Triggers []string // the params whose edits start the rollout
	// Signals is set if each new machine must report to CloudFormation.
	Signals bool
	// HandsOver are the params that a deploy must leave alone until the template edits them.
	HandsOver []value.Path
}

// UpdatePolicySupport is what a type knows of the attributes CreationPolicy and UpdatePolicy.
type UpdatePolicySupport struct {
	// Update has the keys of UpdatePolicy that fit the type. Each function gets its key's value, which may have unknown parts.
	Update map[string]func(setting value.Value) UpdateGuard
	// SignalOptions are the keys of CreationPolicy that only say how signals are counted, and so ask for nothing by themselves.
	SignalOptions []string
	// BootsFrom names the types that describe the machines which the object starts.
	BootsFrom []string
}
