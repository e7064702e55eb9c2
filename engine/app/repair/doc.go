// Package repair checks and fixes records outside a deploy. It recovers a crashed run, finds drift and orphans, forgets
// a record, and checks, restores or rebuilds a store.
//
// Most files are named after the command that they serve. Start at recover.go or orphans.go. The package has no delete
// logic of its own: orphans_cleanup.go makes an ordinary plan and passes it to the runner.
package repair
