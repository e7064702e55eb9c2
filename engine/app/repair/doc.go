// Package repair checks and mends records outside a deploy: it recovers a crashed run, finds drift and orphans, forgets a record,
// rebuilds a lost store, and checks or restores one. It also derives a stack's IAM policy from its records.
//
// Each file is named after the command that it serves. Start at recover.go or orphans.go. There is no second way to delete here:
// orphans_cleanup.go has an ordinary plan made, and gives it to the runner.
package repair
