// Package guard has the passes that decide which items of a plan can run. For example, the template drops a queue that
// another stack still sends to, and KeepInUse blocks its delete. BlockDependents then blocks whatever waits for that.
//
// Each file has one rule. planner/passes.go says in which order they apply.
package guard
