// Package usedaccount deploys the typical stacks to a simulated account that is full of other people's objects, and
// whose reads are based on responses recorded from AWS. It contains only tests. They use the real application, store
// and providers, on a simulated clock.
package usedaccount
