// Package release answers questions about the deploys of an app from the store alone: which runs were one command, which request is
// still unfinished, and which stacks still have a release that another one has rolled back.
//
// It knows no cloud and no flags. Where an answer only serves advice, it passes over what cannot be read; "state check" reports that.
//
// Start with together.go, which says which runs belong together. stopped.go finds the request to repeat, and standing.go what is left of
// a failed release. pending.go finds the stacks that a release never reached.
// attempts.go finds the commands of one release, and rollback.go what its rollback must undo.
// tries.go and withheld.go say what a job that runs again must remember.
package release
