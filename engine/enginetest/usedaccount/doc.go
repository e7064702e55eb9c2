// Package usedaccount runs the typical stacks in a simulated account that is full of other people's objects, and whose reads are
// those recorded from AWS. It has only tests. They use the real application, store and providers, on a simulated clock.
package usedaccount
