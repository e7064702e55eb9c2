// Package order has the passes that decide what waits for what, and what runs together or not at all (S60, S61). For
// example, a function and its policy both switch to a new table, and GroupChanges keeps one from running without the
// other.
//
// Each file has one rule. planner/passes.go says in which order they apply.
package order
