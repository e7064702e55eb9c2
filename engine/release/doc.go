// Package release answers questions about the deploys of an app from the store alone: which runs were one command, which
// request is still unfinished, and which stacks still have a release that another one has rolled back.
//
// The package never calls AWS. Functions that only serve advice skip unreadable data, which "state check" reports.
//
// Start with same_command.go, which says which runs belong together. stopped.go finds the request to repeat, and in_effect.go
// what is left of a failed release. pending.go finds the stacks that a release never reached. attempts.go finds the
// commands of one release, and rollback.go what its rollback must undo. earlier_attempts.go and withheld_removals.go find what a repeated
// deploy must know about earlier attempts.
package release
