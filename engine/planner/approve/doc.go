// Package approve has the passes that change which approvals an item needs, and which of those --yes gives. For example,
// HoldRolledBack makes an edit that a rollback has taken back need its own approval. plan/consent.go says what gives each
// approval in each channel.
//
// Each file has one rule. planner/passes.go says in which order they apply.
package approve
