// Package workspace is what all of the application works in: the project file, the store and the clouds. It finds stacks and their
// locks, writes command lines, and passes remarks on to the user. It knows no template's target, and makes no plan.
//
// Start at workspace.go, which has what main provides and the options of every command. store.go opens the store on first use.
// cloud.go opens a [Stack], and checks that its calls go to the right account and region.
package workspace
