// Package workspace provides the resources that all application layers share: the project file, the store and the clouds.
// It finds stacks and their locks, formats command lines, and passes warnings to the user. It does not load templates or
// make plans.
//
// Start at workspace.go, which has what main provides and the options of every command. store.go opens the store on first
// use. cloud.go opens a [Stack], and checks that its calls go to the right account and region.
package workspace
