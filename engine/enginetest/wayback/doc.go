// Package wayback has only tests: of rollbacks to an earlier deploy, and of deploys of a stored source. They run the real application
// against the simulated cloud. Package edits rolls random edits back, and package crashtest kills rollbacks.
package wayback
