// Package repair checks and fixes records outside a deploy: it recovers a crashed run, finds drift and orphans, forgets a
// record, rebuilds a lost store, and checks or restores one. It also derives a stack's IAM policy from its records.
//
// Each file is named after the command that it serves. Start at recover.go or orphans.go. The package has no delete logic
// of its own: orphans_cleanup.go makes an ordinary plan and passes it to the runner.
package repair
