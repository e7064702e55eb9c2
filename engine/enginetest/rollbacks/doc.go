// Package rollbacks tests rollbacks to an earlier deploy, and deploys of a stored source. It contains only tests, which
// run the real application against the simulated cloud. Package edits rolls back random edits, and package crashtest
// kills rollbacks.
package rollbacks
