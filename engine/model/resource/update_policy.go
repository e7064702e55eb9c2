package resource

import "reclaim/engine/model/value"

// Rollout is the way in which a policy puts a change into service. The values are stored, so they must not change.
type Rollout string

const (
	NoRollout    Rollout = ""
	ShiftTraffic Rollout = "shift"   // traffic moves to the new version step by step
	RollMachines Rollout = "roll"    // the instances are replaced in batches
	SwapMachines Rollout = "replace" // a new group with new instances replaces the old group
	AwaitHealth  Rollout = "health"  // a CreationPolicy requires a new group's instances to become healthy
)

// UpdateGuard is what one key of UpdatePolicy asks for. Its zero value asks for nothing.
type UpdateGuard struct {
	Rollout  Rollout
	Triggers []string // the params whose edits start the rollout
	// Signals is set if each new instance must send a signal to CloudFormation.
	Signals bool
	// HandsOver are the params that a deploy must leave alone until the template edits them.
	HandsOver []value.Path
}

// UpdatePolicySupport describes the CreationPolicy and UpdatePolicy keys that a type supports.
type UpdatePolicySupport struct {
	// Update maps each supported UpdatePolicy key to a function that interprets its value, which may be partly unknown.
	Update map[string]func(setting value.Value) UpdateGuard
	// SignalOptions are the CreationPolicy keys that only configure how signals are counted, and start no wait.
	SignalOptions []string
	// BootsFrom lists the types that configure the object's instances, such as a launch template.
	BootsFrom []string
}
