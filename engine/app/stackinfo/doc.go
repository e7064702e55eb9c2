// Package stackinfo reports a stack's status and history, and builds the command that repeats a stored plan or run. It
// reads the store and the checkout, and calls no cloud, so it is quick enough for every list and screen.
//
// Start at status.go, and status_advice.go for the commands that a status suggests. invocation.go turns a plan or a run
// back into a command line. app_stack.go tells which recorded stacks belong to an app.
package stackinfo
